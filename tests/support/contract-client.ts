// A Node client for the WebSocket API that the page uses.

import { once } from 'node:events';
import { WebSocket } from 'ws';
import { EngineApiClient as Client } from '../../main/contract/client.ts';
import type { MessageFromEngine } from '../../main/contract/contract.ts';

export class WebSocketApiClient extends Client {
  readonly close: () => void;

  private constructor(socket: WebSocket) {
    super(
      (message) => socket.send(JSON.stringify(message)),
      ({ code, message }) => new Error(`${code}: ${message}`),
    );
    this.close = () => socket.close();
    socket.on('message', (data: Buffer) => this.receive(JSON.parse(data.toString()) as MessageFromEngine));
    socket.on('error', (error) => this.rejectPending(error));
  }

  static async connect(url: string): Promise<WebSocketApiClient> {
    const { host, searchParams } = new URL(url);
    const socket = new WebSocket(`ws://${host}/api?token=${searchParams.get('token') ?? ''}`, {
      origin: `http://${host}`,
    });
    await once(socket, 'open');
    return new WebSocketApiClient(socket);
  }
}
