import { describe, expect, test } from 'vitest';
import {
  buildTestBroker,
  buildTestClusterShape,
  buildTestGroup,
  buildTestTopic,
} from '../contract/cluster-shape.test-kit.ts';
import type { ClusterShape, ClusterShapeTopic } from '../contract/cluster-shape.ts';
import type { FixAction } from '../contract/findings.ts';
import { listFindingIds, findingOf, runChecks } from './evidence.test-kit.ts';

const minimum = (value: number) => ({ 'min.insync.replicas': String(value) });
const withTopics = (...topics: ClusterShapeTopic[]): ClusterShape => buildTestClusterShape({ topics });
const voters = (...ids: number[]) => ({ leaderId: 1, voters: ids.map((id) => ({ id, isCaughtUp: true })) });
const inRacks = (racks: string) => [...racks].map((rack, index) => buildTestBroker(index + 1, rack));

function apply(shape: ClusterShape, actions: readonly FixAction[]): ClusterShape {
  const moves = actions.flatMap((action) => (action.kind === 'move-replicas' ? action.moves : []));
  const topics = shape.topics.map(({ name, partitions, explicitSettings }) => {
    const changes = actions.flatMap((each) => (each.kind === 'set-topic-settings' && each.topic === name ? each : []));
    const placement = partitions.map(
      ({ partition, replicas }) =>
        moves.find((move) => move.topic === name && move.partition === partition) ?? { replicas },
    );
    return buildTestTopic(name, placement, { ...explicitSettings, ...changes.at(-1)?.settings });
  });
  return { ...shape, topics };
}

test('a well-configured cluster has no findings, and passes every check', () => {
  const orders = buildTestTopic('orders');
  const report = runChecks(buildTestClusterShape({ topics: [orders], groups: [buildTestGroup('billing', [orders])] }));
  expect(report).toMatchObject({ findings: [], notChecked: [] });
  expect(report.passed).toHaveLength(17);
});

describe('the single replica check', () => {
  test('reports all single-replica topics and their groups in exactly one finding', () => {
    const [audit, logs] = [buildTestTopic('audit', [[2], [2], [3]]), buildTestTopic('logs', [[2]])];
    const shape = buildTestClusterShape({ topics: [audit, logs], groups: [buildTestGroup('archiver', [audit])] });
    expect(listFindingIds(shape)).toEqual(['single-replica']);
    expect(findingOf(shape, 'single-replica')).toMatchObject({
      title: '2 topics have only one replica',
      affected: { topics: ['audit', 'logs'], groups: ['archiver'], brokers: [2, 3] },
      details: [
        'audit, partitions 0–1: only on broker 2',
        'audit, partition 2: only on broker 3',
        'logs: only on broker 2',
      ],
      outage: { brokers: [2], rack: null },
    });
  });

  test('reports nothing on a cluster with one broker', () => {
    const topics = [
      buildTestTopic('__consumer_offsets', [[1]], { 'cleanup.policy': 'compact' }),
      buildTestTopic('audit', [[1]]),
    ];
    expect(
      listFindingIds(buildTestClusterShape({ brokers: [buildTestBroker(1, 'a')], quorum: voters(1), topics })),
    ).toEqual([]);
  });

  test('warns about a default replication factor of 1 only if topics are created automatically', () => {
    const withDefaults = (autoCreate: string) => {
      const settings = { 'default.replication.factor': '1', 'auto.create.topics.enable': autoCreate };
      return buildTestClusterShape({ brokers: inRacks('abc').map((broker) => ({ ...broker, settings })) });
    };
    expect(listFindingIds(withDefaults('true'))).toEqual(['single-replica:defaults']);
    expect(listFindingIds(withDefaults('false'))).toEqual([]);
  });
});

test.each([
  [[1, 2, 3], 3, ['restart-stops-writes']],
  [[1, 2], 2, ['restart-stops-writes']],
  [[1, 2], 3, ['restart-stops-writes']],
  [[1, 2, 3], 2, []],
  [[1, 2, 3], 1, ['single-copy-acks']],
])('replicas %j with min.insync.replicas=%i give the findings %j', (replicas, value, ids) => {
  expect(listFindingIds(withTopics(buildTestTopic('orders', [replicas], minimum(value))))).toEqual(ids);
});

test('reports unclean leader election as critical with min.insync.replicas=1, but reports nothing with min.insync.replicas=2', () => {
  const unclean = (value: number) =>
    withTopics(buildTestTopic('orders', undefined, { ...minimum(value), 'unclean.leader.election.enable': 'true' }));
  expect(runChecks(unclean(1)).findings).toMatchObject([{ id: 'single-copy-acks:unclean', level: 'critical' }]);
  expect(listFindingIds(unclean(2))).toEqual([]);
});

