// Tests the connection count and creation rate limits of a complete broker, by measuring how long clients wait for a
// response.

import { describe, expect, it } from 'vitest';
import { encodeRequest } from '../../wire/protocol/headers.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { alterClientQuotasApi } from '../../wire/protocol/messages/alter-client-quotas.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { describeClientQuotasApi } from '../../wire/protocol/messages/describe-client-quotas.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import { SimulatedCluster } from '../simulated/simulated-cluster.test-kit.ts';

const port = 19092;
const clientNodeId = 50;
/** The source address of every client in the simulated network. */
const loopback = '127.0.0.1';

/**
 * The result of one connection attempt. `respondedMs` is the time until the response, or null if the broker closed the
 * connection instead. `endedMs` is the time until the response or the close.
 */
type ConnectionResult = { readonly respondedMs: number | null; readonly endedMs: number };

/** Connects from node 50, sends ApiVersions and leaves the connection open. */
function connectOnce(cluster: SimulatedCluster, at = port): Promise<ConnectionResult> {
  const { network, clock } = cluster.world.runtimeFor(clientNodeId);
  const startMs = clock.monotonicMs();
  const elapsed = (): number => Math.round(clock.monotonicMs() - startMs);
  const body = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
  const request = encodeRequest(apiVersionsApi, 4, { correlationId: 1, clientId: 'visitor' }, body);
  return network.connect({ host: 'node-1', port: at, timeoutMs: 1000 }).then(
    (connection) =>
      new Promise((resolve) => {
        connection.handle({
          onData: () => resolve({ respondedMs: elapsed(), endedMs: elapsed() }),
          onClose: () => resolve({ respondedMs: null, endedMs: elapsed() }),
          onDrain: () => undefined,
        });
        connection.write(request.chunks);
      }),
  );
}

async function connectMany(cluster: SimulatedCluster, count: number): Promise<ConnectionResult[]> {
  return cluster.world.settle(Promise.all(Array.from({ length: count }, () => connectOnce(cluster))), 60_000);
}

async function start(properties: Readonly<Record<string, string>> = {}): Promise<SimulatedCluster> {
  const cluster = new SimulatedCluster(5, 1, properties);
  await cluster.startAll();
  await cluster.send(1, apiVersionsApi, { clientSoftwareName: 'test', clientSoftwareVersion: '1' });
  return cluster;
}

async function setQuota(cluster: SimulatedCluster, address: string | null, rate: number | null): Promise<number> {
  const { entries } = await cluster.send(1, alterClientQuotasApi, {
    entries: [
      {
        entity: [{ entityType: 'ip', entityName: address }],
        ops: [{ key: 'connection_creation_rate', value: rate ?? 0, remove: rate === null }],
      },
    ],
    validateOnly: false,
  });
  await cluster.world.runFor(100);
  return entries[0]?.errorCode ?? -1;
}

const respondedQuickly = (each: ConnectionResult): boolean => each.respondedMs !== null && each.respondedMs < 100;

describe('connection creation rate limits', () => {
  it('max.connection.creation.rate delays each excess connection by at most a second instead of rejecting it', async () => {
    const cluster = await start({ 'max.connection.creation.rate': '2' });
    await cluster.world.runFor(20_000);
    // The rate is measured over a window of up to 11 seconds, so a limit of 2 per second allows a burst of up to 22
    // connections.
    const replies = await connectMany(cluster, 26);
    expect(replies.every((each) => each.respondedMs !== null)).toBe(true);
    expect(replies.filter(respondedQuickly).length).toBeGreaterThanOrEqual(20);
    expect(replies.filter(respondedQuickly).length).toBeLessThanOrEqual(22);
    const waits = replies.filter((each) => !respondedQuickly(each)).map((each) => each.respondedMs ?? 0);
    expect(Math.min(...waits)).toBeGreaterThan(300);
    // The excess connections are accepted one after another, each after a delay of at most a second.
    expect(Math.max(...waits)).toBeLessThan(waits.length * 1100);
  });

  it("a connection that exceeds its IP's creation rate quota is closed without a response after the throttle time", async () => {
    const cluster = await start();
    expect(await setQuota(cluster, loopback, 1)).toBe(ErrorCode.NONE);
    const replies = await connectMany(cluster, 14);
    const served = replies.filter((each) => each.respondedMs !== null);
    const closed = replies.filter((each) => each.respondedMs === null);
    expect(served.length).toBe(10);
    expect(closed.every((each) => each.endedMs >= 900 && each.endedMs <= 1200)).toBe(true);
    // After the quota is removed, no connection is throttled.
    expect(await setQuota(cluster, loopback, null)).toBe(ErrorCode.NONE);
    expect((await connectMany(cluster, 5)).every(respondedQuickly)).toBe(true);
  });

  it('the default IP quota applies only to addresses that have no quota of their own', async () => {
    const cluster = await start();
    await setQuota(cluster, null, 1);
    await setQuota(cluster, loopback, 1000);
    expect((await connectMany(cluster, 20)).every(respondedQuickly)).toBe(true);
    await setQuota(cluster, loopback, null);
    expect((await connectMany(cluster, 5)).some((each) => each.respondedMs === null)).toBe(true);
    const described = await cluster.send(1, describeClientQuotasApi, {
      components: [{ entityType: 'ip', matchType: 2, match: null }],
      strict: true,
    });
    expect(described.entries).toMatchObject([
      {
        entity: [{ entityType: 'ip', entityName: null }],
        values: [{ key: 'connection_creation_rate', value: 1 }],
      },
    ]);
  });
});

