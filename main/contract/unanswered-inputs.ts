// The inputs that a service committed during a drill's failures, and for which it wrote no result.

export type InputPlace = { readonly topic: string; readonly partition: number; readonly offset: number };

export type UnansweredInputs = {
  readonly failure: number;
  /** Leaves out as many inputs as the brokers lost results of the service, because those already count as lost. */
  readonly count: number;
  /** The further inputs without a result, which are not counted because their results may still arrive. */
  readonly awaited: number;
  /** The first inputs without a result. It can be longer than `count`, because a lost result does not name its input. */
  readonly places: readonly InputPlace[];
};

export type InputComparison = {
  /**
   * True if the service gave every input a result outside the failures, and chance cannot explain the difference.
   * Otherwise the missing results are thin evidence.
   */
  readonly isCertain: boolean;
  readonly inputTopics: readonly string[];
  readonly outputTopics: readonly string[];
  /** One entry for each failure so far. */
  readonly failures: readonly UnansweredInputs[];
};

export const inputPlacesMax = 1000;
