import { expect, test } from 'vitest';
import type { FaultPeer } from '../../core/faults/faults.ts';
import { findCutOffProducers } from './cut-off-producers.ts';

type Circumstances = { readonly service?: string; readonly isRepairPlanned?: boolean };

function diagnose(
  brokerId: number,
  peer: FaultPeer,
  blockedMs = 5000,
  { service, isRepairPlanned = false }: Circumstances = {},
): string[] {
  const fault = { kind: 'cut', brokerId, peer, direction: 'both' } as const;
  const faults = [{ id: 'fault-1', fault, sinceWallMs: 0, sinceMonotonicMs: 0 }];
  const producers = [{ clientId: 'shop', service, topic: 'orders', partitions: [0], blockedMs }];
  const partitions = [{ partition: 0, leader: 1, replicas: [{ brokerId: 1 }, { brokerId: 2 }] }];
  return findCutOffProducers({ faults, producers, isRepairPlanned }, () => partitions).map(({ sentence }) => sentence);
}

test('the diagnosis of a waiting producer names a leader or a former leader that is cut off', () => {
  expect(diagnose(1, 'clients')).toEqual([
    expect.stringContaining('Broker 1 leads orders-0, and is cut off from the clients'),
  ]);
  expect(diagnose(1, 'brokers')).toEqual([
    expect.stringContaining('Broker 1 leads orders-0, and is cut off from a follower'),
  ]);
  expect(diagnose(2, 'brokers')).toEqual([
    expect.stringContaining('Broker 2 has a replica of orders-0, and is cut off'),
  ]);
});

test('a brief wait, or a cut of another broker, gets no diagnosis', () => {
  expect([...diagnose(1, 'clients', 1000), ...diagnose(3, 'everyone')]).toEqual([]);
});

test('the diagnosis names the service, and advises no repair of a failure that Highwater runs', () => {
  const [sentence] = diagnose(2, 'brokers', 5000, { service: 'checkout', isRepairPlanned: true });
  expect(sentence).toMatch(/^checkout gets no acknowledgements .* on purpose, and will repair it\.$/);
  expect(sentence).not.toContain('Heal');
});
