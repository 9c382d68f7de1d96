// Judges generated groups with the fetches and commits that a local broker records, and checks every status.

import { ConsumerActivityRecorder } from '../../../main/broker/reporting/consumer-activity-recorder.ts';
import { RefusalRecorder } from '../../../main/broker/reporting/refusal-recorder.ts';
import type { StaleReplicaLookup } from '../../../main/cluster/lag/consumer-evidence.ts';
import { GroupIncidents } from '../../../main/cluster/lag/group-incidents.ts';
import { judgeClients } from '../../../main/cluster/lag/judge-clients.ts';
import { GroupTroubles } from '../../../main/cluster/lag/group-trouble.ts';
import { GroupStatusTracker } from '../../../main/cluster/lag/group-progress.ts';
import type { UnreadRecordLookup } from '../../../main/cluster/lag/partition-progress.ts';
import { buildGroupView } from '../../../main/cluster/live-state/group-view.ts';
import { KnownConsumers } from '../../../main/cluster/live-state/known-consumers.ts';
import type { GroupStatusCause } from '../../../main/contract/views.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { JoiningClients } from './joining-clients.ts';
import { LocalGroup, type Brokers } from './local-consumers.ts';
import { findLocalViolations, isUncheckedLocally, type LocalSample } from './witnesses/local-witness.ts';
import { findNextRecord, runMs, Workload } from './workload.ts';

/** The coordinator is healthy, so only a refusal that no retry can fix may be reported. */
const healthyCluster = {
  ownership: {},
  brokerIds: [1, 2],
  missingIds: [],
  hasController: true,
  partitionsOf: (topic: string) => [
    { topic, partition: 0, leader: 1, inSyncReplicas: [1], replicas: [{ brokerId: 1 }] },
  ],
  likelyTopic: () => null,
  findActiveGroup: () => ({ protocolType: 'consumer' }),
  isEmptyGroup: () => false,
};

