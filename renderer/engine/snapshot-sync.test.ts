import { expect, test } from 'vitest';
import { buildTestClusterView } from '../state/fixtures.test-data.ts';
import { bufferedDeltasMax, SnapshotSync } from './snapshot-sync.ts';

const delta = (number: number): { number: number } => ({ number });

function createSyncAt(number: number): SnapshotSync {
  const sync = new SnapshotSync();
  sync.onConnected();
  sync.onSnapshot(number, buildTestClusterView());
  return sync;
}

test('requests a snapshot after connecting to the backend', () => {
  expect(new SnapshotSync().onConnected()).toEqual({ do: 'request-snapshot' });
});

test('buffers deltas until the snapshot arrives, then applies only those that are newer', () => {
  const sync = new SnapshotSync();
  sync.onConnected();
  for (const number of [4, 5, 6]) expect(sync.onDelta(delta(number))).toEqual({ do: 'nothing' });
  expect(sync.onSnapshot(4, buildTestClusterView())).toMatchObject({
    do: 'replace',
    deltas: [{ number: 5 }, { number: 6 }],
  });
  expect(sync.onDelta(delta(7))).toEqual({ do: 'apply', delta: delta(7) });
});

test('requests a new snapshot after a gap in the delta numbers', () => {
  const sync = createSyncAt(10);
  expect(sync.onDelta(delta(11))).toMatchObject({ do: 'apply' });
  expect(sync.onDelta(delta(13))).toEqual({ do: 'request-snapshot' });
  expect(sync.onDelta(delta(14))).toEqual({ do: 'nothing' });
});

test('requests another snapshot if there is a gap between the snapshot and the buffered deltas', () => {
  const sync = new SnapshotSync();
  sync.onConnected();
  sync.onDelta(delta(7));
  expect(sync.onSnapshot(4, buildTestClusterView())).toEqual({ do: 'request-snapshot' });
});

test('applies a duplicate delta only once', () => {
  const sync = createSyncAt(10);
  sync.onDelta(delta(11));
  expect(sync.onDelta(delta(11))).toEqual({ do: 'nothing' });
});

test('ignores deltas and snapshots while disconnected', () => {
  const sync = createSyncAt(10);
  sync.onDisconnected();
  expect(sync.onDelta(delta(11))).toEqual({ do: 'nothing' });
  expect(sync.onSnapshot(11, buildTestClusterView())).toEqual({ do: 'nothing' });
  expect(sync.onConnected()).toEqual({ do: 'request-snapshot' });
});

test('requests a new snapshot when the delta buffer is full', () => {
  const sync = new SnapshotSync();
  sync.onConnected();
  for (let number = 0; number < bufferedDeltasMax; number++) sync.onDelta(delta(number));
  expect(sync.onDelta(delta(bufferedDeltasMax))).toEqual({ do: 'request-snapshot' });
});
