// Tracks each input record of the program under test: when it was sent, what output the program produced for it, and
// whether the program has committed its offset.

import type { RecordOutcome } from '../../../contract/probe-views.ts';
import type { CommittedOffsetTracker } from '../committed-offset-tracker.ts';
import { countOutcomes, classifyInputRecord } from '../record-outcomes.ts';
import type {
  ExpectedOutputRules,
  DeliveryOutcomeCounts,
  InputRecordWithOutput,
  InputRecordVerdict,
} from '../record-outcomes.ts';
import type { ProgramPlan } from '../program-plan.ts';
import { inputPartitionName, type InputRecord, type InputRecordFeed } from './input-record-feed.ts';
import type { RequestLog } from '../requests/request-log.ts';
import type { ProgramOutputRecord, ProgramOutputCollector } from '../output-collector.ts';

export type InputRecordLedgerOptions = {
  readonly plan: Pick<ProgramPlan, 'outputs'>;
  readonly feed: Pick<InputRecordFeed, 'records'>;
  readonly outputCollector: Pick<ProgramOutputCollector, 'copies'>;
  readonly requestLog: Pick<RequestLog, 'readers'>;
  readonly committedOffsets: Pick<CommittedOffsetTracker, 'isPast'>;
};

/**
 * Matches dead-letter topic names. Such a topic counts as a record's final destination, even if the program
 * under test also consumes it. With Spring's retry topics, programs consume their dead-letter topic by default.
 */
const deadLetterName = /dead(?!line|lock)|(^|[._-])dl[qt]($|[._-])/i;

export class InputRecordLedger {
  rules: ExpectedOutputRules = { patterns: [], countsDuplicates: false };
  /**
   * Whether committed offsets determine which records count as consumed. False if the program under test has no input
   * topic. Also false if, in the run without faults, it did not commit offsets for every input topic.
   *
   * When false, a record counts as consumed once the program has produced output for a later record of the same
   * partition.
   */
  usesCommits = true;
  /** The malformed and null records that are lost because their dead letters were refused. */
  readonly refusedRecords: RecordOutcome[] = [];
  /** The number of `refusedRecords` that `endTrial` has counted. */
  #refusedCount = 0;
  readonly #options: InputRecordLedgerOptions;
  readonly #controls = new Map<string, InputRecord>();
  readonly #excluded = new Set<string>();
  readonly #finished = new Set<string>();
  /** The wall-clock time at which each record was first known to be handled and committed. */
  readonly #committedMs = new Map<InputRecord, number>();
  /**
   * Maps the id of each record that `endTrial` has counted to the record's number of duplicates, which may be 0. This
   * keeps losses and duplicates from being counted again for the next fault.
   */
  #judged: ReadonlyMap<string, number> = new Map();

  constructor(options: InputRecordLedgerOptions) {
    this.#options = options;
  }

