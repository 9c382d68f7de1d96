// Connects to the control port of a running cluster, the TCP port on which its supervisor accepts requests from CLI
// commands.

import { EngineApiClient } from '../../contract/client.ts';
import type { EngineTransport, MessageFromEngine } from '../../contract/contract.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { ClusterError, errorResponseToClusterError } from '../cluster-error.ts';
import {
  controlProtocolVersion,
  readJsonLines,
  writeJsonLine,
  type ControlHandshakeRequest,
  type ControlHandshakeResponse,
} from './control-protocol.ts';

/**
 * A connection to the control port. Its requests have no deadline, because a replica move may take minutes, but pending
 * requests fail when the connection closes.
 */
export type SupervisorConnection = EngineTransport & {
  /** Resolves when the connection has closed, which ends all subscriptions. */
  readonly closed: Promise<ClusterError>;
  close(): void;
};

/** The handshake timeout. A suspended supervisor still accepts connections, but never replies. */
const handshakeTimeoutMs = 15_000;

/**
 * Connects to a supervisor's control port. Throws ClusterError, as do the connection's requests. `dataDir` names the
 * cluster in error messages.
 */
export async function connectToControlServer(
  { network, clock }: Runtime,
  { controlPort, token, dataDir }: { readonly controlPort: number; readonly token: string; readonly dataDir: string },
): Promise<SupervisorConnection> {
  const noResponseError = (cause: unknown, advice = 'it may be shutting down: try again'): ClusterError =>
    new ClusterError('NO_ANSWER', `the cluster in ${dataDir} did not respond: ${errorMessage(cause)}`, advice, cause);
  const connection = await network
    .connect({ host: '127.0.0.1', port: controlPort, timeoutMs: 2000 })
    .catch((error: unknown) => Promise.reject(noResponseError(error)));
  let failure: ClusterError | null = null;
  const fail = (error: ClusterError): void => {
    failure ??= error;
    connection.destroy();
  };
  const client = new EngineApiClient((message) => {
    if (failure === null) writeJsonLine(connection, message);
    else if (message.type === 'request') throw failure;
  }, errorResponseToClusterError);
  const deadline = clock.at(clock.monotonicMs() + handshakeTimeoutMs, () =>
    fail(noResponseError(`no reply within ${handshakeTimeoutMs / 1000} s`, 'check whether its process is suspended')),
  );
  return new Promise((resolve, reject) => {
    let isOpen = false;
    const closed = new Promise<ClusterError>((onClosed) =>
      readJsonLines(connection, {
        bytesMax: () => Number.POSITIVE_INFINITY,
        onValue(value) {
          if (isOpen) return client.receive(value as MessageFromEngine);
          deadline.cancel();
          const reply = value as ControlHandshakeResponse | null;
          if (reply?.protocol === undefined) return fail(olderVersionError(dataDir));
          if (!reply.ok) return fail(errorResponseToClusterError(reply));
          isOpen = true;
          resolve({ request: client.request, subscribe: client.subscribe, closed, close: () => connection.destroy() });
        },
        onClose(reason) {
          deadline.cancel();
          const advice = 'a requested change may have taken effect: the next start reports any interrupted operation';
          failure ??= noResponseError(reason ?? 'the supervisor closed the connection', isOpen ? advice : undefined);
          client.rejectPending(failure);
          reject(failure);
          onClosed(failure);
        },
      }),
    );
    writeJsonLine(connection, { token, protocol: controlProtocolVersion } satisfies ControlHandshakeRequest);
  });
}

function olderVersionError(dataDir: string): ClusterError {
  const message = `the cluster in ${dataDir} was started by an older version of Highwater`;
  return new ClusterError('VERSION_MISMATCH', message, 'restart it with this version, or use the older command line');
}