describe('the internal topic check', () => {
  test('a single-replica partition of __consumer_offsets affects only the groups stored in that partition', () => {
    const offsets = buildTestTopic('__consumer_offsets', [[1, 2, 3], [2], [3, 1, 2]], { 'cleanup.policy': 'compact' });
    const groups = ['a', 'b', 'c'].map((groupId) => buildTestGroup(groupId, []));
    expect(runChecks(buildTestClusterShape({ topics: [offsets], groups })).findings).toMatchObject([
      { id: 'weak-internal-topic:__consumer_offsets', affected: { groups: ['a'] } },
    ]);
  });

  test('ignores offsets.topic.replication.factor=1 if __consumer_offsets already exists with three replicas, and reports it if the topic is missing', () => {
    const settings = { 'offsets.topic.replication.factor': '1' };
    const shape = buildTestClusterShape({ brokers: inRacks('abc').map((broker) => ({ ...broker, settings })) });
    expect(listFindingIds(shape)).toEqual([]);
    expect(listFindingIds({ ...shape, topics: [] })).toEqual(['weak-internal-topic:defaults']);
  });
});

describe('brokers that are not safe to stop', () => {
  const withIsr = (inSyncReplicas: number[]) =>
    withTopics(buildTestTopic('orders', [{ replicas: [1, 2, 3], inSyncReplicas }]));

  test.each([
    [[1, 2], 'unsafe-to-stop:at-minimum', [1, 2]],
    [[1], 'unsafe-to-stop:below-minimum', [1, 2, 3]],
    [[], 'unsafe-to-stop:offline:no-candidate', [1, 2, 3]],
  ])('with three replicas and the ISR %j, the check reports %s for brokers %j', (inSyncReplicas, id, brokers) => {
    expect(runChecks(withIsr(inSyncReplicas)).findings).toMatchObject([{ id, affected: { brokers } }]);
  });

  test('an offline partition needs an unclean election only if no replica is eligible', () => {
    const adviceFor = (eligibleLeaderReplicas: number[]) => {
      const topic = buildTestTopic('orders', [{ replicas: [1, 2, 3], inSyncReplicas: [], eligibleLeaderReplicas }]);
      return JSON.stringify(runChecks(withTopics(topic)).findings);
    };
    expect(adviceFor([])).toContain('Only an unclean election helps');
    expect(adviceFor([1])).toContain('"unsafe-to-stop:offline"');
    expect(adviceFor([1])).not.toContain('unclean');
  });

  test('a broker that is still receiving its replica in a reassignment counts as safe to stop', () => {
    const moving = (inSyncReplicas: number[]) => {
      const partition = { replicas: [1, 2, 3, 4], inSyncReplicas, move: { adding: [4], removing: [3] } };
      return buildTestClusterShape({ brokers: inRacks('abcc'), topics: [buildTestTopic('orders', [partition])] });
    };
    expect(listFindingIds(moving([1, 2, 3]))).toEqual([]);
    expect(findingOf(moving([1]), 'unsafe-to-stop:below-minimum').affected.brokers).toEqual([1, 2, 3]);
  });
});

describe('racks', () => {
  const onRacks = (replicas: number[]) =>
    buildTestClusterShape({ brokers: inRacks('abcaab'), topics: [buildTestTopic('orders', [replicas])] });

  test.each([
    [[1, 4, 5], ['rack-loss:offline:a']],
    [[1, 4, 2], ['rack-loss:writes:a']],
    [[1, 4, 2, 6], []],
  ])('a partition with replicas on brokers %j is reported with these rack problems: %j', (replicas, ids) => {
    expect(listFindingIds(onRacks(replicas))).toEqual(ids);
  });

  test('a broker without a rack is reported only if other brokers have a rack', () => {
    const brokers = (rack: string | null) => [
      buildTestBroker(1, rack),
      buildTestBroker(2, null),
      buildTestBroker(3, null),
    ];
    expect(listFindingIds(buildTestClusterShape({ brokers: brokers('a') }))).toEqual(['rack-loss:no-rack']);
    expect(listFindingIds(buildTestClusterShape({ brokers: brokers(null) }))).toEqual([]);
  });

  test('a cluster whose brokers are all in one rack gets a single finding', () => {
    expect(listFindingIds(buildTestClusterShape({ brokers: inRacks('aaa') }))).toEqual(['rack-loss:single-rack']);
  });
});

