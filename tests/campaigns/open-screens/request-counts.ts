// Counts the requests that an app sends to a connected cluster and its registry.

import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { assertDefined } from '../../../main/core/assert.ts';

/** Each poll of the cluster sends exactly one DescribeCluster request, which is logged as `poll`. */
type RequestKind = 'poll' | 'health check' | 'other';
export type LoggedRequest = { readonly kind: RequestKind; readonly atMs: number };

const describeClusterKey = 60;
/** Every tenth poll sends more requests, so this must be a multiple of ten. */
export const comparedPolls = 10;

function classifyFrame(frame: Buffer): RequestKind {
  if (frame.includes('highwater-pulse')) return 'health check';
  return frame.readInt16BE(4) === describeClusterKey ? 'poll' : 'other';
}

/** Starts a proxy to a local port that appends each Kafka frame or HTTP request to `log`. */
export async function startCountingProxy(port: number, protocol: 'kafka' | 'http', log: LoggedRequest[]) {
  const server = createServer({ noDelay: true }, (client) => {
    const target = connect({ port, host: '127.0.0.1', noDelay: true });
    client.on('error', () => target.destroy()).pipe(target);
    target.on('error', () => client.destroy()).pipe(client);
    let pending = Buffer.alloc(0);
    client.on('data', (chunk: Buffer) => {
      const atMs = performance.now();
      if (protocol === 'http') {
        const requestLines = chunk.toString().match(/ HTTP\/1\.1\r\n/g) ?? [];
        log.push(...requestLines.map(() => ({ kind: 'other' as const, atMs })));
        return;
      }
      pending = Buffer.concat([pending, chunk]);
      while (pending.length >= 4 && pending.length >= 4 + pending.readInt32BE()) {
        const frameBytes = 4 + pending.readInt32BE();
        log.push({ kind: classifyFrame(pending.subarray(0, frameBytes)), atMs });
        pending = pending.subarray(frameBytes);
      }
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() };
}

export type RequestCounts = {
  readonly total: number;
  readonly polls: number;
  readonly healthChecks: number;
  /** The most requests, other than health checks, during any `comparedPolls` polls in a row. Null with too few polls. */
  readonly perCycle: number | null;
};

function takePeriod(log: readonly LoggedRequest[], firstKind: RequestKind, periodMs: number): readonly RequestKind[] {
  const start = log.findIndex(({ kind }) => kind === firstKind);
  const endMs = assertDefined(log[start], `a ${firstKind}`).atMs + periodMs;
  return log.slice(start).flatMap(({ kind, atMs }) => (atMs < endMs ? kind : []));
}

/**
 * Counts from the first poll, and the health checks from the first of them. A period that began at an arbitrary moment
 * would contain one poll more or fewer by chance.
 */
export function countRequests(log: readonly LoggedRequest[], periodMs: number): RequestCounts {
  const requests = takePeriod(log, 'poll', periodMs).filter((kind) => kind !== 'health check');
  const healthChecks = takePeriod(log, 'health check', periodMs).filter((kind) => kind === 'health check');
  const pollIndexes = requests.flatMap((kind, index) => (kind === 'poll' ? index : []));
  const cycles = pollIndexes.flatMap((start, poll) => {
    const end = pollIndexes[poll + comparedPolls];
    return end === undefined ? [] : end - start;
  });
  return {
    total: requests.length + healthChecks.length,
    polls: pollIndexes.length,
    healthChecks: healthChecks.length,
    perCycle: cycles.length === 0 ? null : Math.max(...cycles),
  };
}
