// Fuzzes the demo workload's kafkajs clients with corrupted responses from a simulated broker. kafkajs cannot use the
// simulation's virtual clock, so this runs in real time. All its connections go to one private Unix socket, whatever
// address the metadata contains.

import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SimulatedCluster } from '../../../../main/broker/simulated/simulated-cluster.test-kit.ts';
import { Demo } from '../../../../main/drills/clients/demo.ts';
import { nodeClock } from '../../../../main/runtime/node/node-clock.ts';
import type { Connection, Random } from '../../../../main/runtime/runtime.ts';
import { ApiKey } from '../../../../main/wire/protocol/api-keys.ts';
import { clientPortOf } from '../../../simulation/ports.ts';
import type { FuzzTarget } from '../fuzz-target.ts';
import { singleBrokerSettings } from './single-broker.ts';
import { ResponseInterceptor, ResponseCorrupter } from './response-corrupter.ts';
import { CrashAndStallMonitor } from './health-monitor.ts';

const relayNode = 50;
const workloads = 20;
/** The workloads share one event loop. At a rate that saturates it, their backlog would pass for a stall. */
const recordsPerSecond = 20;
const runMs = 3000;
const pollIntervalMs = 5;
const restartMs = 20;

/** Accept timestamps far in the future. kafkajs uses the real time, which is ahead of the simulated broker's clock. */
const anyTime = { 'log.message.timestamp.after.max.ms': String(2 ** 50) };

/** Relays bytes between a real socket and the simulated broker. */
async function relay(socket: Socket, cluster: SimulatedCluster, corrupter: ResponseCorrupter): Promise<void> {
  const interceptor = new ResponseInterceptor(corrupter);
  const { clock, network } = cluster.world.runtimeFor(relayNode);
  const early: Buffer[] = [];
  let connection: Connection | null = null;
  const send = (chunk: Buffer): void => {
    interceptor.onSent(chunk);
    clock.soon(() => connection?.write([chunk]));
  };
  socket.on('data', (chunk: Buffer) => (connection === null ? early.push(chunk) : send(chunk)));
  socket.on('error', () => undefined);
  socket.on('close', () => clock.soon(() => connection?.destroy()));
  await new Promise<void>((resolve) => {
    clock.soon(() => {
      void network.connect({ host: 'node-1', port: clientPortOf(1), timeoutMs: 1000 }).then((opened) => {
        connection = opened;
        opened.handle({
          onData: (chunk) => interceptor.onReceived(chunk, (bytes) => socket.write(bytes)),
          onClose: () => socket.destroy(),
          onDrain: () => undefined,
        });
        resolve();
      });
    });
  });
  for (const chunk of early) send(chunk);
}

async function run(random: Random): Promise<number> {
  const watch = new CrashAndStallMonitor();
  const corrupter = new ResponseCorrupter(random);
  const cluster = new SimulatedCluster(random.below(1e9), 1, { ...singleBrokerSettings, ...anyTime });
  // Corrupt ApiVersions responses only rarely, because a client that gets wrong versions sends no further requests.
  corrupter.allowsCorruption = ({ api }) => api.key !== ApiKey.ApiVersions || random.below(20) === 0;
  await cluster.startAll();
  const directory = mkdtempSync(join(tmpdir(), 'highwater-fuzz-'));
  const path = join(directory, 'broker');
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    void relay(socket, cluster, corrupter);
  });
  await new Promise<void>((resolve) => server.listen(path, resolve));
  const clock = nodeClock();
  const programs = Array.from(
    { length: workloads },
    () =>
      new Demo({
        clock,
        bootstrap: `node-1:${clientPortOf(1)}`,
        resolveAddress: () => ({ path }),
        replicationFactor: 1,
        onChange: () => undefined,
        record: () => undefined,
      }),
  );
  const escaped = (error: unknown): void => watch.recordError('an error that nobody caught', error);
  process.on('uncaughtException', escaped);
  /** Advances the simulated broker in step with real time. */
  const live = async (forMs: number): Promise<void> => {
    const untilMs = clock.monotonicMs() + forMs;
    for (let lastMs = clock.monotonicMs(); lastMs < untilMs;) {
      const nowMs = clock.monotonicMs();
      await cluster.world.runFor(nowMs - lastMs);
      lastMs = nowMs;
      watch.begin();
      await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
      watch.afterEvent(cluster.world.nowMs);
    }
  };
  try {
    await watch.monitor(async () => {
      let isOver = false;
      /** Keeps calling the workload's `start` until the run is over, so that a failed workload restarts. */
      const keepStarted = async (program: Demo): Promise<void> => {
        while (!isOver) {
          await program.start(recordsPerSecond).catch(() => undefined);
          await new Promise((resolve) => setTimeout(resolve, restartMs));
        }
      };
      for (const program of programs) void keepStarted(program);
      await live(1000);
      corrupter.oneIn = 4 + random.below(12);
      await live(runMs);
      isOver = true;
      corrupter.oneIn = Infinity;
      const stopped = Promise.all(programs.map((program) => program.stop()));
      await live(2500);
      await stopped;
    });
  } finally {
    process.off('uncaughtException', escaped);
    for (const socket of sockets) socket.destroy();
    server.close();
    rmSync(directory, { recursive: true, force: true });
  }
  watch.check(corrupter);
  return corrupter.count;
}

export const kafkajsFuzzTarget: FuzzTarget = { name: 'answers:kafkajs', run };
