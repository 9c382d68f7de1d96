import { describe, expect, it } from 'vitest';
import { consumerGroupDescribeApi } from '../../../wire/protocol/messages/consumer-group-describe.ts';
import { consumerGroupHeartbeatApi } from '../../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { describeGroupsApi } from '../../../wire/protocol/messages/describe-groups.ts';
import { findCoordinatorApi } from '../../../wire/protocol/messages/find-coordinator.ts';
import { joinGroupApi } from '../../../wire/protocol/messages/join-group.ts';
import { listGroupsApi } from '../../../wire/protocol/messages/list-groups.ts';
import { zeroUuid } from '../../../wire/protocol/uuid.ts';
import { sendAsAlice, operationBitsOf, groupDenied, transactionalIdDenied, topicDenied } from './guards.test-kit.ts';

describe('group guards', () => {
  it.each([3, 4])(
    'an unauthorized FindCoordinator v%i returns the group or transactional id authorization error, depending on the key type',
    async (version) => {
      const keyOf = (key: string) => (version >= 4 ? { coordinatorKeys: [key] } : { key });
      const group = await sendAsAlice({}, findCoordinatorApi, version, { keyType: 0, ...keyOf('g') });
      const id = await sendAsAlice({}, findCoordinatorApi, version, { keyType: 1, ...keyOf('tx') });
      const codeOf = ({ response }: typeof group) => response.coordinators[0]?.errorCode ?? response.errorCode;
      expect([codeOf(group), codeOf(id)]).toEqual([groupDenied, transactionalIdDenied]);
      const acls = ['ALLOW User:alice READ on GROUP g'];
      const allowed = await sendAsAlice({ acls }, findCoordinatorApi, version, { keyType: 0, ...keyOf('g') });
      expect(allowed.served).not.toBeNull();
    },
  );

  it.each([5, 9])('an unauthorized JoinGroup v%i returns no member id or protocol name', async (version) => {
    const request = { groupId: 'g', memberId: 'm', protocolType: 'consumer', protocols: [] };
    const { served, response } = await sendAsAlice({}, joinGroupApi, version, request);
    expect(served).toBeNull();
    expect(response).toMatchObject({ errorCode: groupDenied, memberId: '', protocolName: version >= 7 ? null : '' });
  });

  it('ListGroups omits groups that the client cannot describe, unless the client has DESCRIBE on the cluster', async () => {
    const handler = () => ({ groups: ['a', 'b'].map((groupId) => ({ groupId })) });
    const filtered = await sendAsAlice({ acls: ['ALLOW User:alice READ on GROUP a'] }, listGroupsApi, 4, {}, handler);
    expect(filtered.response.groups.map(({ groupId }) => groupId)).toEqual(['a']);
    const acls = ['ALLOW User:alice DESCRIBE on CLUSTER kafka-cluster'];
    const all = await sendAsAlice({ acls }, listGroupsApi, 4, {}, handler);
    expect(all.response.groups).toHaveLength(2);
  });

  it('DescribeGroups authorizes each group and reports its authorized operations', async () => {
    const given = { acls: ['ALLOW User:alice READ on GROUP a'] };
    const request = { groups: ['a', 'b'], includeAuthorizedOperations: true };
    const { response } = await sendAsAlice(given, describeGroupsApi, 5, request, ({ groups }) => ({
      groups: groups.map((groupId) => ({ groupId, groupState: 'Stable' })),
    }));
    expect(response.groups).toMatchObject([
      { groupId: 'b', errorCode: groupDenied },
      { groupId: 'a', errorCode: 0, authorizedOperations: operationBitsOf('READ', 'DESCRIBE') },
    ]);
  });

  it('ConsumerGroupHeartbeat requires access to the group and to every subscribed topic', async () => {
    const request = { groupId: 'g', subscribedTopicNames: ['a', 'b'] };
    const codeWith = async (...acls: string[]) =>
      (await sendAsAlice({ acls }, consumerGroupHeartbeatApi, 1, request)).response.errorCode;
    const group = 'ALLOW User:alice READ on GROUP g';
    expect(await codeWith()).toBe(groupDenied);
    expect(await codeWith(group, 'ALLOW User:alice READ on TOPIC a')).toBe(topicDenied);
    expect(await codeWith(group, 'ALLOW User:alice READ on TOPIC *')).toBe(0);
  });

  it('ConsumerGroupDescribe hides a group that is assigned a topic the client cannot describe', async () => {
    const assignment = (topicName: string) => ({
      topicPartitions: [{ topicId: zeroUuid, topicName, partitions: [0] }],
    });
    const handler = ({ groupIds }: { readonly groupIds: readonly string[] }) => ({
      groups: groupIds.map((groupId) => ({
        groupId,
        members: [{ assignment: assignment('a'), targetAssignment: assignment(groupId === 'h' ? 'secret' : 'a') }],
      })),
    });
    const acls = ['ALLOW User:alice DESCRIBE on GROUP *', 'ALLOW User:alice READ on TOPIC a'];
    const request = { groupIds: ['g', 'h'] };
    const { response } = await sendAsAlice({ acls }, consumerGroupDescribeApi, 1, request, handler);
    expect(response.groups.map(({ groupId, errorCode, members }) => [groupId, errorCode, members.length])).toEqual([
      ['g', 0, 1],
      ['h', topicDenied, 0],
    ]);
  });
});
