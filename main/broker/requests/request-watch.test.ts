import { afterEach, expect, test } from 'vitest';
import { connectRawTcpClient } from '../../../tests/support/byte-client.ts';
import {
  encodeRawRequestFrame,
  encodeHeartbeatFrame,
  encodeProduceFrame,
  startTestServer,
  type TestServerHandlers,
} from '../../../tests/support/test-server.ts';
import { metadataTopicId, metadataTopicName } from '../../core/ids.ts';
import { nodeClock } from '../../runtime/node/node-clock.ts';
import { nodeNetwork } from '../../runtime/node/node-network.ts';
import { defineRoute } from '../../wire/net/route.ts';
import { RpcServer } from '../../wire/net/server.ts';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { encodeRequest } from '../../wire/protocol/headers.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { recordBatchOverheadBytes } from '../../wire/records/record-batch.ts';
import type { BrokerReport, ConnectionReport, RequestReport } from '../contract.ts';
import { buildHeldMessageReport } from './held-message.ts';
import { RequestMonitor } from './request-watch.ts';

const clock = nodeClock();
const cleanups: (() => Promise<void>)[] = [];

afterEach(async () => {
  for (const end of cleanups.splice(0)) await end();
});

async function startMonitoredServer(handlers: TestServerHandlers = {}) {
  return startMonitor((await startTestServer(handlers)).server);
}

function startMonitor(server: RpcServer) {
  const requests: RequestReport[] = [];
  const connections = new Map<string, ConnectionReport>();
  let reports = 0;
  const watch = new RequestMonitor(clock, [server], (report: BrokerReport) => {
    if (report.type !== 'requests') return;
    reports++;
    requests.push(...report.requests);
    for (const each of report.connections) connections.set(each.connection, each);
  });
  cleanups.push(async () => {
    watch.stop();
    await server.close();
  });
  return { server, watch, requests, connections, reports: () => reports };
}

async function until(condition: () => boolean): Promise<void> {
  const giveUpMs = clock.monotonicMs() + 5000;
  while (!condition()) {
    if (clock.monotonicMs() > giveUpMs) throw new Error('not within 5 s');
    await new Promise((resolve) => setImmediate(resolve));
  }
}

test('reports connections that were open before monitoring began, and their later requests and responses', async () => {
  const { server, watch, requests, connections } = await startMonitoredServer({
    heartbeat: () => ({ errorCode: ErrorCode.REBALANCE_IN_PROGRESS, throttleTimeMs: 7 }),
  });
  const client = await connectRawTcpClient(server.port);
  client.send(encodeHeartbeatFrame(1));
  await client.frames(1);
  watch.watch(5000, false);
  await until(() => connections.size === 1);
  expect([...connections.values()]).toMatchObject([{ clientId: 'test', requests: 0, isOpen: true, isBroker: false }]);

  client.send(encodeHeartbeatFrame(2));
  await until(() => requests.length === 1);
  const [request] = requests;
  expect(request).toMatchObject({ apiKey: 12, apiVersion: 4, correlationId: 2 });
  expect(request?.outcome).toMatchObject({
    kind: 'answered',
    errors: [ErrorCode.REBALANCE_IN_PROGRESS],
    throttleMs: 7,
    waitedMs: 0,
  });
  // The complete frame is captured, without its length prefix.
  expect(Buffer.from(request?.request?.bytes ?? '', 'base64')).toEqual(encodeHeartbeatFrame(2).subarray(4));
  expect([...connections.values()]).toMatchObject([{ requests: 1, errors: 1, throttledMs: 7 }]);
});

test('reports a slow request twice: while in progress, and again on completion or disconnect', async () => {
  const replies: (() => void)[] = [];
  const { server, watch, requests } = await startMonitoredServer({
    heartbeat: () => new Promise((resolve) => replies.push(() => resolve({}))),
  });
  watch.watch(5000, false);
  const client = await connectRawTcpClient(server.port);
  client.send(encodeHeartbeatFrame(1));
  await until(() => requests.length === 1);
  expect(requests[0]?.outcome).toBeNull();
  replies[0]?.();
  await until(() => requests.length === 2);
  expect(requests[1]).toMatchObject({ number: requests[0]?.number, request: null, outcome: { kind: 'answered' } });
  expect(requests[1]?.outcome?.waitedMs).toBeGreaterThan(50);

  client.send(encodeHeartbeatFrame(2));
  await until(() => replies.length === 2);
  client.socket.destroy();
  await until(() => requests.at(-1)?.outcome?.kind === 'lost');
});

test('captures only the batch headers of a large Produce request, before the handler modifies them', async () => {
  const { server, watch, requests } = await startMonitoredServer({
    produce: (_context, { topicData }) => {
      // Modify the batch in place, as a leader does.
      topicData[0]?.partitionData[0]?.records?.writeInt32BE(99, 4);
      return {};
    },
  });
  watch.watch(5000, false);
  const client = await connectRawTcpClient(server.port);
  const batch = buildBatch({}, [{ key: null, value: Buffer.alloc(50_000, 'x'), timestamp: 0 }]);
  client.send(encodeProduceFrame(1, batch));
  await until(() => requests.length === 1);
  const kept = requests[0]?.request;
  expect(kept?.size).toBe(encodeProduceFrame(1, batch).length - 4);
  const bytes = Buffer.from(kept?.bytes ?? '', 'base64');
  expect(bytes.length).toBeLessThan(200);
  expect(bytes.includes(batch.subarray(0, 61))).toBe(true);
});

