// Tests that the guarantee checks and measures of a drill allow for compaction, against one simulated broker.

import { expect, test } from 'vitest';
import { singleBrokerSettings } from '../../../tests/in-process/fuzz/answers/single-broker.ts';
import { clientPortOf } from '../../../tests/simulation/ports.ts';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { readFinalLogs } from '../clients/read-topic.ts';
import type { FinalLog } from '../guarantees/history.ts';
import type { DrillEnvironment } from '../running/drill-environment.ts';
import { listCompactedTopics } from './compacted-topics.ts';
import { DrillClients } from '../running/drill-clients.ts';
import { planDrill } from './plan-drill.ts';
import type { DrillVerdictInput } from '../verdict/evidence.ts';
import { findGuaranteeViolations } from '../verdict/guarantees.ts';
import { computeVerdict } from '../verdict/verdict.ts';

const planWith = (text: string) =>
  planDrill(`name: compaction\ntitle: Compaction\nteaches: Nothing.\nstory: Nothing happens.\n${text}`, 'drill.yaml');

test('a topic is compacted by its own config, by a step or by the cluster default', () => {
  const plan = planWith(`cluster: { configs: { log.cleanup.policy: compact } }
topics:
  inherited: { partitions: 1 }
  plain: { configs: { cleanup.policy: delete } }
  both: { configs: { cleanup.policy: 'delete,compact' } }
  changed: { configs: { cleanup.policy: delete } }
steps:
  - config: { topic: changed, set: { cleanup.policy: compact } }
`);
  expect(listCompactedTopics(plan)).toEqual(['inherited', 'both', 'changed']);
});

test('records that compaction or retention removed do not count as lost or as violations, but a key’s missing latest record does', async () => {
  const plan = planWith(`topics:
  orders: { partitions: 1, configs: { cleanup.policy: compact, segment.ms: 1000, min.cleanable.dirty.ratio: 0.01 } }
producers: { shop: { topic: orders, rate: 20, preset: kafka-defaults, keys: 3 } }
steps:
  - wait: 1s
`);
  const cluster = new SimulatedCluster(1, 1, { ...singleBrokerSettings, 'log.cleaner.backoff.ms': '500' });
  await cluster.startAll();
  const configs = Object.entries(plan.topics[0]?.configs ?? {}).map(([name, value]) => ({ name, value }));
  const topics = [{ name: 'orders', numPartitions: 1, replicationFactor: 1, configs }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  const { world } = cluster;
  const runtime = world.runtimeFor(50);
  const bootstrap = [{ host: 'node-1', port: clientPortOf(1) }];
  const environment: Pick<DrillEnvironment, 'runtime' | 'bootstrap' | 'prefix'> = { runtime, bootstrap, prefix: '' };
  const clients = new DrillClients(plan, environment as DrillEnvironment, 1, 0);
  await world.settle(clients.startProducer('shop'));
  await world.runFor(5000);
  clients.stopSending();
  await world.settle(clients.closeProducers());
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'read-back' });
  const [log = expect.fail('there is no log')] = await world.settle(
    readFinalLogs(client, runtime.clock, ['orders'], world.nowMs + 5000, listCompactedTopics(plan)),
  );
  const violationsOf = (changes: Partial<FinalLog>) => {
    const logs = [{ ...log, ...changes }];
    const evidence: Partial<DrillVerdictInput> = { plan, clients, logs, prefix: '', events: [], deltas: [] };
    return findGuaranteeViolations(evidence as DrillVerdictInput).messages;
  };
  expect(log.records.length).toBeLessThan(log.highWatermark);
  expect(violationsOf({})).toEqual([]);
  expect(violationsOf({ records: log.records.slice(0, -1) })).toEqual([expect.stringContaining('latest-of-key-lost')]);
  // With cleanup.policy=compact,delete, retention may also remove the latest record of a key.
  expect(violationsOf({ records: [], logStartOffset: log.highWatermark })).toEqual([]);

  const lostCountsOf = (records: FinalLog['records'], changes: Partial<FinalLog> = {}) => {
    const { measures, ledgers } = computeVerdict({
      plan,
      clients,
      logs: [{ ...log, ...changes, records }],
      prefix: '',
      originMs: 0,
      failure: null,
      steps: [],
      samples: [],
      events: [],
      deltas: [],
      predictions: [],
      incident: null,
      timeoutsMs: undefined,
    });
    return [measures['lost'], ledgers?.[0]?.lostAcknowledged];
  };
  expect(lostCountsOf(log.records)).toEqual([0, 0]);
  expect(lostCountsOf(log.records.slice(0, -1))).toEqual([1, 1]);
  const expired = { isCompacted: false, logStartOffset: log.highWatermark };
  expect(lostCountsOf([], expired)).toEqual([0, 0]);
  expect(lostCountsOf([], { ...expired, logStartOffset: log.highWatermark - 1 })).toEqual([1, 1]);
  // Compaction does not explain the loss if another record now has the lost record's offset. That means that the log
  // was truncated.
  const other = { producer: 'other', number: 0, offset: 0, leaderEpoch: 1 };
  expect(lostCountsOf([other, ...log.records])).toEqual([1, 1]);
  clients.history.push({ ...other, type: 'acknowledged', topic: 'orders', partition: 0, atMs: 0, leader: null });
  expect(lostCountsOf(log.records)).toEqual([1, 1]);
});
