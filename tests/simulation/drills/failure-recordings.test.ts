// Holds the engine's recordings of failures by hand to the simulation's truth, in the untidy world.

import { expect, test } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { buildFailurePage } from '../../../main/results/runs/failure-page.ts';
import { writeEpisodeDrill } from '../../../main/drills/common/what-if/episode-drill.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { framesMax } from '../../../main/results/recording/frame-buffer.ts';
import { incrementalAlterConfigsApi } from '../../../main/wire/protocol/messages/incremental-alter-configs.ts';
import { ReplayStageBuilder } from '../../../renderer/features/stage/replay/replay-stage.ts';
import { Reader } from '../statements/readers.ts';
import { checkFailureLanes } from './witnesses/check-failure-lanes.ts';
import { failures, startUntidyCluster } from './untidy-cluster.ts';

const typicalMarks = { kill: 'offline', freeze: 'frozen', cut: 'old-leader' };

test.each([
  { seed: 1, kind: 'kill', forMs: 5000, isWatched: false },
  { seed: 2, kind: 'freeze', forMs: 8000, isWatched: true },
  { seed: 3, kind: 'cut', forMs: 29_000, isWatched: true },
  { seed: 4, kind: 'cut', forMs: 600_000, isWatched: false },
] as const)(
  'every recorded frame and every lane of a $kind of $forMs ms is true',
  { timeout: 600_000 },
  async ({ seed, kind, forMs, isWatched }) => {
    const { cluster, plan, witness, writers, readSaved } = await startUntidyCluster(seed, { isWatched });
    const failedMs = cluster.world.nowMs;
    const repair = await cluster.settle<() => Promise<unknown>>(failures[kind](cluster));
    await cluster.world.runFor(forMs);
    const repairedMs = cluster.world.nowMs;
    await cluster.settle(repair());
    const run = await readSaved();
    const { recording, result } = run;
    expect(checkFailureLanes(run, { failedMs, repairedMs, writers })).toEqual([]);
    const { deltas, episode, originMs, elapsedMs, unrecorded, topics, snapshot, events } = assertDefined(
      recording,
      'the recording',
    );
    expect(witness.check(assertDefined(recording, 'the recording')).slice(0, 5)).toEqual([]);

    expect([...witness.seen]).toEqual(expect.arrayContaining(['leader', 'in-sync', typicalMarks[kind]]));

    const { startMs, endMs } = assertDefined(episode, 'the episode');
    expect(startMs - originMs).toBeGreaterThan(0);
    expect(startMs - originMs).toBeLessThan(2500);
    expect(originMs + elapsedMs).toBeGreaterThan(endMs ?? Infinity);
    expect(deltas.length).toBeLessThanOrEqual(framesMax);
    const gapsMs = deltas.slice(1).map(({ atMs }, index) => atMs - (deltas[index]?.atMs ?? 0));
    expect(Math.max(...gapsMs)).toBeLessThan(2500);
    expect(unrecorded).toEqual([]);

    const stage = new ReplayStageBuilder(assertDefined(recording, 'the recording')).at(0, topics[0] ?? '');
    expect(stage.producers.length).toBeGreaterThan(0);
    const live = { ...assertDefined(result, 'the result'), episode: assertDefined(episode, 'the episode') };
    const failure = { result: live, view: snapshot, events, nowMs: originMs + elapsedMs, isRecorded: true };
    const source = writeEpisodeDrill(failure, {}, 'mine');
    expect(planDrill(source, 'mine.yaml').name).toBe('mine');
    expect(source).toContain(plan.topics[0].name);
  },
);

test('the votes and the discarded records after a power loss of the controller are true', async () => {
  const { cluster, witness, readSaved } = await startUntidyCluster(7);
  const controllerId = assertDefined(cluster.view().quorum.leaderId, 'the controller');
  await cluster.settle(cluster.supervisor.powerLoss(controllerId));
  await cluster.world.runFor(5000);
  const listUnpowered = () => cluster.view().brokers.flatMap(({ id, hasLostPower }) => (hasLostPower ? id : []));
  expect(listUnpowered()).toEqual([controllerId]);
  await cluster.settle(cluster.supervisor.start(controllerId));
  const { recording } = await readSaved();
  expect(listUnpowered()).toEqual([]);
  expect(witness.check(assertDefined(recording, 'the recording')).slice(0, 5)).toEqual([]);
  expect([...witness.seen]).toEqual(expect.arrayContaining(['election', 'discard']));
});

