// Tests admin requests that brokers forward to the controller, while the controller's responses are delayed, lost or
// duplicated. A client must get either its request's actual result or a timeout.

import { describe, expect, test } from 'vitest';
import { TopicAdminWorkload, type RoundRobinRequestSender } from './administrator.test-kit.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';
import { injectResponseFaults, type ResponseFaults, type ResponseFaultCounts } from './response-faults.test-kit.ts';

const adminCount = 10;
const topicsEach = 34;

async function runAdminWorkloads(seed: number, responseFaults: ResponseFaults) {
  const counts: ResponseFaultCounts = { late: 0, lost: 0, doubled: 0 };
  const cluster = new SimulatedCluster(seed);
  cluster.wrapRuntime = (runtime) => injectResponseFaults(runtime, responseFaults, counts);
  await cluster.startAll();
  const send: RoundRobinRequestSender = (requestIndex, api, request) =>
    cluster.request(1 + (requestIndex % cluster.ids.length), api, request);
  const admins = Array.from({ length: adminCount }, (_, index) => new TopicAdminWorkload(send, `admin-${index}`));
  await cluster.world.settle(Promise.all(admins.map((admin) => admin.run(topicsEach))), 3_600_000);
  const sum = (countOf: (admin: TopicAdminWorkload) => number): number =>
    admins.reduce((total, each) => total + countOf(each), 0);
  const misreported: string[] = [];
  for (const { expected } of admins) {
    for (const [name, state] of expected) {
      if (state === 'unknown') continue;
      const { partitions } = await cluster.metadata(1, name);
      if (partitions.length !== state.partitions) misreported.push(`${name} has ${partitions.length} partitions`);
    }
  }
  return {
    counts,
    misreported,
    wrong: admins.flatMap((admin) => admin.unexpectedErrors),
    requests: sum((admin) => admin.requestCount),
    unknown: sum((admin) => admin.unknownCount),
  };
}

describe('forwarded admin requests', () => {
  test('succeed when the controller’s responses are delayed, without errors caused by retries', async () => {
    const result = await runAdminWorkloads(1, { late: 0.1, lost: 0, doubled: 0, lateMsMax: 2000 });
    expect(result).toMatchObject({ wrong: [], misreported: [], unknown: 0, requests: 850 });
    expect(result.counts.late).toBeGreaterThan(50);
  });

  test('either succeed or time out when the controller’s responses are delayed, lost or duplicated', async () => {
    const result = await runAdminWorkloads(2, { late: 0.05, lost: 0.03, doubled: 0.03, lateMsMax: 3000 });
    expect(result).toMatchObject({ wrong: [], misreported: [] });
    expect(result.unknown).toBeGreaterThan(0);
    expect(result.unknown).toBeLessThanOrEqual(result.counts.lost + result.counts.doubled);
  });
});
