// The manual's rules for a local cluster's settings. The model shares no code with Highwater.

import type { ProjectFile, Source, Switches, Values } from './steps.ts';

export const minIsr = 'min.insync.replicas';
const hourMs = 3_600_000;

/** The state that a checkpoint saves and a reset deletes. */
export type Data = {
  dynamic: Values;
  passwords: Values;
  /** The `retention.ms` of the topics that have their own. */
  retention: Values;
  records: string[];
  voters: number;
  /** The replication factor of `_schemas`, once the registry has created it. */
  schemaReplicas?: number;
};

/** The outcome that the app must show for a start. */
export type ExpectedStart = { asks: boolean; changed: string[]; overridden: string[] };

export class Model {
  brokers: { id: number; rack: string | null; isAdded: boolean; isReplicated?: boolean }[];
  readonly controllers: number;
  switches: Required<Switches> = { profile: 'laptop', quickRejoin: true, schemaRegistry: false };
  configs: Values = {};
  savedPasswords: Values = {};
  host = '127.0.0.1';
  logDirs = 1;
  savedAddress: string | undefined;
  flagAddress: string | undefined;
  data: Data = { dynamic: {}, passwords: {}, retention: {}, records: [], voters: 0 };
  #isEmpty = true;
  #startedConfigs: Values = {};

  constructor(brokers: number, controllers: number) {
    this.controllers = controllers;
    this.brokers = Array.from({ length: brokers }, (_, index) => ({ id: index + 1, rack: null, isAdded: false }));
  }

  get initialBrokers(): number {
    return this.brokers.filter(({ isAdded }) => !isAdded).length;
  }

  get #defaultReplicas(): number {
    return Math.min(3, this.brokers.filter(({ isAdded, isReplicated }) => !isAdded || isReplicated).length);
  }

  replicate(): void {
    for (const broker of this.brokers) broker.isReplicated = true;
    if (this.controllers === 0) this.data.voters = 3;
    if (!(minIsr in this.configs) && this.valueOf(minIsr) === '1') this.data.dynamic[minIsr] = '2';
  }

  deleteData(): void {
    this.data = { dynamic: {}, passwords: {}, retention: {}, records: [], voters: 0 };
    this.#isEmpty = true;
  }

  restore(data: Data): void {
    this.data = structuredClone({ ...data, passwords: { ...this.savedPasswords, ...data.passwords } });
    this.#startRegistry();
  }

  #startRegistry(): void {
    if (this.switches.schemaRegistry) this.data.schemaReplicas ??= Math.min(3, this.brokers.length);
  }

  start(source: Source, retention: ProjectFile['retention']): ExpectedStart {
    const before = this.#startedConfigs;
    const earlierRetention = this.retentionOf('orders', before);
    this.configs = { ...this.configs, ...source.configs };
    this.host = source.host ?? this.host;
    this.logDirs = source.logDirs ?? this.logDirs;
    const { profile, quickRejoin, schemaRegistry } = { ...this.switches, ...source };
    this.switches = { profile, quickRejoin, schemaRegistry };
    if (this.#isEmpty) this.data.voters = this.controllers || Math.max(this.initialBrokers, this.#defaultReplicas);
    this.#startRegistry();
    if (source.racks !== undefined) this.#assignRacks(source.racks);
    Object.assign(this.savedPasswords, source.users);
    Object.assign(this.data.passwords, this.#isEmpty ? this.savedPasswords : source.users);
    Object.assign(this.data.retention, retention);
    const edited = Object.keys({ ...before, ...this.configs }).filter((name) => before[name] !== this.configs[name]);
    if (this.#isEmpty || edited.includes(minIsr)) {
      this.data.dynamic[minIsr] = this.configs[minIsr] ?? String(Math.min(2, this.#defaultReplicas));
    }
    const overridden = Object.keys(this.configs).filter((name) => this.#isOverridden(name));
    const changed = this.#isEmpty ? [] : edited.filter((name) => !overridden.includes(name));
    const length = (value: string) => (value === '-1' ? Infinity : Number(value));
    const asks = this.data.records.length > 0 && length(this.retentionOf('orders')) < length(earlierRetention);
    this.#isEmpty = false;
    this.#startedConfigs = this.configs;
    return { asks, changed, overridden };
  }

  #assignRacks(racks: string[]): void {
    const assigned = this.brokers.map((broker, index) => ({ ...broker, rack: racks[index % racks.length] ?? null }));
    const movesInitial = assigned.some(({ isAdded, rack }, index) => !isAdded && rack !== this.brokers[index]?.rack);
    if (movesInitial || racks.length === assigned.length) this.brokers = assigned;
  }

  #isOverridden(name: string): boolean {
    if (name !== 'log.retention.hours') return this.valueOf(name) !== this.configs[name];
    return Number(this.retentionOf('any other topic')) !== Number(this.configs[name]) * hourMs;
  }

  valueOf(name: string): string | undefined {
    const defaults: Values = {
      'message.max.bytes': '1048588',
      'num.partitions': '1',
      'default.replication.factor': String(this.#defaultReplicas),
      'broker.session.timeout.ms': this.switches.profile === 'kafka' ? '9000' : '1000',
      'process.roles': this.controllers === 0 ? 'broker,controller' : 'broker',
    };
    return this.data.dynamic[name] ?? this.configs[name] ?? defaults[name];
  }

  retentionOf(topic: string, configs = this.configs): string {
    const fromHours = String(Number(configs['log.retention.hours'] ?? 168) * hourMs);
    return (
      this.data.retention[topic] ?? this.data.dynamic['log.retention.ms'] ?? configs['log.retention.ms'] ?? fromHours
    );
  }
}
