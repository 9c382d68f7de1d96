import { expect, test } from 'vitest';
import { drillSystems } from './drill-systems.ts';

test('accuses a service whose sends expire, and lists only the inputs that it gave up on', async () => {
  const [system] = await drillSystems(2, ['expiring sends'], { failures: 9 });
  expect(system).toMatchObject({
    comparison: { isCertain: true, outputTopics: ['s0-out', 's0-dlq'] },
    wronglyListed: [],
  });
  expect(system?.count).toBeGreaterThan(0.8 * (system?.givenUp ?? Infinity));
});

test('aborted inputs need no result', async () => {
  const [system] = await drillSystems(2, ['transactions'], { failures: 1 });
  expect(system?.comparison).toMatchObject({ isCertain: false, failures: [{ failure: 0, count: 0 }] });
});

test('gives no figure for a service with more records than the limit', async () => {
  const [within] = await drillSystems(1, ['relay'], { failures: 0 });
  const [beyond] = await drillSystems(1, ['relay'], { failures: 0, recordsMax: 50 });
  expect([within?.comparison?.failures, beyond?.comparison]).toEqual([[], null]);
});

test('compares services with repeated or missing keys by count, and accuses only the one whose sends failed', async () => {
  const [relay, dropping] = await drillSystems(3, ['counted relay', 'counted expiring sends'], { failures: 2 });
  expect(relay).toMatchObject({ comparison: { isByCount: true, isCertain: false }, count: 0 });
  expect(dropping?.comparison).toMatchObject({ isByCount: true, isCertain: true });
  expect(dropping?.count).toBe(dropping?.unstoredSends);
});
