// Writes the seed records (the initial data) of a project's topics that have not been seeded yet. Seeding normally
// finishes before the cluster is reported as ready. A seed with a rate limit is written afterwards, in the background.

import type { EndpointHandlers } from '../contract/host.ts';
import { errorMessage } from '../core/error-message.ts';
import { plural } from '../core/text/format.ts';
import { pause } from '../runtime/pause.ts';
import type { Project, ProjectTopic, MutableProjectReport } from './project.ts';
import type { SeedProgressStore } from './seed-progress.ts';
import { openSeedRecordSource, buildTopicSeedingError, type SeedRecordSchemas } from './seed-records.ts';
import { protectOldSeed } from './seed-retention.ts';
import { openTopicForSeeding, type TopicSeedingDependencies } from './seed-target.ts';
import { writeSeedRecords, type TopicSeedingOutcome, type WriteSeedRecordsOptions } from './write-seed.ts';

export type SeedingContext = TopicSeedingDependencies & {
  readonly handlers: Pick<EndpointHandlers, 'topic.configs' | 'topic.alterConfigs'>;
  readonly project: Project;
  readonly store: SeedProgressStore;
  readonly report: MutableProjectReport;
  readonly isStopped: () => boolean;
  /** Reports a failure that occurs after the cluster is ready. */
  readonly onProblem: (message: string) => void;
};

/**
 * Writes a topic's seed records at the configured rate, and resolves with whether all were written. It never rejects.
 */
export type BackgroundTopicSeedingTask = () => Promise<boolean>;

const batchRecordsMax = 2000;
const pacedBatchesPerSecond = 2;

/**
 * Writes a topic's initial (seed) records, unless they have already been written. If the project file sets
 * `generate.rate`, returns a task that writes them in the background instead. Throws ClusterError.
 *
 * `schemas` is null if the registry rejected one of the topic's schemas. The topic is then skipped with a warning.
 */
export async function seedTopic(
  context: SeedingContext,
  topic: ProjectTopic,
  { schemas, isNew }: { readonly schemas: SeedRecordSchemas | null; readonly isNew: boolean },
): Promise<BackgroundTopicSeedingTask | null> {
  const { project, store, report, clock } = context;
  const { name, seed } = topic;
  if (seed === null) return null;
  const locate = (message: string) =>
    project.locate(['topics', name, seed.kind === 'file' ? 'seed' : 'generate'], message);
  const skip = (message: string): null => {
    report.warnings.push(locate(message));
    return null;
  };
  const target = await openTopicForSeeding(context, name);
  const progress = store.get(target.topicId);
  const source = identifySeed(seed);
  const reseedAdvice = 'use Start clean or "highwater reset" to seed it again';
  if (progress?.state === 'complete') {
    return progress.source === source
      ? null
      : skip(`the seed of ${name} has changed and is not written; ${reseedAdvice}`);
  }
  if (progress === null && !isNew && (await target.hasRecords())) {
    return skip(
      `${name} is not seeded, because it already has records; use Start clean or "highwater reset" to seed it`,
    );
  }
  if (schemas === null) return skip(`${name} is not seeded, because its schema was not registered`);
  // The mapping of columns is routine, so it is not a warning. Every other note is about data that is dropped or changed.
  const records = await openSeedRecordSource(project, topic, schemas, ({ kind, text }) =>
    kind === 'mapping' || kind === 'json-values'
      ? report.changes.push(`read ${text}`)
      : report.warnings.push(locate(text)),
  );
  const write = { target, store, records, source, schemaIds: `${schemas.key?.id ?? ''},${schemas.value?.id ?? ''}` };
  const incomplete = (reason: string) =>
    `the seed of ${name} is incomplete: it was interrupted, and ${reason}; ${reseedAdvice}`;
  const rate = seed.kind === 'generate' ? seed.rate : undefined;
  if (seed.kind === 'file') await protectOldSeed(context, name, records, clock.wallMs());
  if (rate === undefined) {
    const outcome = await writeSeedRecords({
      ...write,
      batchRecordsMax,
      beforeBatch: () => Promise.resolve(!context.isStopped()),
    });
    if (outcome.kind === 'rejected') throw buildTopicSeedingError(project, topic, outcome.reason);
    if (outcome.kind === 'stopped') throw buildTopicSeedingError(project, topic, 'the cluster was stopped');
    if (outcome.kind === 'abandoned') return skip(incomplete(outcome.reason));
    const verb = outcome.wasResumed ? 'finished seeding' : 'seeded';
    report.changes.push(`${verb} ${name} with ${plural(outcome.total, 'record')}`);
    return null;
  }
  report.changes.push(`generating ${plural(rate, 'record')} per second into ${name}`);
  return async () => {
    const outcome = await writeSeedRecords({
      ...write,
      ...createRateLimiter(rate, context, clock.monotonicMs()),
    }).catch((error: unknown): TopicSeedingOutcome => ({ kind: 'rejected', reason: errorMessage(error) }));
    if (outcome.kind === 'abandoned') context.onProblem(locate(incomplete(outcome.reason)));
    if (outcome.kind === 'rejected' && !context.isStopped()) {
      context.onProblem(locate(`generating into ${name} has stopped until the next start: ${outcome.reason}`));
    }
    return outcome.kind === 'complete';
  };
}

/** Returns a text that changes when the seed's records do. */
export const identifySeed = (seed: NonNullable<ProjectTopic['seed']>): string =>
  seed.kind === 'file' ? String(seed.checksum) : JSON.stringify({ ...seed, rate: undefined });

/** Limits seeding to `perSecond` records per second. After a slow batch, it does not speed up to catch up. */
function createRateLimiter(
  perSecond: number,
  { clock, isStopped }: SeedingContext,
  startMs: number,
): Pick<WriteSeedRecordsOptions, 'batchRecordsMax' | 'beforeBatch'> {
  let nextMs = startMs;
  return {
    batchRecordsMax: Math.min(batchRecordsMax, Math.ceil(perSecond / pacedBatchesPerSecond)),
    async beforeBatch(recordCount) {
      await pause(clock, Math.max(0, nextMs - clock.monotonicMs()));
      nextMs = clock.monotonicMs() + (recordCount / perSecond) * 1000;
      return !isStopped();
    },
  };
}
