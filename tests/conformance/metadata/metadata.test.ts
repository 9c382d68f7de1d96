import { expect, it } from 'vitest';
import { runSuite } from '../suite.ts';
import { metadataSuite } from './suite.ts';

it('re-encodes Kafka’s metadata records to the same bytes, and replaying them reproduces Kafka’s snapshots', () => {
  const { passed, failures } = runSuite(metadataSuite);
  expect(failures.slice(0, 10)).toEqual([]);
  expect(passed).toBeGreaterThan(20);
});
