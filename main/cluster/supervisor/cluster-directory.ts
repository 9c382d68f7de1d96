// Manages a cluster's data directory, DIR. `DIR/highwater/` holds Highwater's own files, such as the topology, the
// address of the running supervisor and the brokers' application logs. `DIR/node-N/` is the first Kafka log directory
// of broker N. Only a LockedDirectory can change the topology or the data.

import { dirname, isAbsolute, resolve } from 'node:path';
import * as v from 'valibot';
import type { Disk } from '../../runtime/runtime.ts';
import type { Processes } from '../../runtime/processes.ts';
import { ClusterError } from '../cluster-error.ts';
import { offsetChangesSchema, type OffsetChange } from '../groups/offset-changes.ts';
import { sentLettersSchema, type SentLetterStore } from '../client/sent-letters.ts';
import { OperationJournal, type JournalReader } from '../operations/operation-journal.ts';
import { readEphemeralClusterMarker } from './ephemeral-marker.ts';
import { listFormattedDirectories, opensAll } from './folder-shape.ts';
import { listBrokerApplicationLogs, listLogDirectories } from './own-files.ts';
import type { SavedCordonSettings } from './fleet/leaving-cordon.ts';
import type { SavedReassignmentThrottles } from '../topics/move-throttle.ts';
import { jobSchema } from '../../contract/job-views.ts';
import type { JobStore } from '../operations/saved-jobs.ts';
import { TlsDirectory } from '../security/tls-material.ts';
import { logDirsMax, type Topology } from './topology.ts';
import { nodeIdSchema as id, portSchema as port, topologySchema } from './topology-schema.ts';

const pid = v.pipe(v.number(), v.integer(), v.minValue(1));

const runningSchema = v.object({
  supervisorPid: pid,
  controlPort: port,
  token: v.string(),
  uiUrl: v.nullable(v.string()),
  /**
   * The directory for Unix domain sockets. With `--plaintext closed`, these sockets replace the plaintext TCP ports.
   */
  socketDirectory: v.optional(v.string()),
  brokers: v.array(v.object({ id, pid })),
});

/** The schema of throttles.json. It also accepts a plain list of topics, which is the format of Highwater 0.1.0. */
const throttleSchema = v.union([
  v.array(v.string()),
  v.object({
    topics: v.record(v.string(), v.array(v.nullable(v.string()))),
    previousRates: v.optional(v.record(v.string(), v.array(v.nullable(v.string())))),
    lists: v.optional(v.record(v.string(), v.array(v.string()))),
    rates: v.optional(v.record(v.string(), v.string())),
  }),
]);

const brokerConfigSchema = v.object({ logFile: v.string(), dataDir: v.optional(v.string()) });

const cordonSchema = v.record(v.string(), v.nullable(v.string()));

/** The contents of `running.json`: which supervisor runs this directory, and how CLI commands reach it. */
export type RunningSupervisor = Readonly<v.InferOutput<typeof runningSchema>>;

/**
 * The files that `readDocument` and `writeDocument` accept. Each name must also be listed in own-files.ts, so that the
 * file is deleted with the cluster.
 */
type DocumentName =
  | 'seeds.json'
  | 'cleanup-policies.json'
  | 'project.json'
  | 'applied-project.json'
  | 'last-start.json'
  | 'origin.json'
  | 'dismissed-changes.json'
  | 'accepted-risks.json'
  | 'accepted-services.json'
  | 'restored.json'
  | 'replicated.json'
  | 'issued-ids.json'
  | 'results.json'
  | 'known-cluster.json'
  | 'jobs.json'
  | 'sent-letters.json'
  | 'presets.json'
  | 'measurements.json'
  | 'losses.json'
  | 'unfinished-clone.json'
  | 'clone-job.json'
  | 'clone-checkpoint.json';

/** A copy of cluster.json, which replaces that file if it is lost. */
export const backupName = 'cluster-backup.json';

export class ClusterDirectory {
  readonly path: string;
  readonly #disk: Disk;

