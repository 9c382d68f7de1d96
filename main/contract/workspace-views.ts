// Types and limits for workspaces, which are the app's local clusters and its connections to external clusters.

import type { ClusterStatus } from './cluster-status.ts';
import type { ConnectSecrets, ConnectSettings } from './connect-views.ts';
import type { ConnectionSecrets, ExternalSettings } from './connection-views.ts';
import type { ProjectLinkView } from './project-link.ts';
import type { ClusterView } from './views.ts';
import type { ClusterReason } from './cluster-reasons.ts';

/** Settings of a local cluster. They correspond to the options of `highwater up`. */
export type LocalClusterSettings = {
  readonly brokers: number;
  /** The number of dedicated controllers. If absent or 0, the brokers are also the controllers. */
  readonly controllers?: number | undefined;
  /** One rack per broker, in the order of `WorkspaceView.brokerIds`. A null or missing entry means no rack. */
  readonly racks: readonly (string | null)[];
  readonly profile: NonNullable<ClusterView['profile']>;
  /** An engine choice (core/settings/broker-engine.ts). If absent, the cluster runs Highwater's own brokers. */
  readonly engine?: string | undefined;
  /**
   * The client port of the first broker. The other brokers use the following ports. If null, a free range is picked and
   * saved.
   */
  readonly port: number | null;
  /** Kafka properties for every broker. */
  readonly configs: Readonly<Record<string, string>>;
  /** The host name that containers and other machines use to connect. If absent, only local clients can connect. */
  readonly advertise?: string | undefined;
  /** Whether to run a schema registry. Defaults to false. */
  readonly schemaRegistry?: boolean | undefined;
  /** Whether quick rejoin (core/settings/quick-rejoin.ts) is on. Defaults to false. */
  readonly quickRejoin?: boolean | undefined;
};

export type LocalWorkspace = { readonly kind: 'local' } & LocalClusterSettings;
/** An external cluster. Starting the workspace connects to it, and stopping the workspace disconnects. */
export type ExternalWorkspace = { readonly kind: 'external' } & ExternalSettings;
export type WorkspaceSettings = LocalWorkspace | ExternalWorkspace;

export type WorkspaceState = 'stopped' | 'starting' | 'running' | 'stopping' | 'failed';

/** The outcome of a local cluster's start. The app and the terminal show the same lines. */
export type StartReport = {
  readonly changes: readonly string[];
  /** Likely mistakes, and the settings that did not take effect, each with the reason. */
  readonly warnings: readonly string[];
};

/** A condition of a cluster that needs the user's attention. The text explains it and names the way out. */
export type WorkspaceObstacle = {
  readonly kind: 'busy' | 'interrupted' | 'damaged' | 'no-space' | 'port-taken';
  readonly text: string;
};

/** A job that is running, or that stopped with work left. */
export type OpenJob = {
  readonly text: string;
  readonly isRunning: boolean;
  /** Set while the job only waits for throttled moves. It describes the job's other steps, and is empty if none is left. */
  readonly textWithoutMoves?: string;
};

/** Describes the running jobs, without the moves that the warning about a remaining throttle already describes. */
export function describeRunningJobs({ openJobs = [], figures }: Pick<WorkspaceView, 'openJobs' | 'figures'>): string[] {
  const hasThrottle = figures?.throttledTopics !== undefined;
  return openJobs
    .filter(({ isRunning }) => isRunning)
    .map(({ text, textWithoutMoves = text }) => (hasThrottle ? textWithoutMoves : text))
    .filter((text) => text !== '');
}

/** The things that a cluster from a file would do outside its directory, and that the user has yet to accept. */
export type RiskQuestion = {
  readonly risks: readonly string[];
  /** Identifies these risks and the content of their programs. */
  readonly token: string;
};

