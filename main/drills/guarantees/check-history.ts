// Checks the history of a run's clients against Kafka's guarantees. It finds, for example, records that were lost,
// duplicated, moved, or read before they were committed. The same history always produces the same report.
//
// The checker assumes that a topic name identifies one topic, so a run that recreates a topic must use a new name.

import { offsetsTopic } from '../../core/partitions/internal-topics.ts';
import {
  recordIdToString,
  formatTopicPartition,
  type HistoryEventOfType,
  type FinalLog,
  type ClientHistory,
  type DeliveryCheckCounts,
  type DeliveryCheckReport,
  type DeliveryViolationKind,
  type DeliveryViolation,
  type ProducerDeliverySettings,
  type StoredRecord,
  type TopicPartition,
} from './history.ts';
import { checkLogCleanupAndAssignments } from './check-topics.ts';
import { checkTransactions } from './check-transactions.ts';
import { isLossPermitted, classifyLoss, type LossClassification } from './loss-excuse.ts';

export const violationCountMax = 100;

/** The record that was read at an offset, with the time and leader epoch of the read that first returned it. */
type FirstRead = { readonly name: string; readonly atMs: number; readonly leaderEpoch: number | null };

export function checkHistory(history: ClientHistory): DeliveryCheckReport {
  return new HistoryCheck(history).run();
}

const partitionOf = ({ topic, partition }: TopicPartition): TopicPartition => ({ topic, partition });

