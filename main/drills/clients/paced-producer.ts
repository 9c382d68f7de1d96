// A drill's producer. It sends uniquely identified records at a fixed rate, and keeps the outcome of each so that it
// can be checked against the log after the run.

import type { ClientTimelineEvent, ProducerSample } from '../../contract/drill-views.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import type { Random, Runtime, Timer } from '../../runtime/runtime.ts';
import { BatchingProducer, type ProducerEvent, type ProducerTimeoutName } from './client-producer.ts';
import { formatRecordIdPrefix, type HistoryEvent } from '../guarantees/history.ts';
import { plural } from '../../core/text/format.ts';
import { pauseMsMin } from '../../core/clients/pauses.ts';
import type { ProducerKeyPlan, ProducerPlan } from './client-plans.ts';
import { createKeyGenerator, type KeyGenerator, stripHotKeySuffix } from './keys.ts';
import { ProducerWaitTracker } from './producer/wait-tracker.ts';
import type { FailureReason } from './producer/producer-batch.ts';
import { ProducerTargetTracker } from './producer/target-tracker.ts';

/** A sent record and its outcome. Times are on the monotonic clock. */
export type SentRecord = {
  readonly number: number;
  /**
   * The record's key, or null if it has none. If a hot key such as `vip` is split into `vip|0` and `vip|1`, this field
   * holds `vip`, without the suffix.
   */
  readonly key: string | null;
  partition: number;
  readonly sentMs: number;
  endMs: number | null;
  /** An abandoned record was pending when the producer crashed, so the application never learned its outcome. */
  outcome: 'pending' | 'acknowledged' | 'failed' | 'abandoned';
  offset: number | null;
  error: string | null;
  failureReason?: FailureReason;
  attempts: number;
  /** True if the record failed and every attempt was definitely rejected, so that the record cannot be in the log. */
  isRefused: boolean;
};

export type NewClientTimelineEvent = Omit<ClientTimelineEvent, 'count' | 'untilMs'>;

export type PacedProducerOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'network'>;
  readonly random: Random;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly plan: ProducerPlan;
  readonly topic: string;
  readonly history: HistoryEvent[];
  /** Spaces the records evenly. By default they leave in bursts, which can all miss a window of a few milliseconds. */
  readonly isSmooth?: boolean;
  addMark(mark: NewClientTimelineEvent): void;
};

const tickMs = 10;
const restartMs = 1000;
/**
 * How far `isAcknowledgedWithin` looks back beyond its `withinMs` argument. It checks the records sent in the last
 * `withinMs + responseWindowMs` milliseconds.
 */
const responseWindowMs = 1000;

export class PacedProducer {
  readonly plan: ProducerPlan;
  readonly sentRecords: SentRecord[] = [];
  /** The offset after the latest acknowledged record, by partition. */
  readonly acknowledgedEnds = new Map<number, number>();
  readonly waits = new ProducerWaitTracker();
  readonly #targets = new ProducerTargetTracker();
  readonly #options: PacedProducerOptions;
  #producer: BatchingProducer;
  /** The `close()` promises of the old producers that `restart()` replaced. */
  readonly #closing: Promise<void>[] = [];
  #nextKey: KeyGenerator;
  #keys: ProducerKeyPlan;
  readonly #hotKeyPartitions = new Map<string, number>();
  #rate: number;
  #timer: Timer | null = null;
  #recordsDue = 0;
  #lastTickMs = 0;
  #acknowledged = 0;
  #failed = 0;
  #abandoned = 0;
  #isDown = false;
  /** The records that were due while buffer.memory was full. A real application would have been blocked in send(). */
  unsent = 0;
  /** The failed records by the reason for which the producer gave up. */
  readonly failureCounts = new Map<FailureReason, number>();
  /**
   * The index in `sentRecords` from which to search for the oldest pending record. All earlier records have an outcome.
   */
  #firstPending = 0;
  #recentLatencies: number[] = [];
  #sampledMs = 0;
  #sampledCount = 0;
  /**
   * Counts batch retries and failures by error name, including requests lost on the network and batches that expire
   * before they are sent. A failed attempt to connect to the leader is not counted.
   */
  readonly sendErrorCounts = new Map<string, number>();
  /** The timeouts that expired at least once, including before a restart. */
  readonly expiredTimeouts = new Set<ProducerTimeoutName>();
  /** The Produce requests whose request.timeout.ms expired, on the monotonic clock. */
  readonly expiredRequests: { readonly brokerId: number; readonly atMs: number }[] = [];
  /** The partitions on which a new epoch began. A broker cannot recognize the batches that were sent before it. */
  readonly partitionsWithNewEpoch = new Set<number>();
  /** The periods in which a broker throttled the producer because of its quota. They do not overlap. */
  readonly throttles: { readonly fromMs: number; toMs: number }[] = [];
  /** Whether new batches ever waited for an older one that was in flight to a former leader. */
  wasHeldForFormerLeader = false;

