// OffsetDelete, version 0 (KIP-496). Only partitions that exist are passed to the group coordinator.

import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { OffsetDeleteRequest, OffsetDeleteResponse } from '../../wire/protocol/messages/offset-delete.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

type TopicResponses = NonNullable<Encodable<OffsetDeleteResponse>['topics']>;

export function createOffsetDeleteHandler({
  groups,
  image,
}: {
  readonly groups: GroupCoordinator;
  readonly image: () => MetadataImage;
}): Handler<OffsetDeleteRequest, Encodable<OffsetDeleteResponse>> {
  return async (_context, request) => {
    const { byName } = image().topics;
    const exists = (topic: string, index: number): boolean => byName.get(topic)?.partitions.has(index) === true;
    const known = request.topics.flatMap(({ name, partitions }) => {
      const existing = partitions.filter(({ partitionIndex }) => exists(name, partitionIndex));
      return existing.length === 0 ? [] : [{ name, partitions: existing }];
    });
    // Call the coordinator even if none of the requested partitions exist, because it must check that the group exists.
    const { errorCode, topics: deleted } = await groups.deleteOffsets({ ...request, topics: known });
    if (errorCode !== undefined && errorCode !== ErrorCode.NONE) return { errorCode };
    return { errorCode: ErrorCode.NONE, topics: inRequestOrder(request, deleted ?? [], exists) };
  };
}

function inRequestOrder(
  request: OffsetDeleteRequest,
  deleted: TopicResponses,
  exists: (topic: string, index: number) => boolean,
): TopicResponses {
  const byName = Map.groupBy(deleted, ({ name }) => name);
  return request.topics.map(({ name, partitions }) => {
    const errors = new Map(
      (byName.get(name) ?? [])
        .flatMap((topic) => topic.partitions ?? [])
        .map(({ partitionIndex, errorCode }) => [partitionIndex, errorCode]),
    );
    return {
      name,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode: exists(name, partitionIndex)
          ? (errors.get(partitionIndex) ?? ErrorCode.NONE)
          : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
      })),
    };
  });
}
