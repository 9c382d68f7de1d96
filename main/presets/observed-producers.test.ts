import { expect, test } from 'vitest';
import { ProducerConnections } from '../broker/reporting/producer-connections.ts';
import { SeenProducers } from '../cluster/view/seen-producers.ts';
import { disconnectedProducerListedMs } from '../contract/observed-producers.ts';
import { judgeProducer } from './judge-producer.ts';

function setUp(clientId = 'shop') {
  const [connections, seen] = [new ProducerConnections(), new SeenProducers()];
  const report = { clientId, topic: 'orders', acks: 1, failedRequests: 0, outcomes: [], receipts: [] };
  const connect = (acks: number) => {
    const path = { isOpen: true, isReading: true, writtenBytes: 0, unsentBytes: 0 };
    const write = (atMs: number) =>
      connections.add({ acks, producerId: acks === -1 ? 1 : null, timeoutMs: 1 }, path, atMs);
    return { write, exit: () => (path.isOpen = false) };
  };
  const list = (nowMs: number) => {
    seen.add(1, { ...report, isConnected: true, connections: connections.take() });
    return seen.list(nowMs, nowMs).map(({ acks, isConnected }) => [acks, isConnected]);
  };
  return { unsafe: connect(1), safe: connect(-1), list };
}

test('a safe producer does not hide an unsafe one with the same client id, even after that one has exited', () => {
  const { unsafe, safe, list } = setUp();
  safe.write(1);
  unsafe.write(2);
  safe.write(3);
  expect(list(4)).toContainEqual([1, true]);
  unsafe.exit();
  safe.write(5);
  expect(list(6)).toContainEqual([1, false]);
  expect(list(6 + disconnectedProducerListedMs)).toEqual([[-1, true]]);
});

test('a producer that restarts with the fix replaces its earlier entry', () => {
  const { unsafe, safe, list } = setUp();
  unsafe.write(1);
  unsafe.exit();
  expect(list(2)).toEqual([[1, false]]);
  safe.write(3);
  expect(list(4)).toEqual([[-1, true]]);
});

test('a safe script does not replace an unsafe one that also had the default client id', () => {
  const { unsafe, safe, list } = setUp('rdkafka');
  unsafe.write(1);
  unsafe.exit();
  safe.write(3);
  expect(list(4)).toContainEqual([1, false]);
});

test.each([
  [-1, true, {}, 'keeps'],
  [-1, false, {}, 'duplicates'],
  [1, false, {}, 'loses'],
  [0, false, { minInSyncReplicas: null }, 'loses'],
  [-1, true, { minInSyncReplicas: 1 }, 'loses'],
  [-1, true, { replicas: 1 }, 'loses'],
  [-1, true, { allowsUncleanElection: true }, 'loses'],
  [-1, true, { minInSyncReplicas: null }, 'unknown'],
])('acks=%i with idempotence %s on a topic with %j has the outcome “%s”', (acks, isIdempotent, changes, outcome) => {
  const topic = { replicas: 3, minInSyncReplicas: 2, allowsUncleanElection: false, ...changes };
  expect(judgeProducer({ acks, isIdempotent, clientId: 'shop', software: 'kgo' }, topic).outcome).toBe(outcome);
});
