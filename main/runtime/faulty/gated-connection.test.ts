// Tests InterceptingConnection on real sockets. Clients and brokers send requests to a test server, and injected `hold`
// faults hold back individual requests or responses.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { nodeClock } from '../node/node-clock.ts';
import { nodeNetwork } from '../node/node-network.ts';
import type { Connection, Listener } from '../runtime.ts';
import type { BrokerMessageHoldFault } from './broker-faults.ts';
import { InterceptingConnection } from './gated-connection.ts';
import { MessageInterceptor, type InterceptedMessage } from './message-gate.ts';

const host = '127.0.0.1';
const clock = nodeClock();
const fetchApiKey = 1;
const metadataApiKey = 3;
let gate: MessageInterceptor;
let intercepted: InterceptedMessage[];
let abandoned: string[];
let listener: Listener;
/** The requests that the server received, as `client:correlationId`, and its disconnect events. */
let received: string[];
let dialled: Connection[];

beforeEach(async () => {
  intercepted = [];
  abandoned = [];
  received = [];
  dialled = [];
  gate = new MessageInterceptor({
    senderOf: (clientId) => (clientId === 'app' ? null : clientId?.startsWith('broker-') ? 2 : 'clients'),
    onIntercepted: (message) => intercepted.push({ ...message, frame: Buffer.from(message.frame) }),
    onSenderClosed: (holdId) => abandoned.push(holdId),
  });
  listener = await nodeNetwork().listen({ host, port: 0 }, (connection) =>
    serve(new InterceptingConnection(connection, gate, 9092)),
  );
});

afterEach(async () => {
  for (const each of dialled) each.destroy();
  await listener.close();
});

/** Responds to each request with its correlation id. */
function serve(connection: Connection): void {
  // Keep a reference to the current test's `received` list, so that a late disconnect is not added to the next test's
  // list.
  const testEvents = received;
  let unread = Buffer.alloc(0);
  let name = '';
  connection.handle({
    onData: (chunk) => {
      unread = Buffer.concat([unread, chunk]);
      while (unread.length >= 4 && unread.length >= 4 + unread.readInt32BE(0)) {
        const frame = unread.subarray(4, 4 + unread.readInt32BE(0));
        unread = unread.subarray(4 + frame.length);
        name = frame.toString('utf8', 10, 10 + frame.readInt16BE(8));
        testEvents.push(`${name}:${frame.readInt32BE(4)}`);
        connection.write([Buffer.concat([Buffer.from([0, 0, 0, 4]), frame.subarray(4, 8)])]);
      }
    },
    onClose: () => testEvents.push(`${name} left`),
    onDrain: () => undefined,
  });
}

