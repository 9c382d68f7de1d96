// OffsetFetch, versions 1 to 10. Supports fetching all topics (KIP-88), leader epochs (KIP-320), stable offsets
// (KIP-447), batched groups (KIP-709), member epochs (KIP-848) and, from version 10, topic ids (KIP-516).

import type { GroupOffsetFetchResult, GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { OffsetFetchTopicResult, GroupOffsetFetchQuery } from '../coordinators/group/group-offsets.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { OffsetFetchRequest, OffsetFetchResponse } from '../../wire/protocol/messages/offset-fetch.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';

export type OffsetFetchDependencies = { readonly groups: GroupCoordinator; readonly image: () => MetadataImage };

type GroupRequest = OffsetFetchRequest['groups'][number];
type GroupResponse = NonNullable<Encodable<OffsetFetchResponse>['groups']>[number];
type QueryTopics = NonNullable<GroupOffsetFetchQuery['topics']>;

const groupErrorVersionMin = 2;
const batchedGroupsVersionMin = 8;
const topicIdVersionMin = 10;

export function createOffsetFetchHandler(
  dependencies: OffsetFetchDependencies,
): Handler<OffsetFetchRequest, Encodable<OffsetFetchResponse>> {
  return (context, request) =>
    context.apiVersion >= batchedGroupsVersionMin
      ? fetchGroups(dependencies, request, context.apiVersion)
      : fetchSingleGroup(dependencies.groups, request, context.apiVersion);
}

async function fetchSingleGroup(
  groups: GroupCoordinator,
  request: OffsetFetchRequest,
  apiVersion: number,
): Promise<Encodable<OffsetFetchResponse>> {
  const { groupId, requireStable } = request;
  if (request.topics?.length === 0) return { errorCode: ErrorCode.NONE, topics: [] };
  const requested = request.topics?.map((topic) => ({ ...topic, topicId: zeroUuid })) ?? null;
  const query = { groupId, memberId: null, memberEpoch: -1, topics: requested };
  const { errorCode, topics } = await groups.fetchOffsets(query, requireStable);
  if (errorCode !== ErrorCode.NONE && apiVersion < groupErrorVersionMin) {
    return { topics: (requested ?? []).map((topic) => failedTopic(topic, errorCode)) };
  }
  return { errorCode, topics };
}

async function fetchGroups(
  dependencies: OffsetFetchDependencies,
  request: OffsetFetchRequest,
  apiVersion: number,
): Promise<Encodable<OffsetFetchResponse>> {
  const groups = request.groups.map((group) =>
    apiVersion >= topicIdVersionMin
      ? fetchById(dependencies, group, request.requireStable)
      : fetchByName(dependencies.groups, group, request.requireStable),
  );
  return { groups: await Promise.all(groups) };
}

async function fetchByName(
  groups: GroupCoordinator,
  { groupId, memberId, memberEpoch, topics }: GroupRequest,
  requireStable: boolean,
): Promise<GroupResponse> {
  const fetched = await groups.fetchOffsets({ groupId, memberId, memberEpoch, topics }, requireStable);
  return groupResponse(groupId, fetched, fetched.topics);
}

async function fetchById(
  { groups, image }: OffsetFetchDependencies,
  { groupId, memberId, memberEpoch, topics: requested }: GroupRequest,
  requireStable: boolean,
): Promise<GroupResponse> {
  if (requested === null) {
    const fetched = await groups.fetchOffsets({ groupId, memberId, memberEpoch, topics: null }, requireStable);
    // From version 10 on, the response identifies topics only by id, so omit the offsets of topics whose id is unknown.
    const topicsWithIds = fetched.topics.flatMap((topic) => {
      const topicId = topic.topicId === zeroUuid ? image().topics.byName.get(topic.name)?.id : topic.topicId;
      return topicId === undefined ? [] : [{ ...topic, topicId }];
    });
    return groupResponse(groupId, fetched, topicsWithIds);
  }
  const known: QueryTopics[number][] = [];
  const unknown: OffsetFetchTopicResult[] = [];
  for (const topic of requested) {
    const name = image().topics.byId.get(topic.topicId)?.name;
    if (name === undefined) unknown.push(failedTopic(topic, ErrorCode.UNKNOWN_TOPIC_ID));
    else known.push({ ...topic, name });
  }
  const fetched = await groups.fetchOffsets({ groupId, memberId, memberEpoch, topics: known }, requireStable);
  const isSuccess = fetched.errorCode === ErrorCode.NONE;
  return groupResponse(groupId, fetched, isSuccess ? [...fetched.topics, ...unknown] : []);
}

function groupResponse(
  groupId: string,
  { errorCode }: GroupOffsetFetchResult,
  topics: readonly OffsetFetchTopicResult[],
): GroupResponse {
  return { groupId, errorCode, topics };
}

function failedTopic(topic: QueryTopics[number], errorCode: number): OffsetFetchTopicResult {
  const { name, topicId, partitionIndexes } = topic;
  const errorFields = { committedOffset: -1, committedLeaderEpoch: -1, metadata: '', errorCode };
  return { name, topicId, partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...errorFields })) };
}
