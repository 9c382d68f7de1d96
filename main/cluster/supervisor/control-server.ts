// Serves the endpoints of one running cluster to the command line. It listens on loopback and accepts only clients that
// present the token from running.json, which only the user who started the cluster can read.

import { timingSafeEqual } from 'node:crypto';
import { messageToEngineBytesMax, type ErrorResponse } from '../../contract/contract.ts';
import { openSession, wrapClusterAsAppApi, type ClusterApi, type EngineSession } from '../../contract/host.ts';
import type { Connection, Listener, Runtime } from '../../runtime/runtime.ts';
import {
  controlProtocolVersion,
  readJsonLines,
  writeJsonLine,
  type ControlHandshakeRequest,
} from './control-protocol.ts';

/**
 * The size and time limits for a client that has not presented the token yet. Any account on this machine can connect
 * to the control port.
 */
const handshakeBytesMax = 64 * 1024;
const handshakeTimeoutMs = 5000;
/** The oldest such client makes room for a new one, so that silent clients cannot keep the owner out. */
const anonymousMax = 256;
/** A subscriber that has stopped reading is disconnected once this many bytes are queued for it. */
const unreadBytesMax = messageToEngineBytesMax;

export async function startControlServer(
  { network, clock }: Runtime,
  token: string,
  api: ClusterApi,
): Promise<Listener> {
  const connections = new Set<Connection>();
  const anonymous = new Set<Connection>();
  const listener = await network.listen({ host: '127.0.0.1', port: 0 }, (connection) => {
    connections.add(connection);
    const [oldest = connection] = anonymous.add(connection);
    if (anonymous.size > anonymousMax && anonymous.delete(oldest)) oldest.destroy();
    const deadline = clock.at(clock.monotonicMs() + handshakeTimeoutMs, () => connection.destroy());
    let session: EngineSession | null = null;
    let hasHandshake = false;
    readJsonLines(connection, {
      bytesMax: () => (session === null ? handshakeBytesMax : messageToEngineBytesMax),
      onValue(value) {
        if (hasHandshake) return session?.receive(value);
        hasHandshake = true;
        const refusal = checkHandshake(value as Partial<ControlHandshakeRequest> | null, token);
        writeJsonLine(connection, { protocol: controlProtocolVersion, ok: refusal === null, ...refusal });
        if (refusal !== null) return connection.end();
        deadline.cancel();
        anonymous.delete(connection);
        session = openSession(wrapClusterAsAppApi(api), (message) =>
          connection.bufferedBytes > unreadBytesMax ? connection.destroy() : writeJsonLine(connection, message),
        );
      },
      onClose() {
        connections.delete(connection);
        anonymous.delete(connection);
        deadline.cancel();
        session?.close();
      },
    });
  });
  return {
    port: listener.port,
    close() {
      for (const connection of connections) connection.destroy();
      return listener.close();
    },
  };
}

function checkHandshake(hello: Partial<ControlHandshakeRequest> | null, token: string): ErrorResponse | null {
  if (!matchesToken(hello?.token, token)) return { code: 'REFUSED', message: 'wrong control token', advice: null };
  if (hello?.protocol === controlProtocolVersion) return null;
  const message = 'this cluster was started by a different version of Highwater';
  return { code: 'VERSION_MISMATCH', message, advice: 'use the command line of that version' };
}

/** Whether the given value equals the control token. The comparison takes constant time, to prevent timing attacks. */
function matchesToken(given: unknown, token: string): boolean {
  if (typeof given !== 'string') return false;
  const [bytes, expected] = [Buffer.from(given), Buffer.from(token)];
  return bytes.length === expected.length && timingSafeEqual(bytes, expected);
}
