// Tests the probe and drills on jobs that keep their own positions, write side topics, or aggregate.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { createTemporaryDirectory, runHighwaterCli } from '../support/cluster.ts';

const job = fileURLToPath(new URL('./probed-job.mjs', import.meta.url));
const beforeCommit = ['--in', 'orders', '--only', 'killed before it commits'];

const root = createTemporaryDirectory();
afterAll(root.remove);

const createDirectory = (): string => mkdtempSync(join(root.path, 'job-'));

function probeBalance(variant: string, verify?: string) {
  const file = join(createDirectory(), 'state.json');
  const options = [...beforeCommit, '--verify', verify ?? `node '${job}' verify '${file}' {inputs}`];
  return runHighwaterCli('probe', ...options, '--', 'node', job, '{bootstrap}', variant, file);
}

const kafkaJsPath = createRequire(import.meta.url).resolve('kafkajs');

function runDrill(directory: string, parts: Readonly<Record<string, unknown>>) {
  const file = join(directory, 'drill.yaml');
  writeFileSync(file, JSON.stringify({ name: 'job', title: 'A job', topics: { orders: {}, invoices: {} }, ...parts }));
  return runHighwaterCli('drill', 'run', file);
}

// The long tests mostly wait, so they run side by side.
test.concurrent.each([
  ['without waiting for its writes loses records', 'checkpoints-early', { atLeast: 1 }],
  ['after its writes loses nothing', 'checkpoints-late', 0],
])(
  'a killed job that saves its positions %s',
  async (_, variant, recordsLost) => {
    const directory = createDirectory();
    const command = ['node', job, '{bootstrap}', variant, join(directory, 'state.json')];
    const { code, stdout } = await runDrill(directory, {
      programs: { job: { command, from: 'orders', to: 'invoices' } },
      steps: [{ disturb: { program: 'job', by: 'kill', when: 'before', request: 'Produce' } }],
      expect: { recordsLost },
    });
    expect(code, stdout).toBe(0);
  },
  400_000,
);

test.concurrent('`--verify` passes a balance that skips redelivered orders, and fails one that adds them again', async () => {
  const [sound, weak] = [await probeBalance('balance-once'), await probeBalance('balance-again')];
  expect(sound).toMatchObject({ code: 0, stdout: expect.stringContaining('The verify command passed') });
  expect(weak).toMatchObject({ code: 1, stdout: expect.stringMatching(/wrong after a fault[^]*the balance is \d+/) });
}, 400_000);

test('a status topic is not required as a result, and the pass states that only ids were counted', async () => {
  const command = ['node', job, '{bootstrap}', 'status-topic'];
  const { code, stdout } = await runHighwaterCli('probe', ...beforeCommit, '--out', 'invoices', '--', ...command);
  expect(stdout).toContain('Only ids were counted');
  expect(code).toBe(0);
});

test('`--verify` refuses a command that cannot fail', async () => {
  expect(await probeBalance('balance-again', 'exit 0')).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('the verify command cannot fail'),
  });
});

test('a drill verifies one program, and only runs another', async () => {
  const directory = createDirectory();
  const file = join(directory, 'state.json');
  const { code, stdout } = await runDrill(directory, {
    programs: {
      balance: {
        command: ['node', job, '{bootstrap}', 'balance-once', file],
        from: 'orders',
        verify: ['node', job, 'verify', file, '{inputs}'],
      },
      idle: { command: ['node', '-e', 'setInterval(() => undefined, 1000)'] },
    },
    steps: [{ killProgram: 'idle' }, { killProgram: 'balance' }],
    expect: { 'exits.idle': 0 },
  });
  expect(stdout).toMatch(/the verify command passed/i);
  expect(stdout).toContain('2 of 2 expectations held');
  expect(code).toBe(0);
});

test('the copies that a program makes of a drill’s records violate nothing if it is only run', async () => {
  const copy = `
    const kafka = new (require(process.argv[3]).Kafka)({ brokers: process.argv[2].split(','), logLevel: 0 });
    const [consumer, producer] = [kafka.consumer({ groupId: 'copy' }), kafka.producer()];
    const eachMessage = ({ message }) => producer.send({ topic: 'invoices', messages: [message] }).then(() => console.log('copied'));
    Promise.all([producer.connect(), consumer.subscribe({ topic: 'orders', fromBeginning: true })])
      .then(() => consumer.run({ eachMessage }));`;
  const directory = createDirectory();
  writeFileSync(join(directory, 'copy.cjs'), copy);
  const { code, stdout } = await runDrill(directory, {
    // kafkajs cannot read the default preset's lz4 batches.
    producers: { feed: { topic: 'orders', rate: 10, settings: { 'compression.type': 'none' } } },
    // The steps begin only once a broker has acknowledged a copy.
    programs: { job: { command: ['node', join(directory, 'copy.cjs'), '{bootstrap}', kafkaJsPath], ready: 'copied' } },
    steps: [{ wait: { acknowledged: { by: 'feed', more: 10 } } }],
  });
  expect(code, stdout).toBe(0);
});
