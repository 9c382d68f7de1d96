// OffsetCommit, versions 2 to 10. Version 5 removes the retention time (KIP-211), and version 10 uses topic ids
// (KIP-516). Supports leader epochs (KIP-320), static membership (KIP-345) and member epochs (KIP-848).

import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { OffsetCommitRequest, OffsetCommitResponse } from '../../wire/protocol/messages/offset-commit.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';

type Topic = OffsetCommitRequest['topics'][number];
type TopicResponse = NonNullable<Encodable<OffsetCommitResponse>['topics']>[number];

const topicIdVersionMin = 10;

export function createOffsetCommitHandler({
  groups,
  image,
}: {
  readonly groups: GroupCoordinator;
  readonly image: () => MetadataImage;
}): Handler<OffsetCommitRequest, Encodable<OffsetCommitResponse>> {
  return (context, request) => {
    const known: Topic[] = [];
    const refused: TopicResponse[] = [];
    const usesIds = context.apiVersion >= topicIdVersionMin;
    for (const topic of request.topics) splitByExistence(topic, image(), usesIds, known, refused);
    if (known.length === 0) return { topics: refused };
    const result = groups.commitOffsets(request, known, context.apiVersion);
    const merge = (response: Encodable<OffsetCommitResponse>): Encodable<OffsetCommitResponse> => ({
      ...response,
      topics: mergeOffsetCommitResults(refused, response.topics ?? []),
    });
    return result instanceof Promise ? result.then(merge) : merge(result);
  };
}

/**
 * Splits one topic of an OffsetCommit request. Partitions that exist are appended to `known`, with both the topic name
 * and id filled in. Error results for the missing partitions are appended to `refused`.
 */
function splitByExistence(
  topic: Topic,
  image: MetadataImage,
  usesIds: boolean,
  known: Topic[],
  refused: TopicResponse[],
): void {
  const { topics } = image;
  const found = usesIds ? topics.byId.get(topic.topicId) : topics.byName.get(topic.name);
  const name = found?.name ?? topic.name;
  const topicId = found?.id ?? (usesIds ? topic.topicId : zeroUuid);
  const missingCode =
    found === undefined && usesIds ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
  const exists = (index: number): boolean => found?.partitions.has(index) === true;
  const existing = topic.partitions.filter(({ partitionIndex }) => exists(partitionIndex));
  const missing = topic.partitions.filter(({ partitionIndex }) => !exists(partitionIndex));
  if (existing.length > 0) known.push({ ...topic, name, topicId, partitions: existing });
  if (missing.length === 0 && topic.partitions.length > 0) return;
  const partitions = missing.map(({ partitionIndex }) => ({ partitionIndex, errorCode: missingCode }));
  refused.push({ name, topicId, partitions });
}

type CommittedTopic = {
  readonly name?: string | undefined;
  readonly topicId?: string | undefined;
  readonly partitions?: readonly unknown[] | undefined;
};

/**
 * Merges the results of rejected and committed partitions. A topic that has both kinds then appears only once in the
 * response.
 */
export function mergeOffsetCommitResults<Topic extends CommittedTopic>(
  refused: readonly Topic[],
  committed: readonly Topic[],
): Topic[] {
  const keyOf = ({ name, topicId }: CommittedTopic): string => `${topicId ?? ''}/${name ?? ''}`;
  // A topic may be listed more than once. The list is reversed so that `pop` returns that topic's entries in their
  // original order.
  const same = Map.groupBy(committed.toReversed(), keyOf);
  const merged = new Set<Topic>();
  const topics = refused.map((topic) => {
    const other = same.get(keyOf(topic))?.pop();
    if (other !== undefined) merged.add(other);
    return { ...topic, partitions: [...(topic.partitions ?? []), ...(other?.partitions ?? [])] };
  });
  return [...topics, ...committed.filter((topic) => !merged.has(topic))];
}
