import { expect, test } from 'vitest';
import type { ClusterView } from '../../contract/views.ts';
import { findRecentEffects } from './recent-effects.ts';

test.each([
  ['failed', 'noResponse', true],
  ['failed', 'unseenTimeout', false],
  ['rejected', 'notObserved', false],
])('an open count of %s records with the coverage %s warns about failed sends: %s', (measure, coverage, isWarned) => {
  const bounds = { least: 0, most: null };
  const result = {
    episode: { startMs: 0 },
    clients: [{ role: 'producer', name: 'checkout', pauseMs: bounds, lost: null, rejected: bounds }],
    claims: [{ subject: { kind: 'producer', name: 'checkout' }, measure, bounds, coverage }],
  };
  const view = { results: [result], monotonicMs: 1000 } as unknown as ClusterView;
  expect(findRecentEffects(view, 'producer', 'checkout')?.areFailedSendsUnknown).toBe(isWarned);
});
