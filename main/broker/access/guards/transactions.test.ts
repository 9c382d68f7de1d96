import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { addPartitionsToTxnApi } from '../../../wire/protocol/messages/add-partitions-to-txn.ts';
import { describeTransactionsApi } from '../../../wire/protocol/messages/describe-transactions.ts';
import { initProducerIdApi } from '../../../wire/protocol/messages/init-producer-id.ts';
import { sendAsAlice, clusterDenied, transactionalIdDenied, topicDenied } from './guards.test-kit.ts';

describe('transaction guards', () => {
  it.each([
    [[], clusterDenied],
    [['ALLOW User:alice IDEMPOTENT_WRITE on CLUSTER kafka-cluster'], 0],
    [['ALLOW User:alice WRITE on TOPIC any'], 0],
    [['ALLOW User:alice READ on TOPIC any'], clusterDenied],
  ])('InitProducerId without a transactional id and with ACLs %j returns error code %i', async (acls, code) => {
    const { response } = await sendAsAlice({ acls }, initProducerIdApi, 4, { transactionalId: null });
    expect(response.errorCode).toBe(code);
    if (code !== 0) expect([response.producerId, response.producerEpoch]).toEqual([-1, -1]);
  });

  it('InitProducerId with a transactional id requires access to that id', async () => {
    const request = { transactionalId: 'tx' };
    const acls = ['ALLOW User:alice WRITE on TOPIC *'];
    expect((await sendAsAlice({ acls }, initProducerIdApi, 4, request)).response.errorCode).toBe(transactionalIdDenied);
  });

  it('AddPartitionsToTxn fails every topic if one is denied, and requires CLUSTER_ACTION in inter-broker versions', async () => {
    const acls = ['ALLOW User:alice WRITE on TRANSACTIONAL_ID tx', 'ALLOW User:alice WRITE on TOPIC mine'];
    const v3AndBelowTopics = ['mine', 'other', '__consumer_offsets'].map((name) => ({ name, partitions: [0] }));
    const request = { v3AndBelowTransactionalId: 'tx', v3AndBelowTopics };
    const { served, response } = await sendAsAlice({ acls, topics: ['mine'] }, addPartitionsToTxnApi, 3, request);
    expect(served).toBeNull();
    const codes = response.resultsByTopicV3AndBelow.map(
      ({ resultsByPartition }) => resultsByPartition[0]?.partitionErrorCode,
    );
    expect(codes).toEqual([ErrorCode.OPERATION_NOT_ATTEMPTED, topicDenied, topicDenied]);
    expect((await sendAsAlice({ acls }, addPartitionsToTxnApi, 5, {})).response.errorCode).toBe(clusterDenied);
  });

  it('DescribeTransactions omits topics that the client cannot describe', async () => {
    const acls = ['ALLOW User:alice DESCRIBE on TRANSACTIONAL_ID tx', 'ALLOW User:alice READ on TOPIC mine'];
    const request = { transactionalIds: ['tx', 'other'] };
    const { response } = await sendAsAlice({ acls }, describeTransactionsApi, 0, request, ({ transactionalIds }) => ({
      transactionStates: transactionalIds.map((transactionalId) => ({
        transactionalId,
        topics: ['mine', 'secret'].map((topic) => ({ topic, partitions: [0] })),
      })),
    }));
    expect(
      response.transactionStates.map(({ errorCode, topics }) => [errorCode, topics.map(({ topic }) => topic)]),
    ).toEqual([
      [0, ['mine']],
      [transactionalIdDenied, []],
    ]);
  });
});
