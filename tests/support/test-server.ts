// An RPC server with a few routes, and builders of raw request frames, for tests.

import { ApiKey } from '../../main/wire/protocol/api-keys.ts';
import { encodeRequest } from '../../main/wire/protocol/headers.ts';
import { apiVersionsApi } from '../../main/wire/protocol/messages/api-versions.ts';
import {
  heartbeatApi,
  type HeartbeatRequest,
  type HeartbeatResponse,
} from '../../main/wire/protocol/messages/heartbeat.ts';
import { metadataApi } from '../../main/wire/protocol/messages/metadata.ts';
import { produceApi, type ProduceRequest, type ProduceResponse } from '../../main/wire/protocol/messages/produce.ts';
import type { Encodable } from '../../main/wire/protocol/schema.ts';
import { nodeClock } from '../../main/runtime/node/node-clock.ts';
import { nodeNetwork } from '../../main/runtime/node/node-network.ts';
import type { Clock, Network } from '../../main/runtime/runtime.ts';
import { createApiVersionsHandler } from '../../main/wire/net/api-versions-handler.ts';
import type { Handler } from '../../main/wire/net/handler.ts';
import { defineRoute } from '../../main/wire/net/route.ts';
import type { ConnectionProblem } from '../../main/wire/net/server-connection.ts';
import { RpcServer, type ServerLimits } from '../../main/wire/net/server.ts';

export type TestServer = { readonly server: RpcServer; readonly problems: ConnectionProblem[] };

export type TestServerHandlers = {
  readonly heartbeat?: Handler<HeartbeatRequest, Encodable<HeartbeatResponse>>;
  readonly produce?: Handler<ProduceRequest, Encodable<ProduceResponse>>;
};

export const sampleApiVersionsFeatures = {
  supported: [
    { name: 'group.version', minVersion: 0, maxVersion: 1 },
    { name: 'metadata.version', minVersion: 7, maxVersion: 30 },
  ],
  finalized: [
    { name: 'kraft.version', minVersionLevel: 0, maxVersionLevel: 0 },
    { name: 'metadata.version', minVersionLevel: 30, maxVersionLevel: 30 },
  ],
  finalizedEpoch: 5,
};

export async function startTestServer(
  handlers: TestServerHandlers = {},
  limits: Partial<ServerLimits> = {},
  machine: { readonly clock: Clock; readonly network: Network } = { clock: nodeClock(), network: nodeNetwork() },
  mutedUntilMs: (connectionId: string) => number = () => 0,
): Promise<TestServer> {
  const problems: ConnectionProblem[] = [];
  const server: RpcServer = new RpcServer({
    clock: machine.clock,
    network: machine.network,
    host: '127.0.0.1',
    port: 0,
    listener: 'client',
    limits,
    mutedUntilMs,
    onProblem: (problem) => problems.push(problem),
    routes: [
      defineRoute(
        apiVersionsApi,
        {},
        createApiVersionsHandler({
          advertised: () => server.router.advertised,
          features: () => sampleApiVersionsFeatures,
        }),
      ),
      defineRoute(heartbeatApi, {}, handlers.heartbeat ?? (() => ({}))),
      defineRoute(produceApi, { isPipelined: true }, handlers.produce ?? (() => null)),
      defineRoute(metadataApi, {}, () => ({ controllerId: 7 })),
    ],
  });
  await server.listen();
  return { server, problems };
}

/** Encodes a Heartbeat request whose generation id equals its correlation id, so that a handler can identify it. */
export function encodeHeartbeatFrame(correlationId: number): Buffer {
  const body = { groupId: 'g', generationId: correlationId, memberId: 'm' };
  return Buffer.concat(encodeRequest(heartbeatApi, 4, { correlationId, clientId: 'test' }, body).chunks);
}

export function encodeProduceFrame(correlationId: number, records: Buffer = Buffer.alloc(0)): Buffer {
  const body = {
    acks: -1,
    timeoutMs: 1000,
    topicData: [{ name: 't', partitionData: [{ index: 0, records }] }],
  };
  return Buffer.concat(encodeRequest(produceApi, 9, { correlationId, clientId: 'test' }, body).chunks);
}

/** Builds a request header followed by the raw bytes `rest`, for requests that the codecs cannot encode. */
export function encodeRawRequestFrame(
  apiKey: number,
  apiVersion: number,
  correlationId: number,
  rest: Buffer = Buffer.alloc(0),
): Buffer {
  const isFlexible = apiKey === ApiKey.ApiVersions && apiVersion >= 3;
  const header = Buffer.alloc(14 + (isFlexible ? 1 : 0));
  header.writeInt32BE(header.length - 4 + rest.length, 0);
  header.writeInt16BE(apiKey, 4);
  header.writeInt16BE(apiVersion, 6);
  header.writeInt32BE(correlationId, 8);
  header.writeInt16BE(-1, 12);
  return Buffer.concat([header, rest]);
}
