// Serves the built renderer and the fixture cluster on a loopback port. It speaks the same WebSocket protocol as the
// real server. It is used only for development and in browser tests.

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, normalize } from 'node:path';
import { type WebSocket, WebSocketServer } from 'ws';
import type { MessageToEngine, MessageFromEngine } from '../../main/contract/contract.ts';
import { ClusterError, errorResponseToClusterError } from '../../main/cluster/cluster-error.ts';
import { toErrorResponse } from '../../main/contract/host.ts';
import { FixtureCluster } from './fixture-cluster.ts';
import { FixtureRequestError, type FixtureScenario } from './fixture-world.ts';
import { createFixtureJobs } from './fixture-jobs.ts';

/**
 * The interval between cluster updates. It is longer than the real engine's, because each update makes the page redraw
 * and so slows down browser tests.
 */
const tickMs = 250;
const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

export type FixtureServer = {
  readonly url: string;
  readonly cluster: FixtureCluster;
  /** Disconnects all pages. If `refusing` is true, they cannot reconnect until this is called again with false. */
  disconnect(refusing: boolean): void;
  /**
   * Runs `act`, then skips sending the next cluster delta. Tests use this to check that the page notices a gap in the
   * delta numbers.
   */
  skipDelta(act: () => void): void;
  /** Stops or resumes the cluster's clock. No cluster updates are sent while it is stopped. */
  freeze(frozen: boolean): void;
  close(): Promise<void>;
};

export async function startFixtureServer(
  scenario: FixtureScenario,
  options: { staticDir: string; port?: number; token?: string },
): Promise<FixtureServer> {
  const token = options.token ?? 'fixture';
  const cluster = new FixtureCluster(scenario, Date.now());
  const subscribers = new Set<WebSocket>();
  let refusing = false;
  let frozen = false;
  let skip = false;

  const http = createServer((request, response) => {
    if (refusing) {
      response.destroy();
      return;
    }
    if (jobs.files.serveDownload(request.url ?? '', response)) return;
    const path = normalize(new URL(request.url ?? '/', 'http://x').pathname);
    readFile(join(options.staticDir, path === '/' ? 'index.html' : path)).then(
      (body) =>
        response
          .writeHead(200, {
            'content-type': contentTypes[extname(path === '/' ? '.html' : path)] ?? contentTypes['.html'],
          })
          .end(body),
      () => response.writeHead(404).end(),
    );
  });
  const sockets = new WebSocketServer({ noServer: true });
  http.on('upgrade', (request, socket, head) => {
    if (refusing) {
      socket.destroy();
      return;
    }
    if (new URL(request.url ?? '/', 'http://x').searchParams.get('token') !== token) {
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n');
      return;
    }
    sockets.handleUpgrade(request, socket, head, accept);
  });

  async function requestFromFixture(endpoint: string, input: Record<string, unknown>): Promise<unknown> {
    try {
      return await cluster.request(endpoint, input);
    } catch (error) {
      throw error instanceof FixtureRequestError ? errorResponseToClusterError(error.refusal) : error;
    }
  }

  const jobs = createFixtureJobs(requestFromFixture, (payload) => {
    const text = JSON.stringify({ type: 'push', channel: 'jobs.changed', payload } satisfies MessageFromEngine);
    for (const client of subscribers) client.send(text);
  });

  function accept(client: WebSocket): void {
    const send = (message: MessageFromEngine): void => client.send(JSON.stringify(message));
    client.on('close', () => subscribers.delete(client));
    client.on('message', (data) => {
      const message = JSON.parse(String(data)) as MessageToEngine;
      if (message.type === 'subscribe' && message.channel === 'cluster.delta') subscribers.add(client);
      if (message.type === 'unsubscribe' && message.channel === 'cluster.delta') subscribers.delete(client);
      if (message.type !== 'request' || scenario === 'silent') return;
      void respond(message, send);
    });
  }

  async function respond(
    message: Extract<MessageToEngine, { type: 'request' }>,
    send: (message: MessageFromEngine) => void,
  ): Promise<void> {
    try {
      const handle = jobs.handlers[message.endpoint] ?? ((input) => requestFromFixture(message.endpoint, input));
      const output = await handle(message.input as never);
      send({ type: 'answer', id: message.id, output });
    } catch (error) {
      const refusal =
        error instanceof ClusterError
          ? toErrorResponse(error)
          : { code: 'FIXTURE', message: String(error), advice: null };
      send({ type: 'refusal', id: message.id, refusal });
    }
  }

  const timer = setInterval(() => {
    if (frozen || scenario === 'silent') return;
    const payload = cluster.tick(tickMs);
    if (skip) {
      skip = false;
      return;
    }
    const text = JSON.stringify({ type: 'push', channel: 'cluster.delta', payload } satisfies MessageFromEngine);
    for (const client of subscribers) client.send(text);
  }, tickMs);

  await new Promise<void>((resolve) => http.listen(options.port ?? 0, '127.0.0.1', resolve));
  const address = http.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  return {
    url: `http://127.0.0.1:${port}/?token=${token}`,
    cluster,
    disconnect(refuse) {
      refusing = refuse;
      for (const client of sockets.clients) client.terminate();
    },
    skipDelta(act) {
      act();
      skip = true;
    },
    freeze(hold) {
      frozen = hold;
    },
    async close() {
      clearInterval(timer);
      await jobs.close();
      for (const client of sockets.clients) client.terminate();
      await new Promise((resolve) => http.close(resolve));
    },
  };
}