export type WorkspaceView = {
  /**
   * Identifies the workspace in page URLs. It is also the name of the workspace's directory, unless `isAdopted` is
   * true.
   */
  readonly id: string;
  readonly name: string;
  readonly settings: WorkspaceSettings;
  /**
   * The ids of a local cluster's brokers, in the order of `settings.racks`. Absent until the ids have been assigned.
   */
  readonly brokerIds?: readonly number[] | undefined;
  /** The names of the secrets saved for a connection. Their values are never included in a view. */
  readonly secrets: readonly (keyof ConnectionSecrets)[];
  /** The Kafka Connect settings and the names of their saved secrets. Absent if there is no Connect address. */
  readonly connect?:
    | { readonly settings: ConnectSettings; readonly secrets: readonly (keyof ConnectSecrets)[] }
    | undefined;
  readonly state: WorkspaceState;
  /** Why the workspace failed to start, and how to fix it. Null if there is no problem. */
  readonly problem: string | null;
  /** The current step of a slow start, such as the download of Apache Kafka. */
  readonly progress?: string | undefined;
  /** Present once a local cluster has started, and until it stops. */
  readonly report?: StartReport | undefined;
  /** How often Start clean has finished since the start. Absent before the first time. */
  readonly cleanCount?: number | undefined;
  /**
   * Present while a start waits for a confirmation, because it would shorten the retention of existing records. It
   * lists the changes, one per line. `workspaces.start` accepts them, and `workspaces.stop` declines.
   */
  readonly retentionQuestion?: string | undefined;
  /** Present while a start waits for an acceptance. `workspaces.start` accepts, and `workspaces.stop` declines. */
  readonly riskQuestion?: RiskQuestion | undefined;
  /** Present if a local cluster is linked to a project file. */
  readonly project?: ProjectLinkView | undefined;
  /** Present if connecting failed because another cluster responded. `workspaces.start` can accept that cluster. */
  readonly replacement?: { readonly knownId: string; readonly reportedId: string } | undefined;
  /** Incremented on every start, so that clients can discard state from an earlier run. */
  readonly run: number;
  /** True for the workspace that the app was started with. */
  readonly isHome: boolean;
  /**
   * True if the app was started with this workspace and its directory is not directly under the workspace root. The app
   * can reset such a workspace, but cannot delete it.
   */
  readonly isAdopted: boolean;
  /**
   * True if the data is temporary and is deleted when the app exits. If this is the home workspace (`isHome`), its
   * temporary data is also deleted when the workspace stops.
   */
  readonly ephemeral: boolean;
  readonly dataDir: string | null;
  /** Pid of another Highwater process that is using this directory. */
  readonly runBy: number | null;
  /** The plaintext address at which that process runs the cluster, if it has one. */
  readonly runningAt?: string | undefined;
  readonly obstacle?: WorkspaceObstacle | undefined;
  /** True if the settings cannot be read. `settings` is then a placeholder, which must not be shown. */
  readonly isUnreadable?: boolean;
  /**
   * True while a drill is running on this workspace's cluster. A drill that uses a temporary cluster does not count.
   */
  readonly drilling: boolean;
  /** Absent if there are none. */
  readonly openJobs?: readonly OpenJob[];
  readonly figures: WorkspaceMetrics | null;
  /** Set if the workspace is an unfinished clone, which cannot be started. */
  readonly clone?: 'building' | 'incomplete' | undefined;
};

/** The key metrics of a running local cluster or connected external cluster, refreshed once per second. */
export type WorkspaceMetrics = {
  readonly clusterId: string;
  readonly bootstrap: string;
  /** Bootstrap servers for containers and other machines. Absent if the cluster accepts only local connections. */
  readonly externalBootstrap?: string;
  /** The topics of a connected cluster whose throttle would stay if it were disconnected now. Absent if there is none. */
  readonly throttledTopics?: readonly string[];
  readonly status: ClusterStatus;
  /** The reasons for the status of a local cluster. */
  readonly reasons?: readonly ClusterReason[];
  /** The status, reduced by `reportedStates`. */
  readonly state: ClusterView['state'];
  /** True while an external connection's route is down. */
  readonly isRouteDown?: boolean;
  /** When an external cluster last responded to a poll. One that is not open is polled rarely. */
  readonly polledWallMs?: number | null;
  readonly brokersUp: number;
  readonly brokerCount: number;
  readonly topicCount: number;
  /** The number of those topics that drills created. Absent if there are none, and for an external cluster. */
  readonly drillTopicCount?: number;
  readonly messagesInPerSecond: number | null;
  /** True if some leaders do not respond. The message rate excludes the partitions of those leaders. */
  readonly isRatePartial?: boolean;
  readonly bytesInPerSecond: number | null;
  readonly residentBytes: number | null;
};

/**
 * Whether stopping the cluster deletes its data. True only for an ephemeral cluster that the app was launched with.
 * Other ephemeral clusters keep their data until the app exits.
 */
export function losesDataOnStop({ ephemeral, isHome }: WorkspaceView): boolean {
  return ephemeral && isHome;
}

/** The error code of a stop that took effect, but that the next launch will not remember. */
export const stopNotSavedCode = 'STOP_NOT_SAVED';

export type WorkspaceList = {
  readonly workspaces: readonly WorkspaceView[];
  /** The directory that contains the workspaces. */
  readonly root: string;
  /** The outcomes of interrupted operations that no row shows, such as a deletion that this launch finished. */
  readonly notices?: readonly string[];
  /** Workspace directories with a damaged or unreadable file. Each also has a row in `workspaces`. */
  readonly damaged: readonly { readonly path: string; readonly problem: string }[];
};

export const workspacesMax = 64;
export const workspaceBrokersMax = 32;
export const maxRackNameLength = 60;

export type DiskUse = { readonly totalBytes: number; readonly checkpointBytes: number };
