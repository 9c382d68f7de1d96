// Serves a generated workload over the Kafka protocol, with Kafka's filtering for a login that lacks a topic.

import type { Runtime } from '../../../main/runtime/runtime.ts';
import { createApiVersionsHandler } from '../../../main/wire/net/api-versions-handler.ts';
import { defineRoute, type Route } from '../../../main/wire/net/route.ts';
import { RpcServer } from '../../../main/wire/net/server.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { apiVersionsApi } from '../../../main/wire/protocol/messages/api-versions.ts';
import { consumerGroupDescribeApi } from '../../../main/wire/protocol/messages/consumer-group-describe.ts';
import { describeGroupsApi } from '../../../main/wire/protocol/messages/describe-groups.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../../main/wire/protocol/messages/embedded-messages.ts';
import { fetchApi } from '../../../main/wire/protocol/messages/fetch.ts';
import { listGroupsApi } from '../../../main/wire/protocol/messages/list-groups.ts';
import { listOffsetsApi, listOffsetsSpecialTimestamps } from '../../../main/wire/protocol/messages/list-offsets.ts';
import { metadataApi } from '../../../main/wire/protocol/messages/metadata.ts';
import { offsetFetchApi } from '../../../main/wire/protocol/messages/offset-fetch.ts';
import { buildBatch, buildEmptyBatch } from '../../../main/wire/records/batch-builder.ts';
import {
  brokerIds,
  findNextRecord,
  type Cursor,
  type Group,
  type Log,
  type Member,
  type Workload,
} from './workload.ts';

export const brokerPort = (id: number): number => 19_091 + id;

type RequestCounts = { requests: number; stableOffsetFetches: number };

export async function serveWorkload(
  workload: Workload,
  id: number,
  { clock, network }: Runtime,
  counts: RequestCounts,
): Promise<void> {
  const versions = createApiVersionsHandler({
    advertised: () => server.router.advertised,
    features: () => ({ supported: [], finalized: [], finalizedEpoch: -1 }),
  });
  const routes = [
    defineRoute(apiVersionsApi, {}, versions),
    ...logRoutes(workload, id),
    ...groupRoutes(workload, id, counts),
  ];
  const server: RpcServer = new RpcServer({
    clock,
    network,
    host: `node-${id}`,
    port: brokerPort(id),
    listener: 'client',
    onProblem: () => undefined,
    routes: routes.map((route): Route => ({
      ...route,
      handler: (...args) => {
        counts.requests += 1;
        return route.handler(...args);
      },
    })),
  });
  await server.listen();
}

function logRoutes(workload: Workload, id: number): Route[] {
  const logsOf = (name: string | null) =>
    workload.logs.filter(({ topic, createdMs }) => topic === name && createdMs <= workload.nowMs);
  const isAlive = (brokerId: number): boolean => workload.outageOf(brokerId) !== 'dead';
  const errorCode = () => (workload.outageOf(id) === null ? ErrorCode.NONE : ErrorCode.UNKNOWN_SERVER_ERROR);
  const visible = workload.topics.filter((name) => name !== workload.hiddenTopic);
  const absence =
    workload.hiddenTopic === null ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
  return [
    defineRoute(metadataApi, { maxVersion: 9 }, (_, request) => ({
      clusterId: 'generated',
      controllerId: 1,
      brokers: brokerIds
        .filter(isAlive)
        .map((nodeId) => ({ nodeId, host: `node-${nodeId}`, port: brokerPort(nodeId) })),
      topics: (request.topics?.map(({ name }) => name ?? '') ?? visible).map((name) => {
        if (!visible.includes(name)) return { name, errorCode: absence };
        const partitions = logsOf(name).map(({ partition, leader }) => ({
          partitionIndex: partition,
          leaderId: isAlive(leader) ? leader : -1,
          replicaNodes: [leader],
          isrNodes: [leader],
        }));
        return { name, partitions };
      }),
    })),
    defineRoute(listOffsetsApi, {}, (_, request) => ({
      topics: request.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }) => {
          const log = logsOf(name)[partitionIndex];
          const end = (request.isolationLevel === 1 ? log?.stableOffset : log?.entries.length) ?? 0;
          return {
            partitionIndex,
            errorCode: errorCode(),
            offset: timestamp === listOffsetsSpecialTimestamps.earliest ? 0 : end,
          };
        }),
      })),
    })),
    defineRoute(fetchApi, { maxVersion: 12 }, (_, request) => ({
      responses: request.topics.map(({ topic, partitions }) => ({
        topic,
        partitions: partitions.flatMap(({ partition, fetchOffset }) => {
          const log = logsOf(topic)[partition];
          return log === undefined
            ? []
            : { partitionIndex: partition, errorCode: errorCode(), ...read(log, fetchOffset) };
        }),
      })),
    })),
  ];
}

