// The embeddable API for test suites: `import { startCluster } from 'highwater'`.

import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { DrillRunRecord } from '../contract/drill-views.ts';
import type { DeliveryGuarantee, ProbeReport } from '../contract/probe-views.ts';
import type { ClusterView } from '../contract/views.ts';
import type { ClientAuth, SecuredAccess } from '../cluster/security/secured-access.ts';
import type { ProfileName } from '../cluster/supervisor/profiles.ts';
import type { ActiveFault, Fault, PowerLoss } from '../core/faults.ts';
import { DrillLibrary } from '../rehearsal/drills/drill-library.ts';
import { makeTemporaryDirectory } from '../cluster/supervisor/ephemeral-marker.ts';
import { externalBootstrapOf } from '../cluster/supervisor/topology.ts';
import type { FirstTopic } from '../cluster/topics/first-topic.ts';
import { Engine } from './engine.ts';
import { programPlan } from '../rehearsal/program/program-plan.ts';
import { runDrillOnFreshCluster } from './run-drill.ts';
import { runProbeOnFreshCluster, runProbeOnUsedCluster } from './run-probe.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';

export type * from './public-types.ts';

export type StartClusterOptions = {
  /** Default 3. */
  readonly brokers?: number;
  /** First client port; default: free ones. */
  readonly port?: number;
  /** Kept and resumed when given; otherwise a temporary directory that `stop` removes. */
  readonly dataDir?: string;
  readonly profile?: ProfileName;
  /** Log directories of each broker. Default 1. */
  readonly logDirs?: number;
  /** Adds a schema registry for Avro, Protobuf and JSON Schema that speaks Confluent's REST API. */
  readonly schemaRegistry?: boolean;
  /** Kafka broker properties. */
  readonly configs?: Readonly<Record<string, string>>;
  /** Passwords by user: makes a further listener, for clients that log in. */
  readonly users?: Readonly<Record<string, string>>;
  /** Makes the further listener encrypt, and ask for certificates of clients or not. */
  readonly tls?: { readonly clientAuth?: ClientAuth };
  /** Brokers and controllers reach each other in the same way; needs `users` or `tls`. */
  readonly secureInternal?: boolean;
  /**
   * The name or address under which containers and other machines reach this one, like `host.docker.internal`: makes a
   * further listener, open to them.
   */
  readonly advertise?: string;
  /** Created before `startCluster` resolves. */
  readonly topics?: readonly (string | FirstTopic)[];
  /** `__consumer_offsets` is created, too, so that the first consumer of a group need not wait for it. */
  readonly offsetsTopic?: boolean;
  /** Default 60,000. */
  readonly startTimeoutMs?: number;
};

