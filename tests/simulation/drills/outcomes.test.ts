// Tests consumers that differ from their group or end with an exception, and brokers with several log directories.

import { expect, test } from 'vitest';
import { suggestClientChanges } from '../../../main/drills/common/what-if/suggest-client-changes.ts';
import { drawDrill } from '../../../main/drills/diagram/draw-drill.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { explainTemporaryCluster } from '../../../main/drills/user-cluster/fresh-cluster.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { describeEpisodes } from '../../../main/results/episodes/episode-words.ts';
import { listHarms } from '../../../main/results/timeline/rank-harms.ts';
import { compareOutcome, outcomeNames } from '../../campaigns/witness/outcomes.ts';

const plan = (steps: string, { brokers = 1, cluster = '', topic = '', group = '' } = {}) =>
  planDrill(
    `name: case
title: Case
cluster: { brokers: ${brokers}, ${cluster} }
topics: { orders: { partitions: 2, ${topic} }, mails: { partitions: 3 } }
producers: { shop: { topic: orders, rate: 10 } }
groups: { billing: { topic: orders, ${group} } }
steps: [${steps}]`,
    'case.yaml',
  );

async function simulate(...drill: Parameters<typeof plan>) {
  const run = await simulateDrill({ plan: plan(...drill), seed: 1 });
  if (run.verdict?.passed !== true) throw new Error(run.verdict?.summary);
  return { ...run.verdict, run };
}

test.each(outcomeNames)('%s has the outcome that Java’s clients had on Apache Kafka', async (name) => {
  expect(await compareOutcome(name, 1)).toEqual([]);
});

test('the repeats after a takeover by the same instance id are not blamed on a rebalance', async () => {
  const { causes } = await simulate('wait: 3s, addMember: { of: billing, instanceId: pod-1 }, wait: 2s', {
    group: 'settings: { group.instance.id: pod, auto.commit.interval.ms: 2000 }',
  });
  expect(causes?.['deliveredAgain.billing']).toMatch(/^A consumer with the same instance id took over/);
});

test('a member keeps its topic when it restarts, and leads the group without counting in its figures', async () => {
  const steps = 'addMember: { of: billing, topic: mails }, wait: 2s, restartMembers: billing, wait: 1s';
  const { measures, observations, run } = await simulate(steps);
  const last = (client: string) => run.marks.findLast((each) => each.client === client && each.kind === 'assigned');
  expect(last('billing-3')?.text).toMatch(/partitions 0, 1$/);
  expect(last('billing-4')?.text).toMatch(/partitions 0, 1, 2$/);
  expect(measures).toMatchObject({ consumed: measures['acknowledged'], skipped: 0 });
  expect(observations?.join()).not.toContain('had no partition');
});

test('with auto.offset.reset=none, a consumer ends when retention has passed its offset', async () => {
  const { run, ...verdict } = await simulate('wait: 1s, stopMember: billing, wait: 10s, addMember: billing, wait: 1s', {
    cluster: 'configs: { log.retention.check.interval.ms: 500 }',
    topic: 'configs: { retention.ms: 1000, segment.ms: 500 }',
    group: 'settings: { auto.offset.reset: none }',
  });
  expect(verdict.observations).toContain(
    'Consumer billing-2 ended with OffsetOutOfRangeException, because an offset was out of range in orders, and auto.offset.reset is none.',
  );
  expect(verdict.causes?.['skipped.billing']).toBe('Retention deleted records before the group had read them.');
  expect(suggestClientChanges(run, listHarms(verdict)[0] ?? null)).toMatchObject([
    { change: { patch: { groups: { billing: { settings: { 'auto.offset.reset': 'earliest' } } } } } },
  ]);
});

test('a reset of a group without members does not claim to have stopped it', async () => {
  const reset = 'resetOffsets: { of: billing, to: earliest }';
  const { observations, run } = await simulate(`wait: 1s, stopMember: billing, ${reset}, addMember: billing`);
  expect(`${run.steps[2]?.detail} ${observations?.join()}`).not.toContain('stopped');
});

