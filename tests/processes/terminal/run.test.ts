// Tests `highwater run` with real commands: their streams, variables, signals and cleanup, and the report of a failure.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { eventually, isAlive } from '../../support/cluster.ts';
import { isWindows, startCommand } from '../start-command.ts';

const start = (options: readonly string[], command: readonly string[], env: NodeJS.ProcessEnv = {}) =>
  startCommand(['run', ...options, '--', ...command], env);

const noClientWarning = /^highwater: no Kafka client connected to this cluster.*\n$/;

const node = (script: string, ...args: string[]) => [process.execPath, '-e', script, '--', ...args];

test('the command gets the streams, the addresses and a highwater command for its cluster', async () => {
  const script = `
    const { execSync } = require('node:child_process');
    const killed = execSync('highwater topic list') && execSync('highwater broker kill 1').toString().trim();
    const input = require('node:fs').readFileSync(0, 'utf8');
    console.log(JSON.stringify({ env: process.env, args: process.argv.slice(1), killed, input }));`;
  const options = ['--host', 'localhost', '--env', 'OWN={registry}/subjects'];
  const { child, ended, isClean } = start(options, node(script, '{bootstrap}', '--help'));
  child.stdin.end('from the caller');
  const { code, stdout, stderr } = await ended;
  // Neither the schema registry nor the highwater command counts as a client.
  expect({ code, stderr }).toEqual({ code: 0, stderr: expect.stringMatching(noClientWarning) as string });
  const { env, args, ...rest } = JSON.parse(stdout) as { env: Record<string, string>; args: string[] };
  expect(rest).toEqual({ killed: 'broker 1 killed', input: 'from the caller' });
  expect(args).toEqual([expect.stringMatching(/^(localhost:\d+,?){3}$/), '--help']);
  expect(env).toMatchObject({ KAFKA_BOOTSTRAP_SERVERS: args[0], SPRING_KAFKA_BOOTSTRAP_SERVERS: args[0] });
  expect(env['OWN']).toBe(`${env['SCHEMA_REGISTRY_URL']}/subjects`);
  expect(isClean()).toBe(true);
});

test('the command keeps the variables and options of Node.js, and can use highwater with another home', async () => {
  const env = { NODE_OPTIONS: '--max-old-space-size=777', NODE_EXTRA_CA_CERTS: fileURLToPath(import.meta.url) };
  const script = `
    process.env.HIGHWATER_HOME += '-other';
    require('node:child_process').execSync('highwater status');
    console.log(JSON.stringify(process.env));`;
  const { code, stdout } = await start(['--brokers', '1'], [process.execPath, '--use-openssl-ca', '-e', script], env)
    .ended;
  expect(code).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject(env);
  expect(JSON.parse(stdout)).not.toHaveProperty('ELECTRON_RUN_AS_NODE');
});

test('after a failure, it reports the mistakes of clients that have exited, and keeps the data on request', async () => {
  const program = fileURLToPath(new URL('run-clients.mjs', import.meta.url));
  const options = ['--brokers', '1', '--topic', 'orders', '--topic', 'ordres', '--keep'];
  const { ended, home } = start(options, [process.execPath, program]);
  const { code, stdout, stderr } = await ended;
  expect({ code, stdout }).toEqual({ code: 3, stdout: '' });
  expect(stderr).toContain('highwater: the command exited with 3. The brokers saw:\n');
  expect(stderr.match(/(?<=^ {2}\d\d:\d\d:\d\d ).*/gm)).toEqual([
    expect.stringMatching(/^A broker closed a client’s connection: Fetch version 0 is not served/),
    expect.stringMatching(/^Client setup: CreateTopics was rejected with INVALID_REPLICATION_FACTOR\./),
    'Producer checkout: 1 record for payments was rejected, last with INVALID_RECORD. The broker rejected the records; compacted topics need keys.',
    'A consumer waited on topic ordres, which never had a record, but orders has records. Is one name misspelled?',
    'Group late: The group had no committed offset, so it started at the end and skipped 1 record of orders.',
  ]);
  const [kept = ''] = readdirSync(home).filter((name) => name.startsWith('run-'));
  expect(stderr).toContain(kept);
  expect(stderr).not.toContain('no Kafka client');
  expect(readdirSync(join(home, kept, 'node-1'))).toContain('orders-0');
});

