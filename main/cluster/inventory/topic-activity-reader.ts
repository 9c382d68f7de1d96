// Serves `topic.activity`. Observed figures come from the view. Timestamps and retention are requested only when a
// screen asks for them, in bounded amounts, and are cached.

import type { InputOf } from '../../contract/contract.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { parseRetentionConfigs } from '../../contract/retention-configs.ts';
import type { LastWrite, TopicActivity, UnknownFigure } from '../../contract/topic-activity.ts';
import type { PartitionView } from '../../contract/views.ts';
import { errorMessage } from '../../core/error-message.ts';
import { partitionName } from '../../core/ids.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import { configResourceType } from '../admin/config-views.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { noMaxTimestampReason, readOffsets } from './read-offsets.ts';
import { searchLargestTimestamps } from './search-timestamps.ts';
import { describeErrorCode, MissingClusterDataCollector } from './shape-gaps.ts';
import type { ClusterViewBuilder } from '../live-state/cluster-view.ts';

/** A broker may read a batch from disk for each timestamp, so the topics of a large cluster take several rounds. */
const timestampsPerRoundMax = 2000;
const roundIntervalMs = 4000;
/** Brokers log every denied request, so a failure is not repeated soon. */
const failureLifetimeMs = 60_000;
const configurationKeys = ['cleanup.policy', 'retention.ms', 'retention.bytes'];

type Keeps = NonNullable<TopicActivity['keeps']>;
/** An entry is valid only while the topic has this `version`. */
type Cached<Value> = { readonly value: Value; readonly version: string; readonly expiresMs: number };
type Logs = { readonly topic: string; readonly version: string; readonly partitions: readonly PartitionView[] };

const unknown = (reason: string): UnknownFigure => ({ kind: 'unknown', reason });
const hasRecords = ({ logStartOffset, highWatermark }: PartitionView): boolean =>
  (highWatermark ?? 0) > (logStartOffset ?? 0);

export class TopicActivityReader {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #view: ClusterViewBuilder;
  readonly #timestamps = new Map<string, Cached<LastWrite>>();
  readonly #retentions = new Map<string, Cached<Keeps>>();
  #nextRoundMs = -Infinity;

  constructor(client: ClusterClient, clock: Clock, view: ClusterViewBuilder) {
    this.#client = client;
    this.#clock = clock;
    this.#view = view;
  }

