import { expect, test, vi } from 'vitest';
import { DrillQueue } from './drill-queue.svelte.ts';

const drills = ['a', 'b', 'c'].map((name) => ({ name, request: { source: name } }));

test('the next drill starts when one has ended, but not after the user has stopped one', async () => {
  const start = vi.fn(() => Promise.resolve());
  const queue = new DrillQueue(start);
  await queue.run(drills);
  await queue.continueAfter({ state: 'failed' });
  await queue.continueAfter({ state: 'aborted' });
  expect(start.mock.calls).toEqual([[{ source: 'a' }], [{ source: 'b' }]]);
  expect(queue.waiting).toEqual([]);
});

test('a drill that cannot start ends the queue, and its error outlasts later drills', async () => {
  const queue = new DrillQueue(() => Promise.reject(new Error('the disk is full')));
  await queue.run(drills);
  await queue.continueAfter({ state: 'passed' });
  expect(queue.waiting).toEqual([]);
  expect(queue.refusal?.message).toContain('the disk is full');
});
