import { expect, test } from 'vitest';
import { listReaderPeriods } from './client-periods.ts';
import type { EpisodeEvidence, ReaderEvidence } from './episode-evidence.ts';

test('an outage of a group’s partition does not show that records waited', () => {
  const reader = { reads: null, outages: [{ fromMs: 0, toMs: 8000 }] } as unknown as ReaderEvidence;
  const evidence = { episode: { startMs: 0 }, unmeasured: [] } as unknown as EpisodeEvidence;
  expect(listReaderPeriods(reader, evidence, new Map())).toEqual([
    { kind: 'noLeader', fromMs: 0, toMs: 8000, mayBeIdle: true },
  ]);
});
