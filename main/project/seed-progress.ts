// Stores the seeding progress of each topic in `DIR/highwater/seeds.json`. Entries are keyed by topic id, so a topic
// that was deleted and recreated is seeded again.

import * as v from 'valibot';
import type { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import type { ClusterClient } from '../cluster/client/cluster-client.ts';
import type { Project } from './project.ts';

const metadataTimeoutMs = 10_000;
const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const progressSchema = v.variant('state', [
  /** The checkpoint that is saved before each batch of seed records is sent. */
  v.object({
    state: v.literal('writing'),
    /**
     * The number of the topic's initial (seed) records that precede the current batch. All of them were acknowledged.
     */
    written: count,
    /** The checksum of the seed records that precede the current batch. */
    checksum: v.number(),
    /** The number of seed records up to and including the current batch. */
    sent: count,
    /**
     * The registry ids of the key and value schemas. They are embedded in the records, so seeding cannot resume if they
     * change.
     */
    schemaIds: v.string(),
    /**
     * The end offset of each partition when this checkpoint was saved. Recovery reads from these offsets to find the
     * records that were already written.
     */
    endOffsets: v.array(count),
  }),
  /**
   * All initial records have been written. `source` holds the generator's settings or the data file's checksum, so that
   * a later change can trigger a warning.
   */
  v.object({ state: v.literal('complete'), source: v.string() }),
]);

export type TopicSeedingProgress = v.InferOutput<typeof progressSchema>;

export type SeedProgressStore = {
  get(topicId: string): TopicSeedingProgress | null;
  /** Saves a topic's seeding progress, and returns once it is durable on disk. */
  set(topicId: string, progress: TopicSeedingProgress): void;
};

/**
 * Opens the file that tracks how much initial data has been written to each topic. Throws ClusterError if the file is
 * damaged.
 */
export function openSeedingProgressStore(directory: ClusterDirectory): SeedProgressStore {
  const entries = readEntries(directory);
  return {
    get: (topicId) => entries[topicId] ?? null,
    set(topicId, progress) {
      entries[topicId] = progress;
      directory.writeDocument('seeds.json', entries);
    },
  };
}

/** Lets the topics be seeded again, after their records were deleted. */
export function forgetSeeds(directory: ClusterDirectory, topicIds: readonly string[]): void {
  const entries = Object.entries(readEntries(directory));
  const kept = entries.filter(([topicId]) => !topicIds.includes(topicId));
  if (kept.length < entries.length) directory.writeDocument('seeds.json', Object.fromEntries(kept));
}

function readEntries(directory: ClusterDirectory): Record<string, TopicSeedingProgress> {
  return directory.readDocument('seeds.json', v.record(v.string(), progressSchema)) ?? {};
}

export const hasUnfinishedSeeds = (directory: ClusterDirectory): boolean =>
  Object.values(readEntries(directory)).some(({ state }) => state === 'writing');

/** Returns a warning for each interrupted seed that this start does not continue, because `project` lacks it. */
export async function describeUnfinishedSeeds(
  directory: ClusterDirectory,
  client: ClusterClient,
  project: Project | undefined,
): Promise<string[]> {
  const entries = readEntries(directory);
  if (Object.values(entries).every(({ state }) => state === 'complete')) return [];
  const { topics } = await client.metadata(metadataTimeoutMs);
  const isContinued = (name: string | null) => project?.topics.some((each) => each.name === name && each.seed !== null);
  const advice = 'start with its project file (--file) to finish it, or delete the topic';
  return topics
    .filter(({ name, topicId }) => entries[topicId]?.state === 'writing' && !isContinued(name))
    .map(({ name }) => `the seed of ${name} is incomplete, because it was interrupted; ${advice}`);
}
