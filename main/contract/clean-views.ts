// The preview and the result of Start clean, and the sentences that the page and the command line show for them.

import { formatCount, formatList, plural } from '../core/text/format.ts';

export type CleanTopic = {
  readonly topic: string;
  /** The number of offsets in the topic's logs. It exceeds the number of records after compaction or transactions. */
  readonly records: number;
  /** False if the cluster has a project file that does not list the topic. */
  readonly isListed: boolean;
  /** The difference from the file that only a new topic can remove, or null if the topic is emptied in place. */
  readonly recreation: string | null;
  /** The running clients of a topic that is created again, such as "producer checkout". */
  readonly clients?: readonly string[];
  /** True if the topic's replicas are moved or changed in number, to match the file. */
  readonly isMoved?: boolean;
};

export type CleanPreview = {
  /** The project file's path, or a description of an uploaded one. Null if the cluster has no project file. */
  readonly file: string | null;
  readonly topics: readonly CleanTopic[];
  /** The file's topics that do not exist yet. */
  readonly created: readonly string[];
  readonly seeded: readonly string[];
  /** The topics of Kafka Connect, which keep their records. */
  readonly kept: readonly string[];
  /** The transactional ids with an open transaction in these topics. Absent if there are none. */
  readonly openTransactions?: readonly string[];
  /** The schema and seed files outside the repository that the user has not accepted yet. */
  readonly risks: readonly string[];
  /** Identifies the file and the topics, so that a confirmation covers only what the preview showed. */
  readonly token: string;
};

export type CleanResult = {
  readonly deletedRecords: number;
  readonly emptiedTopics: number;
  /** The other changes, such as created topics and written seeds. */
  readonly changes: readonly string[];
  /** Everything that is not clean, or that a running service may have missed. */
  readonly warnings: readonly string[];
  readonly durationMs: number;
};

const namesMax = 8;

function listNames(names: readonly string[]): string {
  if (names.length <= namesMax) return formatList(names);
  return `${names.slice(0, namesMax - 1).join(', ')} and ${formatCount(names.length - namesMax + 1)} more`;
}

export const listUnlistedTopics = ({ topics }: CleanPreview): CleanTopic[] => topics.filter((each) => !each.isListed);

/** Returns the consequences, one sentence each. The caller names the topics that the file does not list. */
export function describeClean(preview: CleanPreview): string[] {
  const { file, topics, created, seeded, kept, openTransactions = [] } = preview;
  const filled = topics.filter(({ records }) => records > 0).toSorted((a, b) => b.records - a.records);
  const total = filled.reduce((sum, { records }) => sum + records, 0);
  const moved = topics.filter(({ isMoved }) => isMoved).map(({ topic }) => topic);
  const settings = 'the settings in the project file';
  const services = topics.some(({ recreation }) => recreation !== null)
    ? 'The services’ own state'
    : 'Services can keep running, but their own state';
  return [
    total === 0
      ? 'The topics have no records to delete.'
      : `About ${plural(total, 'record')} will be deleted from ${listNames(filled.map(({ topic }) => topic))}. This can’t be undone.`,
    ...topics.flatMap(({ topic, recreation, clients = [] }) =>
      recreation === null
        ? []
        : `${topic} is deleted and created again, because ${recreation}. Stop ${clients.length === 0 ? 'its producers and consumers' : listNames(clients)} first, because a running client can stall, fail or skip records in the new topic.`,
    ),
    ...(openTransactions.length === 0
      ? []
      : [
          `An open transaction loses its first records unless it ends before the deletion, and ${listNames(openTransactions)} ${openTransactions.length === 1 ? 'has' : 'have'} one now.`,
        ]),
    ...(moved.length === 0 ? [] : [`The replicas of ${listNames(moved)} will be changed to match the file.`]),
    ...(created.length === 0 ? [] : [`${listNames(created)} will be created.`]),
    ...(file === null
      ? []
      : [
          `The topics get ${settings}${seeded.length === 0 ? '' : `, and the seeds are written to ${listNames(seeded)}`}.`,
        ]),
    `Groups continue at the new start, after any records that they have already fetched. ${services}, such as a Streams store, is not cleared.`,
    `Checkpoints, runs and schemas stay${kept.length === 0 ? '' : `, as do the topics of Kafka Connect (${listNames(kept)})`}.`,
  ];
}

export function summarizeClean({ deletedRecords, emptiedTopics }: CleanResult): string {
  const deleted = `${plural(deletedRecords, 'record')} from ${plural(emptiedTopics, 'topic')}`;
  return `Deleted ${deletedRecords === 0 ? 'no records' : deleted}`;
}