export type RunningCluster = {
  /** For any Kafka client: `host:port,host:port,…`. */
  readonly bootstrap: string;
  /** The same for clients that log in or come over TLS; null without users and TLS. */
  readonly securedBootstrap: string | null;
  /** For clients in containers and on other machines; null without `advertise`. */
  readonly externalBootstrap: string | null;
  /** PEM files for clients; null without TLS. */
  readonly tlsFiles: { readonly authority: string; readonly client: string } | null;
  /** For `schema.registry.url`; null without a schema registry. */
  readonly schemaRegistryUrl: string | null;
  /** The same behind the logins and certificates of `users` and `tls`. */
  readonly securedSchemaRegistryUrl: string | null;
  readonly clusterId: string;
  readonly dataDir: string;
  readonly readyMs: number;
  readonly brokers: readonly {
    readonly id: number;
    readonly pid: number;
    readonly host: string;
    readonly port: number;
  }[];
  /** SIGKILL; resolves when the process is gone. */
  kill(brokerId: number): Promise<void>;
  /** Resolves when the broker is registered and unfenced. */
  start(brokerId: number): Promise<void>;
  /** Controlled shutdown of one broker. */
  stopBroker(brokerId: number): Promise<void>;
  /** SIGSTOP. */
  pause(brokerId: number): Promise<void>;
  /** SIGCONT. */
  resume(brokerId: number): Promise<void>;
  /** Cuts, slow links, bad disks, skewed clocks: acts on the running broker until it is healed. */
  addFault(fault: Fault): Promise<ActiveFault>;
  clearFault(faultId: string): Promise<void>;
  /** The message that a hold has never arrives, and its connection breaks; `clearFault` lets it go on. */
  dropMessage(faultId: string): Promise<void>;
  /** Resolves with how many there were. */
  clearFaults(): Promise<number>;
  /** The broker's machine loses power: what it had not synced is gone. */
  powerLoss(brokerId: number, how?: PowerLoss): Promise<void>;
  /**
   * Runs a drill of the library, or a drill file, on this cluster; resolves with its verdict and evidence. Its topics
   * and groups begin with `drill-`. Throws when the file is wrong or the cluster too small.
   */
  runDrill(nameOrFile: string, options?: RunDrillOptions): Promise<DrillRunRecord>;
  /**
   * Probes a program on this cluster, between topics in which there are no records yet. See `probe`. It kills brokers, and holds
   * or drops requests of any client: let nobody else use the cluster meanwhile.
   */
  probe(options: ProbeOptions): Promise<ProbeReport>;
  /** The cluster as the screens show it: leaders, epochs, ISR, offsets, groups, events. */
  view(): ClusterView;
  /** Controlled shutdown of all; removes the directory unless one was given. */
  stop(): Promise<void>;
  /** The same as `stop`, for `await using cluster = await startCluster()`. */
  [Symbol.asyncDispose](): Promise<void>;
};

export type RunDrillOptions = {
  /** Which follower, which keys: what a drill leaves open. Default: 1. */
  readonly seed?: number;
};

/** Runs a drill of the library, or a drill file, on a cluster of its own that is gone afterwards. */
export function runDrill(nameOrFile: string, options: RunDrillOptions = {}): Promise<DrillRunRecord> {
  const plan = new DrillLibrary(nodeRuntime().disk, join(distDirectory(), 'drills')).find(nameOrFile);
  const dataDir = makeTemporaryDirectory('highwater-drill-');
  return runDrillOnFreshCluster({ plan, seed: options.seed ?? 1, dataDir, brokerScript: brokerScript() });
}

export type ProbeOptions = {
  /** `{bootstrap}` in it is the cluster's address, also given as HIGHWATER_BOOTSTRAP. */
  readonly command: readonly string[];
  /** The topic that the program reads. */
  readonly in: string;
  /** The topic that it writes; or `check` tells what it did. */
  readonly out?: string;
  /** Default `at-least-once`. */
  readonly expect?: DeliveryGuarantee;
  readonly env?: Readonly<Record<string, string>>;
  readonly directory?: string;
  /** Where a result has the id of its record, like `value.orderId`; its key when left out. */
  readonly match?: string;
  /** A command that prints the ids of all effects. */
  readonly check?: readonly string[];
  /** The value of the records; `{id}` and `{number}` are filled in. */
  readonly record?: string;
  /** Words in its output that tell that it is ready. */
  readonly ready?: string;
  /** Of both topics. Default 2. */
  readonly partitions?: number;
  /** No moment is begun after this time. Default five minutes. */
  readonly forMs?: number;
  /** Only moments whose description has these words. */
  readonly only?: string;
};

/** Disturbs a program at each of its requests, on a cluster of its own: which records does it lose or repeat, and why? */
export function probe(options: ProbeOptions): Promise<ProbeReport> {
  return runProbeOnFreshCluster({
    ...probeSettings(options),
    dataDir: makeTemporaryDirectory('highwater-probe-'),
    brokerScript: brokerScript(),
  });
}

