// The result of a probe: the moments at which a program was disturbed, and what happened to its records.

/** What the program is to keep, whatever happens: no record lost, none twice, or neither. */
export const deliveryGuarantees = ['exactly-once', 'at-least-once', 'at-most-once'] as const;
export type DeliveryGuarantee = (typeof deliveryGuarantees)[number];

/** What happens at a step of the program's conversation with the cluster. */
export const disturbances = ['kill', 'drop', 'late', 'refuse', 'broker', 'freeze', 'join'] as const;
export type Disturbance = (typeof disturbances)[number];

/** A step is one request: before it the broker has not got it, after it the program does not know its answer. */
export type Moment = {
  readonly disturbance: Disturbance;
  /** Kafka's name of the request. */
  readonly api: string;
  readonly when: 'before' | 'after';
};

/** Requests of one kind in the undisturbed run. */
export type ConversationStep = {
  readonly api: string;
  /** Partitions, a group, topics: of the first one. */
  readonly subject: string;
  readonly count: number;
  /** Only while the program starts, or with every few records. */
  readonly phase: 'start' | 'work';
};

export type RecordFate = {
  readonly id: string;
  readonly partition: number;
  readonly offset: number | null;
  /** How often its result was found. */
  readonly copies: number;
  /** From writing the record to its first result; null: there is none. */
  readonly handledMs: number | null;
};

export type MomentResult = {
  readonly moment: Moment;
  /** `sound`, `broken`: against what was promised; `not reached`: the step did not come. */
  readonly outcome: 'sound' | 'broken' | 'not reached';
  readonly elapsedMs: number;
  /** Written while it was tried. */
  readonly records: number;
  readonly lost: number;
  readonly twice: number;
  readonly outOfOrder: number;
  readonly slowestMs: number | null;
  /** It handled nothing any more until it was started again. */
  readonly stoodStill: boolean;
  /** Times that the program ended by itself. */
  readonly ended: number;
  /** The last line that it printed before it stood still; null: it did not, or said nothing. */
  readonly lastWords: string | null;
  /** Of records that were lost or handled twice; at most 20. */
  readonly examples: readonly RecordFate[];
  /** Of the finding that explains it. */
  readonly cause: string | null;
};

/** Why the program breaks its promise, in words, and what mends it. */
export type Finding = {
  readonly cause: string;
  readonly title: string;
  readonly why: string;
  readonly advice: string;
  /** Indexes of `moments`, the clearest first. */
  readonly moments: readonly number[];
};

export type ProbeReport = {
  readonly command: readonly string[];
  readonly from: string;
  readonly to: string | null;
  readonly promise: DeliveryGuarantee;
  /** `kafkajs 2.2.4`, as the program's client names itself. */
  readonly clients: readonly string[];
  readonly passed: boolean;
  /** Why the probe could not be done, or not to its end; null: it was. */
  readonly failure: string | null;
  readonly startedWallMs: number;
  readonly elapsedMs: number;
  readonly conversation: readonly ConversationStep[];
  readonly moments: readonly MomentResult[];
  /** Moments for which there was no time. */
  readonly notTried: readonly Moment[];
  readonly findings: readonly Finding[];
};

/** A probe as the screen follows it; everything that was found so far. */
export type ProbeView = {
  readonly probeId: string;
  readonly command: readonly string[];
  readonly from: string;
  readonly to: string | null;
  readonly promise: DeliveryGuarantee;
  readonly startedWallMs: number;
  /** Null until the cluster is there. */
  readonly progress: ProbeProgress | null;
  readonly moments: readonly MomentResult[];
  /** What the program printed last. */
  readonly output: readonly string[];
  readonly isOver: boolean;
  /** Why it ended without a report; null: it has one, or runs. */
  readonly failure: string | null;
};

export type ProbeSummary = Pick<
  ProbeReport,
  'command' | 'from' | 'to' | 'promise' | 'passed' | 'startedWallMs' | 'elapsedMs'
> & {
  readonly probeId: string;
  /** One sentence. */
  readonly summary: string;
};

export type ProbeProgress = {
  readonly tried: number;
  readonly planned: number;
  readonly text: string;
};
