// Runs the apache-kafka engine with a fake `java` that starts Highwater's own broker. The sidecars, their proxies and
// their telemetry are real, and see the brokers only through the Kafka protocol.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { fetchRunningClusterView, sendRequestToRunningCluster } from '../../../app/cli/running.ts';
import type { ClusterView } from '../../../main/contract/views.ts';
import type { Fault } from '../../../main/core/faults/faults.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { RpcClient } from '../../../main/wire/net/rpc-client.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import {
  brokerScript,
  createTemporaryDirectory,
  eventually,
  isAlive,
  runHighwaterCli,
  TestCluster,
} from '../../support/cluster.ts';

describe.skipIf(process.platform === 'win32')('the apache-kafka engine', () => {
  const home = createTemporaryDirectory();
  const dataDir = join(home.path, 'data');
  const engine = `apache-kafka@${join(home.path, 'libs')}`;
  let cluster: TestCluster;

  beforeAll(async () => {
    for (const name of ['bin', 'libs']) mkdirSync(join(home.path, name));
    for (const jar of ['kafka_2.13-4.3.1.jar', 'slf4j-simple-1.7.36.jar'])
      writeFileSync(join(home.path, 'libs', jar), '');
    const fake = fileURLToPath(new URL('fake-java.mjs', import.meta.url));
    const script = `#!/bin/sh\n[ "$1" = -version ] && echo 'openjdk version "17.0.1"' && exit\nexec "${process.execPath}" "${fake}" "$@"\n`;
    writeFileSync(join(home.path, 'bin/java'), script, { mode: 0o755 });
    vi.stubEnv('JAVA_HOME', home.path).stubEnv('HIGHWATER_HOME', home.path).stubEnv('FAKE_JAVA_BROKER', brokerScript);
    const timeouts = ['--config', 'broker.session.timeout.ms=2000', '--config', 'replica.lag.time.max.ms=2000'];
    cluster = await TestCluster.up('--engine', engine, '--data', dataDir, '--topic', 'orders:1:3', ...timeouts);
  });

  afterAll(async () => {
    await cluster?.end('SIGKILL');
    vi.unstubAllEnvs();
    home.remove();
  });

  const view = () => fetchRunningClusterView(dataDir);
  const ordersIn = ({ partitions }: ClusterView) => partitions.find(({ topic }) => topic === 'orders');
  const addFault = (fault: Fault) => sendRequestToRunningCluster(dataDir, 'fault.add', { fault });
  const clearFaults = () => sendRequestToRunningCluster(dataDir, 'fault.clearAll', {});
  const logEnds = async () => ordersIn(await view())?.replicas.map(({ logEndOffset }) => logEndOffset);

  async function leader(): Promise<number> {
    await eventually('orders has a leader', async () => (ordersIn(await view())?.highWatermark ?? null) !== null);
    return ordersIn(await view())?.leader ?? -1;
  }

  /** Writes one record to the given broker, and returns the error code. */
  async function produce(brokerId: number, acks: number): Promise<number | undefined> {
    const { host = '', port = 0 } = cluster.ready.brokers.find(({ id }) => id === brokerId) ?? {};
    const client = await RpcClient.connect({ ...nodeRuntime(), host, port, clientId: 'shop' });
    const records = buildBatch({}, [{ key: null, value: Buffer.from('order'), timestamp: Date.now() }]);
    const request = {
      acks,
      timeoutMs: 20_000,
      topicData: [{ name: 'orders', partitionData: [{ index: 0, records }] }],
    };
    const response = await client.send(produceApi, request, { version: 9 }).finally(() => client.close());
    return response.responses[0]?.partitionResponses[0]?.errorCode;
  }

  test('names itself, and reports the log end of every replica', async () => {
    expect(cluster.ready).toMatchObject({ engine: { name: 'apache-kafka', version: '4.3.1' } });
    expect(await produce(await leader(), -1)).toBe(ErrorCode.NONE);
    await expect.poll(logEnds, { timeout: 30_000 }).toEqual([1, 1, 1]);
  });

  test('fails a request without writing it, or fails only its response', async () => {
    const brokerId = await leader();
    const fault = { kind: 'error', brokerId, api: 'Produce', code: 'NOT_ENOUGH_REPLICAS', count: 1 } as const;
    for (const fail of ['request', 'response'] as const) {
      await addFault({ ...fault, fail });
      expect(await produce(brokerId, -1)).toBe(ErrorCode.NOT_ENOUGH_REPLICAS);
    }
    await expect.poll(logEnds, { timeout: 30_000 }).toEqual([2, 2, 2]);
  });

  test.each([
    ['request', 2],
    ['answer', 4],
  ] as const)('a hold of the %s lasts until the fault is cleared', async (message, logEnd) => {
    const brokerId = await leader();
    const hold = { peer: 'clients', clientId: null, api: 'Produce', message, forMs: 60_000 } as const;
    await addFault({ kind: 'hold', brokerId, ...hold });
    const response = produce(brokerId, -1);
    await eventually('the message is held', async () => (await view()).faults[0]?.held?.clientId === 'shop');
    await expect.poll(logEnds, { timeout: 30_000 }).toEqual([logEnd, logEnd, logEnd]);
    await clearFaults();
    expect(await response).toBe(ErrorCode.NONE);
  });

  test('refuses disk, clock and power faults with the reason', async () => {
    await expect(addFault({ kind: 'disk-full', brokerId: 1, freeBytes: 0 })).rejects.toThrow('disk calls');
    await expect(addFault({ kind: 'clock-skew', brokerId: 1, offsetMs: 1, rate: 1 })).rejects.toThrow('its clock');
    const powerLoss = sendRequestToRunningCluster(dataDir, 'broker.powerLoss', { brokerId: 1, torn: false });
    await expect(powerLoss).rejects.toThrow('unsynced writes');
  });

  test('elects a new leader when the leader is cut off, and shows its uncommitted record', async () => {
    const brokerId = await leader();
    await addFault({ kind: 'cut', brokerId, peer: 'brokers', direction: 'both' });
    expect(await produce(brokerId, 1)).toBe(ErrorCode.NONE);
    const isElection = ({ entry }: ClusterView['events'][number]) =>
      entry.kind === 'partition.leaderElected' && entry.previousLeader === brokerId && entry.leader >= 0;
    await eventually('the election is in the journal', async () => (await view()).events.some(isElection), 60_000);
    const replicas = ordersIn(await view())?.replicas ?? [];
    expect(replicas.map((each) => each.logEndOffset)).toEqual(
      replicas.map((each) => (each.brokerId === brokerId ? 5 : 4)),
    );
    await clearFaults();
  });

  test('leaves no process behind when Highwater is killed, even if a broker is frozen', async () => {
    const pids = (await view()).brokers.map(({ pid }) => pid ?? 0);
    expect(pids.filter(isAlive)).toHaveLength(3);
    await cluster.broker('pause', 2);
    await cluster.end('SIGKILL');
    await eventually('all JVMs have exited', () => !pids.some(isAlive));
  });

  test('does not open its data directory with another engine', async () => {
    const { code, stderr } = await runHighwaterCli('up', '--data', dataDir, '--port', '0', '--engine', 'highwater');
    expect([code, stderr]).toEqual([1, expect.stringContaining(`runs on ${engine}, not on highwater`)]);
  });

  test('reports the exception with which Kafka exited', async () => {
    const options = ['--ephemeral', '--port', '0', '--brokers', '1', '--config', 'fake.crash=Invalid value'];
    const { stderr } = await runHighwaterCli('up', '--engine', engine, ...options);
    expect(stderr).toContain('Apache Kafka 4.3.1 (broker 1) exited with code 1: Invalid value');
    expect(stderr).not.toContain('broker-1.log');
  });

  test('reports the exit of Kafka although a full disk refuses every line of its log', async () => {
    const preload = join(home.path, 'full-log.cjs');
    writeFileSync(
      preload,
      `if (process.argv[1].includes('sidecar'))
        for (const output of [process.stdout, process.stderr]) {
          output._write = (_chunk, _encoding, done) => done(new Error('ENOSPC'));
          setInterval(() => output.write('a line'), 5).unref();
        }`,
    );
    vi.stubEnv('NODE_OPTIONS', `--require "${preload}"`);
    const options = ['--ephemeral', '--port', '0', '--brokers', '1', '--config', 'fake.crash=No space left'];
    const { stderr } = await runHighwaterCli('up', '--engine', engine, ...options);
    expect(stderr).toContain('exited with code 1: No space left');
  });
});
