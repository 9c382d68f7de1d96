// Tests the fix of _Find what breaks it_ for a weak offsets topic, through the endpoints that its tab requests.

import { expect, onTestFinished, test } from 'vitest';
import { connectToRunningCluster } from '../../../app/cli/running.ts';
import type { ClusterShape } from '../../../main/contract/cluster-shape.ts';
import { writeCaseDrill } from '../../../main/drills/common/explore/case-drill.ts';
import { buildSearchReport } from '../../../main/drills/common/explore/report.ts';
import { writeTopicDrill } from '../../../main/drills/common/explore/topic-drill.ts';
import { prepareSearch } from '../../../main/host/simulation/prepare-search.ts';
import { planFix } from '../../../renderer/features/check/fix-steps.ts';
import { toSearchResult } from '../../../renderer/features/explore/search-result.ts';
import { eventually, longTimeouts, TestCluster } from '../../support/cluster.ts';

/** A search knows its fix before it has tried any sequence of failures. */
async function prepareResult(shape: ClusterShape) {
  const drill = writeTopicDrill(shape, 'payments', { name: 'durable', definition: null });
  const subject = await prepareSearch(drill.source);
  const search = { subject, trials: [], failuresMax: 0, listedCount: 0, omitted: [] };
  return toSearchResult(buildSearchReport(search, null, drill), writeCaseDrill);
}

test('a topic’s fix includes the offsets topic if that is weak too, and leaves nothing to change', async () => {
  const configs = ['--config', 'offsets.topic.replication.factor=2', '--config', 'offsets.topic.num.partitions=3'];
  const cluster = await TestCluster.up('--ephemeral', '--offsets-topic', ...configs, ...longTimeouts);
  onTestFinished(async () => void (await cluster.down()));
  const engine = await connectToRunningCluster(cluster.ready.dataDir);
  onTestFinished(() => engine.close());
  const payments = { topic: 'payments', partitions: 3, replicationFactor: 3, configs: { 'min.insync.replicas': '1' } };
  await engine.request('topic.create', payments);
  await cluster.untilMetadataPropagated();

  const topics = ['payments', '__consumer_offsets'];
  const { shape, fix } = await engine.request('check.planFix', { topics });
  expect((await prepareResult(shape)).fixesOffsetsTopic).toBe(true);
  const move = { request: { kind: 'new', plan: planFix(shape, fix.actions, topics) }, bytesPerSecond: null } as const;
  const { steps, conclusions } = await engine.request('moves.preview', move);
  expect(steps.join(' ')).toContain('3 partitions of __consumer_offsets will be reassigned to 3 replicas.');

  await engine.request('moves.start', { ...move, confirmed: conclusions });
  await eventually('the fix is applied', async () => (await engine.request('jobs.list', {}))[0]?.state === 'done');
  await cluster.untilMetadataPropagated();
  const fixed = await prepareResult(await engine.request('check.shape', {}));
  expect(fixed).toMatchObject({ changes: [], fixesOffsetsTopic: false });
});
