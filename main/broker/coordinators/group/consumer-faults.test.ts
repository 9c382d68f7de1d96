// Randomized test of consumer groups: members join, heartbeat and leave while appends fail and the coordinator fails
// over. No partition may ever be owned by two members, and all partitions must be assigned once the faults stop.

import { expect, it } from 'vitest';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { GroupHarness, topicIdOf } from '../coordinators.test-kit.ts';

const partitionCount = 6;
const topicId = topicIdOf('orders');

/** A minimal client: `assigned` is its latest assignment, and `held` lists the partitions it reports as owned. */
type Client = { readonly memberId: string; epoch: number; held: number[]; assigned: number[] };

function ownedTopicPartitions(partitions: readonly number[]) {
  return partitions.length === 0 ? [] : [{ topicId, partitions }];
}

async function sendHeartbeat(harness: GroupHarness, client: Client): Promise<void> {
  const isNew = client.epoch === 0;
  const first = { rebalanceTimeoutMs: 10_000, subscribedTopicNames: ['orders'], topicPartitions: [] };
  const ownershipFields = { topicPartitions: ownedTopicPartitions(client.held) };
  const response = await harness.consumerHeartbeat({
    memberId: client.memberId,
    memberEpoch: client.epoch,
    ...(isNew ? first : ownershipFields),
  });
  switch (response.errorCode ?? ErrorCode.NONE) {
    case ErrorCode.NONE:
      client.epoch = response.memberEpoch ?? 0;
      if (response.assignment !== null && response.assignment !== undefined) {
        const topic = response.assignment.topicPartitions?.find((each) => each.topicId === topicId);
        client.assigned = [...(topic?.partitions ?? [])];
      }
      // Like a real client, release revoked partitions immediately. The caller adds newly assigned partitions
      // afterwards.
      client.held = client.held.filter((partition) => client.assigned.includes(partition));
      return;
    case ErrorCode.FENCED_MEMBER_EPOCH:
    case ErrorCode.UNKNOWN_MEMBER_ID:
      Object.assign(client, { epoch: 0, held: [], assigned: [] });
      return;
    default:
  }
}

function checkDisjoint(clients: readonly Client[]): void {
  const ownedPartitions = clients.flatMap((client) => client.held);
  expect(new Set(ownedPartitions).size).toBe(ownedPartitions.length);
}

it('no partition is ever owned by two members, and every partition is assigned once the faults stop', async () => {
  for (let seed = 1; seed <= 6; seed++) {
    const properties = { 'group.consumer.assignment.interval.ms': '0' };
    const harness = await GroupHarness.create(properties, seed);
    harness.createTopics({ orders: partitionCount });
    const { random } = harness.world.runtimeFor(2);
    let clients: Client[] = [];
    for (let step = 0; step < 150; step++) {
      const roll = random.next();
      const client = clients[random.below(Math.max(1, clients.length))];
      if (clients.length === 0 || (roll < 0.06 && clients.length < 5)) {
        clients.push({ memberId: `m${seed}-${step}`, epoch: 0, held: [], assigned: [] });
      } else if (client !== undefined && roll < 0.08) {
        await harness.consumerHeartbeat({ memberId: client.memberId, memberEpoch: -1 });
        clients = clients.filter((each) => each !== client);
      } else if (roll < 0.11) {
        await harness.failOver();
      } else if (roll < 0.14) {
        harness.log.appendError = harness.log.appendError === null ? ErrorCode.NOT_ENOUGH_REPLICAS : null;
      } else if (client !== undefined) {
        await sendHeartbeat(harness, client);
        client.held = [...client.assigned];
      }
      await harness.world.runFor(200);
      checkDisjoint(clients);
    }
    harness.log.appendError = null;
    // A member whose leave request failed is still in the group. Run long enough for its session to expire.
    for (let round = 0; round < 60; round++) {
      for (const client of clients) {
        await sendHeartbeat(harness, client);
        client.held = [...client.assigned];
        checkDisjoint(clients);
      }
      await harness.world.runFor(1000);
    }
    if (clients.length === 0) continue;
    expect(clients.flatMap(({ held }) => held).sort()).toEqual([0, 1, 2, 3, 4, 5]);
    expect((await harness.settle(harness.coordinator.describeConsumerGroup('group'))).groupState).toBe('Stable');
  }
});
