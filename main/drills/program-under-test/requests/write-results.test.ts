import { expect, test } from 'vitest';
import { findRefusedDeadLetter } from './write-results.ts';

const tooLarge = 'MESSAGE_TOO_LARGE';

test.each<[string, Record<string, string | null>[], boolean]>([
  ['is refused among valid results', [{ dlq: tooLarge }, { invoices: null }], true],
  ['is stored by a retry', [{ dlq: 'NOT_LEADER_OR_FOLLOWER' }, { dlq: null }], false],
  ['is stored in a fallback topic', [{ dlq: tooLarge }, { quarantine: null }], false],
  ['is never written', [{ invoices: 'NOT_LEADER_OR_FOLLOWER' }, { invoices: null }], false],
])('judges a dead letter that %s', (_title, writes, isLost) => {
  const results = writes.flatMap((write, atMs) =>
    Object.entries(write).map(([topic, error]) => ({ topic, error, atMs })),
  );
  expect(findRefusedDeadLetter(results, (topic) => topic === 'invoices')).toEqual(
    isLost ? { topic: 'dlq', error: tooLarge } : null,
  );
});
