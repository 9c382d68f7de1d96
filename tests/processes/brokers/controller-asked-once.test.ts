// Sends about a thousand admin requests through the brokers of a real cluster while the controller's responses are
// delayed or dropped. Each client must receive either the true outcome or an error indicating that the outcome is
// unknown.

import { afterEach, expect, test } from 'vitest';
import { sendRequestToRunningCluster, fetchRunningClusterView } from '../../../app/cli/running.ts';
import {
  TopicAdminWorkload,
  type RoundRobinRequestSender,
} from '../../../main/broker/simulated/administrator.test-kit.ts';
import type { ActiveFault, MessageHold } from '../../../main/core/faults/faults.ts';
import { latestStableVersion } from '../../../main/wire/protocol/api-keys.ts';
import type { Api } from '../../../main/wire/protocol/schema.ts';
import { eventually, TestCluster } from '../../support/cluster.ts';
import { RawClient } from '../../support/raw-client.ts';

const adminCount = 8;
const topicsEach = 50;
/** Every fifth response that the test holds back is dropped instead of delayed. */
const lostOneIn = 5;

let cluster: TestCluster | null = null;

afterEach(async () => {
  await cluster?.down();
  cluster = null;
});

/**
 * Intercepts one controller response after another until `isDone` returns true. Each response is either delayed or
 * dropped, and is counted in `counts`.
 */
async function holdResponses(
  dataDir: string,
  controller: number,
  counts: { late: number; lost: number },
  isDone: () => boolean,
) {
  const fault: MessageHold = {
    kind: 'hold',
    brokerId: controller,
    peer: 'brokers',
    clientId: null,
    api: 'Envelope',
    message: 'answer',
    forMs: 700,
  };
  const faults = async (): Promise<readonly ActiveFault[]> => (await fetchRunningClusterView(dataDir)).faults;
  while (!isDone()) {
    // A response that is to be dropped must not be released first.
    const mustDrop = (counts.late + counts.lost) % lostOneIn === lostOneIn - 1;
    const forMs = mustDrop ? 120_000 : fault.forMs;
    const { id } = await sendRequestToRunningCluster(dataDir, 'fault.add', { fault: { ...fault, forMs } });
    let isLost = false;
    await eventually(
      'the answer went on or was lost',
      async () => {
        const activeFault = (await faults()).find((each) => each.id === id);
        if (activeFault?.held !== undefined && !isLost && mustDrop) {
          isLost = true;
          await sendRequestToRunningCluster(dataDir, 'fault.drop', { faultId: id });
        }
        return activeFault === undefined || isDone();
      },
      120_000,
    );
    if (isLost) counts.lost++;
    else counts.late++;
  }
  await sendRequestToRunningCluster(dataDir, 'fault.clearAll', {});
}

test('a forwarded admin request is not retried, and the client receives either the true outcome or “outcome unknown”', async () => {
  cluster = await TestCluster.up('--ephemeral', '--brokers', '3');
  const { brokerAddresses, ready } = cluster;
  const controller = (await cluster.status()).quorum.leader ?? 1;
  const senders = await Promise.all(
    Array.from({ length: adminCount }, async () => {
      const clients = await Promise.all(brokerAddresses.map((address) => RawClient.connect(address)));
      const send: RoundRobinRequestSender = (index, api, request) => {
        const client = clients[index % clients.length];
        if (client === undefined) throw new Error('no broker');
        return client.request(api, latestStableVersion(api as Api), request);
      };
      return send;
    }),
  );
  let isDone = false;
  const counts = { late: 0, lost: 0 };
  const holdLoop = holdResponses(ready.dataDir, controller, counts, () => isDone).finally(() => (isDone = true));
  const admins: TopicAdminWorkload[] = [];
  // Keep sending rounds of requests until more than five responses have been delayed. On a fast machine, one round is
  // not enough.
  for (let topics = topicsEach; admins.length === 0 || (counts.late <= 5 && !isDone); topics = 5) {
    const round = senders.map((send, index) => new TopicAdminWorkload(send, `admin-${admins.length + index}`));
    admins.push(...round);
    await Promise.all(round.map((admin) => admin.run(topics)));
  }
  isDone = true;
  await holdLoop;
  const { late, lost } = counts;
  expect(admins.flatMap((admin) => admin.unexpectedErrors)).toEqual([]);
  const total = (countOf: (admin: TopicAdminWorkload) => number): number =>
    admins.reduce((sum, each) => sum + countOf(each), 0);
  expect(total((admin) => admin.requestCount)).toBeGreaterThan(900);
  expect(late).toBeGreaterThan(5);
  expect(total((admin) => admin.unknownCount)).toBeLessThanOrEqual(lost);
});