test.each([12, 17])('never captures metadata log records, which may contain passwords (Fetch v%i)', async (version) => {
  const batch = buildBatch({ baseOffset: 7 }, [{ key: null, value: Buffer.from('a SCRAM key'), timestamp: 0 }]);
  const partitions = [{ partitionIndex: 0, highWatermark: 8, records: batch }];
  const responses = [{ topic: metadataTopicName, topicId: metadataTopicId, partitions }];
  const server = new RpcServer({
    clock,
    network: nodeNetwork(),
    host: '127.0.0.1',
    port: 0,
    listener: 'controller',
    routes: [defineRoute(fetchApi, {}, () => ({ responses }))],
    onProblem: () => undefined,
  });
  await server.listen();
  const { watch, requests } = startMonitor(server);
  watch.watch(5000, true);
  const client = await connectRawTcpClient(server.port);
  const clientId = 'raft-client-2';
  client.send(Buffer.concat(encodeRequest(fetchApi, version, { correlationId: 1, clientId }, {}).chunks));
  const [frame = Buffer.alloc(0)] = await client.frames(1);
  expect(frame.includes('a SCRAM key')).toBe(true);
  await until(() => requests.length === 1);
  const heldReport = buildHeldMessageReport({
    holdId: 'one',
    from: 2,
    request: { apiKey: ApiKey.Fetch, apiVersion: version, correlationId: 1, clientId },
    message: 'answer',
    frame,
    frameBytes: frame.length,
  });
  for (const kept of [requests[0]?.outcome?.answer, heldReport.type === 'message-held' ? heldReport.frame : null]) {
    const bytes = Buffer.from(kept?.bytes ?? '', 'base64');
    expect(bytes.includes('a SCRAM key')).toBe(false);
    // The captured frame lacks only the records. It still includes the batch header.
    expect(bytes.includes(batch.subarray(0, recordBatchOverheadBytes))).toBe(true);
    expect(kept?.size).toBe(frame.length);
    expect(kept?.gaps).toEqual([frame.indexOf('a SCRAM key') - 6, batch.length - recordBatchOverheadBytes]);
  }
});

test('reports an unsupported request before its connection closes', async () => {
  const { server, watch, requests, connections } = await startMonitoredServer();
  watch.watch(5000, false);
  const client = await connectRawTcpClient(server.port);
  client.send(encodeRawRequestFrame(ApiKey.Metadata, 99, 7));
  await client.untilClosed();
  await until(() => requests.length === 1);
  expect(requests[0]).toMatchObject({ apiKey: 3, apiVersion: 99, correlationId: 7, outcome: { kind: 'refused' } });
  expect([...connections.values()]).toMatchObject([{ errors: 1, isOpen: false }]);
});

test('still counts unsupported requests after the limit on detailed error reports is reached', async () => {
  const { watch, requests, connections } = await startMonitoredServer();
  watch.watch(5000, false);
  const source = { connectionId: 'one', clientAddress: '127.0.0.1', principal: 'User:ANONYMOUS', clientSoftware: null };
  const frame = encodeRawRequestFrame(ApiKey.Metadata, 99, 7).subarray(4);
  for (let count = 0; count < 21; count++) watch.onRequestRefused(frame, source);
  await until(() => requests.length === 20);
  expect(connections.get('one')).toMatchObject({ requests: 21, errors: 21, unreported: 1 });
});

test('under heavy load, counts every request and still reports a failed request individually', async () => {
  const { server, watch, requests, connections } = await startMonitoredServer({
    heartbeat: ({ correlationId }) => ({ errorCode: correlationId === 400 ? ErrorCode.UNKNOWN_MEMBER_ID : 0 }),
  });
  watch.watch(5000, false);
  const client = await connectRawTcpClient(server.port);
  client.send(Buffer.concat(Array.from({ length: 400 }, (_, index) => encodeHeartbeatFrame(index + 1))));
  await client.frames(400);
  await until(() => [...connections.values()].some((each) => each.requests === 400));
  const [connection] = connections.values();
  expect(requests.length).toBeLessThan(400);
  expect(connection?.unreported).toBe(400 - requests.length);
  expect(requests.map(({ correlationId }) => correlationId)).toContain(400);
});

test('stops reporting requests once the duration passed to watch() has elapsed', async () => {
  const { server, watch, requests, reports } = await startMonitoredServer();
  watch.watch(50, false);
  const client = await connectRawTcpClient(server.port);
  client.send(encodeHeartbeatFrame(1));
  await until(() => requests.length === 1);
  const before = reports();
  client.send(encodeHeartbeatFrame(2));
  await client.frames(2);
  await new Promise<void>((resolve) => void clock.at(clock.monotonicMs() + 250, resolve));
  expect(reports()).toBe(before);
});