  handlers(): Pick<EndpointHandlers, 'topic.activity'> {
    return { 'topic.activity': (input) => this.#read(input) };
  }

  async #read({ topics, includesOthers }: InputOf<'topic.activity'>): Promise<readonly TopicActivity[]> {
    const view = this.#view;
    for (const cache of [this.#timestamps, this.#retentions])
      for (const topic of cache.keys()) if (view.topicIdOf(topic) === null) cache.delete(topic);
    const named = new Set(topics.filter((topic) => view.topicIdOf(topic) !== null));
    const others = includesOthers ? view.topicViews().map(({ topic }) => topic) : [];
    const all = [...new Set([...named, ...others])].map((topic): Logs => {
      const partitions = view.partitionViews(topic);
      const offsets = partitions.map(({ logStartOffset, highWatermark }) => `${logStartOffset}-${highWatermark}`);
      return { topic, partitions, version: `${view.topicIdOf(topic)} ${offsets.join()}` };
    });
    await Promise.all([this.#fetchTimestamps(this.#chooseLookups(all, named)), this.#fetchRetentions([...named])]);
    return all.map((logs) => {
      const keeps = named.has(logs.topic) ? this.#retentions.get(logs.topic)?.value : undefined;
      return {
        topic: logs.topic,
        lastWrite: this.#findLastWrite(logs) ?? unknown('the timestamps have not been read yet'),
        growth: view.writes.growth(logs.topic),
        ...(keeps && { keeps }),
      };
    });
  }

  /** Returns null if the topic's timestamps must be requested. */
  #findLastWrite({ topic, version, partitions }: Logs): LastWrite | null {
    const wallMs = this.#view.writes.lastWriteWallMs(topic);
    if (wallMs !== null) return { kind: 'observed', wallMs };
    if (partitions.some(({ highWatermark }) => highWatermark === null))
      return unknown('the offsets of a partition are unknown');
    if (!partitions.some(hasRecords)) return { kind: 'empty' };
    return this.#validValue(this.#timestamps.get(topic), version);
  }

  #validValue<Value>(cached: Cached<Value> | undefined, version: string): Value | null {
    return cached?.version === version && this.#clock.monotonicMs() < cached.expiresMs ? cached.value : null;
  }

  /** The named topics come first. The others wait for the next round, however often a page asks. */
  #chooseLookups(all: readonly Logs[], named: ReadonlySet<string>): readonly Logs[] {
    const isRoundDue = this.#clock.monotonicMs() >= this.#nextRoundMs;
    if (isRoundDue) this.#nextRoundMs = this.#clock.monotonicMs() + roundIntervalMs;
    const chosen: Logs[] = [];
    let count = 0;
    for (const logs of all) {
      if ((!isRoundDue && !named.has(logs.topic)) || this.#findLastWrite(logs) !== null) continue;
      count += logs.partitions.length;
      if (count > timestampsPerRoundMax && chosen.length > 0) break;
      chosen.push(logs);
    }
    return chosen;
  }

  async #fetchTimestamps(lookups: readonly Logs[]): Promise<void> {
    const client = this.#client;
    const gaps = new MissingClusterDataCollector<'timestamps'>();
    const filled = lookups.flatMap(({ partitions }) => partitions.filter(hasRecords));
    const moved = filled.filter(({ topic, partition, leader }) => client.leaderOf(topic, partition) !== leader);
    const movedTopics = [...new Set(moved.map(({ topic }) => topic))];
    if (movedTopics.length > 0) await gaps.attempt('timestamps', movedTopics, client.refresh(movedTopics));
    const timestamp = listOffsetsSpecialTimestamps.maxTimestamp;
    const queries = filled.map(({ topic, partition }) => ({ topic, partition, timestamp }));
    const found = await readOffsets(client, queries, { gaps, part: 'timestamps' });
    const unsupported = new Set(gaps.list().find(({ reason }) => reason === noMaxTimestampReason)?.subjects);
    const hidden = filled.filter(({ topic, partition }) => {
      const largest = found.get(partitionName(topic, partition))?.timestamp;
      return largest === undefined ? unsupported.has(topic) : largest < 0;
    });
    const searched = await searchLargestTimestamps(hidden, this.#clock.wallMs(), (round) =>
      readOffsets(client, round, { gaps, part: 'timestamps' }),
    );
    const largestOf = (name: string): number => {
      const largest = found.get(name)?.timestamp ?? -1;
      return largest >= 0 ? largest : (searched.get(name) ?? NaN);
    };
    const failures = gaps.list().filter(({ reason }) => reason !== noMaxTimestampReason);
    const reasons = new Map(failures.flatMap(({ subjects, reason }) => subjects.map((topic) => [topic, reason])));
    for (const { topic, version, partitions } of lookups) {
      // A missing partition makes the result NaN, because it may hold the newest record.
      const wallMs = partitions
        .filter(hasRecords)
        .map(({ partition }) => largestOf(partitionName(topic, partition)))
        .reduce((newest, each) => Math.max(newest, each), -1);
      const hasFailed = Number.isNaN(wallMs);
      const reason = hasFailed ? (reasons.get(topic) ?? 'a leader did not respond') : 'the records have no timestamps';
      this.#timestamps.set(topic, {
        value: wallMs >= 0 ? { kind: 'timestamp', wallMs } : unknown(reason),
        version,
        expiresMs: hasFailed ? this.#clock.monotonicMs() + failureLifetimeMs : Infinity,
      });
    }
  }

  async #fetchRetentions(topics: readonly string[]): Promise<void> {
    const versionOf = (topic: string): string => this.#view.topicIdOf(topic) ?? '';
    const missing = topics.filter((topic) => this.#validValue(this.#retentions.get(topic), versionOf(topic)) === null);
    if (missing.length === 0) return;
    const store = (topic: string, value: Keeps, lifetimeMs = roundIntervalMs): void =>
      void this.#retentions.set(topic, {
        value,
        version: versionOf(topic),
        expiresMs: this.#clock.monotonicMs() + lifetimeMs,
      });
    const resourceType = configResourceType.topic;
    const resources = missing.map((resourceName) => ({ resourceType, resourceName, configurationKeys }));
    try {
      const { results } = await this.#client.sendToAny(describeConfigsApi, { resources });
      for (const { resourceName: topic, errorCode, configs } of results) {
        const { deletes, compacts, retentionMs, retentionBytes } = parseRetentionConfigs(configs);
        const isReported = (key: string): boolean => configs.some(({ name, value }) => name === key && value !== null);
        if (errorCode !== ErrorCode.NONE) {
          const isDenied = errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED;
          store(topic, unknown(describeErrorCode(errorName(errorCode))), isDenied ? failureLifetimeMs : undefined);
        } else if (!isReported('cleanup.policy') || (deletes && !isReported('retention.ms')))
          store(topic, unknown('the cluster does not report the retention'));
        else store(topic, { kind: 'known', deletes, compacts, retentionMs, retentionBytes });
      }
    } catch (error) {
      for (const topic of missing) store(topic, unknown(errorMessage(error)));
    }
  }
}
