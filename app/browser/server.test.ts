// Tests the UI server's access control, its limits and its handling of malformed input. The Host, Origin and token
// checks must each work on their own.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect as connectTcp } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { messageToEngineBytesMax } from '../../main/contract/contract.ts';
import type { AppApi } from '../../main/contract/host.ts';
import { startUiServer, type UiServer } from './server.ts';

const rendererDir = mkdtempSync(join(tmpdir(), 'highwater-ui-'));
/** The listeners that are currently subscribed to the engine's push channels. */
const pushes = new Set<(payload: unknown) => void>();
const visibleWindows = new Set<(payload: unknown) => void>();
const app = {
  handlers: {},
  cluster: () => ({
    handlers: { 'workload.stop': () => null, 'workload.start': () => new Promise(() => undefined) },
  }),
  subscribe: (channel: string, _workspace: string | null, receive: (payload: unknown) => void) => {
    const listeners = channel === 'window.visible' ? visibleWindows : pushes;
    listeners.add(receive);
    return () => void listeners.delete(receive);
  },
  stoppedHandlers: () => ({}),
} as unknown as AppApi;
let server: UiServer;
let url: URL;

beforeAll(async () => {
  writeFileSync(join(rendererDir, 'index.html'), '<h1>page</h1>');
  server = await startUiServer(app, { port: 0, rendererDir });
  url = new URL(server.url);
});

afterAll(async () => {
  await server.close();
  rmSync(rendererDir, { recursive: true, force: true });
});

function get(path: string, headers: Record<string, string> = {}): Promise<{ status: number; body: string }> {
  return new Promise((resolve, reject) => {
    const outgoing = request({ host: '127.0.0.1', port: url.port, path, headers }, (response) => {
      let body = '';
      response.on('data', (chunk: Buffer) => (body += chunk.toString()));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, body }));
    });
    outgoing.on('error', reject);
    outgoing.end();
  });
}

function connect(token: string, origin: string, host = url.host): Promise<'open' | 'refused'> {
  return new Promise((resolve) => {
    const socket = new WebSocket(`ws://127.0.0.1:${url.port}/api?token=${token}`, { origin, headers: { host } });
    socket.on('open', () => {
      socket.close();
      resolve('open');
    });
    socket.on('error', () => resolve('refused'));
  });
}

test('serves the page for 127.0.0.1 and rejects a foreign Host header', async () => {
  expect(await get('/')).toEqual({ status: 200, body: '<h1>page</h1>' });
  expect((await get('/', { host: `evil.example:${url.port}` })).status).toBe(403);
});

test.each(['/../server.ts', '/%2e%2e/%2e%2e/etc/passwd', '/missing.js'])('does not serve the path %s', async (path) => {
  expect((await get(path)).status).toBe(404);
});

/** Exchanges the one-time code in a URL for the access token, as the page does when it loads. */
async function enter(address: string): Promise<{ status: number; body: string }> {
  const { searchParams } = new URL(address, url);
  const code = searchParams.get('code') ?? '';
  const response = await fetch(`${url.origin}/enter?code=${code}`, { method: 'POST', headers: { origin: url.origin } });
  return { status: response.status, body: await response.text() };
}

test('redirects a URL with the access token to a URL with a single-use code', async () => {
  const token = url.searchParams.get('token') ?? '';
  const response = await fetch(url, { redirect: 'manual' });
  const location = response.headers.get('location') ?? '';
  expect([response.status, location]).toEqual([303, expect.stringMatching(/^\/\?code=[\w-]{32}$/)]);
  expect(await enter(location)).toEqual({ status: 200, body: token });
  expect((await enter(location)).status).toBe(403);
  expect(await enter(server.oneTimeUrl())).toEqual({ status: 200, body: token });
});

test('redirects a URL with a wrong access token to / without logging the browser in', async () => {
  const response = await fetch(`${url.origin}/?token=${'x'.repeat(32)}`, { redirect: 'manual' });
  expect([response.status, response.headers.get('location')]).toEqual([303, '/']);
});

test('accepts a one-time code only in a same-origin POST request', async () => {
  const address = server.oneTimeUrl().replace('/?', '/enter?');
  const postFrom = (origin: string) => fetch(address, { method: 'POST', headers: { origin } });
  expect((await postFrom('http://evil.example')).status).toBe(403);
  expect((await fetch(address)).status).toBe(404);
  expect((await postFrom(url.origin)).status).toBe(200);
});

