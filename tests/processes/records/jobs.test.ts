// Tests that the jobs of one cluster exclude each other, and that a drill reports changes that it did not make.

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { renderJunitReport } from '../../../main/drills/report/junit-report.ts';
import { buildDrillResultHeadline } from '../../../main/results/words/verdict-headline.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';

type Handlers = ReturnType<Engine['api']>['handlers'];

/** The drill ends only after broker 2 has exited, so it cannot end before the test has disturbed it. */
const source = `
name: waiting
title: Waits for a broker to exit
topics:
  orders: { partitions: 1, leadBy: broker 2 }
producers:
  checkout: { topic: orders, rate: 20 }
steps:
  - wait: { ended: broker 2 }
expect:
  lost: 0
`;

async function startEngine(): Promise<Engine> {
  const temporary = createTemporaryDirectory();
  const engine = await Engine.prepare({
    dataDir: join(temporary.path, 'data'),
    ephemeral: true,
    port: 0,
    brokerScript,
  });
  onTestFinished(() => engine.stop().finally(temporary.remove));
  await engine.start();
  return engine;
}

const refusal = (start: () => unknown) => Promise.resolve().then(start);

test('a drill and a measurement of producer presets refuse to run at the same time', async () => {
  const { handlers } = (await startEngine()).api();
  const { name = '' } = (await handlers['producers.presets']({}))[0] ?? {};
  const measure = () =>
    handlers['producers.measure']({ presets: [name], withKill: true, recordBytes: 100, onTemporaryCluster: false });
  await measure();
  await expect(refusal(() => handlers['drill.run']({ source, onTemporaryCluster: false }))).rejects.toMatchObject({
    code: 'MEASUREMENT_RUNNING',
  });
  await handlers['producers.cancel']({});
  await eventually('the measurement ends', async () => !(await handlers['producers.measurements']({})).isRunning);
  await handlers['drill.run']({ source, onTemporaryCluster: false });
  await expect(refusal(measure)).rejects.toMatchObject({ code: 'DRILL_RUNNING' });
});

const disturbances: readonly [string, (handlers: Handlers, pid: number) => unknown, RegExp][] = [
  ['a kill from the menu', (handlers) => handlers['broker.kill']({ brokerId: 2 }), /broker 2 was killed after/],
  ['a kill from a shell', (_, pid) => process.kill(pid, 'SIGKILL'), /broker 2 was killed after/],
  [
    'an added fault',
    async (handlers) => {
      await handlers['fault.add']({ fault: { kind: 'clock-skew', brokerId: 1, offsetMs: 10, rate: 1 } });
      await handlers['broker.stop']({ brokerId: 2 });
    },
    /the fault “.*clock.*” was added after .* \(the first of 2 changes\)/,
  ],
];

test.for(disturbances)('a drill does not pass after %s, and names it', async ([name, disturb, expected], { skip }) => {
  skip(process.platform === 'win32' && name.endsWith('shell'), 'Windows has no signals');
  const engine = await startEngine();
  const { handlers } = engine.api();
  const { runId } = await handlers['drill.run']({ source, onTemporaryCluster: false });
  const stateOf = async () => (await handlers['drill.runs']({})).current?.state;
  await eventually('the drill runs its step', async () => (await stateOf()) === 'running');
  await disturb(handlers, engine.view().brokers.find(({ id }) => id === 2)?.pid ?? NaN);
  await eventually('the drill ends', async () => (await stateOf()) === undefined, 60_000);
  const run = await handlers['drill.get']({ runId });
  expect(run.state).toBe('failed');
  expect(run.verdict).toMatchObject({ passed: false, failure: null, summary: expect.stringMatching(expected) });
  expect(run.verdict?.expectations.filter(({ passed }) => !passed)).toEqual([]);
  expect(run.verdict && buildDrillResultHeadline(run.verdict).status).toBe('Disturbed');
  expect((await handlers['drill.runs']({})).runs).toMatchObject([{ runId, isDisturbed: true }]);
  expect(renderJunitReport([run])).toContain('<error message="The run was disturbed from outside');
});