test('the verdict explains the wait for a follower in a failed directory, and the clean-up restarts its broker', async () => {
  const drill = plan('wait: 1s, diskError: { of: broker 2, path: disk-2 }, wait: 6s', {
    brokers: 3,
    cluster: 'logDirs: 2, configs: { replica.lag.time.max.ms: 3000, offsets.topic.num.partitions: 1 }',
    topic: 'replicas: [[1, 2, 3], [1, 2, 3]]',
  });
  const { verdict, snapshot } = await simulateDrill({ plan: drill, seed: 1 });
  expect(verdict?.causes?.['writesUnavailableMs.shop']).toMatch(/^The follower of orders-\d on broker 2 lost its log/);
  expect(verdict?.observations?.join()).toContain('A log directory of broker 2 failed. The broker kept running');
  expect(verdict?.repairs).toEqual(['end 1 fault', 'restart broker 2']);
  expect(explainTemporaryCluster(drill, snapshot)).toBe('it needs 2 log directories per broker');
});

// With the same timeouts, Java's consumer on Apache Kafka 4.3.1 committed again after 5.3 s.
test('a group commits again while the directory of its coordinator’s follower is still offline', async () => {
  const { measures, causes, unresolvedMs } = await simulate(
    'wait: 1s, diskError: { of: broker 2, path: disk-2 }, wait: 10s',
    {
      brokers: 3,
      cluster: 'logDirs: 2, configs: { replica.lag.time.max.ms: 3000 }',
    },
  );
  expect(causes?.['commitsUnavailableMs.billing']).toMatch(/^The follower of __consumer_offsets-9 on broker 2/);
  expect(measures['commitsUnavailableMs']).toBeLessThan(6000);
  expect(unresolvedMs).toEqual({});
});

test('a rejected static member keeps its name, and the pause of a reset is blamed on the reset', async () => {
  const { run, causes } = await simulate(
    `wait: 1s, addMember: { of: billing, assignor: cooperative-sticky }, wait: 1s, addMember: billing, wait: 2s,
    resetOffsets: { of: billing, to: earliest }, wait: 2s`,
    { group: 'settings: { group.instance.id: pod }' },
  );
  expect([run.steps[1]?.detail, run.steps[3]?.detail]).toEqual(['billing-2', 'billing-3']);
  expect(causes?.['readsUnavailableMs.billing']).toMatch(/^The drill stopped the group to reset its offsets\. Static/);
});

test('a pause names the exception that ended the last consumer, and has only one duration', async () => {
  const verdict = await simulate('wait: 1s, addPartitions: { of: orders, to: 3 }, wait: 8s', {
    group: 'settings: { auto.offset.reset: none, metadata.max.age.ms: 5000 }',
  });
  expect(verdict.causes?.['readsUnavailableMs.billing']).toMatch(
    /^The group had not yet .* After \S+ s, its last consumer, billing-1, ended with NoOffsetForPartitionException/,
  );
  expect(describeEpisodes(verdict.episodes, verdict)[0]?.clients).toMatchObject([
    { text: '“billing” had reads paused until the drill ended.' },
  ]);
});

test.each([
  ['wait: 1s', { cluster: 'configs: { log.dirs: /a }' }, 'set cluster.logDirs'],
  ['addMember: { of: billing, topic: other }', {}, 'there is no topic "other"'],
  ['addMember: { of: billing, instanceId: a b }', {}, 'an instance id must be'],
  ['addMember: { of: billing, assignor: range }', { group: 'protocol: consumer' }, 'the brokers assign the partitions'],
])('rejects %s with %o', (steps, options, message) => {
  expect(() => plan(steps, options)).toThrow(message);
});

test('the diagram names the keys', () => {
  const drill = plan('addMember: { of: billing, topic: mails }', { cluster: 'logDirs: 2', group: 'offsetReset: none' });
  expect(drawDrill(drill).caption).toBe(
    'No offset reset, an added consumer with topic mails, 2 log directories per broker',
  );
});
