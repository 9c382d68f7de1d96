// Serves the endpoints that preview, start, continue and undo a job that moves replicas or applies a fix.

import type { RunningJob } from '../../contract/job-views.ts';
import type { InputOf } from '../../contract/contract.ts';
import type { MoveJobEndpointOutputs } from '../../contract/endpoints/moves.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { isFinishedStep, type MovePlan, type MovePreview, type MoveSteps } from '../../contract/move-views.ts';
import {
  observeSteps,
  planContinuation,
  planMoveSteps,
  planRestoration,
  type TopicReading,
} from '../common/predictions/move-steps.ts';
import { reviewMoves } from '../common/predictions/review-moves.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError } from '../cluster-error.ts';
import { onAbort } from '../operations/job-runner.ts';
import type { SavedJobs } from '../operations/saved-jobs.ts';
import { findMissingPermissions } from './move-permissions.ts';
import { completeReading, readMovedTopics } from './move-reading.ts';
import { applyThrottle, MoveRun } from './move-run.ts';
import { StoppedMoveReader } from './stopped-moves.ts';

type MoveServices = {
  readonly clock: Clock;
  readonly jobs: SavedJobs;
  /** Creates a client, because a request that waits for a dead controller would block a shared connection. */
  readonly connect: () => ClusterClient;
  readonly handlers: () => EndpointHandlers;
  readonly isThrottled: (topic: string) => boolean;
};

export type MoveJobs = {
  readonly handlers: Pick<EndpointHandlers, keyof MoveJobEndpointOutputs>;
  close(): void;
};

export function openMoveJobs(services: MoveServices): MoveJobs {
  const { clock, jobs, connect, handlers, isThrottled } = services;
  const runs = new Map<string, MoveRun>();
  async function withClient<Result>(use: (client: ClusterClient) => Promise<Result>): Promise<Result> {
    const client = connect();
    try {
      return await use(client);
    } finally {
      client.close();
    }
  }
  const stopped = new StoppedMoveReader({
    clock,
    jobs,
    isThrottled,
    readTopics: (job) => withClient(async (client) => (await readMovedTopics(client, job)).topics),
  });
  stopped.start();
  const moveHandlers: MoveJobs['handlers'] = {
    'moves.preview': (input) => withClient(async (client) => (await prepare(client, jobs, input)).preview),
    'moves.setThrottle': ({ jobId, bytesPerSecond }) => {
      const run = runs.get(jobId);
      if (run === undefined) throw new ClusterError('UNKNOWN_JOB', 'this job is no longer running');
      return run.setThrottle(bytesPerSecond);
    },
    'moves.start': async (input) => {
      const confirmed = new Set(input.confirmed);
      const { steps, preview } = await withClient((client) => prepare(client, jobs, input, confirmed));
      if (preview.obstacles.length + preview.conclusions.length > 0) {
        const news = ['The preview is out of date, so nothing was applied.', ...preview.obstacles, ...preview.warnings];
        throw new ClusterError('PREVIEW_OUTDATED', news.join(' '));
      }
      const work = (job: RunningJob<'move'>): Promise<void> =>
        withClient((client) => {
          onAbort(job.signal, () => client.close());
          const { id } = job.record;
          const run = new MoveRun({ job, clock, client, handlers: handlers(), confirmed });
          runs.set(id, run);
          return run.finish().finally(() => {
            runs.delete(id);
            stopped.start();
          });
        });
      if (input.request.kind === 'new') return { jobId: jobs.start('move', steps, work) };
      const { id, bytesPerSecond } = jobs.requireStopped('move', input.request.jobId);
      const hasNewThrottle = !steps.isRestoring && steps.bytesPerSecond !== bytesPerSecond;
      const limits = hasNewThrottle ? await applyThrottle(handlers(), steps) : {};
      return { jobId: jobs.start('move', { ...steps, ...limits }, work, id) };
    },
  };
  return { handlers: moveHandlers, close: () => stopped.close() };
}

async function prepare(
  client: ClusterClient,
  jobs: SavedJobs,
  { request, bytesPerSecond }: InputOf<'moves.preview'>,
  confirmed?: ReadonlySet<string>,
): Promise<{ readonly steps: MoveSteps; readonly preview: MovePreview }> {
  const subject = request.kind === 'new' ? request.plan : jobs.requireStopped('move', request.jobId);
  const reading = await completeReading(client, await readMovedTopics(client, subject));
  const { topics } = reading;
  const resume = request.kind === 'restore' ? planRestoration : planContinuation;
  const planned =
    'id' in subject ? resume(observeSteps(subject, topics, true), topics) : planMoveSteps(subject, topics);
  const steps = { ...planned, bytesPerSecond, backlogGrowth: undefined };
  const review = reviewMoves(steps, reading, confirmed);
  const obstacles = [
    ...(await findMissingPermissions(client, steps)),
    ...('id' in subject ? [] : [...findEarlierJobs(jobs, subject), ...findChangedSettings(subject, topics)]),
    ...review.obstacles,
  ];
  return { steps, preview: { ...review, obstacles } };
}

/** A second job would take a lowered minimum ISR for the topic's own, or have it raised in the middle of its move. */
function findEarlierJobs(jobs: SavedJobs, plan: MovePlan): string[] {
  const steps = jobs.list().flatMap((job) => (job.kind === 'move' ? [...job.lowered, ...job.settings] : []));
  const busy = new Set(steps.filter((step) => !isFinishedStep(step)).map(({ topic }) => topic));
  return plan.topics
    .filter(({ topic }) => busy.has(topic))
    .map(({ topic }) => `An earlier job has yet to set the configs of ${topic}. Let it finish, or dismiss it.`);
}

function findChangedSettings({ settings }: MovePlan, topics: TopicReading): string[] {
  return settings.flatMap(({ topic, name, before }) => {
    const values = topics.get(topic)?.effectiveSettings ?? null;
    if (values === null) return `${name} of ${topic} could not be read.`;
    if ((values[name] ?? null) === before) return [];
    return `${name} of ${topic} has changed to ${values[name]} since this was planned. Plan it again.`;
  });
}
