// Tests a cluster on a shared machine, started with `--plaintext closed`. Only authenticated clients can reach the
// cluster, and another OS account cannot access the app, its files or its secrets.

import { execFile } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runHighwaterCli, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';
import { createTopic } from '../../support/kafkajs.ts';

const password = 'kept-from-others';
const files = createTemporaryDirectory();
let cluster: TestCluster;

beforeAll(async () => {
  const users = join(files.path, 'users');
  writeFileSync(users, `alice:${password}\n`, { mode: 0o600 });
  cluster = await TestCluster.up('--ephemeral', '--ui', '--sasl', '--users-file', users, '--plaintext', 'closed');
});

afterAll(async () => {
  await cluster.down();
  files.remove();
});

function tryConnect(port: number): Promise<string> {
  return new Promise((resolve) => {
    const socket = createConnection({ host: '127.0.0.1', port });
    socket.once('connect', () => resolve('connected'));
    socket.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? ''));
    socket.once('close', () => socket.destroy());
  });
}

test('serves authenticated clients and keeps the plaintext and controller ports closed', async () => {
  const { brokers, bootstrap, securedBootstrap } = cluster.ready;
  expect(bootstrap).toBe(securedBootstrap);
  const kafka = new Kafka({
    brokers: bootstrap.split(','),
    sasl: { mechanism: 'plain', username: 'alice', password },
    logLevel: logLevel.NOTHING,
  });
  await createTopic(kafka, 'ours', 3);
  for (const { port, controllerPort } of brokers) {
    expect([await tryConnect(port), await tryConnect(controllerPort)]).toEqual(['ECONNREFUSED', 'ECONNREFUSED']);
  }
});

test('doctor warns about PLAIN without TLS', async () => {
  const file = join(files.path, 'password');
  writeFileSync(file, password, { mode: 0o600 });
  const login = ['--user', 'alice', '--password-file', file, '--mechanism', 'PLAIN'];
  const { code, stdout } = await runHighwaterCli('doctor', '--bootstrap', cluster.ready.bootstrap, ...login);
  expect(code).toBe(0);
  expect(stdout).toContain('The password was sent unencrypted: use SASL_SSL, or SCRAM');
});

test('with the plaintext port closed, the demo workload starts, the CLI works and a broker can restart', async () => {
  const { dataDir, uiUrl } = cluster.ready;
  const page = await WebSocketApiClient.connect(uiUrl ?? '');
  await page.request('workload.start', { messagesPerSecond: 20 });
  page.close();
  expect(await runHighwaterCli('quorum', 'status', '--data', dataDir)).toMatchObject({ code: 0 });
  await cluster.broker('kill', 2);
  await cluster.broker('start', 2);
  await cluster.until('all replicas are in sync', ({ partitions }) =>
    partitions.every(({ isr, replicas }) => isr.length === replicas.length),
  );
});

// Only Linux lists its listening sockets in /proc.
if (existsSync('/proc/net/tcp')) {
  test('the brokers’ client ports and the UI listen only on the loopback address', () => {
    const { securedBootstrap, uiUrl } = cluster.ready;
    const expectedPorts = [...(securedBootstrap ?? '').split(','), new URL(uiUrl ?? '').host].map((address) =>
      Number(address.split(':')[1]),
    );
    const listening = ['/proc/net/tcp', '/proc/net/tcp6']
      .flatMap((file) => (existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []))
      .map((line) => /^\s*\d+: (\w+):(\w+) \w+:\w+ 0A /.exec(line))
      .filter((found) => found !== null && expectedPorts.includes(parseInt(found[2] ?? '', 16)));
    expect(listening).toHaveLength(expectedPorts.length);
    expect(new Set(listening.map((found) => found?.[1]))).toEqual(new Set(['0100007F']));
  });
}

/** A script that runs as another account and prints everything that it could access. */
const otherUserScript = `
const { readdirSync, readFileSync } = require('node:fs');
const { request } = require('node:http');
const [dataDir, origin, pids, ...secrets] = process.argv.slice(1);
const found = [];
const tries = (what, act) => { try { act(); found.push(what); } catch {} };
tries('the data directory', () => readdirSync(dataDir));
tries('cluster.json', () => readFileSync(dataDir + '/highwater/cluster.json'));
tries('running.json', () => readFileSync(dataDir + '/highwater/running.json'));
for (const pid of pids.split(',')) {
  for (const file of ['cmdline', 'environ']) {
    let text = '';
    try { text = readFileSync('/proc/' + pid + '/' + file, 'utf8'); } catch {}
    for (const secret of secrets) if (text.includes(secret)) found.push('a secret in the ' + file + ' of process ' + pid);
  }
}
const headers = { origin, connection: 'Upgrade', upgrade: 'websocket', 'sec-websocket-version': 13, 'sec-websocket-key': 'dGhlIHNhbXBsZSBub25jZQ==' };
const asked = request(origin + '/api', { headers });
asked.on('upgrade', () => end('the app'));
asked.on('response', (answer) => end(answer.statusCode === 403 ? null : 'an answer ' + answer.statusCode));
asked.on('error', (error) => end(String(error)));
asked.end();
function end(what) { console.log(JSON.stringify(what === null ? found : [...found, what])); process.exit(); }
`;

// Only root can start a process as another user.
if (process.getuid?.() === 0) {
  test('another OS user cannot read the cluster’s files or secrets, or connect to the app', async () => {
    const { dataDir, uiUrl, supervisorPid, brokers } = cluster.ready;
    const pids = [supervisorPid, ...brokers.map(({ pid }) => pid)].join();
    const address = new URL(uiUrl ?? '');
    const nobody = 65_534;
    // Give `otherUserScript` the token and the password, so that it can check that neither is visible in the command
    // line or environment of any cluster process.
    const token = address.searchParams.get('token') ?? '';
    const found = await new Promise<string>((resolve, reject) => {
      const args = ['-e', otherUserScript, dataDir, address.origin, pids, token, password];
      execFile(process.execPath, args, { uid: nobody, gid: nobody, cwd: '/' }, (error, stdout) =>
        error === null ? resolve(stdout) : reject(error),
      );
    });
    expect(JSON.parse(found)).toEqual([]);
  });
}