class TestClient {
  /** The correlation ids of the responses received. */
  responses: number[] = [];
  isClosed = false;
  readonly connection: Connection;
  readonly #name: string;
  constructor(connection: Connection, name: string) {
    this.connection = connection;
    this.#name = name;
    connection.handle({
      onData: (chunk) => {
        for (let at = 0; at < chunk.length; at += 8) this.responses.push(chunk.readInt32BE(at + 4));
      },
      onClose: () => (this.isClosed = true),
      onDrain: () => undefined,
    });
  }
  sendRequest(apiKey: number, correlationId: number, bytesAtOnce = Infinity): void {
    const name = Buffer.from(this.#name);
    const frame = Buffer.alloc(14 + name.length + 5);
    frame.writeInt32BE(frame.length - 4);
    frame.writeInt16BE(apiKey, 4);
    frame.writeInt32BE(correlationId, 8);
    frame.writeInt16BE(name.length, 12);
    name.copy(frame, 14);
    for (let at = 0; at < frame.length; at += bytesAtOnce)
      this.connection.write([frame.subarray(at, at + bytesAtOnce)]);
  }
}

async function dial(name: string): Promise<TestClient> {
  const connection = await nodeNetwork().connect({ host, port: listener.port, timeoutMs: 2000 });
  dialled.push(connection);
  return new TestClient(connection, name);
}

async function until(condition: () => boolean): Promise<void> {
  const giveUpMs = clock.monotonicMs() + 5000;
  while (!condition()) {
    if (clock.monotonicMs() > giveUpMs) throw new Error(`not within 5 s; heard: ${received.join(', ')}`);
    await new Promise<void>((resolve) => void clock.soon(resolve));
  }
}

const holdFault = (change: Partial<BrokerMessageHoldFault> = {}): BrokerMessageHoldFault => ({
  holdId: 'one',
  peer: 'everyone',
  clientId: null,
  apiKey: fetchApiKey,
  message: 'request',
  ...change,
});

test('a held request delays later requests on its connection, but not those on other connections', async () => {
  const [shop, billing] = [await dial('shop'), await dial('billing')];
  gate.apply([holdFault()]);
  shop.sendRequest(metadataApiKey, 1);
  shop.sendRequest(fetchApiKey, 2);
  shop.sendRequest(metadataApiKey, 3);
  await until(() => intercepted.length === 1 && received.length === 1);
  expect(intercepted[0]).toMatchObject({
    holdId: 'one',
    from: 'clients',
    request: { clientId: 'shop', correlationId: 2 },
  });
  expect(intercepted[0]?.frame.length).toBe(intercepted[0]?.frameBytes);
  // Each `hold` fault intercepts only one message, so this request passes.
  billing.sendRequest(fetchApiKey, 4);
  await until(() => billing.responses.length === 1);
  expect(received).toEqual(['shop:1', 'billing:4']);
  gate.apply([]);
  await until(() => shop.responses.length === 3);
  expect(shop.responses).toEqual([1, 2, 3]);
});

test('intercepts a request even if it arrives one byte at a time', async () => {
  const shop = await dial('shop');
  gate.apply([holdFault()]);
  shop.sendRequest(metadataApiKey, 1, 1);
  shop.sendRequest(fetchApiKey, 2, 1);
  await until(() => intercepted.length === 1 && received.length === 1);
  gate.apply([]);
  await until(() => shop.responses.length === 2);
  expect(received).toEqual(['shop:1', 'shop:2']);
});

test('holds a response after its request was handled, and queues later responses behind it', async () => {
  const shop = await dial('shop');
  gate.apply([holdFault({ message: 'answer' })]);
  shop.sendRequest(metadataApiKey, 1);
  shop.sendRequest(fetchApiKey, 2);
  shop.sendRequest(metadataApiKey, 3);
  await until(() => received.length === 3 && shop.responses.length === 1);
  expect(intercepted[0]?.frame).toEqual(Buffer.from([0, 0, 0, 2]));
  expect(shop.responses).toEqual([1]);
  gate.apply([]);
  await until(() => shop.responses.length === 3);
});

test('dropping a held request discards the request and closes its connection', async () => {
  const shop = await dial('shop');
  gate.apply([holdFault()]);
  shop.sendRequest(fetchApiKey, 1);
  await until(() => intercepted.length === 1);
  gate.drop('one');
  await until(() => shop.isClosed && received.length === 1);
  expect(received).toEqual([' left']);
  // The injected fault intercepts only one message, so the next request passes.
  const secondClient = await dial('shop');
  secondClient.sendRequest(fetchApiKey, 2);
  await until(() => secondClient.responses.length === 1);
});

test('a held request is still delivered after its sender has disconnected', async () => {
  const shop = await dial('shop');
  gate.apply([holdFault()]);
  shop.sendRequest(fetchApiKey, 1);
  await until(() => intercepted.length === 1);
  shop.connection.destroy();
  await until(() => abandoned.length === 1);
  expect(received).toEqual([]);
  gate.apply([]);
  expect(received).toEqual(['shop:1', 'shop left']);
});

test("a fault intercepts requests from Highwater's own clients only if it names their client id", async () => {
  const [broker, shop, app] = [await dial('broker-2-fetcher'), await dial('shop'), await dial('app')];
  gate.apply([holdFault({ holdId: 'broker', peer: 2 }), holdFault({ holdId: 'shop', clientId: 'shop' })]);
  app.sendRequest(fetchApiKey, 1);
  await until(() => app.responses.length === 1);
  shop.sendRequest(fetchApiKey, 2);
  await until(() => intercepted.length === 1);
  broker.sendRequest(fetchApiKey, 3);
  await until(() => intercepted.length === 2);
  expect(intercepted.map(({ holdId }) => holdId)).toEqual(['shop', 'broker']);
  gate.apply([holdFault({ holdId: 'app', clientId: 'app' })]);
  app.sendRequest(fetchApiKey, 4);
  await until(() => intercepted.length === 3);
});
