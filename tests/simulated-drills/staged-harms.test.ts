// Checks that the replay of an outage shows its harm. The cards use samples, and the verdict uses the final counts.

import { expect, test } from 'vitest';
import { simulateDrill } from '../../main/host/simulation/simulate-drill.ts';
import { findDecisiveMoment } from '../../main/results/timeline/decisive-moment.ts';
import { ReplayStageBuilder } from '../../renderer/features/stage/replay-stage.ts';
import { library } from './library.ts';

async function open(name: string) {
  const run = await simulateDrill({ plan: library.find(name), seed: 1 });
  const { atMs, topic } = findDecisiveMoment(run);
  const replay = new ReplayStageBuilder(run);
  return { run, stage: replay.at(atMs, topic), at: (timeMs: number) => replay.at(timeMs, topic) };
}

test.each([
  ['outage-size-limits', 'mirror', 'failed', 'failed'],
  ['outage-recreated-topic', 'billing', 'skipped', 'skipped'],
  ['outage-stale-offsets', 'mailer', 'deliveredAgain', 'read again'],
])('%s opens on the harm to %s', async (drill, client, measure, label) => {
  const { run, stage, at } = await open(drill);
  const count = run.verdict?.measures[`${measure}.${client}`];
  expect([...stage.producers, ...stage.groups].find(({ name }) => name === client)?.harm?.label).toBe(
    `${count} ${label}`,
  );
  for (const { caption } of [stage, at(run.elapsedMs)])
    expect(caption.text).toMatch(new RegExp(`${client}.* ${count} records`));
  expect([...at(1000).producers, ...at(1000).groups].filter(({ harm }) => harm)).toEqual([]);
});

test('a reassignment opens on the topic whose writes it slows down', async () => {
  expect((await open('outage-reassignment')).stage.topic).toBe('items');
});

test('wiped logs are empty, and then hold only the later records', async () => {
  const { run, at } = await open('outage-destroyed-brokers');
  const wipedMs = run.events.findLast(({ entry }) => entry.kind === 'process.wiped')?.atMs ?? NaN;
  const endsAt = (atMs: number) =>
    at(atMs).partitions.flatMap(({ replicas }) => replicas.map(({ logEndOffset }) => logEndOffset));
  expect(endsAt(wipedMs - 100)).not.toContain(0);
  expect(new Set([...endsAt(wipedMs), ...endsAt(wipedMs + 500)])).toEqual(new Set([0]));
  expect(endsAt(run.elapsedMs)).not.toContain(0);
});

test('the return of the last leader with every record is not shown as a possible loss', async () => {
  const { run, at } = await open('clean-election-waits');
  const elections = run.events.filter(({ entry }) => entry.kind === 'partition.leaderElected');
  const captions = elections.map(({ atMs }) => at(atMs).caption.text).join(' ');
  expect(captions).toContain('took over');
  expect(captions).not.toContain('unclean');
});
