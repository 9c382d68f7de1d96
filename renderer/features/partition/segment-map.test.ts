import { expect, test } from 'vitest';
import {
  buildOffsetIndexDiagramLines,
  estimateRelativeFilePosition,
  buildTimeIndexDiagramLines,
} from './segment-map.ts';

const segment = { baseOffset: 100, endOffset: 200, logBytes: 1000 };
const entries = [
  { offset: 120, position: 200 },
  { offset: 180, position: 900 },
];

test('maps an offset index entry to its position in the log', () => {
  expect(buildOffsetIndexDiagramLines(entries, 1000).map(({ at, to }) => [at, to])).toEqual([
    [0.25, 0.2],
    [0.75, 0.9],
  ]);
});

test("interpolates a time index entry's position between offset index entries", () => {
  expect(buildTimeIndexDiagramLines([{ timestamp: 5, offset: 150 }], entries, segment)[0]).toMatchObject({
    at: 0.5,
    to: 0.55,
  });
  expect(estimateRelativeFilePosition(100, entries, segment)).toBe(0);
  expect(estimateRelativeFilePosition(500, entries, segment)).toBe(1);
  expect(estimateRelativeFilePosition(1, [], { ...segment, logBytes: 0 })).toBe(0);
});

test('limits the number of lines drawn for a large index, and always draws the last entry', () => {
  const many = Array.from({ length: 5000 }, (_, index) => ({ offset: 100 + index, position: index }));
  const pointers = buildOffsetIndexDiagramLines(many, 5000);
  expect(pointers.length).toBeLessThanOrEqual(121);
  expect(pointers.at(-1)?.offset).toBe(5099);
});
