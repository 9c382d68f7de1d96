// Plans an outage rehearsal: it chooses the topics to clone and the brokers to stop on the clone, and predicts the
// outcome. The module does no I/O.

import type { OutageTarget } from '../../contract/outage-views.ts';
import { listNodes } from '../../core/nodes.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { CloneDifference, ClonePlan } from '../../contract/clone-views.ts';
import type { ClusterShape, ClusterShapeGroup } from '../../contract/cluster-shape.ts';
import type { CheckReport, CheckFinding } from '../../contract/findings.ts';
import { toClusterBeforeOutage } from '../../cluster/common/predictions/from-shape.ts';
import type { GroupBeforeOutage } from '../../cluster/common/predictions/outage-cluster.ts';
import {
  findNodesInOutageTarget,
  formatOutageTarget,
  parseOutageTarget,
} from '../../cluster/common/predictions/outage-targets.ts';
import { predictOutage, type OutagePrediction } from '../../cluster/common/predictions/predict-outage.ts';
import type { UnreproducedElections } from '../../contract/rehearsal-result.ts';
import { explainWhyRehearsalUnavailable, type OutageToRehearse } from '../../contract/rehearsal-views.ts';
import { partitionName } from '../../core/ids.ts';
import { offsetsTopic } from '../../core/partitions/internal-topics.ts';
import { planClone } from '../../project/clone/plan-clone.ts';
import { applyFixActions, isFixApplicable } from './apply-fix.ts';
import { findUnreproducibleElections, planInitialStateForClone } from './reproduce-state.ts';

export type OutageRehearsalPlan = {
  readonly without: readonly string[];
  readonly clone: ClonePlan;
  /**
   * The nodes to stop in the cloned cluster before the outage begins. They reproduce the nodes that are already down
   * and the replicas that are already out of sync in the original cluster.
   */
  readonly downIds: readonly number[];
  /** The nodes to stop in the local copy of the cluster to simulate the outage. */
  readonly stoppedIds: readonly number[];
  /** The groups to test. Each group's partitions are limited to those that exist in the local copy of the cluster. */
  readonly groups: readonly GroupBeforeOutage[];
  /**
   * The predicted effect of the outage on the source cluster, assuming that `appliedFixes` are in place. The prediction
   * covers only the cloned partitions and the groups in `groups`.
   */
  readonly prediction: OutagePrediction;
  /** The source's elections that the clone cannot reproduce, including those of partitions that were not cloned. */
  readonly unreproduced: UnreproducedElections;
  /**
   * The topics that the test prefers to produce to. If the rehearsal is based on a finding that names
   * topics, these are the finding's topics. Otherwise they are the topics that the outage is expected to affect.
   */
  readonly affectedTopics: readonly string[];
  readonly appliedFixes: readonly string[];
  readonly availableFixes: readonly string[];
  readonly notes: readonly CloneDifference[];
};

/** Size limits for the local copy of the cluster on which an outage is tested. They keep the test short on a laptop. */
const replicasMax = 600;
const groupsMax = 64;
const nodesMax = 24;

/**
 * Plans an outage test on a local clone of the cluster. `subject` lists the brokers and racks to stop, or gives the id
 * of a finding that names them.
 *
 * Throws ClusterError if the outage cannot be tested, for example because a broker does not exist. Also throws if
 * `appliesFix` is set but the report suggests no applicable fix.
 */