/** Returns the next record. Markers and aborted records are served as an empty batch, as after a compaction. */
function read(log: Log, from: number) {
  const [next, end] = [findNextRecord(log, from), log.entries.length];
  const bounds = { highWatermark: end, lastStableOffset: log.stableOffset, logStartOffset: 0 };
  if (from >= end) return { ...bounds, records: Buffer.alloc(0) };
  if (next === end) return { ...bounds, records: buildEmptyBatch({ baseOffset: from }, end - 1) };
  return { ...bounds, records: buildBatch({ baseOffset: next }, [{ key: null, value: null, timestamp: 1 }]) };
}

function groupRoutes(workload: Workload, id: number, counts: RequestCounts): Route[] {
  const own = new Map(workload.groups.filter(({ coordinator }) => coordinator === id).map((each) => [each.id, each]));
  const find = (ids: readonly string[]): Group[] => ids.flatMap((groupId) => own.get(groupId) ?? []);
  const membersOf = (group: Group) => (workload.nowMs < group.leavesAtMs ? group.members : []);
  const headOf = (group: Group) => ({
    groupId: group.id,
    groupState: membersOf(group).length > 0 ? 'Stable' : 'Empty',
  });
  const assignmentOf = ({ cursors }: Group, member: Member) => {
    const owned = cursors.filter((each) => each.member === member && each.assignedAtMs <= workload.nowMs);
    return [...Map.groupBy(owned, ({ log }) => log.topic)].map(([topic, each]) => ({
      topic,
      partitions: each.map(({ log }) => log.partition),
    }));
  };
  const withVersion = (body: Buffer): Buffer => Buffer.concat([Buffer.alloc(2), body]);
  return [
    defineRoute(listGroupsApi, {}, () =>
      workload.outageOf(id) === null
        ? {
            groups: [...own.values()].map((each) => ({
              ...headOf(each),
              protocolType: 'consumer',
              groupType: each.type,
            })),
          }
        : { errorCode: ErrorCode.UNKNOWN_SERVER_ERROR },
    ),
    defineRoute(describeGroupsApi, {}, (_, request) => ({
      groups: find(request.groups).map((group) => ({
        ...headOf(group),
        protocolType: 'consumer',
        members: membersOf(group).map((member) => ({
          memberId: workload.memberIdOf(group, member),
          clientId: member.id,
          memberMetadata: withVersion(consumerProtocolSubscription.encodeToBuffer(0, { topics: [...member.topics] })),
          memberAssignment: withVersion(
            consumerProtocolAssignment.encodeToBuffer(0, { assignedPartitions: assignmentOf(group, member) }),
          ),
        })),
      })),
    })),
    defineRoute(consumerGroupDescribeApi, {}, (_, request) => ({
      groups: find(request.groupIds).map((group) => {
        const members = membersOf(group).map((member) => ({
          memberId: workload.memberIdOf(group, member),
          clientId: member.id,
          subscribedTopicNames: [...member.topics],
          assignment: {
            topicPartitions: assignmentOf(group, member).map(({ topic, partitions }) => ({
              topicName: topic,
              partitions,
            })),
          },
        }));
        const isDenied = members.some(({ assignment }) =>
          assignment.topicPartitions.some(({ topicName }) => topicName === workload.hiddenTopic),
        );
        return isDenied
          ? { groupId: group.id, errorCode: ErrorCode.TOPIC_AUTHORIZATION_FAILED }
          : { ...headOf(group), members };
      }),
    })),
    defineRoute(offsetFetchApi, { maxVersion: 9 }, (_, request) => ({
      groups: find(request.groups.map(({ groupId }) => groupId)).map((group) => {
        counts.stableOffsetFetches += Number(request.requireStable);
        const named = request.groups.find(({ groupId }) => groupId === group.id)?.topics;
        const isRequested = ({ log, committed }: Cursor): boolean =>
          named?.some(({ name, partitionIndexes }) => name === log.topic && partitionIndexes.includes(log.partition)) ??
          committed !== null;
        const shown = group.cursors.filter((each) => isRequested(each) && each.log.topic !== workload.hiddenTopic);
        const topics = [...Map.groupBy(shown, ({ log }) => log.topic)].map(([name, each]) => ({
          name,
          partitions: each.map((cursor) => ({
            partitionIndex: cursor.log.partition,
            ...(request.requireStable && workload.hasPendingCommit(group, cursor)
              ? { committedOffset: -1, errorCode: ErrorCode.UNSTABLE_OFFSET_COMMIT }
              : { committedOffset: cursor.committed ?? -1 }),
          })),
        }));
        return { groupId: group.id, topics };
      }),
    })),
  ];
}
