// Labels and glyphs for the state and kind of a workspace, and the actions that each state allows.

import {
  losesDataOnStop,
  type WorkspaceMetrics,
  type WorkspaceObstacle,
  type WorkspaceView,
} from '../../main/contract/workspace-views.ts';
import { environmentStyles } from '../text/external-words.ts';
import type { StatusStyle } from './status-styles.ts';
import { clusterStatusStyles } from './status-styles.ts';
import type { ClusterStatus } from '../../main/contract/cluster-status.ts';

const cloneStatusStyles: Readonly<Record<NonNullable<WorkspaceView['clone']>, StatusStyle>> = {
  building: { word: 'Cloning', shape: 'clock', tone: 'degraded', meaning: 'The clone is being built.' },
  incomplete: {
    word: 'Incomplete',
    shape: 'triangle',
    tone: 'lost',
    meaning: 'The clone is not finished and cannot be started.',
  },
};

const obstacleStyles: Readonly<Record<WorkspaceObstacle['kind'], Omit<StatusStyle, 'meaning'>>> = {
  busy: { word: 'Busy', shape: 'clock', tone: 'degraded' },
  interrupted: { word: 'Interrupted', shape: 'triangle', tone: 'degraded' },
  damaged: { word: 'Damaged', shape: 'triangle', tone: 'lost' },
  'no-space': { word: 'Out of space', shape: 'triangle', tone: 'lost' },
  'port-taken': { word: 'Port taken', shape: 'triangle', tone: 'lost' },
};

const unknownStatusStyle: StatusStyle = {
  word: 'Unknown',
  shape: 'ring',
  tone: 'muted',
  meaning: 'The page has no current report of this cluster.',
};

/**
 * Returns a cluster's state for the sidebar. `openStatus` is the status in the header, which only the open cluster has.
 * For any other external cluster, only the connection is known, so it is not shown in the color of a healthy cluster.
 */
export function sidebarStatusStyle(
  workspace: WorkspaceView,
  page: { readonly isConnected: boolean; readonly openStatus: ClusterStatus | null },
): StatusStyle {
  if (!page.isConnected) return unknownStatusStyle;
  const isRunning = workspace.state === 'running' && workspace.clone === undefined;
  if (isRunning && page.openStatus !== null) return clusterStatusStyles[page.openStatus];
  const style = workspaceStatusStyle(workspace);
  if (workspace.settings.kind === 'local' || style.tone !== 'ok') return style;
  return { ...style, tone: 'muted', meaning: `${style.meaning} Open the cluster to see its current state.` };
}

export function workspaceStatusStyle(workspace: WorkspaceView): StatusStyle {
  const { state, figures, problem, runBy, obstacle } = workspace;
  if (workspace.clone !== undefined) return cloneStatusStyles[workspace.clone];
  if (obstacle !== undefined) return { ...obstacleStyles[obstacle.kind], meaning: obstacle.text };
  if (runBy !== null) {
    return {
      word: 'In use',
      shape: 'disc',
      tone: 'muted',
      meaning: `Another Highwater process (pid ${runBy}) is running this cluster. Open it as a connection, or stop that process to control the brokers here.`,
    };
  }
  if (workspace.settings.kind === 'external') return connectionStatusStyle(workspace);
  switch (state) {
    case 'running':
      return figures === null ? unknownStatusStyle : clusterStatusStyles[figures.status];
    case 'starting':
      return { ...clusterStatusStyles.starting, meaning: workspace.progress ?? clusterStatusStyles.starting.meaning };
    case 'stopping':
      return clusterStatusStyles.stopping;
    case 'failed':
      return { ...clusterStatusStyles.failed, meaning: problem ?? clusterStatusStyles.failed.meaning };
    case 'stopped':
      return {
        word: 'Stopped',
        shape: 'square',
        tone: 'muted',
        meaning: losesDataOnStop(workspace)
          ? 'No broker is running. The cluster was ephemeral: its data was removed, and starting it creates a new one.'
          : 'No broker is running. The cluster’s data and settings are kept.',
      };
  }
}