export function planOutageRehearsal(
  report: CheckReport,
  subject: OutageToRehearse,
  appliesFix: boolean,
): OutageRehearsalPlan {
  if (report.shape.isQuorumUnreachable === true) {
    const message = 'the cluster has no active controller, so its metadata may be outdated and cannot be rehearsed';
    throw new ClusterError('NOT_REHEARSABLE', message, 'restore the quorum first');
  }
  if (
    report.shape.topics.some(
      ({ replicationRule }) => replicationRule === 'majority' || replicationRule === 'unreported',
    )
  ) {
    const message = 'this service does not replicate as Apache Kafka does, so a rehearsal would not show how it fails';
    throw new ClusterError('NOT_REHEARSABLE', message);
  }
  const finding = 'findingId' in subject ? requireRehearsable(report, subject.findingId) : null;
  const texts = 'without' in subject ? subject.without : outageOf(finding);
  const targets = [...new Set(texts)].map((text) => requireTarget(report.shape, text));
  const harmed = listHarmedTopics(predictOutage(toClusterBeforeOutage(report.shape), targets));
  const affectedTopics = finding === null || finding.affected.topics.length === 0 ? harmed : finding.affected.topics;
  const fixes = (finding === null ? findRelatedFindings(report, harmed) : [finding]).filter(isFixApplicable);
  if (appliesFix && fixes.length === 0) {
    throw new ClusterError('NO_FIX', 'no suggested fix can be applied to the clone', finding?.fix.text ?? null);
  }
  const actions = appliesFix ? fixes.flatMap(({ fix }) => fix.actions) : [];
  const diskless = report.shape.topics.filter(({ replicationRule }) => replicationRule === 'diskless');
  const classic = report.shape.topics.filter(({ replicationRule }) => replicationRule !== 'diskless');
  const source = applyFixActions({ ...report.shape, topics: classic }, actions);
  const sourcePrediction = predictOutage(toClusterBeforeOutage(source), targets);
  const unreproduced = {
    partitions: findUnreproducibleElections(source, targets),
    unclean: sourcePrediction.uncleanElections,
  };
  const state = planInitialStateForClone(source);
  const brokerIds = targets.flatMap((target) => (target.kind === 'broker' ? [target.id] : []));
  const clone = planFittingClone(state.shape, [...brokerIds, ...state.downIds], affectedTopics);
  const isStopped = ({ id }: { readonly id: number }) =>
    !state.downIds.includes(id) && sourcePrediction.stoppedBrokers.includes(id);
  const cloned = limitToClone(source, clone);
  const groups = chooseGroups(cloned, targets, new Set(unreproduced.partitions));
  const tested = toClusterBeforeOutage({ ...cloned, groups });
  const fixTexts = [...new Set(fixes.map(({ fix }) => fix.text))];
  const untested = source.groups.filter((group) => !groups.includes(group)).map(({ groupId }) => groupId);
  const leftOut = (text: string, subjects: readonly string[]): CloneDifference[] =>
    subjects.length === 0 ? [] : [{ kind: 'left-out', text, subjects }];
  return {
    without: targets.map(formatOutageTarget),
    clone,
    downIds: state.downIds,
    stoppedIds: listNodes(clone)
      .filter(isStopped)
      .map(({ id }) => id),
    groups: tested.groups,
    prediction: predictOutage(tested, targets),
    unreproduced,
    affectedTopics,
    appliedFixes: appliesFix ? fixTexts : [],
    availableFixes: appliesFix ? [] : fixTexts,
    notes: [
      ...state.notes,
      ...clone.notes,
      ...leftOut(
        'Diskless topics',
        diskless.map(({ name }) => name),
      ),
      ...leftOut('Groups that were not tested', untested),
    ],
  };
}

function requireRehearsable({ findings }: CheckReport, findingId: string): CheckFinding {
  const finding = findings.find(({ id }) => id === findingId);
  if (finding === undefined) {
    const ids = findings.filter((each) => explainWhyRehearsalUnavailable(each) === null).map(({ id }) => id);
    const advice = ids.length === 0 ? null : `these findings can be rehearsed: ${ids.join(', ')}`;
    throw new ClusterError('UNKNOWN_FINDING', `the cluster has no finding "${findingId}"`, advice);
  }
  const reason = explainWhyRehearsalUnavailable(finding);
  if (reason !== null) throw new ClusterError('NOT_REHEARSABLE', reason);
  return finding;
}

function outageOf(finding: CheckFinding | null): string[] {
  const { rack = null, brokers = [] } = finding?.outage ?? {};
  return rack === null ? brokers.map((id) => `broker:${id}`) : [`rack:${rack}`];
}

