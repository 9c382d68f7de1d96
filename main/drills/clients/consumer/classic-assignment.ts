// Encodes and decodes the consumer protocol of classic groups: subscriptions in JoinGroup and assignments in SyncGroup.

import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../../wire/protocol/messages/embedded-messages.ts';
import type { JoinGroupResponse } from '../../../wire/protocol/messages/join-group.ts';
import { assignCooperatively, assignRange, type AssignorMember } from './assignors.ts';

const versionHeader = Buffer.from([0, 1]);

export function encodeSubscription(topic: string, owned: readonly number[]): Buffer {
  const subscription = consumerProtocolSubscription.encodeToBuffer(1, {
    topics: [topic],
    ownedPartitions: owned.length === 0 ? [] : [{ topic, partitions: [...owned] }],
  });
  return Buffer.concat([versionHeader, subscription]);
}

export type Subscriber = AssignorMember & { readonly topic: string };

/** Decodes the subscriptions that the group leader receives. Each member of a drill subscribes to one topic. */
export function decodeSubscribers({ members }: JoinGroupResponse): Subscriber[] {
  return members.map(({ memberId, metadata }) => {
    const version = Math.min(metadata.readInt16BE(0), 3);
    const { topics, ownedPartitions } = consumerProtocolSubscription.decodeFrom(metadata.subarray(2), version);
    const [topic = ''] = topics;
    return { memberId, topic, owned: ownedPartitions.find((each) => each.topic === topic)?.partitions ?? [] };
  });
}

/** Computes the assignments that the group leader sends in SyncGroup. Each topic is divided among its subscribers. */
export function computeAssignments(
  subscribers: readonly Subscriber[],
  partitionCounts: ReadonlyMap<string, number>,
  isCooperative: boolean,
): { memberId: string; assignment: Buffer }[] {
  const assign = isCooperative ? assignCooperatively : assignRange;
  return [...Map.groupBy(subscribers, ({ topic }) => topic)].flatMap(([topic, members]) =>
    [...assign(members, partitionCounts.get(topic) ?? 0)].map(([memberId, partitions]) => ({
      memberId,
      assignment: Buffer.concat([
        versionHeader,
        consumerProtocolAssignment.encodeToBuffer(1, {
          assignedPartitions: partitions.length === 0 ? [] : [{ topic, partitions: [...partitions] }],
        }),
      ]),
    })),
  );
}

export function decodeAssignedPartitions(assignment: Buffer, topic: string): readonly number[] {
  if (assignment.length < 2) return [];
  const version = Math.min(assignment.readInt16BE(0), 3);
  const decoded = consumerProtocolAssignment.decodeFrom(assignment.subarray(2), version);
  return decoded.assignedPartitions.find((each) => each.topic === topic)?.partitions ?? [];
}
