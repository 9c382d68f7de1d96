import { expect, test } from 'vitest';
import { toBrokerId, toLeaderEpoch, toPartitionId, type TopicId } from '../../core/ids.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ReplicaAssignmentQueue, replicaChangesPerChunk, replicaChangesPerLoopIteration } from './assignment-queue.ts';
import type { AssignmentChanges, LocalReplicaAssignment } from './contract.ts';

function assignment(topic: string, partition: number, leaderEpoch = 0): LocalReplicaAssignment {
  const replicas = [toBrokerId(1)];
  return {
    topic,
    topicId: `id-of-${topic}` as TopicId,
    partition: toPartitionId(partition),
    leader: toBrokerId(1),
    leaderEpoch: toLeaderEpoch(leaderEpoch),
    partitionEpoch: leaderEpoch,
    replicas,
    inSyncReplicas: replicas,
  };
}

const topicAssignments = (topic: string, count: number): LocalReplicaAssignment[] =>
  Array.from({ length: count }, (_, index) => assignment(topic, index));

/** `partMs` is the simulated time that each call of the queue's `apply` callback takes. */
function setUp(partMs = 0) {
  const world = new SimulatedWorld({ seed: 1 });
  const applied: AssignmentChanges[] = [];
  const { clock } = world.runtimeFor(1);
  const hasMoreFlags: boolean[] = [];
  let busyMs = 0;
  const queue = new ReplicaAssignmentQueue({
    clock: { ...clock, monotonicMs: () => clock.monotonicMs() + busyMs },
    apply: (changes, hasMore) => {
      applied.push(changes);
      hasMoreFlags.push(hasMore);
      busyMs += partMs;
    },
    isUrgent: (topic) => topic.startsWith('__'),
  });
  return { world, applied, hasMoreFlags, queue };
}

test('applies a small set of changes synchronously', () => {
  const { applied, queue } = setUp();
  const changes = { removed: [], changed: topicAssignments('orders', 3) };
  queue.enqueue(changes);
  expect(applied).toEqual([changes]);
  expect(queue.isDone).toBe(true);
});

test("applies 1000 partition changes in order and in chunks, but an internal topic's change immediately", async () => {
  const { world, applied, queue } = setUp();
  queue.enqueue({ removed: [], changed: [...topicAssignments('orders', 1000), assignment('__consumer_offsets', 7)] });
  expect(applied.map(({ changed }) => changed.map(({ topic }) => topic))).toEqual([['__consumer_offsets']]);
  await world.settle(queue.waitUntilDrained());
  const later = applied.slice(1).map(({ changed }) => changed.length);
  expect(Math.max(...later)).toBe(replicaChangesPerChunk);
  expect(applied.slice(1).flatMap(({ changed }) => changed.map(({ partition }) => Number(partition)))).toEqual(
    Array.from({ length: 1000 }, (_, index) => index),
  );
});

test("applies only a partition's latest change, and applies replica removals before replica creations", async () => {
  const { world, applied, queue } = setUp();
  queue.enqueue({ removed: [], changed: topicAssignments('orders', 60) });
  queue.enqueue({ removed: [], changed: [assignment('orders', 59, 4)] });
  const [deletedPartition] = topicAssignments('orders', 1);
  if (deletedPartition === undefined) throw new Error('no partition');
  queue.enqueue({
    removed: [deletedPartition],
    changed: [{ ...deletedPartition, topicId: 'id-of-its-successor' as TopicId }],
  });
  await world.settle(queue.waitUntilDrained());
  expect(applied[0]?.removed).toEqual([deletedPartition]);
  const changed = applied.flatMap((each) => each.changed);
  expect(changed).toHaveLength(60);
  expect(changed.filter(({ partition }) => partition === 59).map(({ leaderEpoch }) => leaderEpoch)).toEqual([4]);
  expect(changed.filter(({ partition }) => partition === 0).map(({ topicId }) => topicId)).toEqual([
    'id-of-its-successor',
  ]);
});

test('yields to the event loop when its time slice is used up', async () => {
  const partsPerIteration = async (partMs: number): Promise<number> => {
    const { world, applied, queue } = setUp(partMs);
    queue.enqueue({ removed: [], changed: topicAssignments('orders', 500) });
    await world.settle(new Promise<void>((resolve) => world.runtimeFor(1).clock.soon(resolve)));
    const count = applied.length;
    queue.close();
    return count;
  };
  expect(await partsPerIteration(0)).toBe(replicaChangesPerLoopIteration / replicaChangesPerChunk);
  expect(await partsPerIteration(6)).toBe(2);
  expect(await partsPerIteration(60)).toBe(1);
});

test('does not split a large batch of replica changes for an internal topic into chunks', () => {
  const { hasMoreFlags, queue } = setUp();
  queue.enqueue({ removed: [], changed: topicAssignments('__consumer_offsets', replicaChangesPerLoopIteration + 2) });
  expect(hasMoreFlags).toEqual([false]);
});
