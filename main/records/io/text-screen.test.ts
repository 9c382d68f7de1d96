import { expect, test } from 'vitest';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { RecordBatch } from '../../wire/records/record-batch.ts';
import { RecordCursor } from '../../wire/records/record.ts';
import { createSearchableRecord } from './record-scope.ts';
import { RecordDecoder } from './record-decoder.ts';
import { TextScreen } from './text-screen.ts';
import { foldText } from './text-search.ts';
import { generateDisguisedRecords, wordsForSearch } from './varied-records.test-kit.ts';

function rulesOut(value: string, text: string): boolean {
  const cursor = new RecordCursor(
    new RecordBatch(buildBatch({}, [{ key: null, value: Buffer.from(value), timestamp: 1 }])),
  );
  cursor.next();
  return new TextScreen(foldText(text), new RecordDecoder('')).rulesOut(cursor);
}

test.each([
  ['{"name":"Jürgen 北 😀"}', 'order'],
  [String.raw`{"note":"a \"quote\"\n\u00fc\u003c"}`, 'order'],
  ['only ASCII', 'müller'],
  ['भारत', 'order'],
])('%s is ruled out for %s without decoding', (value, text) => {
  expect(rulesOut(value, text)).toBe(true);
});

test.each([
  ['an ORDER', 'order'],
  [String.raw`\u006frder`, 'order'],
  [String.raw`\\u006frder`, 'order'],
  [String.raw`\u005cu006frder`, 'order'],
  [String.raw`\\\u0075006frder`, 'order'],
  [String.raw`a\/b`, 'a/b'],
  ['İSTANBUL', 'istanbul'],
  ['I\u0307STANBUL', 'istanbul'],
  [String.raw`\ud835\udc0d`, 'n'],
  ['STRAẞE', 'straße'],
  ['MU\u0308LLER', 'müller'],
  ['\u1100\u1161', '가'],
  ['300 \u212a', '300 k'],
])('%s stays a candidate for %s', (value, text) => {
  expect(rulesOut(value, text)).toBe(false);
});

test('no record is ruled out that the full search matches or cannot decode', () => {
  const random = seededRandom(1, 'text screen');
  const pairs = Array.from({ length: 30 }, () =>
    [0, 1].map(() => wordsForSearch[random.below(wordsForSearch.length)]).join(''),
  );
  const batch = new RecordBatch(buildBatch({}, generateDisguisedRecords(random, 1200)));
  const counts = { ruledOut: 0, matches: 0 };
  const wronglyRuledOut = [];
  for (const wanted of [...wordsForSearch, ...pairs].map(foldText)) {
    const screen = new TextScreen(wanted, new RecordDecoder(''));
    for (const cursor = new RecordCursor(batch); cursor.next();) {
      const record = createSearchableRecord(0, cursor.toRecord());
      const [isRuledOut, isMatch] = [screen.rulesOut(cursor), record.containsText(wanted)];
      if (isRuledOut && (isMatch || record.failure !== null)) wronglyRuledOut.push([wanted, cursor.offset]);
      counts.ruledOut += Number(isRuledOut);
      counts.matches += Number(isMatch);
    }
  }
  expect(wronglyRuledOut).toEqual([]);
  expect(counts.ruledOut).toBeGreaterThan(20_000);
  expect(counts.matches).toBeGreaterThan(5000);
});
