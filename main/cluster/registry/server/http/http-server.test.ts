import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { request } from 'node:http';
import { startHttpServer, type HttpServer } from './http-server.ts';

let server: HttpServer;

beforeEach(async () => {
  server = await startHttpServer({ host: '127.0.0.1', port: 0 }, ({ method, url, body }) =>
    Promise.resolve({ method, url, body }),
  );
});
afterEach(() => server.close());

type TestResponse = { readonly status: number | undefined; readonly type: string | undefined; readonly body: unknown };

/** Sends a request with node:http, because `fetch` would add headers of its own. */
function sendRequest(headers: Record<string, string>, body = '', method = 'POST'): Promise<TestResponse> {
  return new Promise((resolve, reject) => {
    const sent = request({ port: server.port, host: '127.0.0.1', path: '/subjects', method, headers }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      response.on('end', () =>
        resolve({ status: response.statusCode, type: response.headers['content-type'], body: JSON.parse(text) }),
      );
    });
    sent.on('error', reject).end(body);
  });
}

const registryMediaType = 'application/vnd.schemaregistry.v1+json';

test.each([
  [{}, registryMediaType],
  [{ accept: '*/*' }, registryMediaType],
  [{ accept: 'application/json' }, 'application/json'],
  [{ accept: 'text/html, application/vnd.schemaregistry+json;q=0.5' }, 'application/vnd.schemaregistry+json'],
  [{ accept: 'application/json;q=0.5, application/vnd.schemaregistry.v1+json' }, registryMediaType],
])('responds to the request headers %j with the content type %s', async (headers, type) => {
  expect(await sendRequest(headers)).toMatchObject({ status: 200, type });
});

test.each([
  ['an unsupported Accept header', { accept: 'text/html' }, 406],
  ['a body that is not JSON', { 'content-type': 'text/plain' }, 415],
  ['a script of a web page', { origin: 'https://example.org' }, 403],
  ['a foreign Host header (DNS rebinding)', { host: 'evil.example.org:8081' }, 403],
])('returns a 4xx error for %s', async (_name, headers, status) => {
  expect(await sendRequest(headers, '{}')).toMatchObject({
    status,
    type: registryMediaType,
    body: { error_code: status },
  });
});

test.each(['localhost', '127.0.0.1:8081', '[::1]:8081', 'host.docker.internal:8081', 'registry:8081'])(
  'accepts the Host header %s',
  async (host) => {
    expect(await sendRequest({ host }, '{}')).toMatchObject({
      status: 200,
      body: { method: 'POST', url: '/subjects', body: '{}' },
    });
  },
);

test('rejects an oversized body', async () => {
  expect(await sendRequest({}, ' '.repeat(5_000_000))).toMatchObject({ status: 413 });
});

// Only Linux has more than one loopback address.
test.runIf(process.platform === 'linux')('only a server for containers listens on further addresses', async () => {
  const open = await startHttpServer({ host: '127.0.0.1', port: 0, admitsContainers: true }, () => Promise.resolve([]));
  onTestFinished(() => open.close());
  expect((await fetch(`http://127.0.0.2:${open.port}/subjects`)).status).toBe(200);
  await expect(fetch(`http://127.0.0.2:${server.port}/subjects`)).rejects.toThrow('fetch failed');
});
