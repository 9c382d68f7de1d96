import { expect, test } from 'vitest';
import { findEpisodeOfPause } from './client-costs.ts';

const steps = [1000, 1900].map((atMs) => ({ fromMs: atMs, toMs: atMs + 20 }));

test('a pause that one step began is not attributed to the next step', () => {
  expect(findEpisodeOfPause(steps, { fromMs: 1050, toMs: 9000 })).toBe(0);
});

test('a pause whose first request was in flight at a failure belongs to that failure', () => {
  expect(findEpisodeOfPause(steps, { fromMs: 1850, toMs: 9000 })).toBe(1);
});
