import { expect, it } from 'vitest';
import { runSuite } from '../suite.ts';
import { checkMetadata, metadataSuite } from './suite.ts';

it('re-encodes Kafka’s metadata records to the same bytes, and replaying them reproduces Kafka’s snapshots', () => {
  const { passed, failures } = runSuite(metadataSuite);
  expect(failures.slice(0, 10)).toEqual([]);
  expect(passed).toBeGreaterThan(20);
});

it('checks a snapshot that no batch follows', () => {
  const cases: string[] = [];
  const metadata = { batches: [], snapshots: [{ offset: 1, epoch: 1, records: [] }], bootstrap: [] };
  checkMetadata('log', metadata, (_isPassed, name) => void cases.push(name));
  expect(cases).toContain('log snapshot 1 from replay');
});
