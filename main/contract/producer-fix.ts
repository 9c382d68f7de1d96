// The smallest change that fixes a producer's verdict, in the producer's own library.

/** The outcomes of a leader's failure, worst first. With `duplicates`, acknowledged records are kept. */
export const producerOutcomes = ['loses', 'unknown', 'duplicates', 'keeps'] as const;
export type ProducerOutcome = (typeof producerOutcomes)[number];

export type FixLine = { readonly change: 'remove' | 'add'; readonly text: string };

export type FixCode = {
  /** The library or framework, or "Any library" for the settings in words. */
  readonly title: string;
  readonly lines: readonly FixLine[];
  readonly settingCount: number;
  /** The added lines, after a comment on each line to remove if the syntax has comments. */
  readonly copyText: string;
  /** Sentences on conflicts that brokers cannot see, on what the library cannot do, and on how to send. */
  readonly notes: readonly string[];
};

export type ProducerFix = {
  /** The likeliest comes first. There are several only if brokers cannot distinguish their libraries. */
  readonly codes: readonly [FixCode, ...FixCode[]];
  readonly effect: string;
  /** Whether the brokers will see idempotence after the fix. They will always see acks=all. */
  readonly isIdempotent: boolean;
  /** The verdict after the fix, on a safe topic. */
  readonly outcome: ProducerOutcome;
};
