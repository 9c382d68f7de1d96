import { describe, expect, it } from 'vitest';
import { offsetCommitApi } from '../../../wire/protocol/messages/offset-commit.ts';
import { offsetFetchApi } from '../../../wire/protocol/messages/offset-fetch.ts';
import { txnOffsetCommitApi } from '../../../wire/protocol/messages/txn-offset-commit.ts';
import { topicIdOf } from '../access.test-kit.ts';
import { sendAsAlice, groupDenied, transactionalIdDenied, topicDenied } from './guards.test-kit.ts';

describe('offset guards', () => {
  const topics = ['mine', 'other'];
  const acls = ['ALLOW User:alice READ on GROUP g', 'ALLOW User:alice READ on TOPIC mine'];
  const topicReference = (name: string, version: number) => (version >= 10 ? { topicId: topicIdOf(name) } : { name });

  it.each([7, 10])('OffsetCommit v%i commits only the topics that the client can read', async (version) => {
    const requested = topics.map((name) => ({
      ...topicReference(name, version),
      partitions: [{ partitionIndex: 0, committedOffset: 1 }],
    }));
    const request = { groupId: 'g', topics: requested };
    const { served, response } = await sendAsAlice({ acls, topics }, offsetCommitApi, version, request, (allowed) => ({
      topics: allowed.topics.map(({ name, topicId }) => ({
        name,
        topicId,
        partitions: [{ partitionIndex: 0, errorCode: 0 }],
      })),
    }));
    expect(served?.topics).toHaveLength(1);
    expect(response.topics.map(({ partitions }) => partitions[0]?.errorCode)).toEqual([topicDenied, 0]);
    const denied = await sendAsAlice({ topics }, offsetCommitApi, version, request);
    expect(denied.served).toBeNull();
    expect(denied.response.topics.map(({ partitions }) => partitions[0]?.errorCode)).toEqual([
      groupDenied,
      groupDenied,
    ]);
  });

  it.each([1, 7, 8, 10])(
    'OffsetFetch v%i returns offsets only for topics that the client can describe',
    async (version) => {
      const requested = topics.map((name) => ({ ...topicReference(name, version), partitionIndexes: [0] }));
      const request =
        version >= 8
          ? {
              groups: [
                { groupId: 'h', topics: requested },
                { groupId: 'g', topics: requested },
              ],
            }
          : { groupId: 'g', topics: requested };
      const rows = (list: readonly { readonly name: string; readonly topicId?: string }[] | null) =>
        (list ?? []).map(({ name, topicId }) => ({
          name,
          ...(topicId === undefined ? {} : { topicId }),
          partitions: [{ partitionIndex: 0, committedOffset: 3, metadata: '', errorCode: 0 }],
        }));
      const { response } = await sendAsAlice({ acls, topics }, offsetFetchApi, version, request, (allowed) =>
        version >= 8
          ? { groups: allowed.groups.map(({ groupId, topics: list }) => ({ groupId, topics: rows(list) })) }
          : { topics: rows(allowed.topics) },
      );
      const returned = version >= 8 ? response.groups.find(({ groupId }) => groupId === 'g')?.topics : response.topics;
      expect(returned?.map(({ partitions }) => [partitions[0]?.errorCode, partitions[0]?.committedOffset])).toEqual([
        [0, 3],
        [topicDenied, -1],
      ]);
      if (version >= 8) expect(response.groups[0]).toMatchObject({ groupId: 'h', errorCode: groupDenied, topics: [] });
    },
  );

  it('OffsetFetch for all topics omits the topics that the client cannot describe', async () => {
    const rows = topics.map((name) => ({ name, partitions: [] }));
    const request = { groups: [{ groupId: 'g', topics: null }] };
    const { response } = await sendAsAlice({ acls, topics }, offsetFetchApi, 8, request, () => ({
      groups: [{ groupId: 'g', topics: rows }],
    }));
    expect(response.groups[0]?.topics.map(({ name }) => name)).toEqual(['mine']);
  });

  it('OffsetFetch v10 for all topics authorizes the offsets of a deleted topic by its name', async () => {
    const rows = topics.map((name) => ({ name, topicId: topicIdOf(name), partitions: [] }));
    const request = { groups: [{ groupId: 'g', topics: null }] };
    const { response } = await sendAsAlice({ acls, topics: [] }, offsetFetchApi, 10, request, () => ({
      groups: [{ groupId: 'g', topics: rows }],
    }));
    expect(response.groups[0]?.topics.map(({ topicId }) => topicId)).toEqual([topicIdOf('mine')]);
  });

  it('TxnOffsetCommit requires access to the transactional id, the group and each topic', async () => {
    const request = {
      transactionalId: 'tx',
      groupId: 'g',
      topics: topics.map((name) => ({ name, partitions: [{ partitionIndex: 0, committedOffset: 1 }] })),
    };
    const codes = async (rights: readonly string[]) =>
      (await sendAsAlice({ acls: rights, topics }, txnOffsetCommitApi, 3, request)).response.topics.map(
        ({ partitions }) => partitions[0]?.errorCode,
      );
    expect(await codes(acls)).toEqual([transactionalIdDenied, transactionalIdDenied]);
    const id = 'ALLOW User:alice WRITE on TRANSACTIONAL_ID tx';
    expect(await codes([id])).toEqual([groupDenied, groupDenied]);
    // The stub handler returns no topics, so the response contains only the error that the ACL check adds for the
    // denied topic.
    expect(await codes([id, ...acls])).toEqual([topicDenied]);
  });
});
