import { createServer } from 'node:net';
import { describe, expect, it } from 'vitest';
import type { Connection, Listener, Network } from '../runtime.ts';
import { nodeClock } from './node-clock.ts';
import { nodeNetwork } from './node-network.ts';

const host = '127.0.0.1';

type TestPeer = {
  readonly connection: Connection;
  readonly chunks: Buffer[];
  closed: Promise<Error | null>;
  drained: () => number;
};

function attachPeer(connection: Connection, onBytes: (total: number) => void = () => undefined): TestPeer {
  const chunks: Buffer[] = [];
  let total = 0;
  let drains = 0;
  const closed = new Promise<Error | null>((resolve) => {
    connection.handle({
      onData: (chunk) => {
        chunks.push(Buffer.from(chunk));
        total += chunk.length;
        onBytes(total);
      },
      onClose: resolve,
      onDrain: () => drains++,
    });
  });
  return { connection, chunks, closed, drained: () => drains };
}

async function connectPair(network: Network): Promise<{
  listener: Listener;
  near: TestPeer;
  far: TestPeer;
  bytesAtFar: (count: number) => Promise<void>;
}> {
  const waits: { count: number; resolve: () => void }[] = [];
  let total = 0;
  let accept: (side: TestPeer) => void = () => undefined;
  const accepted = new Promise<TestPeer>((resolve) => {
    accept = resolve;
  });
  const listener = await network.listen({ host, port: 0 }, (connection) => {
    accept(
      attachPeer(connection, (received) => {
        total = received;
        for (const wait of waits) if (total >= wait.count) wait.resolve();
      }),
    );
  });
  const near = attachPeer(await network.connect({ host, port: listener.port, timeoutMs: 5000 }));
  const bytesAtFar = (count: number): Promise<void> =>
    new Promise((resolve) => (total >= count ? resolve() : waits.push({ count, resolve })));
  return { listener, near, far: await accepted, bytesAtFar };
}

describe.each(['reused-buffer', 'stream'] as const)('nodeNetwork with the %s receive mode', (receive) => {
  const network = nodeNetwork({ receive });

  it('carries bytes in order in both directions, and ends without an error on either side', async () => {
    const { listener, near, far, bytesAtFar } = await connectPair(network);
    const sent = Array.from({ length: 200 }, (_, index) => Buffer.alloc(5000, index));
    near.connection.write(sent);
    await bytesAtFar(1_000_000);
    expect(Buffer.concat(far.chunks).equals(Buffer.concat(sent))).toBe(true);
    expect(far.connection.remoteAddress).toBe(host);
    far.connection.write([Buffer.from('bye')]);
    far.connection.end();
    expect(await near.closed).toBe(null);
    expect(await far.closed).toBe(null);
    expect(Buffer.concat(near.chunks).toString()).toBe('bye');
    await listener.close();
  });

  it("fills the receiver's own read buffer with the data in the correct order", async () => {
    const sent = Buffer.from(Array.from({ length: 3_000_000 }, (_, index) => index % 251));
    const received = Buffer.alloc(sent.length);
    let total = 0;
    let resolveAllReceived: () => void = () => undefined;
    const all = new Promise<void>((resolve) => (resolveAllReceived = resolve));
    const listener = await network.listen({ host, port: 0 }, (connection) => {
      connection.handle({
        onData: (chunk) => {
          if (chunk.buffer !== received.buffer) chunk.copy(received, total);
          total += chunk.length;
          if (total === sent.length) resolveAllReceived();
        },
        nextReadBuffer: () => (total === sent.length ? null : received.subarray(total)),
        onClose: () => undefined,
        onDrain: () => undefined,
      });
    });
    const near = attachPeer(await network.connect({ host, port: listener.port, timeoutMs: 5000 }));
    near.connection.write([sent]);
    await all;
    expect(received.equals(sent)).toBe(true);
    near.connection.destroy();
    await listener.close();
  });

  it('write returns false while the reader is paused, and drain fires after it resumes', async () => {
    const { listener, near, far, bytesAtFar } = await connectPair(network);
    far.connection.pause();
    const chunk = Buffer.alloc(1024 * 1024);
    let count = 1;
    while (near.connection.write([chunk]) && count < 100) count++;
    expect(count).toBeLessThan(100);
    expect(near.connection.bufferedBytes).toBeGreaterThan(0);
    expect(near.drained()).toBe(0);
    far.connection.resume();
    await bytesAtFar(count * chunk.length);
    await expect.poll(() => near.drained(), { timeout: 30_000 }).toBe(1);
    near.connection.destroy();
    await Promise.all([near.closed, far.closed]);
    await listener.close();
  });

  it('reports a destroyed connection as closed to the peer', async () => {
    const { listener, near, far } = await connectPair(network);
    far.connection.destroy();
    await Promise.all([near.closed, far.closed]);
    expect(near.connection.write([Buffer.from('x')])).toBe(false);
    await listener.close();
  });

  it('a closed listener refuses connections and frees its port', async () => {
    const { listener, near } = await connectPair(network);
    await listener.close();
    const connecting = network.connect({ host, port: listener.port, timeoutMs: 1000 });
    await expect(connecting).rejects.toMatchObject({ name: 'NetworkError', code: 'refused' });
    const reopened = await network.listen({ host, port: listener.port }, () => undefined);
    expect(reopened.port).toBe(listener.port);
    await reopened.close();
    near.connection.destroy();
  });

  it('names the port when it is already in use', async () => {
    const other = createServer();
    await new Promise<void>((resolve) => other.listen(0, host, resolve));
    const address = other.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    await expect(network.listen({ host, port }, () => undefined)).rejects.toMatchObject({
      code: 'address-in-use',
      // Other systems check the wildcard address first, and may find the conflict there.
      message: expect.stringContaining(
        `${process.platform === 'linux' ? host : ''}:${port} is in use by another program`,
      ),
    });
    await new Promise((resolve) => other.close(resolve));
  });
});

describe('nodeClock', () => {
  it('never runs an action before its deadline or after it was cancelled', async () => {
    const clock = nodeClock();
    const early: number[] = [];
    const cancelled = clock.at(clock.monotonicMs() + 5, () => early.push(-1));
    cancelled.cancel();
    await Promise.all(
      Array.from({ length: 50 }, (_, index) => {
        const deadlineMs = clock.monotonicMs() + index * 0.37;
        return new Promise<void>((resolve) => {
          clock.at(deadlineMs, () => {
            if (clock.monotonicMs() < deadlineMs) early.push(index);
            resolve();
          });
        });
      }),
    );
    expect(early).toEqual([]);
  });
});

it('an alias of a port has the admission rule of that port', async () => {
  // Every peer that a test can create is admitted, so the test observes which rule is read.
  const readPorts: unknown[] = [];
  const rules = new Proxy({}, { get: (_rules, port) => void readPorts.push(port) });
  const network = nodeNetwork({ admission: { rules, onRefused: () => undefined } });
  await (await network.listen({ host, port: 0, aliasOf: 9092 }, () => undefined)).close();
  expect(readPorts).toEqual(['9092']);
});
