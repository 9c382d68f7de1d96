import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { httpGet } from './http-get.ts';

/** Requests a document from a simulated server that sends these headers and this body, and then closes. */
async function get(headersAndBody: string): Promise<string> {
  const world = new SimulatedWorld({ seed: 1 });
  const listening = world.runtimeFor(1).network.listen({ host: '127.0.0.1', port: 8080 }, (connection) =>
    connection.handle({
      onData: () => {
        connection.write([Buffer.from(`HTTP/1.1 200 OK\r\n${headersAndBody}`)]);
        connection.end();
      },
      onClose: () => undefined,
      onDrain: () => undefined,
    }),
  );
  await world.settle(listening);
  const { clock, network } = world.runtimeFor(2);
  const url = new URL('http://127.0.0.1:8080/keys');
  return world.settle(httpGet({ clock, network, url, timeoutMs: 1000, bytesMax: 1000 }));
}

test.each([
  ['chunks', 'Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n3\r\ncde\r\n0\r\n\r\n'],
  ['a Content-Length', 'Content-Length: 5\r\n\r\nabcde'],
  ['no length', 'Connection: close\r\n\r\nabcde'],
])('returns a complete body with %s', async (_title, response) => {
  expect(await get(response)).toBe('abcde');
});

test.each([
  ['inside a chunk', 'Transfer-Encoding: chunked\r\n\r\n5\r\nab'],
  ['before the last chunk', 'Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n'],
  ['before its Content-Length', 'Content-Length: 5\r\n\r\nab'],
])('rejects a body that ends %s', async (_title, response) => {
  await expect(get(response)).rejects.toThrow('returned an incomplete response');
});
