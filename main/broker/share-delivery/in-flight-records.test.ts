// Tests how share group members acquire, acknowledge and release records.

import { beforeEach, describe, expect, it } from 'vitest';
import { InFlightRecords, type AcknowledgeType, type PendingShareStateWrite } from './in-flight-records.ts';

const limits = { deliveryCountLimit: 5, recordLocksMax: 200 };
const acknowledgeOptions = { deliveryCountLimit: 5, renewedUntilMs: 2000 };
const lockedUntilMs = 1000;

let records: InFlightRecords;

beforeEach(() => {
  records = new InFlightRecords();
  records.load(0, []);
});

/**
 * Acquires records for a member, as if `count` batches of `size` records each had been read at the next fetch offset.
 */
function acquire(
  memberId: string,
  options: { count?: number; size?: number; recordsMax?: number; isStrict?: boolean } = {},
) {
  const { count = 1, size = 10, recordsMax = 100, isStrict = false } = options;
  const fetchOffset = records.nextFetchOffset;
  const base = Math.floor(fetchOffset / size) * size;
  const batches = Array.from({ length: count }, (_, index) => ({
    firstOffset: base + index * size,
    lastOffset: base + (index + 1) * size - 1,
  }));
  const wanted = { memberId, lockedUntilMs, fetchOffset, batches, recordsMax, recordsPerRange: recordsMax, isStrict };
  return records.acquire(wanted, limits);
}

function acknowledge(memberId: string, firstOffset: number, lastOffset: number, ...types: AcknowledgeType[]) {
  const change: PendingShareStateWrite = { id: Symbol(memberId) };
  const stored = records.acknowledge(memberId, [{ firstOffset, lastOffset, types }], change, acknowledgeOptions);
  return { change, stored };
}

/** Acknowledges the records and completes the change, as if the share coordinator had persisted it. */
function acknowledgeAndPersist(
  memberId: string,
  firstOffset: number,
  lastOffset: number,
  ...types: AcknowledgeType[]
): void {
  const { change, stored } = acknowledge(memberId, firstOffset, lastOffset, ...types);
  expect(stored).toBeInstanceOf(Array);
  records.complete(change, true);
}

describe('acquiring records', () => {
  it('two members get different records', () => {
    expect(acquire('a')).toEqual([{ firstOffset: 0, lastOffset: 9, deliveryCount: 1 }]);
    expect(acquire('b')).toEqual([{ firstOffset: 10, lastOffset: 19, deliveryCount: 1 }]);
  });

  it('exceeds the requested record count only to complete a batch', () => {
    expect(acquire('a', { count: 3, recordsMax: 12 })).toEqual([{ firstOffset: 0, lastOffset: 19, deliveryCount: 1 }]);
  });

  it('never exceeds the requested record count in strict mode', () => {
    expect(acquire('a', { count: 3, recordsMax: 12, isStrict: true })).toEqual([
      { firstOffset: 0, lastOffset: 11, deliveryCount: 1 },
    ]);
    expect(records.nextFetchOffset).toBe(12);
  });

  it('redelivers released records in whole batches, unless the fetch has a strict record limit', () => {
    acquire('a', { count: 3 });
    acknowledgeAndPersist('a', 0, 29, 'release');
    expect(acquire('b', { count: 3, recordsMax: 4, isStrict: true })).toEqual([
      { firstOffset: 0, lastOffset: 3, deliveryCount: 2 },
    ]);
    expect(acquire('c', { count: 3, recordsMax: 12 })).toEqual([{ firstOffset: 4, lastOffset: 19, deliveryCount: 2 }]);
  });

  it('repeated delivery failures halve the number of records per acquisition, down to one on the last attempt', () => {
    const sizes: number[] = [];
    for (;;) {
      const given = acquire('a', { size: 100, recordsMax: 500 });
      if (given.length === 0 || given[0]?.firstOffset === 100) break;
      for (const { firstOffset, lastOffset } of given) {
        sizes.push(lastOffset - firstOffset + 1);
        acknowledgeAndPersist('a', firstOffset, lastOffset, 'release');
      }
    }
    const singleRecordSizes = Array.from({ length: 50 }, () => 1);
    expect(sizes).toEqual([100, 100, 100, 50, ...singleRecordSizes, 50, ...singleRecordSizes]);
  });

  it('acquires no new records while the limit on in-flight records is reached', () => {
    acquire('a', { count: 20, recordsMax: 500 });
    expect(records.canAcquire(limits)).toBe(false);
    expect(acquire('b')).toEqual([]);
    acknowledgeAndPersist('a', 0, 9, 'accept');
    expect(records.canAcquire(limits)).toBe(true);
  });

  it('splits the acquired records into ranges of at least BatchSize records, at batch boundaries', () => {
    const batches = [0, 10, 20].map((firstOffset) => ({ firstOffset, lastOffset: firstOffset + 9 }));
    const wanted = {
      memberId: 'a',
      lockedUntilMs,
      fetchOffset: 0,
      batches,
      recordsMax: 100,
      recordsPerRange: 15,
      isStrict: false,
    };
    expect(records.acquire(wanted, limits)).toEqual([
      { firstOffset: 0, lastOffset: 19, deliveryCount: 1 },
      { firstOffset: 20, lastOffset: 29, deliveryCount: 1 },
    ]);
  });

  it('skips offsets that were removed by compaction', () => {
    const batches = [{ firstOffset: 7, lastOffset: 9 }];
    const wanted = {
      memberId: 'a',
      lockedUntilMs,
      fetchOffset: 0,
      batches,
      recordsMax: 100,
      recordsPerRange: 100,
      isStrict: false,
    };
    expect(records.acquire(wanted, limits)).toEqual([{ firstOffset: 7, lastOffset: 9, deliveryCount: 1 }]);
    acknowledgeAndPersist('a', 7, 9, 'accept');
    expect(records.startOffset).toBe(10);
  });

  it('delivers newer records after compaction removes all in-flight records of a partition at its limit', () => {
    acquire('a', { count: 20, recordsMax: 200 });
    acknowledgeAndPersist('a', 0, 199, 'release');
    const batches = [{ firstOffset: 200, lastOffset: 209 }];
    const wanted = { memberId: 'a', lockedUntilMs, fetchOffset: 0, batches, recordsMax: 100, recordsPerRange: 100 };
    expect(records.acquire({ ...wanted, isStrict: false }, limits)).toEqual([
      { firstOffset: 200, lastOffset: 209, deliveryCount: 1 },
    ]);
    expect(records.canAcquire(limits)).toBe(true);
  });
});

