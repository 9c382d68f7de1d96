import { describe, expect, it } from 'vitest';
import { CloseConnectionSignal } from '../../../wire/net/router.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { offsetForLeaderEpochApi } from '../../../wire/protocol/messages/offset-for-leader-epoch.ts';
import { produceApi } from '../../../wire/protocol/messages/produce.ts';
import { zeroUuid } from '../../../wire/protocol/uuid.ts';
import { buildBatch } from '../../../wire/records/batch-builder.ts';
import { createTestAccessControl, topicIdOf } from '../access.test-kit.ts';
import { authorizeAndServeRequest } from '../guarded-routes.ts';
import { createFetchAccessCheck } from './records.ts';
import { fetchApi, type FetchRequest } from '../../../wire/protocol/messages/fetch.ts';
import { aliceRequester, sendAsAlice, transactionalIdDenied, topicDenied } from './guards.test-kit.ts';

describe('Produce guard', () => {
  const records = buildBatch({}, [{ key: null, value: Buffer.from('x'), timestamp: 1 }]);
  const transactional = buildBatch({ isTransactional: true, producerId: 1, producerEpoch: 0, baseSequence: 0 }, [
    { key: null, value: Buffer.from('x'), timestamp: 1 },
  ]);
  const topic = (name: string, apiVersion: number, batch = records) => ({
    ...(apiVersion >= 13 ? { topicId: topicIdOf(name) } : { name }),
    partitionData: [{ index: 0, records: batch }],
  });
  const given = { acls: ['ALLOW User:alice WRITE on TOPIC mine'], topics: ['mine', 'other'] };

  it.each([7, 13])('v%i passes the authorized topics to the handler and denies the other topics', async (version) => {
    const topicData = [topic('other', version), topic('mine', version)];
    const { served, response } = await sendAsAlice(given, produceApi, version, { acks: -1, topicData }, (request) => ({
      responses: request.topicData.map(({ name, topicId }) => ({
        name,
        topicId,
        partitionResponses: [{ index: 0, errorCode: 0, baseOffset: 5 }],
      })),
    }));
    expect(served?.topicData).toHaveLength(1);
    expect(response.responses.map(({ partitionResponses }) => partitionResponses[0])).toMatchObject([
      { errorCode: 0, baseOffset: 5 },
      { errorCode: topicDenied, baseOffset: -1 },
    ]);
  });

  it('rejects an unknown topic id without passing it to the handler', async () => {
    const topicData = [topic('deleted', 13), topic('other', 13), topic('mine', 13)];
    const { served, response } = await sendAsAlice(given, produceApi, 13, { acks: -1, topicData });
    expect(served?.topicData.map(({ topicId }) => topicId)).toEqual([topicIdOf('mine')]);
    expect(response.responses).toMatchObject([
      { topicId: topicIdOf('deleted'), partitionResponses: [{ errorCode: ErrorCode.UNKNOWN_TOPIC_ID }] },
      { topicId: topicIdOf('other'), partitionResponses: [{ errorCode: topicDenied }] },
    ]);
  });

  it('with acks=0, an unknown topic id closes the connection', async () => {
    const pending = sendAsAlice(given, produceApi, 13, { acks: 0, topicData: [topic('deleted', 13)] });
    await expect(pending).rejects.toBeInstanceOf(CloseConnectionSignal);
  });

  it('with acks=0 and one denied topic, writes the authorized topic and then closes the connection', async () => {
    let written: readonly string[] = [];
    const topicData = [topic('other', 7), topic('mine', 7)];
    const pending = sendAsAlice(given, produceApi, 7, { acks: 0, topicData }, (request) => {
      written = request.topicData.map(({ name }) => name);
      return { responses: [] };
    });
    await expect(pending).rejects.toBeInstanceOf(CloseConnectionSignal);
    expect(written).toEqual(['mine']);
  });

  it("with acks=0, the handler's error reaches the caller even if another topic is denied", async () => {
    const access = await createTestAccessControl(given);
    const request = {
      transactionalId: null,
      acks: 0,
      timeoutMs: 1000,
      topicData: [topic('other', 7), topic('mine', 7)],
    };
    const encoded = produceApi.request.encodeToBuffer(7, request);
    const failing = async () => {
      await Promise.resolve();
      throw new CloseConnectionSignal('it can not be written');
    };
    const context = { ...aliceRequester, apiVersion: 7 };
    const decoded = produceApi.request.decodeFrom(encoded, 7);
    const response = authorizeAndServeRequest(access, 'client', produceApi.key, context, decoded, failing);
    // The handler's error must reach the caller. If it became an unhandled promise rejection, it would terminate the
    // process.
    await expect(response).rejects.toThrow('it can not be written');
  });

  it('transactional batches require WRITE on the transactional id, even for an authorized topic', async () => {
    const request = { transactionalId: 'tx', acks: -1, topicData: [topic('mine', 7, transactional)] };
    const refused = await sendAsAlice(given, produceApi, 7, request);
    expect(refused.served).toBeNull();
    expect(refused.response.responses[0]?.partitionResponses[0]?.errorCode).toBe(transactionalIdDenied);
    const acls = [...given.acls, 'ALLOW User:alice WRITE on TRANSACTIONAL_ID tx'];
    expect((await sendAsAlice({ ...given, acls }, produceApi, 7, request)).served).not.toBeNull();
  });
});

