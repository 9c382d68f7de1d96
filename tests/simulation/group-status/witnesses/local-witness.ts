// Compares what a local cluster states about a group with the behavior of its generated consumer.

import type { GroupStatus, GroupStatusCause } from '../../../../main/contract/views.ts';
import type { GroupTrouble } from '../../../../main/contract/group-trouble.ts';
import type { StuckClient } from '../../../../main/contract/stuck-clients.ts';
import type { RefusalReason } from '../../../../main/core/clients/refusals.ts';
import type { Behavior, LocalGroup } from '../local-consumers.ts';
import { transactionMs } from '../workload.ts';

export type LocalStatement = {
  readonly status: GroupStatus | null;
  readonly cause: GroupStatusCause;
  readonly refusal: StuckClient['reason'] | undefined;
  readonly hasIncident: boolean;
  readonly trouble: GroupTrouble | undefined;
  /** The partitions whose records are stated to be fetched repeatedly. */
  readonly repeatedPartitions: readonly number[];
};

export type LocalSample = LocalStatement & {
  readonly nowMs: number;
  readonly model: LocalGroup;
  readonly trueRefusal: RefusalReason | undefined;
  /** Whether no other group of its topic has the same client id. */
  readonly isAttributable: boolean;
  /** Whether an earlier sample reported the consumer's lasting fault. */
  readonly wasDiagnosed: boolean;
  /** Whether an earlier sample reported an overdue commit. */
  readonly wasInterrupted: boolean;
};

/** The only behaviors for which each diagnosis is true. */
const diagnosed: Partial<Record<GroupStatusCause, readonly Behavior[]>> = {
  restarted: ['crashing', 'replaced'],
  restarting: ['crashing'],
  rejoining: ['slow'],
  'left-group': ['slow'],
  'no-members': ['crashing', 'slow', 'replaced', 'hung-reader', 'refused'],
  refetching: [],
  disconnected: [],
  rewound: [],
  'stale-replica': ['cut-off'],
  'commits-ended': ['hung-reader'],
  'commits-refused': ['refused'],
  'one-short': ['short'],
  'started-at-end': ['latest'],
};

/** The only behaviors for which each cause on a card is true. */
const troubled: Partial<Record<GroupTrouble['kind'], readonly Behavior[]>> = {
  exited: [],
  restarting: ['crashing'],
  repeating: ['slow'],
  stoppedPolling: ['slow'],
  commitsRefused: ['refused'],
  staleReplica: ['cut-off'],
  heldByTransaction: [],
  missingTopic: [],
};

const overdueMsMin = 15_000;

/** The time for which the consumer has been stuck, which is negative if it is not. */
const findStuckMs = ({ nowMs, model }: LocalSample): number => nowMs - model.stuckSinceMs;
const findIntervalMs = ({ model }: LocalSample): number => model.commitMs + transactionMs;

const isAlarm = ({ status }: LocalSample): boolean =>
  status === 'falling-behind' || status === 'stalled' || status === 'stopped' || status === 'rewound';

/** Whether the observations allow an alarm about a consumer that is not stuck. */
function mayLookStuck({ status, cause, model, isAttributable }: LocalSample): boolean {
  // A single commit that is one too low cannot be distinguished from a consumer that hangs on the last record.
  if (model.behavior === 'short' && (cause === 'last-record' || !isAttributable))
    return status === 'stalled' || status === 'falling-behind';
  if (status !== 'falling-behind') return false;
  // Without fetches, a rare commit can look overdue.
  if (cause !== 'growing') return !isAttributable && model.commitMs + transactionMs > overdueMsMin;
  // Open transactions, aborted records and markers make the lag of a healthy group grow.
  return model.cursors.some(({ log, committed }) =>
    log.entries.slice(committed ?? 0).some(({ kind }) => kind !== 'record'),
  );
}

/** Each rule returns whether a sample violates it. */
export const localRules = {
  'unsteady status': ({ status, isAttributable, wasDiagnosed }) =>
    isAttributable && wasDiagnosed && status !== 'stalled',
  'wrong refusal': ({ refusal, trueRefusal }) => refusal !== trueRefusal,
  'forgotten incident': ({ status, wasInterrupted, hasIncident }) =>
    status === 'caught-up' && wasInterrupted && !hasIncident,
  'false incident': ({ model, isAttributable, hasIncident }) => model.isHealthy && isAttributable && hasIncident,
  'false diagnosis': ({ cause, model: { behavior } }) => diagnosed[cause]?.includes(behavior) === false,
  'false trouble': ({ trouble, model }) =>
    trouble !== undefined && troubled[trouble.kind]?.includes(model.behavior) === false,
  'commit during a stated silence': ({ trouble, model }) =>
    (trouble?.kind === 'noCommit' || trouble?.kind === 'lateCommit') &&
    trouble.partition === undefined &&
    [...model.commitTimesMs].some((atMs) => atMs > trouble.sinceMs),
  'hang without a cause': (sample) =>
    sample.model.behavior === 'hung' &&
    sample.trouble === undefined &&
    findStuckMs(sample) > 10_000 + 2.5 * findIntervalMs(sample),
  'consumer blamed for its replica': (sample) =>
    sample.model.behavior === 'cut-off' &&
    sample.isAttributable &&
    sample.cause === 'no-commit' &&
    findStuckMs(sample) > 0,
  // The crash is visible after two observations, and no commit ever follows it.
  'caught up in a crash loop': (sample) =>
    sample.status === 'caught-up' && sample.model.behavior === 'crashing' && findStuckMs(sample) > 2000,
  'false caught-up': (sample) => {
    const intervalMs = findIntervalMs(sample);
    return (
      sample.status === 'caught-up' && findStuckMs(sample) > 8000 + intervalMs + Math.max(overdueMsMin, 3 * intervalMs)
    );
  },
  'caught up without a commit': ({ status, model }) =>
    status === 'caught-up' && model.cursors.some(({ committed }) => committed === null),
  'false alarm': (sample) => isAlarm(sample) && findStuckMs(sample) < 0 && !mayLookStuck(sample),
  'missed stall': (sample) => {
    const { status, model, isAttributable } = sample;
    // A consumer without membership may commit only at checkpoints, so its silence counts only after regular commits.
    const isProvable = isAttributable && (model.behavior !== 'hung-reader' || model.commitTimesMs.size >= 3);
    return (
      isProvable && status !== 'stalled' && findStuckMs(sample) > Math.max(60_000, 3 * findIntervalMs(sample)) + 30_000
    );
  },
  'false repeat': (sample) =>
    findStuckMs(sample) < 0 &&
    sample.model.cursors.some(({ log }) => sample.repeatedPartitions.includes(log.partition) && !log.isTransactional),
} satisfies Record<string, (sample: LocalSample) => boolean>;

export const findLocalViolations = (sample: LocalSample): string[] =>
  Object.entries(localRules).flatMap(([rule, isViolated]) => (isViolated(sample) ? rule : []));

/** No rule confirms these statuses: the direction of a lag, a lack of commits, and an alarm that the observations allow. */
export const isUncheckedLocally = (sample: LocalSample): boolean =>
  sample.status === 'catching-up' ||
  sample.status === 'reading' ||
  (isAlarm(sample) && findStuckMs(sample) < 0 && mayLookStuck(sample));