describe('acknowledgements', () => {
  it('the start offset does not advance past a record that is still acquired', () => {
    acquire('a', { count: 3 });
    acknowledgeAndPersist('a', 10, 19, 'accept');
    expect(records.startOffset).toBe(0);
    expect(records.deliveryCompleteCount).toBe(10);
    acknowledgeAndPersist('a', 0, 9, 'reject');
    expect(records.startOffset).toBe(20);
    expect(records.deliveryCompleteCount).toBe(0);
  });

  it('a released record is redelivered with a higher delivery count', () => {
    acquire('a');
    acknowledgeAndPersist('a', 3, 3, 'release');
    expect(records.nextFetchOffset).toBe(3);
    expect(acquire('b')).toEqual([{ firstOffset: 3, lastOffset: 3, deliveryCount: 2 }]);
  });

  it('offsets in one batch can have different acknowledge types', () => {
    acquire('a', { size: 4 });
    acknowledgeAndPersist('a', 0, 3, 'accept', 'release', 'gap', 'reject');
    expect(records.startOffset).toBe(1);
    expect(records.deliveryCompleteCount).toBe(2);
    expect(acquire('b', { size: 4 })).toEqual([{ firstOffset: 1, lastOffset: 1, deliveryCount: 2 }]);
  });

  it('rejects an acknowledgement of records that the member has not acquired', () => {
    acquire('a');
    expect(acknowledge('b', 0, 9, 'accept').stored).toBe('not-owner');
    acknowledgeAndPersist('a', 0, 4, 'accept');
    expect(acknowledge('a', 5, 12, 'accept').stored).toBe('past-last');
    expect(acknowledge('a', 20, 22, 'accept').stored).toBe('past-first');
    acknowledgeAndPersist('a', 5, 9, 'release');
    expect(acknowledge('a', 5, 9, 'accept').stored).toBe('not-acquired');
  });

  it('changes nothing if one of several acknowledgement batches is rejected', () => {
    acquire('a');
    const batches = [
      { firstOffset: 0, lastOffset: 4, types: ['accept'] },
      { firstOffset: 5, lastOffset: 99, types: ['accept'] },
    ] as const;
    expect(records.acknowledge('a', batches, { id: Symbol('x') }, acknowledgeOptions)).toBe('past-last');
    acknowledgeAndPersist('a', 0, 9, 'accept');
  });

  it('a pending acknowledgement blocks other changes to its records, and is rolled back if its write fails', () => {
    acquire('a');
    const { change } = acknowledge('a', 0, 9, 'accept');
    expect(acknowledge('a', 0, 9, 'accept').stored).toBe('in-change');
    expect(records.startOffset).toBe(0);
    records.complete(change, false);
    acknowledgeAndPersist('a', 0, 9, 'accept');
    expect(records.startOffset).toBe(10);
  });

  it('releases records if their acknowledgement cannot be persisted and their lock has expired', () => {
    acquire('a');
    const { change } = acknowledge('a', 0, 9, 'accept');
    records.complete(change, false);
    records.expire(lockedUntilMs, limits.deliveryCountLimit);
    expect(acquire('b')).toEqual([{ firstOffset: 0, lastOffset: 9, deliveryCount: 2 }]);
  });

  it('archives a record that reaches the delivery count limit', () => {
    for (let delivery = 1; delivery <= limits.deliveryCountLimit; delivery++) {
      expect(acquire('a', { size: 1 })).toEqual([{ firstOffset: 0, lastOffset: 0, deliveryCount: delivery }]);
      acknowledgeAndPersist('a', 0, 0, 'release');
    }
    expect(records.startOffset).toBe(1);
  });

  it('redelivers fewer records at a time after repeated releases, and only one on the last attempt', () => {
    acquire('a', { size: 16 });
    const numbers: number[] = [];
    for (let delivery = 2; delivery <= limits.deliveryCountLimit; delivery++) {
      acknowledgeAndPersist('a', 0, numbers.length === 0 ? 15 : (numbers.at(-1) ?? 0) - 1, 'release');
      const [first] = acquire('a', { size: 16 });
      numbers.push((first?.lastOffset ?? 0) + 1);
    }
    expect(numbers).toEqual([16, 16, 8, 1]);
  });
});

