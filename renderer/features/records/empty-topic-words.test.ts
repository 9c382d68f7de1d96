import { expect, test } from 'vitest';
import { explainEmptyTopic } from './empty-topic-words.ts';

const explain = (logStartOffset: number, ...deletions: (readonly ['retention' | 'request', number])[]) =>
  explainEmptyTopic(
    'orders',
    [{ partition: 0, logStartOffset }],
    deletions.map(([reason, beforeOffset]) => ({
      entry: { kind: 'log.recordsDeleted', topic: 'orders', partition: 0, beforeOffset, reason },
    })),
  );

test('an empty topic names the deletion that emptied it, if that was observed', () => {
  expect(explain(0)).toBe('Nothing has been written yet.');
  expect(explain(2, ['request', 1], ['retention', 2])).toContain('retention has emptied the topic');
  expect(explain(2, ['request', 2])).toContain('emptied on request');
  expect(explain(2, ['request', 1])).toContain(
    '2 records were written earlier, and deleted by retention or on request',
  );
});
