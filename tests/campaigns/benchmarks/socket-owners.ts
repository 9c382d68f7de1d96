// Measures the latency and CPU time of finding the processes behind 1,000 connections at once, and behind 50 new ones
// per second. The CPU time is this process's, so it excludes that of `lsof`, `ps` and `netstat`.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { LookupPacer } from '../../../main/cluster/services/lookup-pacer.ts';
import { nodeSocketOwners } from '../../../main/runtime/node/node-socket-owners.ts';
import type { ClientSocket } from '../../../main/runtime/socket-owners.ts';

const pending: ClientSocket[] = [];
const server = createServer((socket) => {
  socket.on('error', () => undefined).resume();
  pending.push({ clientAddress: socket.remoteAddress ?? '', clientPort: socket.remotePort ?? 0, serverPort });
}).listen({ port: 0, host: '127.0.0.1', backlog: 1024 });
await once(server, 'listening');
const serverPort: number = (server.address() as AddressInfo).port;
// A client opens one connection for each byte on its input.
const source = `process.stdin.on('data', (bytes) => bytes.forEach(() => require('net').connect(${serverPort}, '127.0.0.1'))).on('end', process.exit)`;
const clients = Array.from({ length: 10 }, () => spawn(process.execPath, ['-e', source]));
const owners = nodeSocketOwners(() => false);
await Promise.all(await owners.find([]));

async function resolvePending(): Promise<{ latencyMs: number; cpuMs: number }> {
  const [startMs, startCpu] = [performance.now(), process.cpuUsage()];
  const found = await Promise.all(await owners.find(pending.splice(0)));
  const { user, system } = process.cpuUsage(startCpu);
  if (found.some(({ kind }) => kind !== 'process')) throw new Error('a connection was not resolved');
  return { latencyMs: performance.now() - startMs, cpuMs: (user + system) / 1000 };
}

async function measureStream(label: string): Promise<void> {
  const [seconds, startMs] = [30, performance.now()];
  let opened = 0;
  const timer = setInterval(() => {
    for (; opened < (performance.now() - startMs) / 20; opened++) clients[opened % clients.length]?.stdin.write('.');
  }, 20);
  const lookups = [];
  const pacer = new LookupPacer();
  while (performance.now() - startMs < seconds * 1000) {
    const lookupMs = performance.now();
    if (pending.length > 0) lookups.push(await resolvePending());
    pacer.record(lookupMs, performance.now());
    await sleep(Math.max(0, pacer.nextMs - performance.now()));
  }
  clearInterval(timer);
  const latencies = lookups.map(({ latencyMs }) => latencyMs).sort((a, b) => a - b);
  const cpuMs = lookups.reduce((sum, each) => sum + each.cpuMs, 0) / seconds;
  const [median, longest] = [latencies[latencies.length >> 1], latencies.at(-1)].map((ms) => ms?.toFixed(0));
  console.log(`${label}: ${median} ms per lookup (longest ${longest} ms), ${cpuMs.toFixed(0)} ms of CPU per second`);
}

async function open(perClient: number): Promise<void> {
  pending.length = 0;
  for (const client of clients) client.stdin.write('.'.repeat(perClient));
  while (pending.length < perClient * clients.length) await once(server, 'connection');
}

await open(1);
await measureStream('50 new connections per second');
await open(100);
const { latencyMs, cpuMs } = await resolvePending();
console.log(`1,000 connections at once: ${latencyMs.toFixed(0)} ms, ${cpuMs.toFixed(0)} ms of CPU`);
await measureStream('50 new connections per second beside those');
for (const client of clients) client.stdin.end();
server.close();
