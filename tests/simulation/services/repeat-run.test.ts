// Repeats the failure of a run with the same clients, and holds the comparison to their own counts.

import { expect, test } from 'vitest';
import type { StatedChange } from '../../../main/contract/failure-runs.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { hasWaitForOldLeader, listPauseFixes } from '../../../main/producers/common/pause-fixes.ts';
import { buildFailurePage } from '../../../main/results/runs/failure-page.ts';
import { isRecorded } from '../../../main/results/runs/run-differences.ts';
import { buildRunPage } from '../../../main/results/runs/repeated-run.ts';
import { hostSimulatedFailures } from './hosted-failures.ts';
import { LogWitness } from '../statements/witnesses/log-witness.ts';
import { Reader } from '../statements/readers.ts';
import { toProgram } from '../statements/with-services.ts';
import { Writer } from '../statements/writers.ts';

async function launch(topicNames = ['orders']) {
  const topics = topicNames.map((name) => ({ name, partitions: 3, replicationFactor: 3 }));
  const cluster = new SimulatedCluster({ seed: 1, configs: { 'min.insync.replicas': '2' }, firstTopics: { topics } });
  await cluster.settle(cluster.start());
  const { supervisor, world } = cluster;
  const { handlers, runs } = hostSimulatedFailures(cluster);
  async function readLatestRun() {
    for (let waited = 0; waited < 2 || cluster.view().results?.at(-1)?.isFinal !== true; waited++) {
      expect(waited, 'the seconds until the result is final').toBeLessThan(120);
      await world.runFor(1000);
    }
    return runs.read(runs.list()[0]?.runId ?? '');
  }
  return {
    cluster,
    listLosses: () => cluster.settle(handlers['producers.losses']()),
    plan: (runId: string) => cluster.settle(handlers['failure.planRepetition']({ runId })),
    async write(
      acks: 1 | -1,
      requestTimeoutMs = 30_000,
      topic = 'orders',
      clientRuntime = cluster.createClientRuntime(),
    ) {
      const settings = { clientId: 'checkout', topic, acks, requestTimeoutMs, isIdempotent: acks === -1 };
      const fixed = { partition: null, intervalMs: 100, deliveryTimeoutMs: 120_000, hasEqualRecords: false };
      const kind = { library: 'java', compression: 'none', role: 'writer' } as const;
      const application = `checkout ${acks} ${requestTimeoutMs}`;
      const writer = new Writer({ ...settings, ...fixed, ...kind, application }, clientRuntime, cluster.bootstrap);
      await cluster.settle(writer.start());
      await world.runFor(6000);
      return writer;
    },
    async freezeLeader(forMs: number) {
      await cluster.settle(supervisor.pause(1));
      await world.runFor(forMs);
      await cluster.settle(supervisor.resume(1));
      return readLatestRun();
    },
    async repeat(runId: string, statedChanges: StatedChange[] = []) {
      const { brokerId, topics: shown, producers } = await this.plan(runId);
      const confirmed = { brokerId, topics: shown.map(({ topic }) => topic), producers: [...producers] };
      await cluster.settle(handlers['failure.repeat']({ runId, confirmed, statedChanges }));
      const run = await readLatestRun();
      expect(handlers['failure.repetition']()).toEqual({
        ofRunId: runId,
        runId: run.runId,
        isFailing: false,
        problem: null,
      });
      expect(runs.list()[0]?.repeatedRunId).toBe(runId);
      return { run, page: buildRunPage(run, runs.read(runId)) };
    },
  };
}

test('a loss opens on its frame with its mechanism, and a repetition with acks=all gets the credit', async () => {
  const app = await launch();
  const unsafe = await app.write(1);
  const first = await app.freezeLeader(6000);
  const copies = new LogWitness(app.cluster).countCopies();
  const lost = unsafe.writes.filter(({ id, outcome }) => outcome === 'acknowledged' && !copies.has(id)).length;
  const { card, replay } = buildFailurePage(first);
  expect(card.headline).toContain(`checkout lost ${lost} acknowledged records`);
  expect(card.cause).toMatch(/^Broker 1 was frozen, and broker \d took over\. On waking, broker 1 acknowledged/);
  const loss = replay?.timeline.clientLanes.flatMap(({ spans }) => spans).find(({ tone }) => tone === 'lost');
  expect(replay?.opening.effectMs).toBeGreaterThanOrEqual(loss?.fromMs ?? NaN);
  expect(listPauseFixes(first).filter(({ advice }) => advice.kind === 'settings')).toEqual([]);
  expect((await app.plan(first.runId)).producers).toMatchObject([{ clientId: 'checkout', risk: 'loss' }]);

  await app.cluster.settle(unsafe.end());
  await app.write(-1);
  const { run, page } = await app.repeat(first.runId);
  expect(run.title).toMatch(/was frozen, repeated$/);
  expect(page.card.headline).toBe(`checkout lost no acknowledged record, instead of ${lost}.`);
  const [row] = page.card.tables[0]?.rows ?? [];
  expect(row?.detail).toBe('acks 1 → all · idempotence off → on');
  expect(row?.figures[0]).toMatchObject({ before: String(lost), text: 'Nothing lost', tone: 'ok' });
  expect(page.card.remarks?.[0]?.sentence).toContain('led 2 partitions instead of 1');
  expect(page.replay?.timeline.clientLanes.map((lane) => lane.run)).toEqual(['before', 'now']);
  expect(await app.listLosses()).toMatchObject([
    { repetition: { doubt: null, cost: { lost: { bounds: { most: 0 } } } } },
  ]);
});