function requireTarget({ brokers, quorum }: ClusterShape, text: string): OutageTarget {
  const target = parseOutageTarget(text);
  const isKnown =
    target?.kind === 'broker'
      ? [...brokers, ...(quorum?.voters ?? [])].some(({ id }) => id === target.id)
      : target !== null && findNodesInOutageTarget({ brokers, voters: quorum?.voters ?? null }, target).length > 0;
  if (target !== null && isKnown) return target;
  throw new ClusterError('UNKNOWN_TARGET', `the cluster has no ${text}`, 'name a broker:ID or a rack:NAME');
}

function listHarmedTopics({ offline, writesRefused }: OutagePrediction): string[] {
  return [...new Set([...offline, ...writesRefused].map((name) => name.slice(0, name.lastIndexOf('-'))))];
}

/**
 * Returns the check findings that concern any of the given topics and can be demonstrated by stopping brokers.
 */
function findRelatedFindings({ findings }: CheckReport, topics: readonly string[]): CheckFinding[] {
  const harmed = new Set(topics);
  return findings.filter(({ outage, affected }) => outage !== null && affected.topics.some((name) => harmed.has(name)));
}

/**
 * Plans the clone on which an outage is tested. If all user topics fit within `replicasMax`, the clone includes them
 * all, so that the test can also reveal unexpected failures. Otherwise it includes only the user topics in `affected`,
 * or all user topics if `affected` names none. If the chosen topics exceed `replicasMax`, only a sample is cloned.
 */
function planFittingClone(shape: ClusterShape, keptBrokerIds: readonly number[], affected: readonly string[]) {
  const replicas = shape.topics
    .flatMap(({ isInternal, partitions }) => (isInternal ? [] : partitions))
    .reduce((sum, partition) => sum + partition.replicas.length, 0);
  const wanted = new Set(affected);
  const includesAll =
    replicas <= replicasMax || !shape.topics.some((each) => !each.isInternal && wanted.has(each.name));
  // Do not copy the consumer groups. The outage test runs its own consumers, so it needs no committed offsets.
  const clone = planClone(
    { ...shape, groups: [] },
    { includesTopic: (name) => includesAll || wanted.has(name), replicasMax, keptBrokerIds },
  );
  const nodeCount = listNodes(clone).length;
  if (nodeCount <= nodesMax) return clone;
  const message = `this rehearsal needs ${nodeCount} ${clone.controllers === undefined ? 'brokers' : 'nodes'}, and at most ${nodesMax} fit on one machine`;
  throw new ClusterError('CLONE_TOO_LARGE', message, 'name fewer brokers, or name their rack');
}

/**
 * Returns `shape` without the topics and partitions that were not cloned. The remaining partitions keep their leaders
 * and ISRs.
 */
function limitToClone(shape: ClusterShape, clone: ClonePlan): ClusterShape {
  const counts = new Map(clone.topics.map(({ name, replicaAssignment }) => [name, replicaAssignment.length]));
  const topics = shape.topics
    .filter(({ name }) => counts.has(name))
    .map((topic) => ({ ...topic, partitions: topic.partitions.slice(0, counts.get(topic.name)) }));
  return { ...shape, topics };
}

/**
 * Chooses up to `groupsMax` groups to test during an outage. The sample covers each way in which groups are expected to
 * fail, such as losing their coordinator. Share groups are left out, and so are groups whose coordinator's partition
 * is in `unreproduced`.
 */
function chooseGroups(
  shape: ClusterShape,
  targets: readonly OutageTarget[],
  unreproduced: ReadonlySet<string>,
): ClusterShapeGroup[] {
  if (!shape.topics.some(({ name }) => name === offsetsTopic)) return [];
  const { groupCauses } = predictOutage(toClusterBeforeOutage(shape), targets);
  const causes = new Map(groupCauses.map(({ groupId, cause }) => [groupId, cause]));
  const candidates = shape.groups.filter(
    ({ type, coordinatorPartition }) =>
      type !== 'share' && !unreproduced.has(partitionName(offsetsTopic, coordinatorPartition ?? -1)),
  );
  return [...Map.groupBy(candidates, ({ groupId }) => causes.get(groupId)).values()]
    .flatMap((groups) => groups.map((group, rank) => ({ group, rank })))
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, groupsMax)
    .map(({ group }) => group);
}