describe('connection count limits', () => {
  it('excess connections wait until max.connections is raised dynamically', async () => {
    const cluster = await start({ 'max.connections': '3' });
    const completed: ConnectionResult[] = [];
    const all = Array.from({ length: 4 }, () => connectOnce(cluster).then((each) => void completed.push(each)));
    await cluster.world.runFor(3000);
    // Only two of the three allowed connections are available, because the test's admin client already has one.
    expect(completed.filter(respondedQuickly).length).toBe(2);
    expect(completed.length).toBe(2);
    const configs = [{ name: 'max.connections', configOperation: 0, value: '10' }];
    const resources = [{ resourceType: 4, resourceName: '', configs }];
    const { responses } = await cluster.send(1, incrementalAlterConfigsApi, { resources, validateOnly: false });
    expect(responses[0]?.errorCode).toBe(ErrorCode.NONE);
    await cluster.world.settle(Promise.all(all));
    expect(completed.every((each) => each.respondedMs !== null)).toBe(true);
  });

  it('max.connections.per.ip closes excess connections, and max.connections.per.ip.overrides takes precedence', async () => {
    const few = await start({ 'max.connections.per.ip': '2' });
    expect((await connectMany(few, 4)).filter((each) => each.respondedMs === null).length).toBe(3);
    const overridden = { 'max.connections.per.ip': '0', 'max.connections.per.ip.overrides': 'localhost:4,10.0.0.1:9' };
    expect((await connectMany(await start(overridden), 4)).filter((each) => each.respondedMs === null).length).toBe(1);
  });

  it.each([
    [{ 'max.connections.per.ip': '0' }, /can be set to zero only if/],
    [{ 'max.connections.per.ip.overrides': '10.0.0.1' }, /Error parsing configuration property/],
  ])('%j is rejected at startup', async (properties, message) => {
    await expect(start(properties)).rejects.toThrow(message);
  });
});

describe('a client listener other than the inter-broker listener', () => {
  const otherPort = 19093;
  const two = {
    listeners: `PLAINTEXT://node-1:${port},OTHER://node-1:${otherPort},CONTROLLER://node-1:19192`,
    'advertised.listeners': `PLAINTEXT://node-1:${port},OTHER://node-1:${otherPort}`,
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,OTHER:PLAINTEXT,CONTROLLER:PLAINTEXT',
  };

  it("a listener's own max.connections is enforced and can be changed dynamically", async () => {
    const cluster = await start({ ...two, 'listener.name.other.max.connections': '1' });
    expect(await cluster.world.settle(connectOnce(cluster, otherPort))).toSatisfy(respondedQuickly);
    const second = connectOnce(cluster, otherPort);
    let hasResponse = false;
    void second.then(() => (hasResponse = true));
    expect((await connectMany(cluster, 5)).every(respondedQuickly)).toBe(true);
    await cluster.world.runFor(2000);
    expect(hasResponse).toBe(false);
    const configs = [{ name: 'listener.name.other.max.connections', configOperation: 0, value: '2' }];
    const resources = [{ resourceType: 4, resourceName: '', configs }];
    const { responses } = await cluster.send(1, incrementalAlterConfigsApi, { resources, validateOnly: false });
    expect(responses[0]?.errorCode).toBe(ErrorCode.NONE);
    expect((await cluster.world.settle(second)).respondedMs).not.toBeNull();
  });

  it('connections to a client listener count towards max.connections, but never block the inter-broker listener', async () => {
    const cluster = await start({ ...two, 'max.connections': '4' });
    // The test's own admin connection already counts towards the limit.
    expect((await connectMany(cluster, 1)).every(respondedQuickly)).toBe(true);
    const completed: ConnectionResult[] = [];
    for (let count = 0; count < 4; count++)
      void connectOnce(cluster, otherPort).then((each) => void completed.push(each));
    await cluster.world.runFor(2000);
    expect(completed.length).toBeLessThan(4);
    expect(completed.length).toBeGreaterThan(0);
    expect(await cluster.world.settle(connectOnce(cluster))).toSatisfy(respondedQuickly);
  });
});
