import { expect, test } from 'vitest';
import { DiskError } from '../runtime/runtime.ts';
import { adviceForFailure } from './failure-advice.ts';

test('recognizes a full disk anywhere in the cause chain, and gives no advice for other errors', () => {
  const full = new DiskError('no-space', '/data/a', '/data/a: no space left on the disk (write)');
  const wrapped = new Error('the metadata log failed', { cause: new Error('append', { cause: full }) });
  expect([full, wrapped].map(adviceForFailure)).toEqual(Array(2).fill('free some space on that disk'));
  expect([new Error('an invariant'), 'text', undefined].map(adviceForFailure)).toEqual([null, null, null]);
});
