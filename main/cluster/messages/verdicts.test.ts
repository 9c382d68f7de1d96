// Checks that matching stops when its time budget runs out, and always makes progress.

import { expect, test } from 'vitest';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { judge, type MatchRequest } from './verdicts.ts';

const records = Buffer.from(
  buildBatch(
    { baseOffset: 10 },
    ['a', 'b', 'a', 'a'].map((text) => ({ key: null, value: Buffer.from(text), timestamp: 1 })),
  ),
);
const question: MatchRequest = {
  id: 1,
  topic: 'orders',
  text: '',
  expression: 'value == "a"',
  decoders: undefined,
  wantedMax: 100,
  turnMs: 50,
  pieces: [
    { partition: 0, fromOffset: 11, records },
    { partition: 1, fromOffset: 10, records },
  ],
};
const shown = async (changes: Partial<MatchRequest>, nowMs: () => number = () => 0) =>
  [...(await judge({ ...question, ...changes }, nowMs))].map(([partition, verdicts]) => [partition, ...verdicts]);

test('every record from the start offset gets a verdict until wantedMax records match', async () => {
  expect(await shown({})).toEqual([
    [0, [11, 'no'], [12, 'yes'], [13, 'yes']],
    [1, [10, 'yes'], [11, 'no'], [12, 'yes'], [13, 'yes']],
  ]);
  expect(await shown({ wantedMax: 1 })).toEqual([
    [0, [11, 'no'], [12, 'yes']],
    [1, [10, 'yes']],
  ]);
});

test('one record is matched even if the time budget has already run out', async () => {
  let nowMs = 0;
  expect(await shown({}, () => (nowMs += 60))).toEqual([[0, [11, 'no']]]);
});
