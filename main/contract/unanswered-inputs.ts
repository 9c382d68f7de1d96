// The inputs that a service committed during a drill's failures, and for which it wrote no result.

export type InputPlace = {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /** The key, or the id that a service's `match` selects. Absent in the drills of earlier versions. */
  readonly key?: string | undefined;
};

export type UnansweredInputs = {
  readonly failure: number;
  /** Leaves out as many inputs as the brokers lost results of the service, because those already count as lost. */
  readonly count: number;
  /** The further inputs without a result, which are not counted because their results may still arrive. */
  readonly awaited: number;
  /**
   * The first inputs without a result. It can be longer than `count`, because a lost result does not name its input. A
   * comparison by count cannot identify them.
   */
  readonly places: readonly InputPlace[];
  /** Set if results are missing for the last inputs that the service had committed when the drill stopped it. */
  readonly isAtExit?: true;
  /** Set if a comparison by count found more results than inputs. A further result can then hide a missing one. */
  readonly hasFurtherResults?: true;
  /** The further results that retries and inputs that were fetched again explain. Absent if there are none. */
  readonly repeated?: number;
  /** The further results that neither a retry nor an input that was fetched again explains. Absent if there are none. */
  readonly surplus?: number;
};

export type InputComparison = {
  /**
   * True if the service gave every input a result outside the failures, and chance cannot explain the difference.
   * Otherwise the missing results are thin evidence.
   */
  readonly isCertain: boolean;
  /** Set if the keys do not identify the inputs, so that the figures are numbers of missing results. */
  readonly isByCount?: true;
  readonly inputTopics: readonly string[];
  /** The other topics from which it read records during the drill. Absent if there are none. */
  readonly uncomparedTopics?: readonly string[];
  readonly outputTopics: readonly string[];
  /** One entry for each failure so far. */
  readonly failures: readonly UnansweredInputs[];
};

/**
 * The reasons why a service that reads has no comparison:
 * - `noResults`: it writes nothing to Kafka
 * - `irregular`: its inputs do not all have the same number of results while the brokers are healthy
 * - `tooLarge`: it has more records than a comparison covers
 * - `unreadable`: a log could not be read, or retention or compaction has removed results
 * - `checkFails`, `checkHangs`, `checkMatchesNothing`: its `check` command gives no usable ids
 */
export type ComparisonObstacle = 'noResults' | 'irregular' | 'tooLarge' | 'unreadable' | CheckObstacle;
export type CheckObstacle = 'checkFails' | 'checkHangs' | 'checkMatchesNothing';

export const inputPlacesMax = 1000;
