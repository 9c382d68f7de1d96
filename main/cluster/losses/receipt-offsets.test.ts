import { expect, test } from 'vitest';
import { countBelow, hasOffset, indexByOffset } from './receipt-offsets.ts';

test.each([2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])(
  'a receipt with gaps agrees with its list of offsets at %i',
  (offset) => {
    const [receipt, offsets] = [{ from: 3, to: 11, gaps: [5, 7, 8, 9] }, [3, 4, 7, 9, 10]];
    expect(countBelow(receipt, offset)).toBe(offsets.filter((each) => each < offset).length);
    expect(hasOffset(receipt, offset)).toBe(offsets.includes(offset));
    expect(indexByOffset([receipt], 3, 12, () => Infinity)(offset) === receipt).toBe(offsets.includes(offset));
  },
);