test('still serves the page when many idle connections are open', async () => {
  const silent = Array.from({ length: 300 }, () => connectTcp(Number(url.port), '127.0.0.1'));
  for (const each of silent) each.on('error', () => undefined);
  await Promise.all(silent.map((each) => new Promise((resolve) => each.once('connect', resolve))));
  expect((await get('/')).status).toBe(200);
  expect(await connect(url.searchParams.get('token') ?? '', url.origin)).toBe('open');
  for (const each of silent) each.destroy();
});

test('accepts a WebSocket only with the right Origin, Host and token', async () => {
  const token = url.searchParams.get('token') ?? '';
  expect(await connect(token, url.origin)).toBe('open');
  expect(await connect('x'.repeat(token.length), url.origin)).toBe('refused');
  expect(await connect('', url.origin)).toBe('refused');
  expect(await connect(token, 'http://evil.example')).toBe('refused');
  expect(await connect(token, url.origin, `evil.example:${url.port}`)).toBe('refused');
});

test('rejects WebSocket requests with an unknown endpoint or invalid input, and gives the reason', async () => {
  const socket = new WebSocket(`ws://127.0.0.1:${url.port}/api${url.search}`, { origin: url.origin });
  await new Promise((resolve) => socket.on('open', resolve));
  const responses = new Map<number, unknown>();
  const all = new Promise<void>((resolve) => {
    socket.on('message', (data) => {
      const message = JSON.parse(String(data)) as { id: number };
      responses.set(message.id, message);
      if (responses.size === 3) resolve();
    });
  });
  socket.send(JSON.stringify({ type: 'request', id: 1, endpoint: 'cluster.explode', input: {} }));
  socket.send(JSON.stringify({ type: 'request', id: 2, endpoint: 'broker.kill', input: { brokerId: 'all' } }));
  socket.send(JSON.stringify({ type: 'request', id: 3, endpoint: 'workload.stop', input: {} }));
  await all;
  expect(responses.get(1)).toMatchObject({ type: 'refusal', refusal: { code: 'UNKNOWN_ENDPOINT' } });
  expect(responses.get(2)).toMatchObject({
    type: 'refusal',
    refusal: { code: 'BAD_INPUT', message: expect.stringContaining('brokerId') },
  });
  expect(responses.get(3)).toMatchObject({ type: 'answer', output: null });
  socket.close();
});

/** Sends raw text and returns everything received until the connection closes. */
function sendRaw(text: string, { reset = false } = {}): Promise<string> {
  return new Promise((resolve) => {
    const socket = connectTcp(Number(url.port), '127.0.0.1', () => {
      socket.write(text);
      if (reset) socket.resetAndDestroy();
    });
    let received = '';
    socket.on('data', (chunk) => (received += chunk.toString()));
    socket.on('error', () => undefined);
    socket.on('close', () => resolve(received));
  });
}

const upgrade = (path: string, extraHeaders = '') =>
  `GET ${path} HTTP/1.1\r\nHost: ${url.host}\r\nOrigin: ${url.origin}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n` +
  `Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n${extraHeaders}\r\n`;

test.each(['//', 'http://[', '/api?token=%ff', '/api?token', '/other', `/${'a'.repeat(10_000)}`])(
  'rejects a WebSocket upgrade request for the path %s and keeps serving',
  async (path) => {
    expect(await sendRaw(upgrade(path))).toContain('403 Forbidden');
    expect((await get('/')).status).toBe(200);
  },
);

test('keeps serving after clients reset the connection during a rejected WebSocket upgrade', async () => {
  for (let count = 0; count < 20; count++) await sendRaw(upgrade('//'), { reset: true });
  expect((await get('/')).status).toBe(200);
});

test.each([
  '\r\n\r\n',
  'GET',
  '\u0000\u0001',
  'POST / HTTP/1.1\r\nHost: x\r\nContent-Length: -1\r\n\r\n',
  `GET / HTTP/1.1\r\nX: ${'a'.repeat(100_000)}\r\n\r\n`,
])('survives malformed HTTP requests (case %#)', async (text) => {
  void sendRaw(text, { reset: text === 'GET' });
  expect((await get('/')).status).toBe(200);
});

async function openSession(): Promise<WebSocket> {
  const socket = new WebSocket(`ws://127.0.0.1:${url.port}/api${url.search}`, { origin: url.origin });
  await new Promise((resolve) => socket.on('open', resolve));
  return socket;
}

const nextMessage = (socket: WebSocket) =>
  new Promise<Record<string, unknown>>((resolve) => {
    socket.once('message', (data) => resolve(JSON.parse(String(data)) as Record<string, unknown>));
  });

const waitForClose = (socket: WebSocket) => new Promise<number>((resolve) => socket.once('close', resolve));

