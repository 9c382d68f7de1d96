import { describe, expect, it } from 'vitest';
import { brokerShape, clusterShape, groupShape, topicShape } from '../../contract/cluster-shape.test-kit.ts';
import type { ClusterShape } from '../../contract/cluster-shape.ts';
import type { HealthCheckReport, Finding } from '../../contract/findings.ts';
import type { OutageObservation } from '../../rehearsal/outage/outage-observer.ts';
import { buildComparisonRows, describeProductionRelevance } from '../../rehearsal/timeline/rehearsal-words.ts';
import { compareOutcomes } from './compare-outcomes.ts';
import { planRehearsal } from './plan-rehearsal.ts';
import { planRehearsalLoad } from './rehearsal-drill.ts';

const orders = topicShape('orders', [[2]]);
const weakShape = clusterShape({ topics: [orders, topicShape('sound')], groups: [groupShape('billing', [orders])] });
const singleReplica: Finding = {
  id: 'single-replica',
  check: 'single-replica',
  level: 'critical',
  title: '1 topic has only one replica',
  consequence: '',
  affected: { topics: ['orders'], partitions: ['orders-0'], groups: ['billing'], brokers: [2] },
  details: [],
  outage: { brokers: [2], rack: null },
  fix: {
    text: 'Add replicas.',
    commands: [],
    actions: [{ kind: 'move-replicas', moves: [{ topic: 'orders', partition: 0, replicas: [2, 1, 3] }] }],
  },
};
const withoutBroker2 = { without: ['broker:2'] };
const nothingFails: OutageObservation = {
  isQuorumLost: false,
  unreadable: new Map(),
  unwritable: new Map(),
  cannotCommit: new Map(),
};

function reportOf(shape: ClusterShape, ...findings: Finding[]): HealthCheckReport {
  return { shape, findings, notChecked: [], passed: [] };
}

describe('planRehearsal', () => {
  it('stops the brokers that the finding names, and sends test traffic to the finding’s topics first', () => {
    const plan = planRehearsal(reportOf(weakShape, singleReplica), { findingId: 'single-replica' }, false);
    expect(plan).toMatchObject({ stoppedIds: [2], downIds: [], availableFixes: ['Add replicas.'] });
    expect(plan.prediction).toMatchObject({ offline: ['orders-0'], groupsStopped: ['billing'] });
    const { producers, groups } = planRehearsalLoad(plan);
    expect(producers.map(({ topic }) => topic)).toEqual(['orders', 'sound']);
    expect(groups).toMatchObject([{ name: 'billing', topic: 'orders' }]);
  });

  it('for a user-chosen outage, applies the fixes that are suggested for the affected topics', () => {
    const plan = planRehearsal(reportOf(weakShape, singleReplica), withoutBroker2, true);
    expect(plan.clone.topics.find(({ name }) => name === 'orders')?.replicaAssignment).toEqual([[2, 1, 3]]);
    expect(plan.prediction).toMatchObject({ offline: [], writesRefused: [], groupsStopped: [] });
    expect(plan.appliedFixes).toEqual(['Add replicas.']);
  });

  it('throws for an unknown finding or rack, a finding that cannot be rehearsed, or a missing fix', () => {
    const report = reportOf(weakShape, { ...singleReplica, id: 'disk', outage: null });
    expect(() => planRehearsal(report, { findingId: 'disk' }, false)).toThrow('cannot be rehearsed');
    expect(() => planRehearsal(report, { findingId: 'other' }, false)).toThrow('no finding "other"');
    expect(() => planRehearsal(report, { without: ['rack:z'] }, false)).toThrow('no rack:z');
    expect(() => planRehearsal(report, withoutBroker2, true)).toThrow('no suggested fix');
  });

  it('reproduces the source’s stopped brokers, lagging replicas and current leaders in the clone', () => {
    const shape = clusterShape({
      brokers: [brokerShape(1, 'a'), brokerShape(2, 'b'), brokerShape(3, 'c'), brokerShape(4, 'c', { isFenced: true })],
      topics: [topicShape('orders', [{ replicas: [1, 4, 3, 2], inSyncReplicas: [2, 3] }])],
    });
    const plan = planRehearsal(reportOf(shape), { without: ['rack:c'] }, false);
    expect(plan.clone.topics.find(({ name }) => name === 'orders')?.replicaAssignment).toEqual([[2, 6, 4, 3]]);
    expect(plan).toMatchObject({ downIds: [4, 6], stoppedIds: [3] });
  });

  it('gives the clone an extra controller when the original cluster’s quorum is unknown', () => {
    const plan = planRehearsal(reportOf({ ...weakShape, quorum: null }), { without: ['broker:1', 'broker:2'] }, false);
    expect(plan.clone.brokers.filter(({ isVoter }) => isVoter).map(({ id }) => id)).toEqual([4]);
  });

  it('limits the prediction to the cloned topics and their groups when a cluster is too large to clone fully', () => {
    const topics = Array.from({ length: 1000 }, (_, index) => topicShape(`topic-${index}`, [[2]]));
    const groups = topics.map((topic) => groupShape(`reads-${topic.name}`, [topic]));
    const plan = planRehearsal(reportOf(clusterShape({ topics, groups })), withoutBroker2, false);
    const cloned = plan.clone.topics.filter(({ name }) => name.startsWith('topic-'));
    expect(cloned.length).toBeLessThan(1000);
    expect(plan.prediction.offline).toEqual(cloned.map(({ name }) => `${name}-0`));
    expect(plan.prediction.groupsStopped).toEqual(cloned.map(({ name }) => `reads-${name}`));
  });
});

describe('compareOutcomes', () => {
  const plan = planRehearsal(reportOf(weakShape), withoutBroker2, false);

  it('counts a group as stopped when it consumes an offline partition', () => {
    const unreadable = new Map([['orders-0', 'LEADER_NOT_AVAILABLE']]);
    const result = compareOutcomes(plan, { ...nothingFails, unreadable });
    expect(result.observed).toEqual(result.predicted);
    expect(result.differences).toEqual([]);
  });

  it('reports both failures that were only predicted and failures that were only observed', () => {
    const unwritable = new Map([['sound-1', 'NOT_ENOUGH_REPLICAS']]);
    const result = compareOutcomes(plan, { ...nothingFails, unwritable, isQuorumLost: true });
    expect(buildComparisonRows(result).map(({ differences }) => differences)).toEqual([
      ['Predicted but not observed: orders-0'],
      ['Observed but not predicted: sound-1'],
      ['Predicted but not observed: billing'],
      ['Observed but not predicted: the loss of the quorum'],
    ]);
  });

  it('warns that the result may not apply to a source whose topic settings could not be read', () => {
    const unread = {
      ...topicShape('orders'),
      explicitSettings: null,
      effectiveSettings: null,
      minInSyncReplicas: null,
    };
    const unreadPlan = planRehearsal(reportOf(clusterShape({ topics: [unread] })), withoutBroker2, false);
    expect(describeProductionRelevance(compareOutcomes(unreadPlan, nothingFails))).toContain('may not carry over');
    expect(describeProductionRelevance(compareOutcomes(plan, nothingFails))).toContain('The outcomes carry over');
  });

  it('reports no observed outcome if the run ended before the measurement', () => {
    const rows = buildComparisonRows(compareOutcomes(plan, null));
    expect(new Set(rows.map(({ observed }) => observed))).toEqual(new Set(['not measured']));
  });
});
