// Throttled replication (KIP-73). Only replication to out-of-sync followers is throttled. A leader throttles a
// partition if the topic lists the leader's own replica in `leader.replication.throttled.replicas`. A follower
// throttles a partition if the topic lists the follower's replica in `follower.replication.throttled.replicas`. Each
// broker has one rate limit for all its throttled traffic as leader, and another as follower.
//
// As in Kafka, the bytes that in-sync followers fetch from those partitions count against the limit too. A move therefore
// gets only the rate that they leave, and never finishes if that is below the rate of new writes.

import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { parseListSetting, parseNumberSetting } from '../metadata/configs/config-definition.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { ConfigResourceType, configValues } from '../metadata/settings-image.ts';
import type { ReplicationThrottle } from '../replication/contract.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { QuotaRateMeter } from '../../wire/net/quota-rate-meter.ts';

type Side = 'leader' | 'follower';

export class SharedReplicationThrottle implements ReplicationThrottle {
  readonly #side: Side;
  readonly #clock: Clock;
  readonly #settings: BrokerSettings;
  readonly #image: () => MetadataImage;
  readonly #rate: QuotaRateMeter;
  #cachedConfig: {
    readonly of: MetadataImage['configs'] | null;
    readonly bound: number;
    /** The throttled partitions of each topic. Null means all partitions. */
    readonly topics: ReadonlyMap<string, ReadonlySet<number> | null>;
  } = { of: null, bound: Number.POSITIVE_INFINITY, topics: new Map() };

  constructor(
    side: Side,
    options: { readonly clock: Clock; readonly settings: BrokerSettings; readonly image: () => MetadataImage },
  ) {
    this.#side = side;
    this.#clock = options.clock;
    this.#settings = options.settings;
    this.#image = options.image;
    const { settings } = options;
    this.#rate = new QuotaRateMeter(
      settings.number('replication.quota.window.num'),
      settings.number('replication.quota.window.size.seconds') * 1000,
    );
  }

  isCharged(topic: string, partition: number): boolean {
    const { topics, bound } = this.#current();
    if (topics.size === 0 || bound === Number.POSITIVE_INFINITY) return false;
    const partitions = topics.get(topic);
    return partitions === null || partitions?.has(partition) === true;
  }

  isThrottled(topic: string, partition: number, replicaId: number): boolean {
    if (!this.isCharged(topic, partition)) return false;
    const registration = this.#image().topics.byName.get(topic)?.partitions.get(partition);
    return registration?.inSyncReplicas.includes(replicaId) === false;
  }

  record(bytes: number): void {
    this.#rate.record(bytes, this.#clock.monotonicMs());
  }

  waitMs(): number {
    return this.#rate.throttleMs(this.#current().bound, this.#clock.monotonicMs());
  }

  #current() {
    const { configs } = this.#image();
    if (this.#cachedConfig.of !== configs) this.#cachedConfig = { of: configs, ...this.#read() };
    return this.#cachedConfig;
  }

  #read() {
    const { configs } = this.#image();
    const nodeId = String(this.#settings.nodeId);
    const rateName = `${this.#side}.replication.throttled.rate`;
    const rate =
      configValues(configs, ConfigResourceType.BROKER, nodeId).get(rateName) ??
      configValues(configs, ConfigResourceType.BROKER, '').get(rateName);
    const topics = new Map<string, ReadonlySet<number> | null>();
    for (const { resource, values } of configs.values()) {
      const listed = values.get(`${this.#side}.replication.throttled.replicas`);
      if (resource.type !== ConfigResourceType.TOPIC || listed === undefined) continue;
      const replicas = parseListSetting(listed).map((entry) => entry.split(':'));
      const isAll = replicas.some(([first]) => first === '*');
      const localPartitions = replicas
        .filter(([, broker]) => Number(broker) === this.#settings.nodeId)
        .map(([partition]) => Number(partition));
      topics.set(resource.name, isAll ? null : new Set(localPartitions));
    }
    const bound = rate === undefined || rate.trim() === '' ? Number.NaN : parseNumberSetting(rate);
    // Treat a missing, blank, negative or non-numeric rate as unlimited. This dynamic config is stored without
    // validation, so it may hold any text.
    return { bound: bound >= 0 ? bound : Number.POSITIVE_INFINITY, topics };
  }
}