test('survives malformed, malicious and oversized WebSocket messages', async () => {
  const socket = await openSession();
  const malformedMessages = [
    null,
    1,
    'x',
    [],
    {},
    { type: 'request' },
    { type: 'request', id: 'a', endpoint: 1 },
    { type: 'subscribe', channel: '__proto__' },
    { type: 'subscribe', channel: ['events'] },
  ];
  for (const message of malformedMessages) socket.send(JSON.stringify(message));
  socket.send(
    '{"type":"request","id":1,"endpoint":"workload.stop","input":{"__proto__":{"polluted":true}},"__proto__":{"x":1}}',
  );
  expect(await nextMessage(socket)).toMatchObject({ id: 1 });
  for (const endpoint of ['__proto__', 'constructor', 'toString', 'hasOwnProperty']) {
    socket.send(JSON.stringify({ type: 'request', id: 2, endpoint, input: {} }));
    expect(await nextMessage(socket)).toMatchObject({ type: 'refusal', refusal: { code: 'UNKNOWN_ENDPOINT' } });
  }
  expect(({} as { polluted?: boolean }).polluted).toBeUndefined();
  const over = waitForClose(socket);
  socket.send('{');
  expect(await over).toBe(1007);
  const giant = await openSession();
  giant.on('error', () => undefined);
  const closeCode = waitForClose(giant);
  giant.send(Buffer.alloc(messageToEngineBytesMax + 1));
  expect(await closeCode).toBe(1009);
  expect((await get('/')).status).toBe(200);
});

test('limits the number of pending requests', async () => {
  const socket = await openSession();
  const response = nextMessage(socket);
  const input = { messagesPerSecond: 1 };
  for (let id = 0; id < 300; id++) {
    socket.send(JSON.stringify({ type: 'request', id, endpoint: 'workload.start', input }));
  }
  const first = await response;
  expect([first['id'], first['refusal']]).toMatchObject([256, { code: 'TOO_MANY_REQUESTS' }]);
  socket.terminate();
});

test('rejects the 33rd page with a reason, and accepts a page again after one closes', async () => {
  const own = await startUiServer(app, { port: 0, rendererDir });
  const address = new URL(own.url);
  /** Resolves to the socket once it has served a request, or to the close code and reason. */
  const open = () =>
    new Promise<WebSocket | string>((resolve) => {
      const socket = new WebSocket(`ws://${address.host}/api${address.search}`, { origin: address.origin });
      socket.on('open', () => socket.send(JSON.stringify({ type: 'request', id: 1, endpoint: 'nothing', input: {} })));
      socket.on('message', () => resolve(socket));
      socket.on('error', () => undefined);
      socket.on('close', (code, reason) => resolve(`${code} ${String(reason)}`));
    });
  const accepted = (await Promise.all(Array.from({ length: 32 }, open))).filter((each) => each instanceof WebSocket);
  expect(accepted).toHaveLength(32);
  expect(await open()).toBe('1008 Highwater is already open in 32 tabs. Close one, then reload this page.');
  accepted[0]?.terminate();
  await expect.poll(open, { timeout: 30_000 }).toBeInstanceOf(WebSocket);
  await own.close();
});

test('disconnects and unsubscribes a client that stops reading', async () => {
  const socket = await openSession();
  for (let count = 0; count < 50; count++) socket.send(JSON.stringify({ type: 'subscribe', channel: 'cluster.delta' }));
  socket.send(JSON.stringify({ type: 'request', id: 1, endpoint: 'nothing', input: {} }));
  await nextMessage(socket);
  expect(pushes.size).toBe(1);
  const over = waitForClose(socket);
  socket.pause();
  const [push] = [...pushes];
  const payload = 'x'.repeat(1024 * 1024);
  for (let count = 0; count < 200 && pushes.size > 0; count++) {
    push?.(payload);
    await new Promise((resolve) => setImmediate(resolve));
  }
  socket.resume();
  await over;
  expect(pushes.size).toBe(0);
  expect((await get('/')).status).toBe(200);
});

test('a tab in the background does not count as a visible window', async () => {
  const untilVisible = (count: number) => vi.waitFor(() => expect(visibleWindows.size).toBe(count), 20_000);
  await untilVisible(0);
  const socket = await openSession();
  socket.send(JSON.stringify({ type: 'subscribe', channel: 'cluster.delta' }));
  await untilVisible(1);
  socket.send(JSON.stringify({ type: 'visibility', isVisible: false }));
  await untilVisible(0);
  socket.send(JSON.stringify({ type: 'visibility', isVisible: true }));
  await untilVisible(1);
  socket.close();
});