test('a producer that has exited is not tested by a repetition, and its loss does not fall to zero', async () => {
  const app = await launch();
  const unsafe = await app.write(1);
  const first = await app.freezeLeader(6000);
  await app.cluster.settle(unsafe.end());
  const { page } = await app.repeat(first.runId);
  expect(page.card.headline).toMatch(/^checkout was not tested, because it did not meet the failure this time\./);
  expect(page.card.tone).not.toBe('ok');
  expect(page.card.tables[0]?.rows[0]?.figures[0]).toMatchObject({ text: 'not tested', tone: 'muted' });
});

test('a fix gets the credit although the producer has not written to its second topic again', async () => {
  const app = await launch(['orders', 'audit']);
  const unsafe = [await app.write(1), await app.write(1, 30_000, 'audit')];
  const first = await app.freezeLeader(6000);
  for (const writer of unsafe) await app.cluster.settle(writer.end());
  await app.write(-1);
  const { page } = await app.repeat(first.runId);
  expect(page.card.tables[0]?.rows[0]?.figures[0]).toMatchObject({ text: 'Nothing lost', tone: 'ok' });
});

test('a pause can be repeated without a loss, and only a change that shortens it gets the credit', async () => {
  const app = await launch();
  const patient = await app.write(-1);
  const first = await app.freezeLeader(12_000);
  const [fix, ...others] = listPauseFixes(first);
  expect(others).toEqual([]);
  expect(isRecorded(first) && hasWaitForOldLeader(first.result, first.recording.episode)).toBe(true);
  expect(fix).toMatchObject({
    service: 'checkout',
    clientIds: ['checkout'],
    library: 'Java',
    isLong: false,
    oldLeaderId: 1,
    advice: { settings: [{ name: 'request.timeout.ms' }] },
  });
  const stated = await app.repeat(first.runId, [
    { service: 'checkout', activity: 'writes', change: 'metadata.max.age.ms=5000' },
  ]);
  expect(stated.page.card.tables[0]?.rows[0]?.detail).toBe('metadata.max.age.ms=5000, as you stated');
  expect(stated.page.card.cause).toContain('No change made a clear difference.');
  expect(stated.page.card.tables[0]?.rows[0]?.figures.map(({ tone }) => tone)).not.toContain('ok');

  await app.cluster.settle(patient.end());
  await app.write(-1, 3000);
  const { page } = await app.repeat(first.runId);
  expect(page.card.headline).toMatch(/^The writes of checkout waited .* instead of .*1[12]\.\d s\.$/);
  expect(page.card.tables[0]?.rows[0]?.detail).toBe('request timeout 30 s → 3 s');
  expect(page.card.tables[0]?.rows[0]?.figures.at(-1)?.tone).toBe('ok');
});

test('a shorter wait in a shorter failure is put down to its duration, and not to chance', async () => {
  const app = await launch();
  await app.write(-1);
  const first = await app.freezeLeader(12_000);
  const { card } = buildRunPage(await app.freezeLeader(4000), first);
  expect(card.cause).toMatch(/^The failure was shorter this time, so this proves no fix\./);
});

test('a comparison names the group of a service that has another name', async () => {
  const app = await launch();
  const { cluster } = app;
  const runtime = cluster.createClientRuntime(toProgram('invoices'));
  const reader = new Reader(
    { groupId: 'billing', clientId: 'invoices', protocol: 'consumer' },
    runtime,
    cluster.bootstrap,
  );
  await app.write(-1);
  const first = await app.freezeLeader(3000);
  const { card } = buildRunPage(await app.freezeLeader(3000), first);
  expect(reader.reads).not.toEqual([]);
  expect(card.tables[0]?.rows.find(({ client }) => client === 'invoices')?.detail).toMatch(/^group billing/);
});

test('a group that has left since the first failure is not tested', async () => {
  const app = await launch();
  const { cluster } = app;
  const plan = { groupId: 'billing', clientId: 'billing', protocol: 'consumer' } as const;
  const reader = new Reader(plan, cluster.createClientRuntime(), cluster.bootstrap);
  await app.write(1);
  const first = await app.freezeLeader(6000);
  await cluster.settle(reader.end());
  const { page } = await app.repeat(first.runId);
  expect(page.card.tables[0]?.rows.find(({ client }) => client === 'billing')?.detail).toBe('not tested');
});

test('the plan of a repetition leaves out a producer whose process has exited', async () => {
  const app = await launch();
  const runtime = app.cluster.createClientRuntime(toProgram('checkout'));
  const unsafe = await app.write(1, 30_000, 'orders', runtime);
  const first = await app.freezeLeader(6000);
  expect((await app.plan(first.runId)).producers).toMatchObject([{ risk: 'loss' }]);
  await app.cluster.settle(unsafe.end());
  app.cluster.world.kill(runtime.pid);
  await app.cluster.world.runFor(5000);
  expect((await app.plan(first.runId)).producers).toEqual([]);
});
