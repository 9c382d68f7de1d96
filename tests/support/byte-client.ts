// A raw TCP client for tests of servers. It sends arbitrary bytes and waits for frames or for the connection to close.

import { connect, type Socket } from 'node:net';
import { FrameSplitter } from '../../main/wire/protocol/framing.ts';

export type RawTcpClient = {
  readonly socket: Socket;
  send(bytes: Buffer): void;
  /** Waits for at least `count` frames, and returns all received frames in order, without their length prefixes. */
  frames(count: number): Promise<Buffer[]>;
  /** Waits until the server closes the connection, and returns all received bytes. */
  untilClosed(): Promise<Buffer>;
};

export function connectRawTcpClient(port: number): Promise<RawTcpClient> {
  return new Promise((resolve, reject) => {
    const received: Buffer[] = [];
    const frames: Buffer[] = [];
    const splitter = new FrameSplitter({ frameBytesMax: 0x7fffffff });
    let isClosed = false;
    const watchers = new Set<() => void>();
    const changed = (): void => watchers.forEach((watch) => watch());
    const waitFor = <T>(check: () => T | null): Promise<T> =>
      new Promise((found) => {
        const watch = (): void => {
          const value = check();
          if (value === null) return;
          watchers.delete(watch);
          found(value);
        };
        watchers.add(watch);
        watch();
      });
    const socket = connect({ host: '127.0.0.1', port });
    socket.on('data', (chunk: Buffer) => {
      received.push(chunk);
      splitter.push(chunk, (frame) => frames.push(frame));
      changed();
    });
    // A socket error rejects the promise only while connecting. A connection reset after that is handled as a close.
    socket.on('error', (error) => reject(error));
    socket.on('close', () => {
      isClosed = true;
      changed();
    });
    socket.once('connect', () =>
      resolve({
        socket,
        send: (bytes) => void socket.write(bytes),
        frames: (count) => waitFor(() => (frames.length >= count ? frames : null)),
        untilClosed: () => waitFor(() => (isClosed ? Buffer.concat(received) : null)),
      }),
    );
  });
}
