// Checks the comparison of the random drills itself, on a recorded run in which a leader is replaced within a second.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { PartitionOutage } from '../../../main/contract/episode-views.ts';
import { compareWithWitness, tolerancesMs } from '../../campaigns/random-drills/compare.ts';
import type { WitnessedRun } from '../../campaigns/random-drills/witnessed-run.ts';

/** Seed 6 of the random drills, without the journal and the cluster's views, which this comparison does not read. */
const file = new URL('recorded-runs/witnessed-failover.json.gz', import.meta.url);
const recorded = JSON.parse(gunzipSync(readFileSync(file)).toString()) as WitnessedRun;
const verdict = recorded.run.verdict ?? expect.fail('the run has no verdict');

/** Compares the run after replacing the outages of the witness's partitions. */
function compareWith(replace: (outage: PartitionOutage) => PartitionOutage[], notes = recorded.notes): string {
  const episodes = (verdict.episodes ?? []).map((episode) => ({
    ...episode,
    outages: episode.outages.flatMap((outage) => (outage.partition.startsWith('witness') ? replace(outage) : outage)),
  }));
  const run = { ...recorded.run, verdict: { ...verdict, episodes } };
  return compareWithWitness({ ...recorded, run, notes }).disagreements.join('\n');
}

test('the recorded verdict agrees with the witness', () => {
  expect(compareWith((outage) => [outage])).toBe('');
});

test('a failover that is removed from the verdict fails the comparison, although it is shorter than the tolerance for silence', () => {
  expect(verdict.measures['offlineMs']).toBeLessThan(tolerancesMs.unreportedOutage);
  expect(compareWith(() => [])).toContain('unreportedFailover');
});

test('a failover that is reported as half as long fails the comparison', () => {
  const halve = (outage: PartitionOutage) => [{ ...outage, toMs: (outage.fromMs + (outage.toMs ?? NaN)) / 2 }];
  expect(compareWith(halve)).toContain('unreportedFailover');
});

test('a witness that a busy machine lets write only rarely finds no unreported failover', () => {
  const { writes, refusals } = recorded.notes;
  const isKept = (_: unknown, index: number): boolean => index % 23 === 0;
  const notes = { ...recorded.notes, writes: writes.filter(isKept), refusals: refusals.filter(isKept) };
  expect(compareWith((outage) => [outage], notes)).not.toContain('unreportedFailover');
});
