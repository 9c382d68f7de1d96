// The embeddable API for test suites: `import { startCluster } from 'highwater'`.

import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Checkpoint } from '../contract/checkpoint-views.ts';
import type { ClusterEndpoint, InputOf, OutputOf } from '../contract/contract.ts';
import type { DeclaredService } from '../contract/declared-services.ts';
import type { DrillRunRecord } from '../contract/drill-views.ts';
import { defaultProbeMs, type DeliveryGuarantee, type ProbeReport } from '../contract/probe-views.ts';
import type { ClusterView } from '../contract/views.ts';
import type { ClientAuth, SecuredAccess } from '../cluster/security/secured-access.ts';
import type { ProfileName } from '../core/settings/broker-profiles.ts';
import type { ActiveFault, FaultOptions, PowerLossOptions } from '../core/faults/faults.ts';
import { DrillLibrary } from '../drills/drill-library.ts';
import { makeTemporaryDirectory } from '../cluster/supervisor/ephemeral-marker.ts';
import { externalBootstrapServers } from '../cluster/supervisor/topology.ts';
import type { FirstTopic } from '../cluster/topics/first-topic.ts';
import { completeFault } from './complete-fault.ts';
import { Engine } from './local-cluster/engine.ts';
import type { EngineOptions } from './local-cluster/engine-options.ts';
import { mergeProjectOptions } from '../project/project-launch.ts';
import type { ProjectReport } from '../project/project-report.ts';
import { listDrillRisks } from '../drills/planning/drill-engine.ts';
import { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import { rejectLeaks, reviewOnce, reviewStart } from '../project/risk-review.ts';
import { describeProjectRisks, readProject, resolvePath } from '../project/read-project.ts';
import { createProgramPlan, findPlanProblems } from '../drills/program-under-test/program-plan.ts';
import { failUnexpectedLoss } from '../drills/verdict/unexpected-loss.ts';
import type { DrillPlan } from '../drills/planning/drill-plan.ts';
import { holdRetentionCuts } from './start/project-retention.ts';
import { runDrillOnFreshCluster } from './run-drill.ts';
import { simulateWithScript } from './simulator-script.ts';
import { brokerEngineNameOf, simulationEngine } from '../core/settings/broker-engine.ts';
import { choosePartitionCount, runProbeOnFreshCluster, runProbeOnExistingCluster } from './run-probe.ts';
import type { ClusterRestarter } from './workspaces/hosted-cluster.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';

export type * from './public-types.ts';

export type StartClusterOptions = {
  /**
   * The path of a project file (highwater.yaml) with the cluster's settings, topics, schemas, seed records, users and
   * ACLs. The other options override the file, except that `topics` does not change a topic that the file defines. The
   * file's ports are ignored, so that test suites can run in parallel. Use the `port` option to choose a port.
   */
  readonly file?: string;
  /**
   * Like --yes, lets the project file run Java code, read secrets, and shorten the retention of existing records. Without
   * it, the first two reject the start, and the retention stays as it is.
   */
  readonly yes?: boolean;
  /**
   * Like --services, runs the commands of the project file's services, except for its traffic. `startCluster` does
   * not wait for them to connect. They stop with the cluster.
   */
  readonly services?: boolean;
  /** Number of brokers. Defaults to 3 for a new cluster. */
  readonly brokers?: number;
  /** Number of dedicated controllers, with ids from 101. By default, the brokers are also the controllers. */
  readonly controllers?: number;
  /** Racks, assigned to the brokers in turn. */
  readonly racks?: readonly string[];
  /** The first client port. By default, free ports are picked. */
  readonly port?: number;
  /**
   * A data directory that is kept after `stop`. If it already holds a cluster, that cluster is restarted. By default, a
   * temporary directory is used and then deleted.
   */
  readonly dataDir?: string;
  readonly profile?: ProfileName;
  /**
   * The brokers to run: `highwater` (the default), `apache-kafka`, `apache-kafka@VERSION` or `apache-kafka@PATH`. Apache
   * Kafka needs Java, and a version is downloaded the first time. A data directory keeps its engine.
   */
  readonly engine?: string;
  /** Number of log directories per broker. Defaults to 1 for a new cluster. */
  readonly logDirs?: number;
  /** Adds a schema registry for Avro, Protobuf and JSON Schema that speaks Confluent's REST API. */
  readonly schemaRegistry?: boolean;
  /**
   * When a consumer joins a group, removes the members whose connections have all closed, so that a killed and restarted
   * consumer does not wait for its old session to expire. This departs from Kafka, and is suspended during drills and
   * probes. Defaults to false for a new cluster.
   */
  readonly quickRejoin?: boolean;
  /** Kafka broker properties. */
  readonly configs?: Readonly<Record<string, string>>;
  /** Passwords by user name. Adds a secured listener that requires SASL authentication. */
  readonly users?: Readonly<Record<string, string>>;
  /** Adds a secured listener with TLS. `clientAuth` controls whether clients must present certificates. */
  readonly tls?: { readonly clientAuth?: ClientAuth };
  /**
   * Applies the `users` and `tls` settings to traffic between brokers and controllers, not just to client traffic.
   * Requires `users`, `tls` or both.
   */
  readonly secureInternal?: boolean;
  /**
   * The host name or address that containers and other machines use to connect, such as `host.docker.internal`. Adds a
   * listener for them.
   */
  readonly advertise?: string;
  /** The name that the brokers advertise on this machine. Defaults to 127.0.0.1 for a new cluster. */
  readonly host?: '127.0.0.1' | 'localhost';
  /** Topics to create before `startCluster` resolves. */
  readonly topics?: readonly (string | FirstTopic)[];
  /** Also creates `__consumer_offsets`, so that the first group consumer does not have to wait for it. */
  readonly offsetsTopic?: boolean;
  /** Time allowed for the brokers to start, in milliseconds. Defaults to 60,000, or 240,000 on Apache Kafka. */
  readonly startTimeoutMs?: number;
};

export type RunningCluster = {
  /** Bootstrap servers for any Kafka client, as `host:port,host:port,…`. */
  readonly bootstrap: string;
  /** Bootstrap servers of the listener with SASL, TLS or both. Null if the cluster has no such listener. */
  readonly securedBootstrap: string | null;
  /** Bootstrap servers for containers and other machines. Null without `advertise`. */
  readonly externalBootstrap: string | null;
  /** Paths of the generated PEM files for clients. Null without TLS, or if `configs` supplies a key store. */
  readonly tlsFiles: { readonly authority: string; readonly client: string } | null;
  /** The value for `schema.registry.url`. Null without a schema registry. */
  readonly schemaRegistryUrl: string | null;
  /**
   * The URL of the schema registry's secured listener, which uses the same `users` and `tls` settings as the brokers.
   */
  readonly securedSchemaRegistryUrl: string | null;
  readonly clusterId: string;
  readonly dataDir: string;
  readonly readyMs: number;
  /**
   * The result of applying the project file, or null if the `file` option was not set. It lists the changes that were
   * made, and warns about likely mistakes and remaining differences.
   */
  readonly project: ProjectReport | null;
  /** The dedicated controllers, if any. The methods that take a broker's id also accept a controller's. */
  readonly controllers: RunningCluster['brokers'];
  readonly brokers: readonly {
    readonly id: number;
    readonly pid: number;
    readonly host: string;
    readonly port: number;
  }[];
  /** Sends SIGKILL, and resolves when the process has exited. */
  kill(brokerId: number): Promise<void>;
  /** Starts a stopped broker, and resolves when it is registered and unfenced. */
  start(brokerId: number): Promise<void>;
  /** Performs a controlled shutdown of one broker. */
  stopBroker(brokerId: number): Promise<void>;
  /** Freezes a broker with SIGSTOP, which is emulated on Windows. */
  pause(brokerId: number): Promise<void>;
  /** Resumes a frozen broker. */
  resume(brokerId: number): Promise<void>;
  /**
   * Injects a fault, such as a network cut, slow link, error response, bad disk or clock skew. Most faults last until
   * they are cleared. An `error` fault also ends after `count` requests. A `hold` fault delays one request or response
   * for at most `forMs`.
   */
  addFault(fault: FaultOptions): Promise<ActiveFault>;
  clearFault(faultId: string): Promise<void>;
  /**
   * Drops the message that a `hold` fault has caught, and breaks its connection. `clearFault` would deliver the message
   * instead.
   */
  dropMessage(faultId: string): Promise<void>;
  /** Clears all faults, and resolves with the number of faults cleared. */
  clearFaults(): Promise<number>;
  /**
   * Simulates a power loss, which kills the broker and discards its unsynced writes. If the `torn` option is set, only
   * a random part of those writes is discarded.
   */
  powerLoss(brokerId: number, options?: PowerLossOptions): Promise<void>;
  /**
   * Runs a drill (a scripted failure scenario), and resolves with its results. Pass the name of a built-in drill or the
   * path of a drill file. On this cluster, the drill's topics and groups are prefixed with `drill-`. A drill that needs
   * a different setup, such as more brokers, runs on a temporary cluster instead. Throws if the file is invalid, or if
   * the drill would run on this cluster but too few brokers are running.
   */
  runDrill(nameOrFile: string, options?: RunDrillOptions): Promise<DrillRunRecord>;
  /**
   * Tests a user's Kafka program under faults, like the `probe` function, but on this cluster. The topics that the
   * program reads and writes must be empty. The test kills brokers and delays or drops any client's requests, so do not
   * use the cluster for anything else meanwhile.
   */
  probe(options: ProbeOptions): Promise<ProbeReport>;
  /**
   * Saves the records, topics, offsets, schemas and ACLs under a name. The brokers restart at the same addresses, which
   * clears all faults. Throws if the name exists, unless `replace` is true.
   */
  saveCheckpoint(name: string, options?: { readonly replace?: boolean }): Promise<Checkpoint>;
  /**
   * Returns the cluster to a checkpoint, and restarts the brokers at the same addresses. Create new clients afterwards,
   * because the old ones remember later offsets, epochs and schema ids.
   */
  restoreCheckpoint(name: string): Promise<void>;
  /** Returns the cluster to its state just before the last restore. */
  undoRestore(): Promise<void>;
  /** Lists the checkpoints, newest first. */
  listCheckpoints(): Promise<readonly Checkpoint[]>;
  deleteCheckpoint(name: string): Promise<void>;
  /** Lists the project file's services with their states. */
  listServices(): readonly DeclaredService[];
  /** The cluster as the screens show it: leaders, epochs, ISR, offsets, groups, events. */
  view(): ClusterView;
  /** Shuts down all brokers, and deletes the data directory unless `dataDir` was given. */
  stop(): Promise<void>;
  /** The same as `stop`, for `await using cluster = await startCluster()`. */
  [Symbol.asyncDispose](): Promise<void>;
};

export type RunDrillOptions = {
  /**
   * The seed for the drill's random choices, such as which follower to pick and which record keys to write. Defaults to
   * 1.
   */
  readonly seed?: number;
  /** Like --yes, lets the drill file read secrets through Kafka's config providers. */
  readonly yes?: boolean;
};

/** Selects the engine of a temporary cluster, with the same values as the `engine` option of `startCluster`. */
export type EngineOption = { readonly engine?: string };

/**
 * Runs a drill (a scripted failure scenario) on a temporary cluster. Pass the name of a built-in drill or the path of a
 * drill file. With `engine: 'simulation'`, the drill runs on a virtual clock, and a seed repeats exactly.
 */
export async function runDrill(
  nameOrFile: string,
  options: RunDrillOptions & EngineOption = {},
): Promise<DrillRunRecord> {
  const found = findDrill(nameOrFile);
  const plan = { ...found, engine: options.engine ?? found.engine };
  const { seed = 1 } = options;
  if (plan.engine === simulationEngine)
    return failUnexpectedLoss(await simulateWithScript({ plan, seed }, join(distDirectory(), 'drills')), plan);
  await reviewDrill({ ...plan, engine: options.engine === undefined ? plan.engine : undefined }, plan.engine, options);
  const dataDir = makeTemporaryDirectory('highwater-drill-');
  return failUnexpectedLoss(await runDrillOnFreshCluster({ plan, seed, dataDir, brokerScript: brokerScript() }), plan);
}

export type ProbeOptions = {
  /**
   * The program under test and its arguments. The placeholders `{bootstrap}`, `{registry}`, `{port}` (a free port) and
   * `{instance}` are replaced here and in the `env`, `check`, `reset` and `send` options. Their values are also passed
   * as environment variables, such as HIGHWATER_BOOTSTRAP.
   */
  readonly command: readonly string[];
  /**
   * The topic or topics that the program under test reads. If the program only produces, omit this option and set
   * `send` instead.
   */
  readonly in?: string | readonly string[];
  /** The topic or topics that the program writes. Use `check` for results outside Kafka. */
  readonly out?: string | readonly string[];
  /** The guarantee to verify. Defaults to `at-least-once`. */
  readonly expect?: DeliveryGuarantee;
  readonly env?: Readonly<Record<string, string>>;
  readonly directory?: string;
  /**
   * An expression that extracts the input record's id from each record that the program under test writes, such as
   * `value.orderId`. Defaults to the key.
   */
  readonly match?: string;
  /** A command that prints a record id for every result that the program has stored outside Kafka. */
  readonly check?: readonly string[];
  /** A command that exits with 0 if the results match the acknowledged inputs in the JSON Lines file `{inputs}`. */
  readonly verify?: readonly string[];
  /** A template for the input records' value, with the placeholders `{id}` and `{number}`. */
  readonly record?: string;
  /** A template for the input records' key. Defaults to `{id}`. */
  readonly key?: string;
  /**
   * The headers of the records that are sent to the program under test, by header name. The values can use the
   * placeholders `{id}` and `{number}`.
   */
  readonly headers?: Readonly<Record<string, string>>;
  /** The form of the record ids. Defaults to `text`, which is `record-` followed by digits. */
  readonly ids?: 'text' | 'uuid' | 'integer' | 'sequential';
  /** The path of an Avro, Protobuf or JSON Schema file with which the input records are encoded. */
  readonly schema?: string;
  /** The Protobuf message type in `schema`. Defaults to the first one. */
  readonly message?: string;
  /**
   * The path of a project file (highwater.yaml) whose topics, schemas and seed records are created before the program
   * under test starts. The `in` and `out` topics are not seeded.
   */
  readonly file?: string;
  /** A command that runs once before the program starts, for example to clear a database. */
  readonly reset?: readonly string[];
  /**
   * A command, such as `curl`, that delivers input to a program under test that has no input topic. It runs once per
   * record, with the record in the `{record}` placeholder. Exit code 0 means that the program has acknowledged the
   * record.
   */
  readonly send?: readonly string[];
  /**
   * The first broker's port, for a program with a hard-coded bootstrap address. Not allowed when testing on a cluster
   * that is already running.
   */
  readonly port?: number;
  /** The schema registry's port. Not allowed when testing on a cluster that is already running. */
  readonly registryPort?: number;
  /** The program counts as ready once its output contains this text. */
  readonly ready?: string;
  /**
   * The partition count for input and output topics that do not exist yet. Defaults to 2, or to 1 if the project file
   * (`file`) gives any input or output topic only one partition. A higher count in the project file takes precedence.
   */
  readonly partitions?: number;
  /**
   * The time limit, at which the probe stops even within a moment. Without it, the limit is five minutes, and a broken
   * guarantee ends the probe after the decisive moments.
   */
  readonly forMs?: number;
  /**
   * Selects the faults whose description contains this text. To repeat one fault, copy its description from the output
   * of `highwater probe`. If the program commits offsets before it writes its output, the probe may also run a test
   * that kills the program.
   */
  readonly only?: string;
};

/**
 * Runs a program on a temporary cluster and injects faults at its Kafka requests. Reports which records the program
 * loses or duplicates, and why.
 */
export async function probe({ engine, ...options }: ProbeOptions & EngineOption): Promise<ProbeReport> {
  const settings = probeSettings(options);
  const { file, directory } = settings.plan;
  warnOfRisks(describeProjectRisks(nodeRuntime().disk, file && resolvePath(directory, file)));
  return runProbeOnFreshCluster({
    engine,
    ...settings,
    dataDir: makeTemporaryDirectory('highwater-probe-'),
    brokerScript: brokerScript(),
  });
}

// prettier-ignore
const probeOptionNames: Readonly<Record<keyof ProbeOptions, true>> = {
  command: true, in: true, out: true, expect: true, env: true, directory: true, match: true, check: true, verify: true,
  record: true, key: true, headers: true, ids: true, schema: true, message: true, file: true, reset: true, send: true,
  port: true, registryPort: true, ready: true, partitions: true, forMs: true, only: true,
};

function probeSettings({ in: from, out, ...options }: ProbeOptions) {
  for (const name of Object.keys(options).filter((each) => !Object.hasOwn(probeOptionNames, each))) {
    const known = [...Object.keys(probeOptionNames), 'engine'].join(', ');
    process.emitWarning(`probe() does not know the option "${name}". Its options are: ${known}.`, 'HighwaterWarning');
  }
  const { expect: promise = 'at-least-once', only = null, forMs = defaultProbeMs } = options;
  const plan = createProgramPlan('program', { ...options, from, to: out });
  const names: Readonly<Record<string, string>> = { from: 'in', to: 'out' };
  const [problem] = findPlanProblems(plan, (setting) => `"${names[setting] ?? setting}"`);
  if (problem !== undefined) throw new TypeError(problem.message);
  return {
    plan,
    promise,
    only,
    partitions: choosePartitionCount(plan, options.partitions),
    forMs,
    endsOnceBroken: options.forMs === undefined,
  };
}

function securedAccess({ users, tls, secureInternal }: StartClusterOptions): SecuredAccess {
  return {
    ...(users === undefined ? {} : { users }),
    ...(tls === undefined ? {} : { tls }),
    ...(secureInternal === true ? { betweenNodes: {} } : {}),
  };
}

/** This module is bundled into dist/cli/main.cjs. */
const distDirectory = () => join(dirname(fileURLToPath(import.meta.url)), '..');
const brokerScript = () => join(distDirectory(), 'broker', 'process.js');
const findDrill = (nameOrFile: string) =>
  new DrillLibrary(nodeRuntime().disk, join(distDirectory(), 'drills')).find(nameOrFile);

/** A program cannot be asked before a file reaches outside its cluster, so it gets warnings. */
function warnOfRisks(risks: readonly string[]): void {
  for (const risk of risks) process.emitWarning(risk, 'HighwaterWarning');
}

const consentAdvice = 'pass the option "yes: true" to allow that';

async function reviewDrill(plan: DrillPlan, engine: string | undefined, { yes }: RunDrillOptions): Promise<void> {
  const risks = listDrillRisks(plan);
  if (yes !== true) rejectLeaks(await reviewOnce(risks, engine), consentAdvice);
  warnOfRisks(risks.map(({ text }) => text));
}

/** Starts a cluster of real broker processes, and resolves when every broker lists all brokers in its metadata. */
export async function startCluster(options: StartClusterOptions = {}): Promise<RunningCluster> {
  const { disk } = nodeRuntime();
  const project = options.file === undefined ? null : readProject(disk, options.file);
  const directory = options.dataDir === undefined ? null : new ClusterDirectory(options.dataDir, disk);
  const review = await reviewStart(directory, project, options.engine, options.advertise !== undefined);
  if (options.yes !== true) rejectLeaks(review, consentAdvice);
  const given: EngineOptions = {
    dataDir: options.dataDir ?? makeTemporaryDirectory('highwater-'),
    ephemeral: options.dataDir === undefined,
    port: options.port ?? 0,
    brokerScript: brokerScript(),
    ...(options.brokers === undefined ? {} : { brokers: options.brokers }),
    ...(options.controllers === undefined ? {} : { controllers: options.controllers }),
    ...(options.racks === undefined ? {} : { racks: options.racks }),
    ...(options.engine === undefined ? {} : { engine: options.engine }),
    ...(options.profile === undefined ? {} : { profile: options.profile }),
    ...(options.schemaRegistry === undefined ? {} : { schemaRegistry: options.schemaRegistry }),
    ...(options.quickRejoin === undefined ? {} : { quickRejoin: options.quickRejoin }),
    ...(options.host === undefined ? {} : { host: options.host }),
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
  };
  const consent = { confirmation: options.yes === true ? 'all' : undefined } as const;
  const merged = project && mergeProjectOptions(disk, given, project, consent);
  const hold = merged && options.yes !== true ? holdRetentionCuts(disk, merged, 'pass the option "yes: true"') : null;
  warnOfRisks(review.risks);
  review.save(false);
  let engine = await Engine.prepare(hold ? mergeProjectOptions(disk, given, hold.project) : (merged ?? given));
  let readyMs: number;
  try {
    ({ readyMs } = await engine.start());
    if (options.services === true) await engine.declaredServices.startWithConsent();
    for (const { name, problem } of engine.declaredServices.list())
      if (problem !== null) process.emitWarning(`${name}: ${problem}`, 'HighwaterWarning');
  } catch (error) {
    await engine.stop();
    throw error;
  }
  const restart: ClusterRestarter<Engine> = async (_activity, replace) => {
    engine = await replace();
    engine.allowRestarts(restart);
    await engine.start();
  };
  engine.allowRestarts(restart);
  const request = async <Name extends ClusterEndpoint>(name: Name, input: InputOf<Name>): Promise<OutputOf<Name>> =>
    engine.api().handlers[name](input);
  return {
    bootstrap: engine.view().bootstrap,
    securedBootstrap: engine.view().secured?.bootstrap ?? null,
    externalBootstrap: externalBootstrapServers(engine.supervisor.topology),
    tlsFiles: engine.view().secured?.tls?.files ?? null,
    schemaRegistryUrl: engine.view().schemaRegistryUrl ?? null,
    securedSchemaRegistryUrl: engine.view().securedSchemaRegistryUrl ?? null,
    clusterId: engine.view().clusterId,
    dataDir: engine.directory.path,
    readyMs,
    project: engine.projectReport,
    get controllers() {
      return (engine.view().controllers ?? []).map(({ id, pid, host, port }) => ({ id, pid: pid ?? 0, host, port }));
    },
    get brokers() {
      return engine.view().brokers.map(({ id, pid, host, port }) => ({ id, pid: pid ?? 0, host, port }));
    },
    kill: (brokerId) => engine.supervisor.kill(brokerId),
    start: (brokerId) => engine.supervisor.start(brokerId),
    stopBroker: (brokerId) => engine.supervisor.stop(brokerId),
    pause: (brokerId) => engine.supervisor.pause(brokerId),
    resume: (brokerId) => engine.supervisor.resume(brokerId),
    addFault: async (fault) => engine.supervisor.addFault(completeFault(fault)),
    clearFault: (faultId) => engine.supervisor.clearFault(faultId),
    dropMessage: (faultId) => engine.supervisor.dropMessage(faultId),
    clearFaults: () => engine.supervisor.clearFaults(),
    powerLoss: (brokerId, powerLossOptions) => engine.supervisor.powerLoss(brokerId, powerLossOptions),
    runDrill: async (nameOrFile, requested = {}) => {
      const plan = findDrill(nameOrFile);
      const ownEngine = engine.supervisor.topology.engine;
      // The drill runs on this cluster's engine, or on a temporary cluster with the one that it names.
      await reviewDrill(plan, brokerEngineNameOf(ownEngine) === 'highwater' ? plan.engine : ownEngine, requested);
      return failUnexpectedLoss(await engine.runDrill(nameOrFile, requested.seed ?? 1), plan);
    },
    probe: async (requested) => runProbeOnExistingCluster(engine.drillEnvironment(''), probeSettings(requested)),
    saveCheckpoint: (name, { replace = false } = {}) => request('checkpoints.save', { name, replace }),
    restoreCheckpoint: async (name) => void (await request('checkpoints.restore', { name })),
    undoRestore: async () => void (await request('checkpoints.restore', { name: null })),
    listCheckpoints: async () => (await request('checkpoints.list', {})).checkpoints,
    deleteCheckpoint: async (name) => void (await request('checkpoints.delete', { name })),
    listServices: () => engine.declaredServices.list(),
    view: () => engine.view(),
    stop: () => engine.stop(),
    [Symbol.asyncDispose]: () => engine.stop(),
  };
}