describe('Fetch authorization', () => {
  const refusal = async (acls: string[], request: Partial<FetchRequest> = {}) => {
    const access = await createTestAccessControl({ acls, topics: ['mine', 'other'] });
    const full = fetchApi.request.decodeFrom(fetchApi.request.encodeToBuffer(11, request as object), 11);
    return createFetchAccessCheck(access, { ...aliceRequester, apiVersion: 11 }, { ...full, ...request });
  };

  it('a consumer needs READ on the topic, whether it fetches by name or by id', async () => {
    const refuses = await refusal(['ALLOW User:alice READ on TOPIC mine']);
    expect(refuses?.(zeroUuid, 'mine')).toBe(ErrorCode.NONE);
    expect(refuses?.(zeroUuid, 'other')).toBe(topicDenied);
    expect(refuses?.(topicIdOf('mine'), '')).toBe(ErrorCode.NONE);
    expect(refuses?.(topicIdOf('other'), '')).toBe(topicDenied);
    expect(refuses?.(topicIdOf('nowhere'), '')).toBe(ErrorCode.UNKNOWN_TOPIC_ID);
  });

  it('a follower needs CLUSTER_ACTION', async () => {
    const readsAll = ['ALLOW User:alice READ on TOPIC *'];
    expect((await refusal(readsAll, { replicaId: 2 }))?.(zeroUuid, 'mine')).toBe(topicDenied);
    expect(await refusal(['ALLOW User:alice CLUSTER_ACTION on CLUSTER kafka-cluster'], { replicaId: 2 })).toBeNull();
  });
});

describe('OffsetForLeaderEpoch guard', () => {
  it.each([
    [[], false],
    [['ALLOW User:alice DESCRIBE on TOPIC foo'], true],
    [['ALLOW User:alice CLUSTER_ACTION on CLUSTER kafka-cluster'], true],
  ])('given the ACLs %j, passes the topic to the handler: %s', async (acls, isServed) => {
    const topics = [{ topic: 'foo', partitions: [{ partition: 0, leaderEpoch: 1 }] }];
    const { served, response } = await sendAsAlice({ acls }, offsetForLeaderEpochApi, 4, { topics });
    expect(served?.topics.length).toBe(isServed ? 1 : 0);
    if (!isServed) expect(response.topics[0]?.partitions[0]?.errorCode).toBe(topicDenied);
  });
});