test('a stop saves a failure in progress, without record contents or secrets', async () => {
  const { cluster, runs, writers, readSaved } = await startUntidyCluster(5);
  await cluster.settle(cluster.supervisor.kill(1));
  await cluster.world.runFor(4000);
  const client = new ClusterClient({
    runtime: cluster.createClientRuntime(),
    bootstrap: cluster.bootstrap,
    clientId: 'a',
  });
  const configs = [{ name: 'listener.name.plaintext.ssl.key.password', configOperation: 0, value: 'hunter2' }];
  const resources = [{ resourceType: 4, resourceName: '2', configs }];
  await cluster.settle(client.refresh([]));
  await cluster.settle(client.send(2, incrementalAlterConfigsApi, { resources }));
  await cluster.world.runFor(1000);
  expect(runs.read(runs.list()[0]?.runId ?? '').result?.isFinal).toBe(false);
  runs.close();

  const run = await readSaved();
  expect(run.result?.caveat).toContain('The cluster was stopped before this result was complete.');
  expect(run.result?.headline).not.toMatch(/No acknowledged record|so far/);
  const text = JSON.stringify(run);
  expect(text).toContain('ssl.key.password');
  expect(text).not.toContain('hunter2');
  const values = writers.flatMap(({ writes }) => writes.map(({ id }) => id));
  expect(values.length).toBeGreaterThan(50);
  expect(values.filter((value) => text.includes(value))).toEqual([]);
});

test('the recording of a crashed consumer starts before its last heartbeat', async () => {
  const { cluster, plan, witness, readSaved } = await startUntidyCluster(6);
  const runtime = cluster.createClientRuntime();
  const reader = { groupId: 'ledger', protocol: 'classic', topic: plan.topics[0].name } as const;
  const { reads } = new Reader(reader, runtime, cluster.bootstrap);
  await cluster.world.runFor(15_000);
  expect(reads.length).toBeGreaterThan(0);
  const crashMs = runtime.clock.monotonicMs();
  cluster.world.kill(runtime.pid);

  const { runId, result, consumerFailure, recording } = await readSaved();
  const removal = cluster.view().events.find(({ entry }) => entry.kind === 'group.memberRemoved');
  expect(runId).toBe(`failure.${Math.round(removal?.wallMs ?? 0)}`);
  expect(result).toBeNull();
  expect(consumerFailure).toMatchObject({ groupId: 'ledger', topic: reader.topic, isRepaired: false });
  expect(recording?.originMs).toBeLessThan(crashMs);
  expect(recording?.snapshot.groups[0]?.members).toHaveLength(1);
  expect(witness.check(assertDefined(recording, 'the recording'))).toEqual([]);
});

test('a session that expires during a failure of brokers is not blamed on the consumer', async () => {
  const { cluster, plan, runs, readSaved } = await startUntidyCluster(6);
  const runtime = cluster.createClientRuntime();
  const reader = { groupId: 'ledger', protocol: 'classic', topic: plan.topics[0].name } as const;
  const { reads } = new Reader(reader, runtime, cluster.bootstrap);
  await cluster.world.runFor(15_000);
  expect(reads.length).toBeGreaterThan(0);
  await cluster.settle(cluster.supervisor.kill(1));
  cluster.world.kill(runtime.pid);
  await cluster.world.runFor(20_000);
  runs.close();

  const { card, replay } = buildFailurePage(await readSaved());
  expect(card.caveats?.at(-1)?.text).toMatch(/^The session of consumer .* in group ledger expired\./);
  expect(JSON.stringify(card)).not.toMatch(/crashed|had a new owner/);
  expect(replay?.timeline.clientLanes.map(({ id }) => id)).not.toContain('consumer');
});