class HistoryCheck {
  readonly #history: ClientHistory;
  readonly #producers: Map<string, ProducerDeliverySettings>;
  readonly #logs: Map<string, FinalLog>;
  readonly #violations: DeliveryViolation[] = [];
  #violationCount = 0;
  readonly #counts = {
    sent: 0,
    acknowledged: 0,
    failed: 0,
    lost: { all: 0, leader: 0 },
    lostExcused: 0,
    lostGivenUp: 0,
    lostToUnclean: 0,
    duplicated: 0,
    duplicatedIdempotent: 0,
    reordered: 0,
    reorderedIdempotent: 0,
    read: 0,
    commits: 0,
    transactions: { committed: 0, aborted: 0, unknown: 0 },
  } satisfies DeliveryCheckCounts;

  constructor(history: ClientHistory) {
    this.#history = history;
    this.#producers = new Map(history.producers.map((each) => [each.producer, each]));
    this.#logs = new Map(history.logs.map((each) => [formatTopicPartition(each), each]));
  }

  run(): DeliveryCheckReport {
    const { events, logs } = this.#history;
    const sent = new Set<string>();
    for (const event of events) {
      if (event.type !== 'sent') continue;
      this.#counts.sent++;
      sent.add(`${recordIdToString(event)}@${formatTopicPartition(event)}`);
    }
    for (const log of logs) this.#checkLog(log, sent);
    this.#checkSendOutcomes();
    this.#checkReads();
    this.#checkCommits();
    for (const event of events) if (event.type === 'transaction') this.#counts.transactions[event.outcome]++;
    const report = this.#addViolation.bind(this);
    checkTransactions(this.#history, report);
    checkLogCleanupAndAssignments(this.#history, report);
    return { counts: this.#counts, violations: this.#violations, violationCount: this.#violationCount };
  }

  #addViolation(rule: DeliveryViolationKind, { topic, partition }: TopicPartition, message: string): void {
    this.#violationCount++;
    if (this.#violations.length >= violationCountMax) return;
    this.#violations.push({ rule, topic, partition, message });
  }

  // Checks a partition's final log for these violations:
  // - a record that no producer sent
  // - a duplicated or reordered record from an idempotent producer
  // - a leader epoch that decreases

  #checkLog(log: FinalLog, sent: ReadonlySet<string>): void {
    const offsets = new Map<string, number>();
    const newest = new Map<string, number>();
    let epoch = -1;
    for (const record of log.records) {
      const name = recordIdToString(record);
      const isIdempotent = this.#producers.get(record.producer)?.isIdempotent === true;
      if (!sent.has(`${name}@${formatTopicPartition(log)}`)) {
        this.#addViolation('invented', log, `offset ${record.offset} holds ${name}, which no producer sent`);
      }
      const first = offsets.get(name);
      if (first !== undefined) {
        this.#counts.duplicated++;
        if (isIdempotent) {
          this.#counts.duplicatedIdempotent++;
          this.#addViolation('duplicated', log, `${name} is at offset ${first} and again at ${record.offset}`);
        }
      } else {
        offsets.set(name, record.offset);
        const before = newest.get(record.producer) ?? -1;
        if (record.number < before) {
          this.#counts.reordered++;
          if (isIdempotent) {
            this.#counts.reorderedIdempotent++;
            const locationText = `${name} is at offset ${record.offset}`;
            this.#addViolation(
              'reordered',
              log,
              `${locationText}, behind ${record.producer}#${before}, which was sent later`,
            );
          }
        }
        newest.set(record.producer, Math.max(before, record.number));
      }
      if (record.leaderEpoch !== null && record.leaderEpoch < epoch) {
        const message = `offset ${record.offset} has leader epoch ${record.leaderEpoch}, after a record of epoch ${epoch}`;
        this.#addViolation('leader-epoch-fell', log, message);
      }
      epoch = Math.max(epoch, record.leaderEpoch ?? -1);
    }
  }

  // Checks each acknowledgement and rejection against the final log.

  #checkSendOutcomes(): void {
    const sendOutcomes = this.#history.events.filter(
      (event) => event.type === 'acknowledged' || event.type === 'failed',
    );
    for (const [key, events] of Map.groupBy(sendOutcomes, formatTopicPartition)) {
      const log = this.#logs.get(key) ?? null;
      const byName = Map.groupBy(log?.records ?? [], recordIdToString);
      const acknowledged: HistoryEventOfType<'acknowledged'>[] = [];
      for (const event of events) {
        if (event.type === 'acknowledged') acknowledged.push(event);
        if (event.type === 'acknowledged') this.#counts.acknowledged++;
        else this.#counts.failed++;
        if (log === null) continue;
        const copies = byName.get(recordIdToString(event)) ?? [];
        if (event.type === 'acknowledged') this.#checkAcknowledged(event, log, copies);
        else if (event.isRefused && copies[0] !== undefined) {
          const message = `${recordIdToString(event)} was rejected (${event.error}) and is at offset ${copies[0].offset}`;
          this.#addViolation('refused-but-written', log, message);
        }
      }
      if (log !== null) this.#checkLeaders(log, acknowledged);
    }
  }

  #checkAcknowledged(event: HistoryEventOfType<'acknowledged'>, log: FinalLog, copies: readonly StoredRecord[]): void {
    const acks = this.#producers.get(event.producer)?.acks ?? 'all';
    if (acks === 'none') return;
    if (copies.length > 0) {
      const { offset } = event;
      // Without acks=all, the acknowledged copy may be lost while a copy from an earlier attempt survives at another
      // offset.
      if (acks !== 'all' || offset === null || copies.some((copy) => copy.offset === offset)) return;
      // The record exists, but not at its acknowledged offset. That is allowed only if both conditions hold: the record
      // may have been written twice, and Kafka permits the loss of the acknowledged copy.
      if (this.#mayBeWrittenTwice(event, copies) && this.#classifyLossOf(event) !== 'violation') return;
      const storedOffsets = copies.map((copy) => copy.offset).join(', ');
      this.#addViolation(
        'moved',
        log,
        `${recordIdToString(event)} was acknowledged at offset ${offset} but is stored at ${storedOffsets}`,
      );
      return;
    }
    // A missing record is not a loss if retention, DeleteRecords or compaction may have removed it. An unknown offset
    // is treated as 0.
    if ((event.offset ?? 0) < log.logStartOffset || log.isCompacted) return;
    this.#counts.lost[acks]++;
    if (acks !== 'all') return;
    if (this.#countIfExcused(event)) return;
    const offsetSuffix = event.offset === null ? '' : ` at offset ${event.offset}`;
    const message = `${recordIdToString(event)} was acknowledged${offsetSuffix} and is missing from the log`;
    this.#addViolation('lost', log, message);
  }

  /**
   * Whether a retry could have written the record a second time, at another offset. Without idempotence, that is always
   * possible.
   *
   * With idempotence, a duplicate requires a leader change. The old leader writes the record, and the new leader
   * accepts the retry because it lacks the record. So every entry of `copies` must have an older leader epoch than the
   * acknowledgement.
   */
  #mayBeWrittenTwice(event: HistoryEventOfType<'acknowledged'>, copies: readonly StoredRecord[]): boolean {
    if (this.#producers.get(event.producer)?.isIdempotent !== true) return true;
    const key = formatTopicPartition(event);
    const snapshotAtAck = this.#history.inSync.findLast(
      (fact) => formatTopicPartition(fact) === key && fact.atMs <= event.atMs,
    );
    return copies.every((copy) => (copy.leaderEpoch ?? Infinity) < (snapshotAtAck?.leaderEpoch ?? -1));
  }

  #classifyLossOf(event: HistoryEventOfType<'acknowledged'>): LossClassification {
    return classifyLoss({ ...partitionOf(event), atMs: event.startMs ?? event.atMs }, this.#history);
  }

  #countIfExcused(event: HistoryEventOfType<'acknowledged'>): boolean {
    const verdict = this.#classifyLossOf(event);
    if (verdict === 'no-disk-left') this.#counts.lostExcused++;
    if (verdict === 'kip-966') this.#counts.lostGivenUp++;
    if (verdict === 'unclean-election') this.#counts.lostToUnclean++;
    return verdict !== 'violation';
  }

  /**
   * Checks that all records of one leader epoch were acknowledged by the same broker. Records of idempotent producers
   * are ignored, because a later leader may acknowledge a retry of a record that an earlier leader wrote.
   */
  #checkLeaders(log: FinalLog, acknowledged: readonly HistoryEventOfType<'acknowledged'>[]): void {
    const epochs = new Map(log.records.map((record) => [record.offset, record]));
    const leaders = new Map<number, number>();
    for (const event of acknowledged) {
      const record = event.offset === null ? undefined : epochs.get(event.offset);
      // Skip records whose leader epoch or acknowledging broker is unknown.
      if (record === undefined || record.leaderEpoch === null || event.leader === null) continue;
      if (
        recordIdToString(record) !== recordIdToString(event) ||
        this.#producers.get(event.producer)?.isIdempotent === true
      )
        continue;
      const known = leaders.get(record.leaderEpoch);
      if (known === undefined) leaders.set(record.leaderEpoch, event.leader);
      else if (known !== event.leader) {
        const message = `brokers ${known} and ${event.leader} both acknowledged in leader epoch ${record.leaderEpoch}`;
        this.#addViolation('two-leaders-in-one-epoch', log, message);
      }
    }
  }

  // Checks that consumers read the same record at each offset, and that the final log still has that record. Deletions
  // and losses that Kafka permits are not violations.

  #checkReads(): void {
    const reads = this.#history.events.filter((event) => event.type === 'read');
    for (const [key, events] of Map.groupBy(reads, formatTopicPartition)) {
      const seen = new Map<number, FirstRead>();
      const log = this.#logs.get(key);
      const final = new Map((log?.records ?? []).map((record) => [record.offset, recordIdToString(record)]));
      const highWatermarks = new Map<string, number>();
      const lastStableOffsets = new Map<string, number>();
      for (const event of events) {
        this.#checkRead(event, seen);
        this.#checkNeverDecreases(event, 'high-watermark-fell', event.highWatermark, highWatermarks);
        this.#checkNeverDecreases(event, 'last-stable-offset-fell', event.lastStableOffset ?? null, lastStableOffsets);
      }
      if (log === undefined) continue;
      for (const [offset, { name, atMs, leaderEpoch }] of seen) {
        const stored = final.get(offset);
        if (stored === name || offset < log.logStartOffset) continue;
        if (log.isCompacted && stored === undefined) continue;
        if (isLossPermitted({ ...partitionOf(log), atMs, leaderEpoch }, this.#history)) continue;
        this.#addViolation(
          'read-changed',
          log,
          `${name} was read at offset ${offset}; the log now has ${stored ?? 'nothing'} there`,
        );
      }
    }
  }

  /**
   * Checks one fetch response. Its offsets must ascend and stay below the high watermark and the last stable offset.
   * Each offset must hold the same record as in earlier reads, unless Kafka permits the loss of that record.
   */
  #checkRead(event: HistoryEventOfType<'read'>, seen: Map<number, FirstRead>): void {
    const areBoundsExact = this.#history.hasStaleFetchBounds !== true;
    let previous = -1;
    for (const record of event.records) {
      this.#counts.read++;
      const name = recordIdToString(record);
      if (record.offset <= previous) {
        this.#addViolation(
          'read-out-of-order',
          event,
          `${event.reader} read offset ${record.offset} after ${previous}`,
        );
      }
      previous = record.offset;
      if (areBoundsExact && event.highWatermark !== null && record.offset >= event.highWatermark) {
        const message = `${event.reader} read ${name} at offset ${record.offset} with high watermark ${event.highWatermark}`;
        this.#addViolation('read-above-high-watermark', event, message);
      }
      if (areBoundsExact && typeof event.lastStableOffset === 'number' && record.offset >= event.lastStableOffset) {
        const message = `${event.reader} read ${name} at offset ${record.offset} with last stable offset ${event.lastStableOffset}`;
        this.#addViolation('read-above-last-stable-offset', event, message);
      }
      const known = seen.get(record.offset);
      if (known !== undefined && known.name !== name) {
        const { atMs, leaderEpoch } = known;
        if (!isLossPermitted({ ...partitionOf(event), atMs, leaderEpoch }, this.#history)) {
          const message = `offset ${record.offset} was read as ${known.name}, then as ${name} by ${event.reader}`;
          this.#addViolation('read-changed', event, message);
        }
      }
      if (known?.name !== name) {
        seen.set(record.offset, { name, atMs: event.startMs ?? event.atMs, leaderEpoch: event.leaderEpoch });
      }
    }
  }

  /**
   * Checks that the high watermark or last stable offset never decreases within one leader epoch. A new leader may
   * start lower. Each consumer is checked separately, because responses to different consumers have no defined order.
   */
  #checkNeverDecreases(
    event: HistoryEventOfType<'read'>,
    rule: DeliveryViolationKind,
    reported: number | null,
    known: Map<string, number>,
  ): void {
    if (reported === null || event.leader === null || event.leaderEpoch === null) return;
    const key = `${event.reader} ${event.leader} ${event.leaderEpoch}`;
    const before = known.get(key) ?? 0;
    if (reported < before) {
      const message = `leader ${event.leader} in epoch ${event.leaderEpoch} reported ${before}, then ${reported}`;
      this.#addViolation(rule, event, message);
    }
    known.set(key, reported);
  }

  // Checks that a group's committed offsets do not go backwards, and that the group skipped no records.

  #checkCommits(): void {
    const commits = this.#history.events.filter(
      (event) => event.type === 'committed' || event.type === 'committedRead',
    );
    const reads = this.#history.events.filter((event) => event.type === 'read');
    const readsByGroup = Map.groupBy(reads, (event) => `${event.group ?? ''} ${formatTopicPartition(event)}`);
    for (const [key, events] of Map.groupBy(commits, (event) => `${event.group} ${formatTopicPartition(event)}`)) {
      // Each OffsetCommit or OffsetFetch is compared only with commits that were acknowledged before it was sent.
      // Concurrent requests have no defined order.
      const acknowledged: HistoryEventOfType<'committed'>[] = [];
      for (const event of events) {
        if (event.type === 'committed') this.#counts.commits++;
        const bound = acknowledged.findLast((each) => each.atMs < event.startMs);
        const isBelow = bound !== undefined && (event.offset ?? -1) < bound.offset;
        // After a permitted fall, the earlier commits no longer bound the later ones.
        if (isBelow && this.#mayCommitFall(bound, event, readsByGroup.get(key) ?? [])) acknowledged.length = 0;
        else if (isBelow) {
          const verb = event.type === 'committed' ? 'committed' : 'fetched';
          const message = `group ${event.group} had ${bound.offset} acknowledged, then ${verb} ${event.offset ?? 'none'}`;
          this.#addViolation('commit-fell', event, message);
        }
        if (event.type === 'committed') acknowledged.push(event);
      }
      const last = acknowledged.at(-1);
      if (last !== undefined) this.#checkGroupReads(last, readsByGroup.get(key) ?? []);
    }
  }

  /** Whether Kafka permits `later` to show a lower offset than the acknowledged commit `bound`, or none. */
  #mayCommitFall(
    bound: HistoryEventOfType<'committed'>,
    later: HistoryEventOfType<'committed'> | HistoryEventOfType<'committedRead'>,
    reads: readonly HistoryEventOfType<'read'>[],
  ): boolean {
    const { offsetsRetentionMs = Infinity, groupPartitions } = this.#history;
    const atMs = bound.startMs;
    if (later.offset === null && later.atMs - atMs >= offsetsRetentionMs) return true;
    // A consumer resets its position, and commits it, if the log has lost the records that it had reached.
    // The earlier commit can be sent after that loss, so the time of its last record's read counts.
    const read = reads.findLast((each) => each.atMs <= atMs && each.records.at(-1)?.offset === bound.offset - 1);
    const reached = { ...partitionOf(bound), atMs: read?.atMs ?? atMs };
    if (later.type === 'committed' && isLossPermitted(reached, this.#history)) return true;
    // The group's partition of `__consumer_offsets`, or null if it is unknown.
    const partition = groupPartitions?.get(bound.group) ?? null;
    return isLossPermitted({ topic: offsetsTopic, partition, atMs }, this.#history);
  }

  /** Checks that a group received every record below its committed offset. */
  #checkGroupReads(commit: HistoryEventOfType<'committed'>, reads: readonly HistoryEventOfType<'read'>[]): void {
    const log = this.#logs.get(formatTopicPartition(commit));
    if (log === undefined) return;
    const given = new Set<number>();
    for (const event of reads) for (const record of event.records) given.add(record.offset);
    for (const { offset } of log.records) {
      if (offset >= commit.offset || given.has(offset)) continue;
      const message = `group ${commit.group} committed ${commit.offset} but never received offset ${offset}`;
      this.#addViolation('skipped-by-group', commit, message);
    }
  }
}
