import { expect, it } from 'vitest';
import { runSuite } from '../suite.ts';
import { metadataSuite } from './suite.ts';

it('Kafka’s metadata logs re-encode to the same bytes and replay to the contents of its snapshots', () => {
  const { passed, failures } = runSuite(metadataSuite);
  expect(failures.slice(0, 10)).toEqual([]);
  expect(passed).toBeGreaterThan(20);
});