describe('the quorum', () => {
  const behind = { leaderId: 1, voters: [1, 2, 3].map((id) => ({ id, isCaughtUp: id !== 3 })) };

  test.each([
    ['two voters', voters(1, 2), ['fragile-quorum:node']],
    ['a voter that is behind', behind, ['fragile-quorum:node']],
    ['half of the voters in one rack', voters(1, 2, 3, 4), ['fragile-quorum:rack:a']],
    ['two of five voters in one rack', voters(1, 2, 3, 4, 5), []],
  ])('checks whether a quorum with %s survives the loss of one node or rack', (_, quorum, ids) => {
    expect(listFindingIds(buildTestClusterShape({ brokers: inRacks('abcab'), quorum }))).toEqual(ids);
  });

  test('dedicated controllers have unknown racks, so the quorum check is inconclusive', () => {
    const { findings, notChecked, passed } = runChecks(buildTestClusterShape({ quorum: voters(101, 102, 103) }));
    expect(findings).toEqual([]);
    expect(notChecked).toMatchObject([{ id: 'controller-racks' }]);
    expect(passed).not.toContain('fragile-quorum');
  });
});

describe('fixes', () => {
  const weak = [
    buildTestTopic('single', [[1], [2]]),
    buildTestTopic('tight', [[1, 2, 3]], minimum(3)),
    buildTestTopic('pair', [[1, 2]]),
    buildTestTopic('lax', [[1, 4, 2]], { ...minimum(1), 'unclean.leader.election.enable': 'true' }),
    buildTestTopic('huddled', [[1, 4, 2]]),
  ];

  test.each(['abca', 'abba'])(
    'applying every suggested change resolves all replication problems (broker racks: %s)',
    (racks) => {
      // Use dedicated controllers, so that the result contains no findings about the quorum.
      const shape = buildTestClusterShape({ brokers: inRacks(racks), quorum: voters(101, 102, 103), topics: weak });
      const actions = runChecks(shape).findings.flatMap(({ fix }) => fix.actions);
      expect(listFindingIds(shape).length).toBeGreaterThanOrEqual(4);
      expect(listFindingIds(apply(shape, actions)).filter((id) => id !== 'leader-skew')).toEqual([]);
    },
  );

  test('the suggested commands for a single-replica topic finish adding replicas before raising min.insync.replicas', () => {
    const { commands } = findingOf(withTopics(buildTestTopic('audit', [[2]], minimum(1))), 'single-replica').fix;
    expect(commands.flatMap((command) => command.split(' &&\n'))).toEqual([
      'reassignment=$(mktemp)',
      `echo '{"version":1,"partitions":[{"topic":"audit","partition":0,"replicas":[2,1,3]}]}' > "$reassignment"`,
      expect.stringMatching(/^kafka-reassign-partitions.sh .* --execute$/),
      expect.stringMatching(/^while kafka-reassign-partitions.sh .* --verify/),
      expect.stringContaining(`grep -c 'is complete')" -eq 1 ]`),
      'kafka-configs.sh --bootstrap-server "$BOOTSTRAP" --alter --topic audit --add-config min.insync.replicas=2',
    ]);
  });

  test.each([
    { racks: 'abc', replicas: [2], configured: 2, steps: ['1', 'move-replicas', '2'] },
    { racks: 'abc', replicas: [1, 2], configured: 3, steps: ['2', 'move-replicas'] },
    { racks: 'ab', replicas: [2], configured: 2, steps: ['1', 'move-replicas'] },
    { racks: 'abc', replicas: [1, 2], configured: 2, steps: ['move-replicas'] },
  ])(
    'adding replicas to $replicas with min.insync.replicas=$configured does not block writes (broker racks: $racks)',
    ({ racks, replicas, configured, steps }) => {
      const topics = [buildTestTopic('audit', [replicas], minimum(configured))];
      const shape = buildTestClusterShape({ brokers: inRacks(racks), topics });
      const { actions, text } = findingOf(shape, replicas.length === 1 ? 'single-replica' : 'restart-stops-writes').fix;
      expect(
        actions.map((each) => (each.kind === 'set-topic-settings' ? each.settings['min.insync.replicas'] : each.kind)),
      ).toEqual(steps);
      expect(text.includes('In another order')).toBe(configured > replicas.length);
    },
  );

  test('the check does not suggest lowering min.insync.replicas to 1 on a cluster with two brokers', () => {
    const offsets = buildTestTopic('__consumer_offsets', [[1, 2]], { 'cleanup.policy': 'compact' });
    const shape = buildTestClusterShape({ brokers: inRacks('ab'), topics: [offsets] });
    expect(findingOf(shape, 'weak-internal-topic:__consumer_offsets').fix).toMatchObject({
      text: expect.stringContaining('Add a third broker'),
      actions: [],
    });
  });
});

test('sorts the findings by severity level, and then by the priority of their check', () => {
  const topics = [
    buildTestTopic('lax', undefined, minimum(1)),
    buildTestTopic('tight', undefined, minimum(3)),
    buildTestTopic('_schemas'),
    buildTestTopic('single', [[1]]),
  ];
  const ids = ['single-replica', 'state-topic-cleanup:policy', 'restart-stops-writes', 'single-copy-acks'];
  expect(listFindingIds(withTopics(...topics))).toEqual(ids);
});
