// Limits the number of unauthenticated connections, which any local account can open, so that they cannot lock out the
// user's browser. Over the limit, the oldest connection is closed, starting with those that have sent no request.

import type { Server } from 'node:http';
import type { Duplex } from 'node:stream';

/** The maximum number of unauthenticated connections. Loading the page takes only a few dozen requests. */
const connectionsMax = 256;

/** Returns a function that exempts a connection from the limit once it has presented the token. */
export function limitUnauthenticatedConnections(server: Server): (socket: Duplex) => void {
  const withoutData = new Set<Duplex>();
  const withData = new Set<Duplex>();
  const forget = (socket: Duplex): void => {
    withoutData.delete(socket);
    withData.delete(socket);
  };
  server.on('connection', (socket) => {
    withoutData.add(socket);
    socket.on('close', () => forget(socket));
    if (withoutData.size + withData.size <= connectionsMax) return;
    const [longest] = withoutData.size > 1 ? withoutData : withData;
    if (longest === undefined) return;
    forget(longest);
    longest.destroy();
  });
  server.on('request', ({ socket }) => {
    if (withoutData.delete(socket)) withData.add(socket);
  });
  return forget;
}