export function runLocalSeed(seed: number, onSample?: (sample: LocalSample) => void) {
  const { random } = new SimulatedWorld({ seed }).runtimeFor(100);
  const workload = new Workload(random, { groupCount: 0, healthy: true });
  const logs = new Map(workload.logs.map((log) => [`${log.topic}-${log.partition}`, log]));
  const brokers: Brokers = [new ConsumerActivityRecorder(), new ConsumerActivityRecorder()];
  const consumers = new KnownConsumers();
  const refusals = new RefusalRecorder({
    isAllowed: () => true,
    nowMs: () => workload.nowMs,
    nameOf: (name = '') => name,
    settingOf: () => null,
    closedMsOf: () => null,
    onChange: () => undefined,
  });
  const groups = Array.from({ length: 6 }, (_, index) => {
    const own = workload.logs.filter(({ topic, createdMs }) => topic === workload.topics[index % 3] && createdMs === 0);
    const model = new LocalGroup(`group-${index}`, own, brokers, random);
    const joins = new JoiningClients(model.id, model.clientId, refusals, random);
    return {
      model,
      joins,
      tracker: new GroupStatusTracker(),
      incidents: new GroupIncidents(),
      troubles: new GroupTroubles(),
      wasInterrupted: false,
      offsets: new Map<string, number>(),
      wasDiagnosed: false,
    };
  });
  const rangeOf = (name: string) =>
    ({ start: 0, end: logs.get(name)?.entries.length ?? 0, freshness: 'current' }) as const;
  const lookUp: UnreadRecordLookup = ({ topic, partition, committedOffset }) => {
    const log = logs.get(`${topic}-${partition}`);
    const offset = log === undefined ? 0 : findNextRecord(log, committedOffset ?? 0);
    return offset < (log?.entries.length ?? 0)
      ? { kind: 'record', offset, timestamp: 0, batchMaxTimestamp: 0 }
      : { kind: 'none', untilOffset: offset };
  };
  const violations = new Map<string, string>();
  const causes = new Set<GroupStatusCause>();
  const statements = { all: 0, unchecked: 0 };
  const healthy = { samples: 0, unknown: 0 };
  while (workload.nowMs < runMs) {
    workload.tick();
    const { nowMs } = workload;
    for (const { model } of groups) model.tick(nowMs);
    if (nowMs % 1000 !== 0) continue;
    for (const [index, broker] of brokers.entries())
      consumers.apply(index + 1, broker.takeReport() ?? { runs: [], reads: [], commits: [] });
    for (const { joins } of groups) joins.tick(nowMs);
    const stuckClients = judgeClients(refusals.signals(), healthyCluster, nowMs);
    consumers.attribute(nowMs);
    for (const [index, group] of groups.entries()) {
      const { model, tracker, offsets } = group;
      if (nowMs < model.startMs) continue;
      const report = model.report(nowMs);
      for (const { topic, partition, committedOffset } of report.offsets) {
        const name = `${topic}-${partition}`;
        if (offsets.get(name) !== committedOffset) consumers.applyCommit(model.id, name, committedOffset);
        offsets.set(name, committedOffset);
      }
      const listed = buildGroupView(report, 1, rangeOf, [], tracker.fetches);
      const view = { ...listed, uncommittedPartitions: Math.max(0, model.cursors.length - listed.partitions.length) };
      const isRead = model.isReader && view.members.length === 0;
      const findStaleEnd: StaleReplicaLookup = ({ partition }, brokerId) => {
        const cursor = model.cursors.find(({ log }) => log.partition === partition);
        if (cursor === undefined || brokerId !== 2 || !model.isCutOff(nowMs)) return null;
        return findNextRecord(cursor.log, cursor.followerEnd) < cursor.log.entries.length ? cursor.followerEnd : null;
      };
      const verdict = tracker.observe(view, nowMs, {
        lookUp,
        isRead,
        findStaleEnd,
        activity: consumers.find(model.id),
      });
      const { status, judgment } = verdict;
      const incident = group.incidents.observe({ ...view, status, judgment }, [], nowMs);
      group.wasInterrupted ||= judgment.cause === 'no-commit';
      // One other group reads the same topic.
      const isAttributable = groups[(index + 3) % 6]?.model.clientId !== model.clientId;
      if (model.behavior === 'cut-off' && model.stuckSinceMs === Infinity) group.wasDiagnosed = false;
      const sample: LocalSample = {
        status,
        cause: judgment.cause,
        refusal: stuckClients.find(({ subject }) => subject.name === model.id)?.reason,
        hasIncident: incident !== undefined,
        trouble: group.troubles.observe(
          { ...view, status, judgment },
          { nowMs, wait: tracker.longestWait, events: [], listExitsMs: () => [] },
        ),
        repeatedPartitions: view.partitions.flatMap(({ partition, repeatedFetch }) =>
          (repeatedFetch?.count ?? 0) > 0 ? partition : [],
        ),
        nowMs,
        model,
        trueRefusal: group.joins.findTrueReason(nowMs),
        isAttributable,
        wasDiagnosed: group.wasDiagnosed,
        wasInterrupted: group.wasInterrupted,
      };
      onSample?.(sample);
      const [found] = findLocalViolations(sample);
      statements.all += Number(status !== null);
      statements.unchecked += Number(isUncheckedLocally(sample));
      // Until its third crash, a consumer that stays away for long is correctly shown as stopped.
      group.wasDiagnosed ||=
        model.behavior === 'crashing'
          ? judgment.cause === 'restarting'
          : status === 'stalled' && model.behavior !== 'short' && model.behavior !== 'replaced';
      if (found !== undefined && !violations.has(model.id))
        violations.set(
          model.id,
          `${found}: ${model.behavior} ${model.id} is ${status} (${judgment.cause}) at ${nowMs / 1000} s`,
        );
      causes.add(judgment.cause);
      if (!model.isHealthy || !isAttributable || nowMs <= model.startMs + model.commitMs) continue;
      healthy.samples += 1;
      if (status === null) healthy.unknown += 1;
    }
  }
  return { violations: [...violations.values()], causes, healthy, statements };
}