  /**
   * The input records that are checked for loss and duplication, in write order. Records passed to `exclude`, such as
   * resent copies, are left out.
   */
  get records(): readonly InputRecord[] {
    return [...this.#options.feed.records.values()].filter(({ id }) => !this.#excluded.has(id));
  }

  /** The input records that `endTrial` has not counted yet. */
  get newRecords(): readonly InputRecord[] {
    return this.records.filter(({ id }) => !this.#judged.has(id));
  }

  exclude(records: Iterable<InputRecord>): void {
    for (const { id } of records) this.#excluded.add(id);
  }

  addControl(record: InputRecord, control: InputRecord): void {
    this.#controls.set(record.id, control);
    this.exclude([control]);
  }

  controlOf({ id }: InputRecord): InputRecord | null {
    return this.#controls.get(id) ?? null;
  }

  markFinished({ id }: InputRecord): void {
    this.#finished.add(id);
  }

  markCommitted(nowMs: number): void {
    for (const record of this.records) {
      if (this.#committedMs.has(record) || record.offset === null) continue;
      if (this.isPassed(record) && this.classify(record).state === 'handled') this.#committedMs.set(record, nowMs);
    }
  }

  /** Counts the records that got another result after `markCommitted` had noted them, and after `sinceMs`. */
  countReplayed(sinceMs = 0): number {
    const isReplayed = ([record, committedMs]: readonly [InputRecord, number]): boolean =>
      this.resultsOf(record).some(
        ({ absentUntilMs, seenMs }, index) => index > 0 && absentUntilMs > committedMs && seenMs > sinceMs,
      );
    return [...this.#committedMs].filter(isReplayed).length;
  }

  isFinished({ id }: InputRecord): boolean {
    return this.#finished.has(id);
  }

  /**
   * Returns the output that the program produced for an input record. Copies in intermediate topics that the program
   * also consumes, such as retry topics, are excluded.
   */
  resultsOf({ id }: InputRecord): readonly ProgramOutputRecord[] {
    const { plan, outputCollector } = this.#options;
    return (outputCollector.copies.get(id) ?? []).filter(
      ({ topic }) => topic === null || plan.outputs.includes(topic) || !this.#isReadAgain(topic),
    );
  }

  /**
   * Whether the program under test has forwarded the record to a topic that it consumes itself, such as a retry topic.
   * Dead-letter topics do not count.
   */
  wasForwarded({ id }: InputRecord): boolean {
    return (this.#options.outputCollector.copies.get(id) ?? []).some(
      ({ topic }) => topic !== null && this.#isReadAgain(topic),
    );
  }

  /**
   * Whether the program under test has consumed the record. Always true if the record's write has not been
   * acknowledged.
   *
   * When `usesCommits` is true, the program must also have consumed any copy that it forwarded to a retry topic.
   */
  isPassed(record: InputRecord): boolean {
    const { feed, outputCollector, committedOffsets } = this.#options;
    const { id, topic, partition, offset } = record;
    if (offset === null) return true;
    if (!this.usesCommits) {
      const isLater = (other: InputRecord): boolean =>
        inputPartitionName(other) === inputPartitionName(record) && (other.offset ?? -1) > offset;
      return [...feed.records.values()].some((other) => isLater(other) && outputCollector.copies.has(other.id));
    }
    const isPastCopy = (copy: ProgramOutputRecord): boolean =>
      copy.topic === null || !this.#isReadAgain(copy.topic) || committedOffsets.isPast({ ...copy, topic: copy.topic });
    return (
      committedOffsets.isPast({ topic, partition, offset }) && (outputCollector.copies.get(id) ?? []).every(isPastCopy)
    );
  }

  /** Returns the new records that the program has moved past, although their outcome is still unknown. */
  findExposed(): readonly InputRecord[] {
    return this.newRecords.filter((record) => this.isPassed(record) && !('expected' in this.classify(record)));
  }

  /**
   * Returns the topics that are no output, and that name records without being their destination, as a status feed or
   * an audit log does. Such a topic names a record that also has a real result, or only one of a record and its copy.
   */
  findSideTopics(): ReadonlySet<string> {
    const topicsOf = (record: InputRecord) => this.resultsOf(record).map(({ topic }) => topic);
    const candidates = [...this.#options.feed.records.values()].flatMap((record) => {
      const [topics, control] = [topicsOf(record), this.controlOf(record)];
      if (topics.some((topic) => this.#isDeclared(topic))) return topics;
      if (control === null) return [];
      const others = topicsOf(control);
      return [...topics, ...others].filter((topic) => topics.includes(topic) !== others.includes(topic));
    });
    return new Set(
      candidates.flatMap((topic) =>
        topic === null || this.#isDeclared(topic) || deadLetterName.test(topic) ? [] : [topic],
      ),
    );
  }

  evidence(record: InputRecord): InputRecordWithOutput {
    const control = this.controlOf(record);
    return {
      ...record,
      results: this.resultsOf(record),
      isFinished: this.isFinished(record),
      control: control === null ? null : this.#requiredEvidence(control),
    };
  }

  /**
   * A resent copy shows which results its original needs. A topic that is no output is required only if it was a
   * record's only destination without faults, as a dead-letter topic can be.
   */
  #requiredEvidence(control: InputRecord): InputRecordWithOutput {
    const evidence = this.evidence(control);
    const { patterns } = this.rules;
    const hasDeclared = evidence.results.some(({ topic }) => this.#isDeclared(topic));
    const isDestination = (topic: string | null): boolean =>
      patterns.length === 0 ||
      patterns.some((each) => each.has(topic)) ||
      (!hasDeclared && deadLetterName.test(topic ?? ''));
    return {
      ...evidence,
      results: evidence.results.filter(({ topic }) => this.#isDeclared(topic) || isDestination(topic)),
    };
  }

  #isDeclared(topic: string | null): boolean {
    return topic === null || this.#options.plan.outputs.includes(topic);
  }

  classify(record: InputRecord): InputRecordVerdict {
    return classifyInputRecord(this.evidence(record), this.rules);
  }

  /**
   * Counts the lost, duplicated and pending records among `records`. Unlike `endTrial`, it also includes those that
   * were already counted for an earlier fault test.
   */
  count(records: readonly InputRecord[]): DeliveryOutcomeCounts {
    return this.#count(records, new Map());
  }

  /**
   * Ends one fault test, so that later tests count only new losses and duplicates. Returns a function that gives this
   * test's counts. The counts can still change, because a record that looks lost now may be processed later.
   */
  endTrial(records: readonly InputRecord[]): () => DeliveryOutcomeCounts {
    const before = this.#judged;
    const counts = this.#count(records, before);
    const duplicatesOf = (verdict: InputRecordVerdict): number => ('duplicates' in verdict ? verdict.duplicates : 0);
    this.#judged = new Map(records.map((record) => [record.id, duplicatesOf(this.classify(record))]));
    const newRecords = records.filter(({ id }) => !before.has(id));
    const refused = this.refusedRecords.slice(this.#refusedCount);
    this.#refusedCount = this.refusedRecords.length;
    return () => ({ ...counts, lost: [...(counts.lost.length === 0 ? [] : this.count(newRecords).lost), ...refused] });
  }

  #count(records: readonly InputRecord[], before: ReadonlyMap<string, number>): DeliveryOutcomeCounts {
    const evidence = records.map((record) => this.evidence(record));
    return countOutcomes(evidence, this.rules, before);
  }

  #isReadAgain(topic: string): boolean {
    return this.#options.requestLog.readers.has(topic) && !deadLetterName.test(topic);
  }
}