function probeSettings({ in: from, out, ...options }: ProbeOptions) {
  const { expect: promise = 'at-least-once', only = null, partitions = 2, forMs = 300_000 } = options;
  return { plan: programPlan('program', { ...options, from, to: out }), promise, only, partitions, forMs };
}

function securedAccess({ users, tls, secureInternal }: StartClusterOptions): SecuredAccess {
  return {
    ...(users === undefined ? {} : { users }),
    ...(tls === undefined ? {} : { tls }),
    ...(secureInternal === true ? { betweenNodes: {} } : {}),
  };
}

const distDirectory = () => dirname(fileURLToPath(import.meta.url));
const brokerScript = () => join(distDirectory(), 'broker', 'process.js');

/** Starts a cluster of real broker processes; resolves when a client that asks any of them sees all. */
export async function startCluster(options: StartClusterOptions = {}): Promise<RunningCluster> {
  const engine = await Engine.prepare({
    dataDir: options.dataDir ?? makeTemporaryDirectory('highwater-'),
    ephemeral: options.dataDir === undefined,
    port: options.port ?? 0,
    brokerScript: brokerScript(),
    ...(options.brokers === undefined ? {} : { brokers: options.brokers }),
    ...(options.profile === undefined ? {} : { profile: options.profile }),
    ...(options.schemaRegistry === undefined ? {} : { schemaRegistry: options.schemaRegistry }),
    ...(options.logDirs === undefined ? {} : { logDirs: options.logDirs }),
    ...(Object.keys(securedAccess(options)).length === 0 ? {} : { secured: securedAccess(options) }),
    ...(options.configs === undefined ? {} : { configs: options.configs }),
    ...(options.startTimeoutMs === undefined ? {} : { startTimeoutMs: options.startTimeoutMs }),
    ...(options.advertise === undefined
      ? {}
      : { advertise: options.advertise, certificates: { hosts: [options.advertise] } }),
    firstTopics: {
      topics: (options.topics ?? []).map((each) => (typeof each === 'string' ? { name: each } : each)),
      offsetsTopic: options.offsetsTopic === true,
    },
  });
  let readyMs: number;
  try {
    ({ readyMs } = await engine.start());
  } catch (error) {
    await engine.stop();
    throw error;
  }
  const { supervisor } = engine;
  return {
    bootstrap: engine.view().bootstrap,
    securedBootstrap: engine.view().secured?.bootstrap ?? null,
    externalBootstrap: externalBootstrapOf(engine.supervisor.topology),
    tlsFiles: engine.view().secured?.tls?.files ?? null,
    schemaRegistryUrl: engine.view().schemaRegistryUrl ?? null,
    securedSchemaRegistryUrl: engine.view().securedSchemaRegistryUrl ?? null,
    clusterId: engine.view().clusterId,
    dataDir: engine.directory.path,
    readyMs,
    get brokers() {
      return engine.view().brokers.map(({ id, pid, host, port }) => ({ id, pid: pid ?? 0, host, port }));
    },
    kill: (brokerId) => supervisor.kill(brokerId),
    start: (brokerId) => supervisor.start(brokerId),
    stopBroker: (brokerId) => supervisor.stop(brokerId),
    pause: (brokerId) => supervisor.pause(brokerId),
    resume: (brokerId) => supervisor.resume(brokerId),
    addFault: (fault) => supervisor.addFault(fault),
    clearFault: (faultId) => supervisor.clearFault(faultId),
    dropMessage: (faultId) => supervisor.dropMessage(faultId),
    clearFaults: () => supervisor.clearFaults(),
    powerLoss: (brokerId, how) => supervisor.powerLoss(brokerId, how),
    runDrill: (nameOrFile, { seed = 1 } = {}) => engine.runDrill(nameOrFile, seed),
    probe: (asked) => runProbeOnUsedCluster(engine.drillWorld(''), probeSettings(asked)),
    view: () => engine.view(),
    stop: () => engine.stop(),
    [Symbol.asyncDispose]: () => engine.stop(),
  };
}
