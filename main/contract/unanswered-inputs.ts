// The conclusions of a drill about the inputs of a service and their results.

export type InputPlace = {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /** The input's id, or without ids, its key. Absent if it has neither. */
  readonly key?: string | undefined;
};

/**
 * The events that preceded a missing result:
 * - `skipped`: the service never fetched the input
 * - `committedFirst`: it had committed the input when it was killed or crashed
 * - `exitedWithWork`: it had committed the input when it exited after SIGTERM
 * - `ignoredAgain`: it received the input again after an exit, and then moved past it
 * - `unsent`: it kept running and moved past the input, whose result belongs in a topic
 * - `unstored`: it kept running and moved past the input, whose result belongs outside Kafka
 */
export type MissingCause = 'skipped' | 'committedFirst' | 'exitedWithWork' | 'ignoredAgain' | 'unsent' | 'unstored';

export type UnansweredInputs = {
  readonly failure: number;
  /** Leaves out as many inputs as the brokers lost results of the service, because those already count as lost. */
  readonly count: number;
  /** The further inputs whose results may still arrive. Null if the results are not visible or have not been read, so that `count` is a lower bound. */
  readonly awaited: number | null;
  /** The first inputs without a result. It can be longer than `count`, because a lost result does not name its input. */
  readonly places: readonly InputPlace[];
  /** The cause of most of them. Absent if none is missing, or if the drill kept no history. */
  readonly cause?: MissingCause;
};

export type InputComparison = {
  /** Whether an experiment has shown that the missing results are lost, and were not left out on purpose. */
  readonly isCertain: boolean;
  /** One entry for each failure in which its inputs could be counted. */
  readonly failures: readonly UnansweredInputs[];
};

/**
 * The evidence on which the results of a service were judged:
 * - `byKey`: the id of each input was looked for in its results
 * - `byCheck`: it only writes, and each id that its `check` printed was looked for in its topics
 * - `byVerify`: its `verify` command
 * - `byHold`: it committed no new input while its writes were held
 * - `byResending`: it only writes, and after a kill it sent its unacknowledged records again
 * - `byCount`: the numbers of its inputs and results, which only saved drills have
 */
export type ResultEvidence = 'byKey' | 'byCheck' | 'byVerify' | 'byHold' | 'byResending' | 'byCount';

/**
 * The reasons why the drill cannot see the results of a service. Leaving the service unchecked accepts them.
 * - `noResults`: it writes nothing to Kafka, and has no `check`
 * - `noIds`: its results repeat no id of its inputs, and no hold of its writes counted
 * - `irregular`: it skips inputs by no rule that depends on their content
 * - `notAsked`: it skips inputs in calm times, and the drill was not allowed to write copies
 * - `remembers`: it skips inputs in calm times, and also ignores the copy of an input that it has handled
 * - `writer`: it only writes, and nothing shows which records it had accepted
 * - `tooLarge`: it has more records than a ledger holds
 * - `unreadable`: a log could not be read, or retention has removed results
 * - `checkFails`, `checkHangs`, `checkMatchesNothing`: its `check` command gives no usable ids
 */
export const comparisonObstacles = [
  'noResults',
  'noIds',
  'irregular',
  'notAsked',
  'remembers',
  'writer',
  'tooLarge',
  'unreadable',
  'checkFails',
  'checkHangs',
  'checkMatchesNothing',
] as const;
export type ComparisonObstacle = (typeof comparisonObstacles)[number];

/**
 * The doubts that leaving a service unchecked does not remove:
 * - `late`: the missing inputs are just those that reached it late
 * - `once`: inputs went missing in one failure, and not in its repetitions
 * - `commitsAhead`: it committed new inputs while its writes were held
 * - `behind`: it did not work through its inputs by the end of the drill
 * - `verifyFails`: its `verify` command failed before the first failure
 */
export type ResultDoubt = 'late' | 'once' | 'commitsAhead' | 'behind' | 'verifyFails';

export const inputPlacesMax = 1000;
