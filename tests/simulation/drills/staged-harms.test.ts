// Checks that the replay of an outage shows its harm. The cards use samples, and the verdict uses the final counts.

import { expect, test } from 'vitest';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { findReplayOpening } from '../../../main/results/timeline/replay-opening.ts';
import { ReplayStageBuilder } from '../../../renderer/features/stage/replay/replay-stage.ts';
import { library } from './library/library.ts';
import { simulateBundledDrill } from './shared-runs.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';

async function open(name: string) {
  const { run } = await simulateBundledDrill(library.find(name));
  const { atMs, topic } = findReplayOpening(run);
  const replay = new ReplayStageBuilder(run);
  return { run, stage: replay.at(atMs, topic), at: (timeMs: number) => replay.at(timeMs, topic) };
}

test.each([
  ['outage-size-limits', 'mirror', 'failed', 'failed'],
  ['outage-recreated-topic', 'billing', 'skipped', 'skipped'],
  ['outage-stale-offsets', 'mailer', 'deliveredAgain', 'read again'],
])('%s opens before the harm, and ends on the harm to %s', async (drill, client, measure, label) => {
  const { run, stage, at } = await open(drill);
  const count = run.verdict?.measures[`${measure}.${client}`];
  const ending = at(run.elapsedMs);
  expect([...ending.producers, ...ending.groups].find(({ name }) => name === client)?.harmLabels).toContain(
    `${count} ${label}`,
  );
  expect(ending.caption.text).toMatch(new RegExp(`${client}.* ${count} records`));
  expect([...stage.producers, ...stage.groups].flatMap(({ harmLabels }) => harmLabels)).toEqual([]);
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

test('stalled replication shows on its links, and on the card of the group that cannot commit', async () => {
  const source = `
name: stalled
title: Broker 1 stops replicating
cluster: { offsetsReplicas: [1, 2, 3] }
topics: { orders: { partitions: 3, rotateLeaders: true, configs: { min.insync.replicas: 2 } } }
producers: { writer: { topic: orders, rate: 10 } }
groups: { reader: { topic: orders, members: 1 } }
steps:
  - wait: 2s
  - hold: { api: Fetch, from: broker 2, to: broker 1, client: broker-2-fetcher, for: 10m }
  - hold: { api: Fetch, from: broker 3, to: broker 1, client: broker-3-fetcher, for: 10m }
  - wait: 10s
`;
  const run = await simulateDrill({ plan: planDrill(source, 'the drill'), seed: 1 });
  const opening = findReplayOpening(run);
  const replay = new ReplayStageBuilder(run, opening);
  const summarize = (atMs: number) => {
    const { links, groups } = replay.at(atMs, 'orders');
    const states = links.filter(({ kind }) => kind === 'replicate').map(({ state }) => state);
    return { states, canCommit: groups[0]?.harmLabels?.includes('cannot commit') === false };
  };
  expect(summarize(opening.atMs)).toEqual({ states: ['open', 'open'], canCommit: true });
  expect(summarize(11_000)).toEqual({ states: ['stalled', 'stalled'], canCommit: false });
  expect(summarize(run.elapsedMs)).toEqual({ states: ['open', 'open'], canCommit: true });
});

test('a working copier has a rate, and the brokers’ rates cover only the topic on the stage', async () => {
  const { stage } = await open('exactly-once-edge');
  expect(stage.groups.map(({ detail }) => detail)).toEqual(['copier']);
  expect(stage.groups[0]?.perSecond).toBeGreaterThan(0);
  const received = stage.brokers.reduce((sum, { perSecond }) => sum + (perSecond ?? NaN), 0);
  expect(received).toBeGreaterThan(0);
  expect(received).toBeLessThan(1.2 * (stage.producers[0]?.perSecond ?? 0));
});

test('a new leader has no write rate until the producer finds it', async () => {
  const { run, at } = await open('minority-partition');
  const election = run.events.find(({ entry }) => entry.kind === 'partition.leaderElected');
  const stage = at((election?.atMs ?? NaN) + 250);
  expect(stage.producers[0]?.wait?.durationMs).toBeGreaterThan(0);
  expect(stage.brokers.find(({ leaders }) => leaders > 0)?.perSecond).toBe(0);
});