describe('acquisition locks', () => {
  it('records become available when their lock expires', () => {
    acquire('a');
    expect(records.nextUnlockMs).toBe(lockedUntilMs);
    expect(records.expire(lockedUntilMs - 1, 5)).toEqual([]);
    expect(records.expire(lockedUntilMs, 5)).toEqual([
      { firstOffset: 0, lastOffset: 9, deliveryState: 0, deliveryCount: 1 },
    ]);
    expect(records.nextUnlockMs).toBeNull();
    expect(records.nextFetchOffset).toBe(0);
  });

  it('renewing extends the lock', () => {
    acquire('a');
    acknowledgeAndPersist('a', 0, 4, 'renew');
    expect(records.expire(lockedUntilMs, 5)).toEqual([
      { firstOffset: 5, lastOffset: 9, deliveryState: 0, deliveryCount: 1 },
    ]);
    expect(records.nextUnlockMs).toBe(acknowledgeOptions.renewedUntilMs);
  });

  it('releasing a member’s records makes them available to other members', () => {
    acquire('a');
    acquire('b');
    const change: PendingShareStateWrite = { id: Symbol('gone') };
    expect(records.release('a', change, 5)).toHaveLength(1);
    records.complete(change, true);
    expect(records.nextFetchOffset).toBe(0);
    acknowledgeAndPersist('b', 10, 19, 'accept');
  });
});

describe('loading state and log retention', () => {
  it('advances past acknowledged records when retention removes the records before them', () => {
    acquire('a');
    acquire('b');
    acknowledgeAndPersist('b', 10, 19, 'accept');
    records.updateLogStartOffset(10);
    expect(records.startOffset).toBe(20);
  });

  it('loads persisted ranges, and treats offsets between them as never delivered', () => {
    records.load(5, [
      { firstOffset: 5, lastOffset: 7, deliveryState: 2, deliveryCount: 1 },
      { firstOffset: 10, lastOffset: 12, deliveryState: 0, deliveryCount: 2 },
      { firstOffset: 15, lastOffset: 15, deliveryState: 4, deliveryCount: 5 },
    ]);
    expect(records.startOffset).toBe(8);
    expect(records.nextOffset).toBe(16);
    expect(records.deliveryCompleteCount).toBe(1);
    const batches = [{ firstOffset: 8, lastOffset: 19 }];
    const wanted = {
      memberId: 'a',
      lockedUntilMs,
      fetchOffset: 8,
      batches,
      recordsMax: 100,
      recordsPerRange: 100,
      isStrict: false,
    };
    expect(records.acquire(wanted, { ...limits, deliveryCountLimit: 10 })).toEqual([
      { firstOffset: 8, lastOffset: 9, deliveryCount: 1 },
      { firstOffset: 10, lastOffset: 12, deliveryCount: 3 },
      { firstOffset: 13, lastOffset: 14, deliveryCount: 1 },
      { firstOffset: 16, lastOffset: 19, deliveryCount: 1 },
    ]);
  });

  it('never delivers records below the log start offset', () => {
    acquire('a', { count: 2 });
    acknowledgeAndPersist('a', 0, 19, 'release');
    records.updateLogStartOffset(15);
    expect(records.startOffset).toBe(15);
    expect(records.nextFetchOffset).toBe(15);
    records.updateLogStartOffset(40);
    expect(records.nextOffset).toBe(40);
  });
});
