// Tests drills with a user's program: one that keeps its own positions, reads unusual logs, aggregates, or is only run.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createTemporaryDirectory, runHighwaterCli } from '../../support/cluster.ts';
import { pathOfProgram } from '../probe/probed-cluster.ts';

const job = pathOfProgram('job');

const root = createTemporaryDirectory();
afterAll(root.remove);

const createDirectory = (): string => mkdtempSync(join(root.path, 'job-'));

const kafkaJsPath = createRequire(import.meta.url).resolve('kafkajs');

function runDrill(directory: string, parts: Readonly<Record<string, unknown>>) {
  const file = join(directory, 'drill.yaml');
  writeFileSync(file, JSON.stringify({ name: 'job', title: 'A job', topics: { orders: {}, invoices: {} }, ...parts }));
  return runHighwaterCli('drill', 'run', file);
}

test('a killed job that saves its positions without waiting for its writes loses records', async () => {
  const directory = createDirectory();
  const command = ['node', job, '{bootstrap}', 'checkpoints-early', join(directory, 'state.json')];
  const { code, stdout } = await runDrill(directory, {
    programs: { job: { command, from: 'orders', to: 'invoices' } },
    steps: [{ disturb: { program: 'job', by: 'kill', when: 'before', request: 'Produce' } }],
    expect: { recordsLost: { atLeast: 1 } },
  });
  expect(code, stdout).toBe(0);
}, 400_000);

test('a reader of uncommitted records handles the three aborted records, and passes every other stretch of log', async () => {
  const command = ['node', pathOfProgram('log-reader'), '{bootstrap}', 'reads-uncommitted'];
  const stretches = ['marker', 'gap', 'null-key', 'null-value', 'leaderless', 'aborted'];
  const topic = { partitions: 2 };
  const { code, stdout } = await runDrill(createDirectory(), {
    // The gap waits for the log cleaner, which pauses for 15 s by default.
    cluster: { configs: { 'log.cleaner.backoff.ms': 1000 } },
    topics: { orders: topic, invoices: topic },
    programs: { reader: { command, from: 'orders', to: 'invoices' } },
    steps: stretches.map((by) => ({ disturb: { program: 'reader', by } })),
    expect: { recordsLost: 0, standstills: 0, abortedHandled: 3 },
  });
  expect(code, stdout).toBe(0);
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

test('a drill that is interrupted while its verify command fails is stopped, and has not failed', async () => {
  const directory = createDirectory();
  // The first run of the command interrupts the drill, as Ctrl+C would.
  const interrupt = `
    try {
      require('node:fs').writeFileSync(process.argv[2], '', { flag: 'wx' });
      process.kill(process.ppid, 'SIGINT');
    } finally {
      process.exit(2);
    }`;
  writeFileSync(join(directory, 'interrupt.cjs'), interrupt);
  const { code, stdout } = await runDrill(directory, {
    programs: {
      balance: {
        command: ['node', job, '{bootstrap}', 'balance-once', join(directory, 'state.json')],
        from: 'orders',
        verify: ['node', join(directory, 'interrupt.cjs'), join(directory, 'interrupted'), '{inputs}'],
      },
    },
    steps: [{ killProgram: 'balance' }],
  });
  expect(stdout).toMatch(/^STOPPED .* stopped while the verify command was failing/m);
  expect(code).toBe(1);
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
