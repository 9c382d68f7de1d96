// The protocol that CLI commands use to send requests to a running supervisor. Each message is one line of JSON. The
// client first sends a ControlHandshakeRequest, and the server replies with a ControlHandshakeResponse. All later
// messages have the types defined in main/contract.

import type { ErrorResponse } from '../../contract/contract.ts';
import type { Connection } from '../../runtime/runtime.ts';

/**
 * The version of the control protocol. A version 1 client sends no `protocol` field, but can still read the error in a
 * ControlHandshakeResponse.
 */
export const controlProtocolVersion = 2;

export type ControlHandshakeRequest = { readonly token: string; readonly protocol: number };
export type ControlHandshakeResponse = { readonly protocol?: number } & (
  | { readonly ok: true }
  | ({ readonly ok: false } & ErrorResponse)
);

export function writeJsonLine(connection: Connection, value: unknown): void {
  connection.write([Buffer.from(`${JSON.stringify(value)}\n`)]);
}

/**
 * Reads one JSON value per line. Closes the connection if a line is not JSON, or if an unfinished line exceeds
 * `bytesMax`.
 */
export function readJsonLines(
  connection: Connection,
  receiver: { bytesMax(): number; onValue(value: unknown): void; onClose(reason: Error | null): void },
): void {
  let chunks: Buffer[] = [];
  let size = 0;
  connection.handle({
    onData(chunk) {
      let start = 0;
      for (let end = chunk.indexOf(10); end >= 0; start = end + 1, end = chunk.indexOf(10, start)) {
        let value: unknown;
        try {
          value = JSON.parse(Buffer.concat([...chunks, chunk.subarray(start, end)]).toString('utf8'));
        } catch {
          return connection.destroy();
        }
        [chunks, size] = [[], 0];
        receiver.onValue(value);
      }
      chunks.push(Buffer.from(chunk.subarray(start)));
      size += chunk.length - start;
      if (size > receiver.bytesMax()) connection.destroy();
    },
    onClose: receiver.onClose,
    onDrain() {},
  });
}