test.each([
  ['broker freeze 1', 'Broker 1 may not have reported its last requests.'],
  ['broker kill 1', 'Broker 1 may not have reported its last requests.'],
  ['checkpoint save first', 'A checkpoint has cleared the earlier problems.'],
])('after `highwater %s`, the report of a failure says what is unknown', async (command, gap) => {
  const script = `require('node:child_process').execSync('highwater ${command}'); process.exit(3);`;
  const { code, stderr } = await start(['--brokers', '1'], node(script)).ended;
  expect(code).toBe(3);
  expect(stderr).toContain(`highwater: the command exited with 3. ${gap} The brokers reported no skipped records`);
});

test('the report of a failure warns that no client connected', async () => {
  const { code, stderr } = await start(['--brokers', '1'], node('process.exit(3)')).ended;
  expect({ code, stderr }).toEqual({ code: 3, stderr: expect.stringContaining('no Kafka client connected') as string });
});

test.each(['broker kill 1', 'checkpoint save first'])(
  'a client is not forgotten after `highwater %s`',
  async (command) => {
    const script = `
    const { Kafka } = require('kafkajs');
    const admin = new Kafka({ brokers: [process.env.KAFKA_BOOTSTRAP_SERVERS], logLevel: 0 }).admin();
    admin.connect().then(() => admin.disconnect()).then(() => require('node:child_process').execSync('highwater ${command}'));`;
    const { code, stderr } = await start(['--brokers', '1'], node(script)).ended;
    expect(code).toBe(0);
    expect(stderr).not.toContain('highwater:');
  },
);

test('a missing command exits with 127, and no command runs without its cluster or listener', async () => {
  const missing = await start(['--brokers', '1'], ['no-such-command']).ended;
  expect(missing).toMatchObject({ code: 127, stderr: 'highwater: no-such-command was not found\n' });
  const unsecured = await start(['--brokers', '1'], node('console.log("ran")', '{secured}')).ended;
  expect(unsecured).toMatchObject({ code: 2, stdout: '' });
  const refused = await start(['--config', 'listeners=x'], node('console.log("ran")')).ended;
  expect(refused).toMatchObject({ code: 1, stdout: '', stderr: expect.stringContaining('--host localhost') as string });
});

test.skipIf(isWindows)(
  'a signal reaches the command once, whether it is sent to the group or only to run',
  async () => {
    const script = `
    for (const name of ['SIGINT', 'SIGHUP']) process.on(name, () => console.log(name));
    process.on('SIGTERM', () => process.exit(0));
    console.log('ready');
    setInterval(() => {}, 1000);`;
    const { child, seen, ended } = start(['--brokers', '1'], node(script));
    const pid = child.pid ?? NaN;
    for (const [awaited, target, signal] of [
      ['ready', -pid, 'SIGINT'],
      ['SIGINT', pid, 'SIGHUP'],
      ['SIGHUP', pid, 'SIGTERM'],
    ] as const) {
      await eventually(awaited, () => seen.stdout.includes(awaited));
      process.kill(target, signal);
    }
    expect(await ended).toMatchObject({ code: 0, stdout: 'ready\nSIGINT\nSIGHUP\n' });
  },
);

test.skipIf(isWindows).each(['exits', 'is killed'])('nothing is left when run %s', async (ending) => {
  const script = `
    const { execSync, spawn } = require('node:child_process');
    const daemon = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { detached: true, stdio: 'ignore' });
    const { brokers } = JSON.parse(execSync('highwater status --json'));
    execSync('highwater broker freeze 2');
    console.log(JSON.stringify([process.pid, daemon.pid, ...brokers.map(({ pid }) => pid)]));
    process.stdin.on('data', () => process.exit(0));
    setInterval(() => {}, 1000);`;
  const { child, seen, isClean } = start([], node(script));
  await eventually('the command runs', () => seen.stdout.includes('\n'));
  const pids = JSON.parse(seen.stdout) as number[];
  expect(pids.filter(isAlive)).toHaveLength(5);
  if (ending === 'exits') child.stdin.write('\n');
  else child.kill('SIGKILL');
  await eventually('nothing is left', () => !pids.some(isAlive) && isClean());
});
