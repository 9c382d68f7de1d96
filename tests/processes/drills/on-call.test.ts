// Tests incidents: on-call exercises in which the user diagnoses a hidden fault. During an incident, clients must see
// the symptom, but no screen or command may reveal the cause. The cause is revealed afterwards.

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, expect, test } from 'vitest';
import { clusterStatusJson } from '../../../app/cli/commands/status.ts';
import { fetchRunningClusterView } from '../../../app/cli/running.ts';
import type { DrillProgress } from '../../../main/contract/drill-views.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { brokerScript, cliPath, eventually, runHighwaterCli, createTemporaryDirectory } from '../../support/cluster.ts';

const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

const incidentFile = (name: string) =>
  readFileSync(fileURLToPath(new URL(`../../../main/drills/catalog/incident-${name}.yaml`, import.meta.url)), 'utf8');

test('in an on-call exercise, the injected network fault stays hidden until the user closes the exercise', async () => {
  const { path, remove } = createTemporaryDirectory();
  cleanUps.push(remove);
  const dataDir = join(path, 'data');
  const engine = await Engine.prepare({ dataDir, ephemeral: true, port: 0, brokerScript });
  cleanUps.push(() => engine.stop());
  await engine.start();
  const { handlers, subscribe } = engine.api();
  const reported: unknown[] = [];
  let now: DrillProgress | null = null;
  subscribe('cluster.delta', (delta) => reported.push(delta));
  subscribe('drill.progress', (progress) => {
    if (!progress.isOver) reported.push({ ...progress, onCall: null });
    now = progress;
  });
  const progress = () => now as DrillProgress | null;
  const { runId } = await handlers['drill.run']({
    source: incidentFile('clients-cut-off'),
    seed: 5,
    onTemporaryCluster: false,
  });

  // Wait for the producer to stall, and then check that no event or status output reveals the fault.
  const waitsMs = () => progress()?.samples.at(-1)?.producers['checkout']?.unansweredMs ?? 0;
  await eventually('the producer waits', () => waitsMs() > 1500, 60_000);
  await handlers['incident.notice']({});
  const { view } = await handlers['cluster.snapshot']({});
  reported.push(view, JSON.parse((await runHighwaterCli('status', '--data', dataDir, '--json')).stdout));
  expect(view.faults).toEqual([]);
  expect(JSON.stringify(reported)).not.toMatch(/fault\.added|drill\.step|clients-cut-off|victim|"kind":"cut"/);
  expect(await handlers['fault.clearAll']({})).toEqual({ cleared: 0 });

  // All brokers look healthy. In the cluster view, the hidden network fault shows up as a partition that receives no
  // records.
  expect(view.brokers.map(({ process, registration }) => [process, registration])).toEqual(
    view.brokers.map(() => ['running', 'active']),
  );
  const silent = () =>
    engine
      .view()
      .partitions.filter(({ topic, messagesInPerSecond }) => topic === 'drill-payments' && messagesInPerSecond === 0);
  await eventually('one partition stands still', () => silent().length === 1);
  const brokerId = String(silent()[0]?.leader);
  await handlers['incident.diagnose']({ cause: 'broker-hangs', place: brokerId });
  await handlers['incident.diagnose']({ cause: 'clients-cut-off', place: brokerId });
  await handlers['incident.repair']({ repair: 'network', place: brokerId });
  await eventually('the producer has its answers', () => waitsMs() < 500);
  await handlers['incident.close']({});
  await eventually('it is over', () => progress()?.isOver === true, 90_000);

  const { verdict, events } = await handlers['drill.get']({ runId });
  expect(verdict?.failure).toBeNull();
  const report = verdict?.incident;
  expect(report).toMatchObject({ cause: 'clients-cut-off', at: [brokerId] });
  const [brokeAtMs = 0, feltAtMs = 0, diagnosedAtMs = 0, recoveredAtMs = 0] = [
    ...[report?.brokeAtMs, report?.feltAtMs, report?.onCall?.diagnosedAtMs, report?.wellAtMs].map(Number),
  ];
  expect([brokeAtMs, feltAtMs, diagnosedAtMs, recoveredAtMs].toSorted((a, b) => a - b)).toEqual([
    ...[brokeAtMs, feltAtMs, diagnosedAtMs, recoveredAtMs],
  ]);
  expect(verdict?.measures['lost']).toBe(0);
  expect(events.some(({ entry }) => entry.kind === 'fault.added')).toBe(true);
  const after = await handlers['cluster.snapshot']({});
  expect(after.view.events.some(({ entry }) => entry.kind === 'fault.added')).toBe(true);
}, 180_000);

test('`highwater drill incident` reads the user’s diagnosis from stdin and reveals the hidden fault at the end', async () => {
  const desk = spawn(process.execPath, [cliPath, 'drill', 'incident', 'incident-broker-gone', '--seed', '3']);
  const ended = new Promise<number | null>((resolve) => desk.on('exit', resolve));
  cleanUps.push(() => desk.kill('SIGKILL'));
  let output = '';
  desk.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  const sendLine = (line: string) => desk.stdin.write(`${line}\n`);
  await eventually('the clients are running', () => output.includes('clients are running'), 60_000);
  const dataDir = /--data (\S+)/.exec(output)?.[1] ?? '';
  const findDeadBrokerId = async (): Promise<number | undefined> => {
    const view = await fetchRunningClusterView(dataDir);
    return clusterStatusJson(view).brokers.find(({ alive }) => !alive)?.id;
  };
  await eventually('a broker is missing', async () => (await findDeadBrokerId()) !== undefined, 60_000);
  const id = String(await findDeadBrokerId());
  sendLine('clients');
  await eventually('clients answer', () => output.includes('oldest pending'));
  sendLine('cause broker-gone 9');
  await eventually('there is no broker 9', () => output.includes('there is no broker "9"'));
  sendLine(`cause broker-gone broker ${id}`);
  sendLine(`repair restart-broker ${id}`);
  await eventually('the diagnosis and the repair are noted', () => output.split('Noted.').length === 3, 60_000);
  expect(output).not.toMatch(/killed|min\.insync/);
  sendLine('close');
  expect(await ended).toBe(0);
  expect(output).toContain(`Cause: The process of broker ${id} has exited`);
  expect(output).toMatch(/correct diagnosis after/);
}, 180_000);
