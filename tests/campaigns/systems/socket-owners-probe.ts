// Starts a copy of itself that connects to it, and prints the owner of that connection as JSON.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { nodeSocketOwners } from '../../../main/runtime/node/node-socket-owners.ts';

const [, script = '', portArgument] = process.argv;
if (portArgument === undefined) {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port: serverPort } = server.address() as AddressInfo;
  const { pid } = spawn(process.execPath, [script, String(serverPort)], { stdio: 'ignore' });
  const [socket] = (await once(server, 'connection')) as [Socket];
  const result = await nodeSocketOwners(() => false)
    .find([{ clientAddress: socket.remoteAddress ?? '', clientPort: socket.remotePort ?? 0, serverPort }])
    .then(([owner]) => owner)
    .then(
      (owner) => ({ owner }),
      (error: Error) => ({ error: error.message }),
    );
  console.log(JSON.stringify({ pid, ...result }));
  socket.destroy();
  server.close();
} else {
  connect(Number(portArgument), '127.0.0.1').resume();
}
