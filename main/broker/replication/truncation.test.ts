import { describe, expect, test } from 'vitest';
import { toLeaderEpoch, toOffset, type LeaderEpoch, type Offset } from '../../core/ids.ts';
import { computeFollowerTruncationOffset } from './truncation.ts';

/** A fake log with the given [epoch, start offset] entries. */
function log(
  entries: readonly (readonly [number, number])[],
  end: number,
  highWatermark = 0,
): Parameters<typeof computeFollowerTruncationOffset>[0] {
  return {
    logEndOffset: toOffset(end),
    highWatermark: toOffset(highWatermark),
    endOffsetForEpoch: (epoch: number): { epoch: LeaderEpoch; endOffset: Offset } | null => {
      const at = entries.findLastIndex(([each]) => each <= epoch);
      const entry = entries[at];
      if (entry === undefined) return null;
      return { epoch: toLeaderEpoch(entry[0]), endOffset: toOffset(entries[at + 1]?.[1] ?? end) };
    },
  };
}

describe('computeFollowerTruncationOffset', () => {
  test('returns the smaller of the two end offsets if both logs have the epoch', () => {
    expect(computeFollowerTruncationOffset(log([[1, 0]], 120), { epoch: 1, endOffset: 100 })).toBe(100);
    expect(
      computeFollowerTruncationOffset(
        log(
          [
            [1, 0],
            [3, 80],
          ],
          120,
        ),
        { epoch: 1, endOffset: 100 },
      ),
    ).toBe(80);
  });

  test("returns the end of the preceding local epoch if the local log lacks the leader's epoch", () => {
    expect(
      computeFollowerTruncationOffset(
        log(
          [
            [1, 0],
            [4, 60],
          ],
          120,
        ),
        { epoch: 3, endOffset: 90 },
      ),
    ).toBe(60);
  });

  test("returns the leader's end offset if the local log reports no end offset for the diverging epoch", () => {
    expect(computeFollowerTruncationOffset(log([[4, 60]], 120), { epoch: 2, endOffset: 90 })).toBe(90);
  });

  test("returns the high watermark if the diverging epoch's end offset is -1", () => {
    expect(computeFollowerTruncationOffset(log([[4, 60]], 120, 70), { epoch: -1, endOffset: -1 })).toBe(70);
  });
});
