// A malformed response closes the connection with an error that names the API, and has no other effect.

import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ErrorCode } from '../protocol/errors.ts';
import { metadataApi } from '../protocol/messages/metadata.ts';
import { RpcClient } from './rpc-client.ts';

const port = 9092;
const correlationId = Buffer.alloc(4);

function framed(...parts: Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const length = Buffer.alloc(4);
  length.writeInt32BE(body.length);
  return Buffer.concat([length, body]);
}

/** Connects a client to a server that responds to every request with `bytes`. */
async function connectToServerSending(bytes: Buffer, negotiate: boolean) {
  const world = new SimulatedWorld({ seed: 1 });
  const server = world.runtimeFor(1).network;
  await server.listen({ host: 'node-1', port }, (connection) => {
    connection.handle({ onData: () => connection.write([bytes]), onClose: () => undefined, onDrain: () => undefined });
  });
  const { clock, network } = world.runtimeFor(2);
  const connected = RpcClient.connect({ clock, network, host: 'node-1', port, clientId: 'c', negotiate });
  return { world, connected };
}

const short = Buffer.alloc(2);
short.writeInt16BE(ErrorCode.UNSUPPORTED_VERSION);

test.each([
  ['a correlation id and four zero bytes', framed(correlationId, Buffer.alloc(4))],
  ['an error code without versions', framed(correlationId, short)],
  ['only a correlation id', framed(correlationId)],
  ['three bytes', framed(Buffer.alloc(3))],
  ['an HTTP response', Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n')],
])('closes the connection when the ApiVersions response is %s', async (_, bytes) => {
  const { world, connected } = await connectToServerSending(bytes, true);
  await expect(world.settle(connected)).rejects.toThrow(/^node-1:9092 sent a malformed ApiVersions response: ./);
  expect(world.failures).toEqual([]);
  expect(world.isAlive(2)).toBe(true);
});

test('rejects a Metadata response whose partition index exceeds the partition count', async () => {
  const version = 12;
  const partition = { partitionIndex: 2_147_483_646, leaderId: 1, replicaNodes: [1], isrNodes: [1] };
  const body = metadataApi.response.encodeToBuffer(version, { topics: [{ name: 'orders', partitions: [partition] }] });
  const { world, connected } = await connectToServerSending(framed(correlationId, Buffer.alloc(1), body), false);
  const client = await world.settle(connected);
  const pendingResponse = client.send(metadataApi, { topics: null }, { version });
  await expect(world.settle(pendingResponse)).rejects.toThrow('orders has 1 partitions but lists partition 2147483646');
  expect(client.isOpen).toBe(false);
});