  constructor(path: string, disk: Disk) {
    this.path = path;
    this.#disk = disk;
  }

  /** Returns the broker's first log directory, which holds the metadata log. */
  logDir(brokerId: number): string {
    return `${this.path}/node-${brokerId}`;
  }

  /** Returns all `count` log directories of a broker, starting with the one that holds the metadata log. */
  logDirs(brokerId: number, count: number): string[] {
    const others = Array.from({ length: count - 1 }, (_, index) => `${this.logDir(brokerId)}-disk-${index + 2}`);
    return [this.logDir(brokerId), ...others];
  }

  /** Returns the broker's first log directory, plus any additional ones that exist on disk. */
  existingLogDirs(brokerId: number): string[] {
    return this.logDirs(brokerId, logDirsMax).filter((path, index) => index === 0 || this.#disk.isDirectory(path));
  }

  file(name: string): string {
    return `${this.path}/highwater/${name}`;
  }

  get journal(): JournalReader {
    return new OperationJournal(this.#disk, `${this.path}/highwater`);
  }

  /** The directory of the generated keys and certificates. */
  get tls(): TlsDirectory {
    return new TlsDirectory(this.file('tls'));
  }

  /**
   * Finds the directory that the supervisor in running.json uses. A copied or moved directory has that file too. Every
   * release writes the directory's path into the brokers' config files, so this also works for an older supervisor.
   */
  protected locate(running: RunningSupervisor, processes: Pick<Processes, 'lockHolder'>) {
    const name = `broker-${running.brokers[0]?.id}.json`;
    const config = v.safeParse(
      brokerConfigSchema,
      this.readOrIgnore(() => this.#readJson(name)),
    );
    const path = config.success
      ? (config.output.dataDir ?? dirname(dirname(dirname(config.output.logFile))))
      : this.path;
    // An older release may have written a relative path, which identifies no directory.
    if (
      !isAbsolute(path) ||
      resolve(path) === resolve(this.path) ||
      this.#disk.isSameDirectory?.(`${path}/highwater`, this.file('')) === true
    )
      return { kind: 'here', path } as const;
    const isOriginalLive = processes.lockHolder(`${path}/highwater/lock`) === running.supervisorPid;
    return { kind: isOriginalLive ? 'copy' : 'moved', path } as const;
  }

  /** Returns null if the file that `read` reads is damaged, so that a dispensable file cannot block a start. */
  protected readOrIgnore<Value>(read: () => Value): Value | null {
    try {
      return read();
    } catch (error) {
      if (error instanceof ClusterError && error.code === 'DIRECTORY_DAMAGED') return null;
      throw error;
    }
  }

  /** Whether the directory holds a clone that is still being built, or whose build was interrupted. */
  get isUnfinishedClone(): boolean {
    return this.#disk.exists(this.file('unfinished-clone.json'));
  }

  /** Whether the cluster is temporary. If so, it is deleted when its directory is unlocked. */
  get isEphemeral(): boolean {
    return readEphemeralClusterMarker(this.#disk, this.path) !== null;
  }

  readTopology(): Topology | null {
    const stored = this.#readJson('cluster.json');
    const format = v.safeParse(v.object({ formatVersion: v.number() }), stored);
    if (format.success && format.output.formatVersion !== 1) {
      throw new ClusterError(
        'DIRECTORY_TOO_NEW',
        `${this.file('cluster.json')} has format ${format.output.formatVersion}, but this version of Highwater reads format 1`,
        'use the version that wrote it, or another directory',
      );
    }
    const topology = stored === undefined ? this.#readBackup() : this.#validate('cluster.json', topologySchema, stored);
    return topology && this.#withReplicatedBrokers(this.#withSavedAddress(topology));
  }

  /** A start in 0.7.0 drops `countsForDefaults` from cluster.json, so replicated.json lists those brokers again. */
  #withReplicatedBrokers(topology: Topology): Topology {
    if (!topology.brokers.some(({ isObserver }) => isObserver)) return topology;
    const ids = this.readOrIgnore(() => this.readDocument('replicated.json', v.array(v.number()))) ?? [];
    const brokers = topology.brokers.map((each) =>
      each.isObserver && ids.includes(each.id) ? { ...each, countsForDefaults: true } : each,
    );
    return { ...topology, brokers };
  }

  /** Up to 0.7.0, only workspace.json shows whether the address came from the form or from --advertise. */
  #withSavedAddress(topology: Topology): Topology {
    const { advertise, savedAddress } = topology;
    if (advertise === undefined || savedAddress !== undefined) return topology;
    const workspace = this.readOrIgnore(() => this.#readJson('workspace.json'));
    const isSaved = v.is(v.object({ settings: v.object({ advertise: v.literal(advertise) }) }), workspace);
    return { ...topology, savedAddress: isSaved ? advertise : null };
  }

  get hasData(): boolean {
    return this.logDirectories().length > 0;
  }

  /** Returns the settings of the last successful start, or null if they have not been changed since. */
  readLastStart(): Topology | null {
    return this.readDocument('last-start.json', topologySchema);
  }

  /** Returns the backup only if it describes the data. Older releases change a cluster without updating its backup. */
  #readBackup(): Topology | null {
    const backup = v.safeParse(
      topologySchema,
      this.readOrIgnore(() => this.#readJson(backupName)),
    );
    if (!backup.success) return null;
    const found = listFormattedDirectories(this.#disk, this.path);
    const hasClusterId = found.some(({ nodeId }) => this.existingClusterId(nodeId) === backup.output.clusterId);
    return hasClusterId && opensAll(backup.output, found) ? backup.output : null;
  }

  readRunningFile(): RunningSupervisor | null {
    const stored = this.#readJson('running.json');
    return stored === undefined ? null : this.#validate('running.json', runningSchema, stored);
  }

  /**
   * Returns the running supervisor, or null. running.json is trusted only if its supervisor holds the directory's lock,
   * because a killed supervisor leaves the file behind and its pid may be reused. No supervisor runs in a copy. Throws
   * ClusterError if the directory was moved away from its supervisor.
   */
  readLiveSupervisor(processes: Pick<Processes, 'lockHolder'>): RunningSupervisor | null {
    const holder = processes.lockHolder(this.file('lock'));
    const running = holder === null ? null : this.readRunningFile();
    if (running === null || running.supervisorPid !== holder) return null;
    const { kind, path } = this.locate(running, processes);
    if (kind !== 'moved') return kind === 'here' ? running : null;
    throw new ClusterError(
      'DIRECTORY_MOVED',
      `the cluster in ${this.path} was started in ${path}, and that directory was moved while it was running`,
      `stop highwater with pid ${holder}, and start the cluster again in its new directory`,
    );
  }

  /** Reads the replication throttles that were set for reassignments and have not been removed yet. */
  readThrottles(): SavedReassignmentThrottles {
    const stored = this.#readJson('throttles.json');
    if (stored === undefined) return { topics: {}, rates: {} };
    const record = this.#validate('throttles.json', throttleSchema, stored);
    return Array.isArray(record) ? { topics: Object.fromEntries(record.map((topic) => [topic, []])) } : record;
  }

  writeThrottles(record: SavedReassignmentThrottles): void {
    this.writeJson('throttles.json', record);
  }

  /**
   * Reads the original `cordoned.log.dirs` values, by broker id. Highwater saves a broker's value before it cordons
   * that broker for removal.
   */
  readCordons(): SavedCordonSettings {
    const stored = this.#readJson('cordons.json');
    return stored === undefined ? {} : this.#validate('cordons.json', cordonSchema, stored);
  }

  /** Returns when a checkpoint was restored, or undefined if the cluster has started since. */
  readRestoredWallMs(): number | undefined {
    return this.readDocument('restored.json', v.number()) ?? undefined;
  }

  /** Reads the saved undo history of consumer group offset changes. */
  readOffsetChanges(): readonly OffsetChange[] {
    const stored = this.#readJson('offsets.json');
    return stored === undefined ? [] : this.#validate('offsets.json', offsetChangesSchema, stored);
  }

  writeOffsetChanges(changes: readonly OffsetChange[]): void {
    this.writeJson('offsets.json', changes);
  }

  get sentLetters(): SentLetterStore {
    return {
      read: () => this.readDocument('sent-letters.json', sentLettersSchema) ?? [],
      write: (letters) => this.writeDocument('sent-letters.json', letters),
    };
  }

  get jobs(): JobStore {
    return {
      read: () => this.readDocument('jobs.json', v.array(jobSchema)) ?? [],
      write: (jobs) => this.writeDocument('jobs.json', jobs),
    };
  }

  /**
   * Reads a JSON file from the cluster's `highwater` folder and validates it with `schema`. Returns null if the file is
   * missing.
   */
  readDocument<Schema extends v.GenericSchema>(name: DocumentName, schema: Schema): v.InferOutput<Schema> | null {
    const stored = this.#readJson(name);
    return stored === undefined ? null : this.#validate(name, schema, stored);
  }

  /** Creates the folder of the documents, for one that must exist before the first start. */
  createFolder(): void {
    this.#disk.makeDirectory(`${this.path}/highwater`);
  }

  writeDocument(name: DocumentName, value: unknown): void {
    this.writeJson(name, value);
  }

  /** Does nothing if the file is missing. */
  renameDocument(from: DocumentName, to: DocumentName): void {
    if (this.#disk.exists(this.file(from))) this.#disk.rename(this.file(from), this.file(to));
  }

  removeDocument(name: DocumentName): void {
    this.#disk.remove(this.file(name));
  }

  /** Returns the cluster.id from `meta.properties` in the broker's first log directory, or null if there is none. */
  existingClusterId(brokerId: number): string | null {
    const path = `${this.logDir(brokerId)}/meta.properties`;
    if (!this.#disk.exists(path)) return null;
    const text = Buffer.from(this.#disk.readFile(path)).toString('utf8');
    return /^cluster\.id=(.+)$/m.exec(text)?.[1]?.trim() ?? null;
  }

  /** Returns the paths that a reset deletes: the Kafka log directories and the brokers' application logs. */
  dataPaths(): string[] {
    return [...this.logDirectories(), ...listBrokerApplicationLogs(this.#disk, this.path)];
  }

  logDirectories(): string[] {
    return listLogDirectories(this.#disk, this.path).map((name) => `${this.path}/${name}`);
  }

  protected readText(name: string): string | null {
    const path = this.file(name);
    return this.#disk.exists(path) ? Buffer.from(this.#disk.readFile(path)).toString('utf8') : null;
  }

  #adviceForDamage(name: string): string {
    if (name !== 'cluster.json') return 'restore or delete the file: only its own contents are lost';
    return this.#readBackup() === null
      ? 'restore that file, or delete it and run "highwater up", which then names the options that match the data'
      : `correct or delete the file: the cluster then starts with the settings in ${backupName}`;
  }

  /** Returns undefined if the file is missing. */
  #readJson(name: string): unknown {
    const text = this.readText(name);
    if (text === null) return undefined;
    try {
      return JSON.parse(text) as unknown;
    } catch (error) {
      throw new ClusterError('DIRECTORY_DAMAGED', `${this.file(name)} is not JSON`, this.#adviceForDamage(name), error);
    }
  }

  #validate<Schema extends v.GenericSchema>(name: string, schema: Schema, value: unknown): v.InferOutput<Schema> {
    const parsed = v.safeParse(schema, value);
    if (parsed.success) return parsed.output;
    const [issue] = parsed.issues;
    throw new ClusterError(
      'DIRECTORY_DAMAGED',
      `${this.file(name)} is damaged: ${v.getDotPath(issue) ?? 'top level'}: ${issue.message}`,
      this.#adviceForDamage(name),
    );
  }

  protected writeJson(name: string, value: unknown): void {
    this.#disk.writeFileAtomic(this.file(name), Buffer.from(`${JSON.stringify(value, null, 2)}\n`));
  }
}