function connectionStatusStyle({ state, figures, problem }: WorkspaceView): StatusStyle {
  switch (state) {
    case 'running':
      if (figures !== null && figures.state !== 'ready') return clusterStatusStyles[figures.status];
      return { word: 'Connected', shape: 'disc', tone: 'ok', meaning: 'Its brokers responded to the last poll.' };
    case 'starting':
      return { word: 'Connecting', shape: 'clock', tone: 'degraded', meaning: 'Connecting for the first time.' };
    case 'failed':
      return {
        word: 'No connection',
        shape: 'triangle',
        tone: 'lost',
        meaning: problem ?? 'No broker accepted the login.',
      };
    case 'stopping':
    case 'stopped':
      return {
        word: 'Disconnected',
        shape: 'square',
        tone: 'muted',
        meaning: 'An external cluster: it runs whether you are connected or not.',
      };
  }
}

export type EnvironmentBadge = {
  readonly word: string;
  readonly tone: 'plain' | 'accent' | 'degraded' | 'lost';
  readonly meaning: string;
};

export function environmentBadge(workspace: WorkspaceView): EnvironmentBadge {
  const { drilling, ephemeral, settings } = workspace;
  if (workspace.isUnreadable === true)
    return { word: 'unknown', tone: 'plain', meaning: 'Its settings cannot be read.' };
  if (settings.kind === 'external') return environmentStyles[settings.environment];
  if (drilling) return { word: 'drill', tone: 'degraded', meaning: 'A drill is breaking things here on purpose.' };
  const kept = ephemeral
    ? ` Its data is deleted when ${losesDataOnStop(workspace) ? 'it stops' : 'Highwater exits'}.`
    : '';
  return { word: ephemeral ? 'local, ephemeral' : 'local', tone: 'plain', meaning: `Runs on this machine.${kept}` };
}

/** Returns the reason why `verb` is unavailable for the workspace in its current state, or null if it is available. */
export function workspaceActionDisabledReason(
  verb: 'start' | 'stop' | 'edit' | 'duplicate' | 'reset' | 'delete' | 'read' | 'checkpoints',
  workspace: WorkspaceView,
): string | null {
  const { state, figures, runBy, isAdopted } = workspace;
  const runs = figures !== null;
  /**
   * Count `starting` as running, so that the user can cancel a slow start, such as a connection to an unresponsive
   * address.
   */
  const isActive = runs || state === 'starting';
  if (workspace.clone === 'building') return 'is being cloned';
  if (workspace.clone === 'incomplete' && verb !== 'delete') return 'the clone is incomplete';
  if (workspace.obstacle?.kind === 'busy') return 'is busy';
  if (workspace.isUnreadable === true && verb !== 'delete' && verb !== 'stop') return 'its settings cannot be read';
  if (verb === 'read') {
    return state === 'running' ? null : workspace.settings.kind === 'external' ? 'connect first' : 'start it first';
  }
  if (workspace.settings.kind === 'external') {
    if (verb === 'reset') return 'external cluster';
    if (verb === 'start') return runs ? 'connected' : state === 'starting' ? 'is connecting' : null;
    if (verb === 'stop') return isActive ? null : 'not connected';
    return verb !== 'duplicate' && isActive ? 'disconnect first' : null;
  }
  if (runBy !== null && verb !== 'duplicate') return `in use by pid ${runBy}`;
  if (verb === 'start') return runs ? 'already running' : state === 'starting' ? 'is starting' : null;
  if (verb === 'stop') return !isActive ? 'not running' : state === 'stopping' ? 'is stopping' : null;
  if (verb === 'duplicate' || verb === 'checkpoints' || verb === 'reset') return null;
  if (verb === 'delete') return isAdopted ? 'given on the command line' : null;
  return isActive ? 'stop it first' : null;
}

/** Returns the words that follow a cluster's number of topics if it includes some that the Topics screen hides. */
export function describeDrillTopics({ drillTopicCount }: WorkspaceMetrics): string {
  return drillTopicCount === undefined ? '' : ` (${drillTopicCount} from drills)`;
}
