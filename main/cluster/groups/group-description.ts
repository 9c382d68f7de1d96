import type { GroupDetail, GroupMemberDetail } from '../../contract/group-views.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { describeGroupsApi, type DescribeGroupsResponse } from '../../wire/protocol/messages/describe-groups.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../wire/protocol/messages/embedded-messages.ts';
import { WireReader } from '../../wire/protocol/wire-reader.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { requireGroupOk, type GroupCoordinatorClient } from './group-coordinator.ts';
import { describeNonClassicGroup } from './non-classic-groups.ts';

/**
 * Describes a group of any type. Throws if the group cannot be described. For an unknown group, older brokers return
 * the state "Dead" instead of an error.
 */
export async function describeGroup(
  client: ClusterClient,
  coordinator: GroupCoordinatorClient,
  groupId: string,
): Promise<GroupDetail> {
  const body = { groups: [groupId] };
  const response = await coordinator.send(groupId, describeGroupsApi, body, (each) => each.groups[0]);
  const group = response.groups[0];
  // DescribeGroups reports consumer (KIP-848), share and streams groups as dead or not found, so try their own APIs.
  if (group?.errorCode !== ErrorCode.NONE || group.groupState === 'Dead') {
    const nonClassic = await describeNonClassicGroup(client, groupId);
    if (nonClassic !== null) return nonClassic;
  }
  requireGroupOk(group?.errorCode, group?.errorMessage);
  return {
    groupId,
    type: 'classic',
    state: group?.groupState ?? 'Dead',
    protocolType: group?.protocolType ?? '',
    protocol: group?.protocolData ?? '',
    coordinator: await client.coordinatorOf(groupId),
    members: (group?.members ?? []).map((member) => toClassicMemberDetail(member, group?.protocolType ?? '')),
  };
}

export function toClassicMemberDetail(
  member: DescribeGroupsResponse['groups'][number]['members'][number],
  protocolType: string,
): GroupMemberDetail {
  const { memberId, groupInstanceId, clientId, clientHost } = member;
  const facts = { memberId, instanceId: groupInstanceId, clientId, host: clientHost };
  if (protocolType !== 'consumer') return { ...facts, topics: [], assignment: [] };
  const subscription = decodeEmbedded(consumerProtocolSubscription, member.memberMetadata);
  const assignment = decodeEmbedded(consumerProtocolAssignment, member.memberAssignment);
  return { ...facts, topics: subscription?.topics ?? [], assignment: assignment?.assignedPartitions ?? [] };
}

type EmbeddedSchema<T> = {
  decode(reader: WireReader, version: number): T;
  readonly versions: { readonly max: number };
};

/**
 * Decodes a classic consumer's subscription or assignment, or returns null if it is malformed. An unknown newer version
 * is decoded as the latest known one.
 */
function decodeEmbedded<T>(schema: EmbeddedSchema<T>, bytes: Buffer): T | null {
  if (bytes.length < 2) return null;
  try {
    return schema.decode(new WireReader(bytes.subarray(2)), Math.min(bytes.readInt16BE(0), schema.versions.max));
  } catch {
    // Clients may encode these bytes in a custom format, so a decoding failure is not an error.
    return null;
  }
}