  constructor(options: PacedProducerOptions) {
    this.#options = options;
    this.plan = options.plan;
    this.#rate = options.plan.rate;
    this.#keys = options.plan.keys;
    this.#nextKey = createKeyGenerator(options.plan.keys, options.random);
    this.#producer = this.#createProducer();
  }

  #createProducer(): BatchingProducer {
    const { runtime, random, bootstrap, plan } = this.#options;
    const producer: BatchingProducer = new BatchingProducer({
      runtime: { ...runtime, random },
      bootstrap,
      clientId: plan.name,
      settings: plan.settings,
      metadataMaxAgeMs: plan.metadataMaxAgeMs,
      onEvent: (event) => this.#onEvent(event),
      onHeldForFormerLeader: () => (this.wasHeldForFormerLeader = true),
      onTimeout: (setting, brokerId) => {
        this.expiredTimeouts.add(setting);
        if (brokerId !== undefined) this.expiredRequests.push({ brokerId, atMs: this.#nowMs });
      },
      onThrottle: (throttleMs) => this.#addThrottle(throttleMs),
      onWait: (partition, state) => {
        // After a restart, the old producer runs beside the new one for a moment.
        if (producer !== this.#producer) return;
        const nowMs = this.#nowMs;
        this.waits.update(partition, state, nowMs);
        if (state !== null) this.#targets.update(partition, state.brokerId, nowMs);
      },
    });
    return producer;
  }

  #addThrottle(throttleMs: number): void {
    const [last, nowMs] = [this.throttles.at(-1), this.#nowMs];
    if (last !== undefined && nowMs <= last.toMs) last.toMs = Math.max(last.toMs, nowMs + throttleMs);
    else this.throttles.push({ fromMs: nowMs, toMs: nowMs + throttleMs });
  }

  get acknowledged(): number {
    return this.#acknowledged;
  }

  get failed(): number {
    return this.#failed;
  }

  get abandoned(): number {
    return this.#abandoned;
  }

  /** Whether the producer has crashed, and has not been restarted since. */
  get isDown(): boolean {
    return this.#isDown;
  }

  /** Whether the send rate and the key distribution still have the values that the drill file configured. */
  get hasInitialSettings(): boolean {
    return this.#rate === this.plan.rate && this.#keys === this.plan.keys;
  }

  get isRunning(): boolean {
    return this.#timer !== null;
  }

  async start(): Promise<void> {
    await this.#producer.start([this.#options.topic]);
    this.#sampledMs = this.#nowMs;
    this.resume();
  }

  /** Starts sending unless the producer is already running. It does not catch up on the time that it was stopped. */
  resume(): void {
    if (this.isRunning) return;
    this.#lastTickMs = this.#nowMs;
    this.#tick();
  }

  /**
   * Replaces the producer with a new one. The old producer gets one second to deliver its pending records, and then
   * fails the rest. A producer that has crashed starts sending again.
   */
  async restart(): Promise<void> {
    const next = this.#createProducer();
    await next.start([this.#options.topic]);
    this.#closing.push(this.#producer.close(restartMs));
    this.#producer = next;
    if (!this.#isDown) return;
    this.#isDown = false;
    this.resume();
  }

  /** Ends the producer like a killed process, which flushes nothing. Returns the number of records that it abandoned. */
  crash(): number {
    const abandonedBefore = this.#abandoned;
    this.stop();
    this.#isDown = true;
    this.#producer.abort();
    const count = this.#abandoned - abandonedBefore;
    const text = `crashed with ${plural(count, 'unacknowledged record')}`;
    this.#options.addMark({ atMs: this.#nowMs, client: this.plan.name, kind: 'crashed', text });
    return count;
  }

  setRate(perSecond: number): void {
    this.#rate = perSecond;
  }

  /** Returns the current hot keys whose latest acknowledged record is in the partition. */
  listHotKeys(partition: number): readonly string[] {
    return this.#hotKeys.filter((key) => this.#hotKeyPartitions.get(key) === partition);
  }

  /** A key that is split by suffixes is no longer hot. */
  get #hotKeys(): readonly string[] {
    const keys = this.#keys;
    return typeof keys === 'object' && keys.suffixes === undefined ? (keys.hot ?? []).map(({ key }) => key) : [];
  }

  setKeys(keys: ProducerKeyPlan): void {
    this.#keys = keys;
    this.#nextKey = createKeyGenerator(keys, this.#options.random);
  }

  /** Stops sending new records. The producer still tries to deliver the pending ones. */
  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  /** Resolves when every record is acknowledged or has failed. */
  async close(timeoutMs: number): Promise<void> {
    this.stop();
    await Promise.all([...this.#closing, this.#producer.close(timeoutMs)]);
  }

  /** Returns the age of the oldest pending record, or 0 if there is none. */
  oldestPendingAgeMs(nowMs: number): number {
    while (this.sentRecords[this.#firstPending]?.outcome !== 'pending' && this.#firstPending < this.sentRecords.length)
      this.#firstPending += 1;
    const oldest = this.sentRecords[this.#firstPending];
    return oldest === undefined ? 0 : nowMs - oldest.sentMs;
  }

  /**
   * Whether the producer is healthy: no recent record has failed, and none has waited longer than `withinMs` for its
   * acknowledgement.
   */
  isAcknowledgedWithin(withinMs: number, nowMs: number): boolean {
    if (this.oldestPendingAgeMs(nowMs) > withinMs) return false;
    for (let index = this.sentRecords.length - 1; index >= 0; index--) {
      const { sentMs, endMs, outcome } = this.sentRecords[index] ?? { sentMs: 0, endMs: 0, outcome: 'pending' };
      if (sentMs < nowMs - withinMs - responseWindowMs) return true;
      if (outcome === 'failed' || (endMs ?? nowMs) - sentMs > withinMs) return false;
    }
    return true;
  }

  /** Whether any record sent at or after `sinceMs` has been acknowledged. */
  acknowledgedSince(sinceMs: number): boolean {
    for (let index = this.sentRecords.length - 1; index >= 0; index--) {
      const sentRecord = this.sentRecords[index];
      if (sentRecord === undefined || sentRecord.sentMs < sinceMs) return false;
      if (sentRecord.outcome === 'acknowledged') return true;
    }
    return false;
  }

  sample(nowMs: number): ProducerSample {
    const seconds = Math.max(0.001, (nowMs - this.#sampledMs) / 1000);
    const latencies = this.#recentLatencies.sort((a, b) => a - b);
    const at = (share: number) =>
      latencies[Math.min(latencies.length - 1, Math.floor(latencies.length * share))] ?? null;
    const newTargets = this.#targets.takeChanges(nowMs);
    const sample: ProducerSample = {
      acknowledged: this.#acknowledged,
      acknowledgedPerSecond: Math.round((this.#acknowledged - this.#sampledCount) / seconds),
      failed: this.#failed,
      latencyP50Ms: rounded(at(0.5)),
      latencyP99Ms: rounded(at(0.99)),
      unansweredMs: Math.round(this.oldestPendingAgeMs(nowMs)),
      pending: this.sentRecords.length - this.#acknowledged - this.#failed - this.#abandoned,
      topic: this.#options.topic,
      acks: String(this.plan.settings.acks),
      ...(newTargets.length > 0 && { newTargets }),
    };
    this.#recentLatencies = [];
    this.#sampledMs = nowMs;
    this.#sampledCount = this.#acknowledged;
    return sample;
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }

  #tick(): void {
    const { clock } = this.#options.runtime;
    const nowMs = clock.monotonicMs();
    const intervalMs = this.#options.isSmooth ? Math.max(1, Math.min(tickMs, 1000 / this.#rate)) : tickMs;
    this.#timer = clock.at(nowMs + intervalMs, () => this.#tick());
    // After a stall, send at most one second's worth of the missed records.
    this.#recordsDue += (this.#rate * Math.min(nowMs - this.#lastTickMs, 1000)) / 1000;
    this.#lastTickMs = nowMs;
    while (this.#recordsDue >= 1) {
      this.#recordsDue -= 1;
      if (!this.#send()) this.unsent += 1;
    }
  }

  #send(): boolean {
    const { plan, topic, history } = this.#options;
    const number = this.sentRecords.length;
    const name = { producer: plan.name, number };
    const value = Buffer.from(formatRecordIdPrefix(name).padEnd(plan.valueBytes, '.'), 'latin1');
    const sentMs = this.#nowMs;
    const key = this.#nextKey();
    const sentRecord: SentRecord = {
      number,
      key: key === null ? null : stripHotKeySuffix(key),
      partition: -1,
      sentMs,
      endMs: null,
      outcome: 'pending',
      offset: null,
      error: null,
      attempts: 0,
      isRefused: false,
    };
    const isAccepted = this.#producer.send({ topic, key, value }, (outcome) => {
      const atMs = this.#nowMs;
      sentRecord.endMs = atMs;
      sentRecord.partition = outcome.partition;
      sentRecord.outcome = outcome.type;
      sentRecord.attempts = outcome.attempts;
      const eventFields = { ...name, topic, partition: outcome.partition, atMs };
      if (outcome.type === 'acknowledged') {
        this.#acknowledged += 1;
        this.#recentLatencies.push(atMs - sentMs);
        sentRecord.offset = outcome.offset < 0 ? null : outcome.offset;
        if (outcome.offset >= 0) this.acknowledgedEnds.set(outcome.partition, outcome.offset + 1);
        const hotKey = this.#hotKeys.find((each) => each === key?.toString());
        if (hotKey !== undefined) this.#hotKeyPartitions.set(hotKey, outcome.partition);
        const keyField = key === null ? {} : { key: key.toString('latin1') };
        history.push({ type: 'acknowledged', ...eventFields, ...keyField, offset: sentRecord.offset, leader: null });
      } else {
        if (this.#isDown && outcome.reason === 'closed') {
          this.#abandoned += 1;
          sentRecord.outcome = 'abandoned';
          // A record that was only lingering has not waited for the cluster, and must not count as a pause.
          if (atMs - sentMs < plan.settings.lingerMs + pauseMsMin) sentRecord.endMs = null;
        } else {
          this.#failed += 1;
          this.failureCounts.set(outcome.reason, (this.failureCounts.get(outcome.reason) ?? 0) + 1);
          sentRecord.error = outcome.error;
          sentRecord.failureReason = outcome.reason;
        }
        sentRecord.isRefused = !outcome.mayBeWritten;
        history.push({ type: 'failed', ...eventFields, error: outcome.error, isRefused: !outcome.mayBeWritten });
      }
    });
    if (!isAccepted) return false;
    this.sentRecords.push(sentRecord);
    return true;
  }

  #onEvent(event: ProducerEvent): void {
    if (this.#isDown) return;
    const { plan, addMark } = this.#options;
    const partitionName = `${event.topic}-${event.partition}`;
    const base = { atMs: this.#nowMs, client: plan.name, partition: partitionName };
    if (event.type === 'new-epoch') {
      this.partitionsWithNewEpoch.add(event.partition);
      // Omit the epoch number, so that repeated events have the same text and are merged on the timeline.
      addMark({ ...base, kind: 'note', text: `switched to a new producer epoch on ${partitionName}` });
      return;
    }
    if (event.type === 'refreshed') {
      const { leader, isNew } = event;
      if (isNew) this.#targets.update(event.partition, leader, base.atMs);
      if (isNew)
        addMark({
          ...base,
          kind: 'leader',
          brokerId: leader,
          text: `learned from metadata that broker ${leader} leads ${partitionName}`,
        });
      else if (leader < 0)
        addMark({ ...base, kind: 'refresh', text: `refreshed metadata: ${partitionName} has no leader` });
      else addMark({ ...base, kind: 'refresh', text: `refreshed metadata: broker ${leader} leads ${partitionName}` });
      return;
    }
    if (event.type === 'recovered') {
      addMark({ ...base, kind: 'recovered', brokerId: event.leader, text: `resumed writing to ${partitionName}` });
      return;
    }
    if (event.type === 'unreachable') {
      addMark({
        ...base,
        kind: 'error',
        text: `can't reach broker ${event.leader}, which leads ${partitionName}: retrying`,
      });
      return;
    }
    this.sendErrorCounts.set(event.error, (this.sendErrorCounts.get(event.error) ?? 0) + 1);
    if (event.type === 'retry')
      addMark({ ...base, kind: 'error', error: event.error, text: `${event.error} from ${partitionName}: retrying` });
    else addMark({ ...base, kind: 'failed', error: event.error, text: `gave up on ${partitionName}: ${event.error}` });
  }
}

function rounded(value: number | null): number | null {
  return value === null ? null : Math.round(value * 10) / 10;
}
