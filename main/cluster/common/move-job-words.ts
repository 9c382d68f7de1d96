// Describes a job that moves replicas or applies a fix.

import type { JobOf } from '../../contract/job-views.ts';
import { isCopying, isFinishedStep, type SettingStep, type StepStatus } from '../../contract/move-views.ts';
import { formatByteRate, formatBytes, formatList, plural } from '../../core/text/format.ts';
import { partitionName } from '../../core/ids.ts';
import { formatPartitions } from './predictions/predict-change.ts';
import type { JobSummary } from './job-summary.ts';

type MoveJob = JobOf<'move'>;
type Sentences = Readonly<Record<StepStatus, (partitions: string) => string>>;

const moveSentences: Sentences = {
  done: (partitions) => `The replicas of ${partitions} have moved.`,
  accepted: (partitions) => `The move of ${partitions} was started, and Kafka finishes it by itself.`,
  unknown: (partitions) => `It is unknown whether the move of ${partitions} was started.`,
  left: (partitions) => `The move of ${partitions} was not started.`,
  cancelled: (partitions) => `The move of ${partitions} was cancelled.`,
};
const stoppedMoveSentences: Sentences = {
  ...moveSentences,
  accepted: (partitions) => `The move of ${partitions} was started, and stopping the job did not cancel it.`,
};
const cancellationSentences: Sentences = {
  ...moveSentences,
  accepted: (partitions) => `The move of ${partitions} was cancelled, unless it had just finished.`,
  unknown: (partitions) => `It is unknown whether the move of ${partitions} was cancelled.`,
  left: (partitions) => `The move of ${partitions} was not cancelled.`,
};

export function summarizeMoveJob(job: MoveJob): JobSummary {
  const steps = [...job.lowered, ...job.moves, ...job.settings];
  const moved = job.moves.filter(({ status }) => status === 'done').length;
  const showsMoves = job.moves.length > 0 && !job.isRestoring;
  return {
    title: describeState(job),
    account: [
      ...describeSettings(job),
      ...describeMoves(job),
      ...(job.state === 'stopped' ? ['That was the last known state.'] : []),
    ],
    warning: describeBacklog(job),
    progress: {
      done: steps.filter(isFinishedStep).length,
      of: steps.length,
      text: showsMoves ? `${moved} of ${plural(job.moves.length, 'partition')} moved` : '',
    },
    isComplete: job.state === 'done',
  };
}

/** Returns undefined unless the job is waiting for throttled moves, and '' if it has no other step left. */
export function describeStepsAfterMoves(job: MoveJob): string | undefined {
  if (job.state !== 'running' || job.bytesPerSecond === null || !isCopying(job)) return undefined;
  return job.settings.every(isFinishedStep) ? '' : [`${describeState(job)}.`, ...describeSettings(job)].join(' ');
}

export function describeBacklog(job: MoveJob): string | undefined {
  const { backlogGrowth, bytesPerSecond, limitedBefore, lowered } = job;
  if (backlogGrowth === undefined || job.state !== 'running' || job.problem !== null || !isCopying(job))
    return undefined;
  const { bytes, addedBytes, overMs } = backlogGrowth;
  const growth = `grew by ${formatBytes(addedBytes)} in ${Math.round(overMs / 1000)} s, to ${formatBytes(bytes)}`;
  const rate = bytesPerSecond === null ? 'the rate of the copy' : `the throttle of ${formatByteRate(bytesPerSecond)}`;
  return [
    `The move is falling behind: the data left to copy ${growth}.`,
    ...(lowered.length === 0 ? [] : ['The minimum ISR stays lowered until the move ends.']),
    `It cannot end while the writes exceed ${rate}.`,
    ...describeKeptThrottles(limitedBefore),
  ].join(' ');
}

export const describeKeptThrottles = (limits: MoveJob['limitedBefore']): string[] =>
  limits.map((kept) => `Broker ${kept.brokerId} keeps its own throttle of ${formatByteRate(kept.bytesPerSecond)}.`);

/** Whether Kafka can have completed all remaining steps without the job. */
const mayHaveEnded = ({ lowered, moves, settings }: MoveJob): boolean =>
  [...lowered, ...moves, ...settings].every(({ status }) => status !== 'left' && status !== 'cancelled');

function describeState(job: MoveJob): string {
  const names = job.topics.map(({ topic }) => topic);
  const topics = names.length <= 2 ? formatList(names) : plural(names.length, 'topic');
  if (job.isRestoring) {
    return {
      running: `Restoring the settings of ${topics}`,
      stopped: `Restoring the settings of ${topics} is not finished`,
      done: `The earlier settings of ${topics} were restored`,
    }[job.state];
  }
  if (job.isFix) {
    return {
      running: `Applying the fix to ${topics}`,
      stopped: mayHaveEnded(job)
        ? `The job that applies the fix to ${topics} was stopped`
        : `The fix of ${topics} is not finished`,
      done: `The fix was applied to ${topics}`,
    }[job.state];
  }
  return {
    running: `Moving replicas of ${topics}`,
    stopped: `The job that moves ${topics} ${mayHaveEnded(job) ? 'was stopped' : 'is not finished'}`,
    done: `The move of ${topics} has ended`,
  }[job.state];
}

/** A minimum ISR can change twice, so its sentence is about the first unfinished change, or else the last one. */
function describeSettings({ lowered, settings }: MoveJob): string[] {
  return [...Map.groupBy([...lowered, ...settings], ({ topic, name }) => `${name} of ${topic}`)].flatMap(
    ([setting, steps]) => {
      const step = steps.find(({ status }) => status !== 'done') ?? steps.at(-1);
      return step === undefined ? [] : `${setting} ${describeValue(step, steps)}.`;
    },
  );
}

function describeValue(step: SettingStep, steps: readonly SettingStep[]): string {
  const [before, after, original, final] = [step.before, step.after, steps[0]?.before, steps.at(-1)?.after].map(
    (value) => value ?? 'its default',
  );
  if (step.status === 'unknown') return `is ${before} or ${after}, because the outcome of that change is unknown`;
  if (step.status === 'accepted') return `was set to ${after}, but has not been read back`;
  if (step.status === 'done') return `is ${after}${after === original ? ' again' : ''}`;
  if (step !== steps[0]) return `is ${before}: it was lowered from ${original}, and has yet to be set to ${after}`;
  return before === final ? `is ${before}, as before` : `is ${before}, and has yet to be set to ${final}`;
}

function describeMoves({ state, moves, isRestoring, bytesPerSecond, limitedBefore }: MoveJob): string[] {
  const ownSentences = state === 'running' ? moveSentences : stoppedMoveSentences;
  const sentences = [...Map.groupBy(moves, ({ status }) => status)].map(([status, each]) =>
    (isRestoring ? cancellationSentences : ownSentences)[status](
      formatPartitions(each.map(({ topic, partition }) => partitionName(topic, partition))),
    ),
  );
  if (bytesPerSecond !== null && moves.some(({ status }) => status === 'accepted' || status === 'unknown'))
    sentences.push(
      state === 'running'
        ? `Highwater removes the throttle of ${formatByteRate(bytesPerSecond)} once nothing is moving.`
        : `It was throttled to ${formatByteRate(bytesPerSecond)}, and only a Highwater that may change the cluster can remove a throttle.`,
    );
  return [...sentences, ...(state === 'running' ? describeKeptThrottles(limitedBefore) : [])];
}
