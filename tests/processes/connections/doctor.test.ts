// Tests `highwater doctor` on a real cluster: PLAIN and SCRAM logins, a wrong password, a client without credentials,
// and a network cut.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ConnectionReport } from '../../../main/contract/connection-views.ts';
import { runHighwaterCli, longTimeouts, TestCluster } from '../../support/cluster.ts';

const password = 'pa,ss=w"ord';
let cluster: TestCluster;
let directory: string;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--tls', '--user', `alice:${password}`);
  directory = mkdtempSync(join(tmpdir(), 'highwater-doctor-'));
  writeFileSync(join(directory, 'right'), `${password}\n`);
  writeFileSync(join(directory, 'wrong'), 'wrong\n');
});

afterAll(async () => {
  await cluster.down();
  rmSync(directory, { recursive: true });
});

async function doctor(...options: string[]): Promise<{ code: number; report: ConnectionReport; text: string }> {
  const { code, stdout, stderr } = await runHighwaterCli('doctor', '--json', ...options);
  return { code, report: JSON.parse(stdout) as ConnectionReport, text: stdout + stderr };
}

function login(file: string, ...extraArgs: string[]): string[] {
  const authority = join(cluster.ready.dataDir, 'highwater', 'tls', 'ca.pem');
  const secured = ['--bootstrap', cluster.ready.securedBootstrap ?? '', '--protocol', 'SASL_SSL', '--ca', authority];
  return [...secured, '--user', 'alice', '--password-file', join(directory, file), ...extraArgs];
}

test('doctor passes with PLAIN and both SCRAM mechanisms, and never prints the password', async () => {
  for (const mechanism of ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512']) {
    const { code, report, text } = await doctor(...login('right', '--mechanism', mechanism));
    expect(code).toBe(0);
    expect(report).toMatchObject({ ok: true, clusterId: cluster.ready.clusterId });
    expect(report.brokers).toHaveLength(cluster.ready.brokers.length);
    expect(text).not.toContain('pa,ss');
  }
});

test('with a wrong password, only the SASL step of doctor fails', async () => {
  const { code, report } = await doctor(...login('wrong'));
  expect(code).toBe(1);
  expect(report.steps.at(-1)).toMatchObject({ stage: 'sasl', outcome: 'failed' });
  expect(report.steps.filter(({ outcome }) => outcome === 'failed')).toHaveLength(1);
});

test('doctor lists the listener’s SASL mechanisms in its advice to a client without credentials', async () => {
  const authority = join(cluster.ready.dataDir, 'highwater', 'tls', 'ca.pem');
  const connectionArgs = ['--bootstrap', cluster.ready.securedBootstrap ?? '', '--protocol', 'SSL', '--ca', authority];
  const { report } = await doctor(...connectionArgs);
  expect(report.steps.at(-1)).toMatchObject({ stage: 'metadata', outcome: 'failed' });
  expect(report.steps.at(-1)?.advice).toContain('SCRAM-SHA-512');
});

test('doctor fails at the TCP or ApiVersions step, with advice, if the broker is cut off from clients', async () => {
  const [first] = cluster.ready.brokers;
  await runHighwaterCli('fault', 'add', 'cut', '--broker', '1', '--peer', 'clients', '--data', cluster.ready.dataDir);
  const { code, report } = await doctor('--bootstrap', `127.0.0.1:${first?.port ?? 0}`, '--timeout', '500');
  await runHighwaterCli('fault', 'heal', '--all', '--data', cluster.ready.dataDir);
  expect(code).toBe(1);
  expect(report.steps.at(-1)).toMatchObject({ stage: expect.stringMatching(/tcp|api-versions/) as string });
  expect(report.steps.at(-1)?.advice).toBeTruthy();
});
