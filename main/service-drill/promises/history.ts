// Everything that a drill has observed, and from which its verdicts follow. It holds no record's content. Times are
// milliseconds since the drill's start, and partitions have names such as `orders-0`.

import type { DeliveryGuarantee } from '../../contract/probe-views.ts';
import type { DrilledFailure, PlannedFailure } from '../../contract/service-drill.ts';
import type { ComparisonObstacle } from '../../contract/unanswered-inputs.ts';
import type { Interval } from '../../core/interval.ts';

export type Offsets = Readonly<Record<string, number>>;

export type RecordedFailure = PlannedFailure & {
  readonly state: DrilledFailure['state'];
  readonly startMs: number;
  /** The high watermarks at its start. */
  readonly offsets: Offsets;
  /** The acknowledged records that the brokers lost in it, by the id of their service. */
  readonly lost: Readonly<Record<number, Interval>>;
};

/**
 * The offset after the last readable record of each partition, at a time when the cluster was healthy. A service has
 * passed a mark once it has worked through those records, so markers and aborted records never hold it up.
 */
export type Mark = {
  /** The failure that was repaired just before. Null for the marks before the first failure and after the last. */
  readonly failure: number | null;
  readonly atMs: number;
  readonly offsets: Offsets;
  /** The time until which the drill waited for the services to pass it. */
  readonly untilMs: number;
};

/** An offset that a service had reached at a time. */
export type Step = readonly [atMs: number, offset: number];
/** The offsets from `from` to just before `until` were sent to the service. */
export type Fetch = readonly [atMs: number, until: number, from: number];

export type PartitionHistory = {
  /** The high watermark when the service was first seen to read the partition. */
  readonly firstEnd: number;
  readonly fetches: readonly Fetch[];
  /** The first entry is the offset that was committed when the partition was first seen. */
  readonly commits: readonly Step[];
};

/** `atMs` follows the last commit of the process. */
export type Exit = { readonly atMs: number; readonly how: 'stop' | 'kill' | 'crash' };

/** A time in which the brokers held all writes of one instance, and at whose end it was killed. */
export type Hold = {
  readonly failure: number;
  /** The partitions that the instance was reading. */
  readonly partitions: readonly string[];
  readonly startMs: number;
  /** The time at which it first tried a write, or null if it did not. */
  readonly writeMs: number | null;
  readonly endMs: number;
  /** For a service that only writes, the high watermarks of its topics just before the hold and after it. */
  readonly written?: { readonly from: Offsets; readonly until: Offsets };
};

/** The sink of the ids that a `check` prints. No topic can have this name. */
export const checkSink = '(check)';

/** The readable records of one partition, in the order of their offsets. The lists have one entry for each. */
export type InputLog = {
  readonly topic: string;
  readonly partition: number;
  /** Whether the results of the service repeat the ids of this topic. */
  readonly hasIds: boolean;
  readonly offsets: readonly number[];
  /** The timestamps of the records. */
  readonly writtenMs: readonly number[];
  /** The number of inputs with the same id. It is 0 if an input has no id, or if an earlier one has the same. */
  readonly idCounts: readonly number[];
  /** By topic, or `checkSink`. Each result has the offset of its input, and the time at which it appeared. */
  readonly results: Readonly<Record<string, { readonly offsets: readonly number[]; readonly atMs: readonly number[] }>>;
};

/** The inputs and results of a service, as far as the logs and its `check` had them at one time. */
export type Reading = {
  readonly atMs: number;
  /** The results that were written before this time are not read. */
  readonly sinceMs?: number;
  readonly logs: readonly InputLog[];
  /** The reason why its results could not be read. `logs` then has only the inputs, or nothing. */
  readonly obstacle?: ComparisonObstacle;
  readonly reorderedCount: number;
  /** For a service that only writes: the times at which each id appeared in its `check`, and in its topics. */
  readonly accepted?: readonly (readonly [printedMs: number, storedMs: number | null])[];
  /** For a service that only writes: whether it wrote its unacknowledged records again after a kill. */
  readonly hasResent?: boolean;
};

/** The offsets of the inputs that were written once more for a service, and of those that then got a further result. */
export type Copies = {
  readonly written: Readonly<Record<string, readonly number[]>>;
  readonly answered: Readonly<Record<string, readonly number[]>>;
};

export type ServiceHistory = {
  readonly id: number;
  readonly name: string;
  readonly expect?: DeliveryGuarantee;
  /** Whether every one of its fetches was attributed to it, which needs an address of its own. */
  readonly isDeclared: boolean;
  /** Set for a script or a tool that ends when its work is done. */
  readonly isCommand: boolean;
  readonly hasCheck: boolean;
  readonly writesResults: boolean;
  readonly partitions: Readonly<Record<string, PartitionHistory>>;
  /** The times at which it was seen to write. */
  readonly writesMs: readonly number[];
  /** The times in which it had no process. */
  readonly downtimes: readonly (readonly [fromMs: number, untilMs: number | null])[];
  readonly exits: readonly Exit[];
  readonly holds: readonly Hold[];
  /** The outcomes of its `verify` command, each after the failure with this index, or −1 before the first. */
  readonly verifications: readonly { readonly failure: number; readonly hasPassed: boolean }[];
  readonly reading: Reading | null;
  /** `compacted` means that copies would have replaced records. Null if none were written for another reason. */
  readonly copies: Copies | 'compacted' | null;
};

export type Timeline = { readonly failures: readonly RecordedFailure[]; readonly marks: readonly Mark[] };
export type History = Timeline & { readonly services: readonly ServiceHistory[] };
