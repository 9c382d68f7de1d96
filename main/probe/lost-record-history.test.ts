import { expect, test } from 'vitest';
import { buildLostRecordHistory } from './lost-record-history.ts';
import { renderLostRecordHistory } from './lost-record-history-html.ts';

/**
 * Returns the labels on a lost record's timeline. The record is sent at 1000 ms, and the program under test is killed
 * at 1050 ms.
 */
function stepsOf(committedMs: number | null, copies = 0): readonly string[] {
  const record = { id: 'r1', number: 1, topic: 'orders', partition: 0, offset: 4, sentMs: 1000 };
  const history = buildLostRecordHistory({
    lost: [{ ...record, copies, expected: 1, handledMs: null }],
    records: new Map([['r1', record]]),
    committedMs: () => committedMs,
    disturbedMs: 1050,
  });
  const html =
    history === null
      ? ''
      : renderLostRecordHistory(history, { disturbance: 'kill', api: 'OffsetCommit', when: 'after' });
  return html.match(/(?<=<b>)[^<]+/g) ?? [];
}

test("a lost record's timeline shows only the steps that were observed, in chronological order", () => {
  expect(stepsOf(1020)).toEqual(['Sent', 'Read', 'Committed', 'Killed', 'No result']);
  expect(stepsOf(2000)).toEqual(['Sent', 'Killed', 'Committed', 'No result']);
  expect(stepsOf(null, 1)).toEqual(['Sent', 'Killed', 'Partly written']);
});
