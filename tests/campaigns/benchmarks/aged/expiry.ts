// Lets the records of all leftover topics expire together, and measures what the cluster's clients notice.

import { configResourceType } from '../../../../main/cluster/admin/config-views.ts';
import { incrementalAlterConfigsApi } from '../../../../main/wire/protocol/messages/incremental-alter-configs.ts';
import { pause, type NodeAddress } from '../clusters/cluster.ts';
import { ClusterObserver, findActiveController } from '../observer.ts';
import { listLogStarts, listTopics, requireSuccess, writeRecord } from './leftovers.ts';

/** With these settings, the expiry and the deletion of its files begin soon, and only a failure changes a leader. */
export const expiryConfigs = {
  'log.initial.task.delay.ms': '3000',
  'log.retention.check.interval.ms': '3000',
  'log.segment.delete.delay.ms': '5000',
  'auto.leader.rebalance.enable': 'false',
};

const liveTopic = 'live';
const warmUpMs = 3000;
const inspectionMsMax = 5000;

type Probe = { readonly intervalMs: number; send(client: ClusterObserver): Promise<unknown> };

/** Repeats a request, and describes the slowest one. A request that is still waiting at the end is a lower bound. */
async function measureSlowest(nodes: readonly NodeAddress[], probe: Probe, durationMs: number): Promise<string> {
  const client = new ClusterObserver(nodes);
  const endMs = performance.now() + durationMs;
  const end = pause(durationMs).then(() => 'waiting' as const);
  let slowest = { ms: 0, isLowerBound: false };
  let failures = 0;
  while (performance.now() < endMs) {
    const sentMs = performance.now();
    const outcome = await Promise.race([
      probe.send(client).then(
        () => 'done',
        () => 'failed',
      ),
      end,
    ]);
    const ms = performance.now() - sentMs;
    if (ms > slowest.ms) slowest = { ms, isLowerBound: outcome !== 'done' };
    if (outcome === 'failed') failures += 1;
    await pause(probe.intervalMs);
  }
  client.close();
  return `${slowest.isLowerBound ? '≥ ' : ''}${slowest.ms.toFixed(0)}${failures > 0 ? ` (${failures} failed)` : ''}`;
}

async function readLeaderEpochs(client: ClusterObserver): Promise<ReadonlyMap<string, number>> {
  const epochs = new Map<string, number>();
  for (const { name, partitions } of await listTopics(client))
    for (const { partitionIndex, leaderEpoch } of partitions) epochs.set(`${name}-${partitionIndex}`, leaderEpoch);
  return epochs;
}

/** Returns the figures by their titles. One that a stalled cluster does not report in time is `unknown`. */
export async function measureExpiry(
  client: ClusterObserver,
  nodes: readonly NodeAddress[],
  durationMs: number,
): Promise<Record<string, string>> {
  await client.createTopic(liveTopic, 1, { 'retention.ms': '-1' });
  let createdCount = 0;
  const probes: Readonly<Record<string, Probe>> = {
    CreateTopics: { intervalMs: 1000, send: (each) => each.sendCreateTopic(`new-${createdCount++}`, 1) },
    'write (acks=all)': { intervalMs: 100, send: (each) => writeRecord(each, liveTopic) },
    Metadata: { intervalMs: 100, send: (each) => Promise.all(nodes.map(({ id }) => each.metadata(null, id))) },
  };
  const runProbes = (forMs: number) =>
    Promise.all(
      Object.entries(probes).map(
        async ([name, probe]) => [`slowest ${name}, ms`, await measureSlowest(nodes, probe, forMs)] as const,
      ),
    );
  await runProbes(warmUpMs);
  const [epochsBefore, controllerBefore] = [await readLeaderEpochs(client), await findActiveController(nodes)];
  const configs = [{ name: 'log.retention.ms', configOperation: 0, value: '1000' }];
  const resources = [{ resourceType: configResourceType.broker, resourceName: '', configs }];
  const [slowest, altered] = await Promise.all([
    runProbes(durationMs),
    client.send(undefined, incrementalAlterConfigsApi, { resources, validateOnly: false }),
  ]);
  requireSuccess(altered.responses[0]?.errorCode);
  const orNull = <Value>(reading: Promise<Value>): Promise<Value | null> =>
    Promise.race([reading.catch(() => null), pause(inspectionMsMax).then(() => null)]);
  const [epochs, controller, starts] = await Promise.all([
    orNull(readLeaderEpochs(client)),
    findActiveController(nodes),
    orNull(listLogStarts(client, nodes)),
  ]);
  const movedCount = epochs && [...epochsBefore].filter(([name, epoch]) => epochs.get(name) !== epoch).length;
  const electionCount = controller && controllerBefore && controller.epoch - controllerBefore.epoch;
  return {
    ...Object.fromEntries(slowest),
    'partitions that changed their leader': `${movedCount ?? 'unknown'}`,
    'controller elections': `${electionCount ?? 'unknown'}`,
    'partitions expired at the end': `${starts?.filter((offset) => offset > 0).length ?? 'unknown'}`,
  };
}
