// Computes the state of the cluster diagram at any point in time of a saved drill run.

import type { DrillReplayData, ProducerVerdict } from '../../../../main/contract/drill-views.ts';
import type { GroupPartitionView, JournalEvent } from '../../../../main/contract/views.ts';
import { findLossMs, sampleAgeMsMax } from '../../../../main/results/timeline/loss-time.ts';
import { applyDelta, buildClusterModel, type ClusterModel } from '../../../state/cluster-model.ts';
import { buildStageState } from '../model/build-stage.ts';
import { sumKnown } from '../consumers/consumer-picture.ts';
import { type LagHistory, summarizeLines } from '../consumers/lag-curve.ts';
import { listGroupsOf } from '../consumers/observed-consumers.ts';
import { groupNotableEvents } from '../captions/moments.ts';
import { findDrillClients, addMonotonicTimesToClientEvents } from '../clients/stage-clients.ts';
import type { StageClientEvent, StageState } from '../model/stage-state.ts';
import { describeEnding } from '../../../../main/results/timeline/replayed-harms.ts';
import type { ReplayFocus } from '../../../../main/results/timeline/replay-opening.ts';
import { SubjectCaptions } from '../captions/subject-captions.ts';
import type { ClientHistory } from '../../../../main/contract/client-history.ts';
import { mergeHistories, shiftHistories } from '../../../../main/results/history/client-history.ts';
import { listDrillHistories, observeDrillSample } from '../../../../main/results/history/drill-history.ts';
import { listLiveHistories } from '../../../../main/results/history/live-history.ts';
import { observeServices } from '../../../../main/results/history/observe-services.ts';

export class ReplayStageBuilder {
  readonly #run: DrillReplayData;
  /** The cluster model after each recorded update. Consecutive models share their unchanged parts. */
  readonly #samples: { readonly atMs: number; readonly cluster: ClusterModel; readonly recorded: ClusterModel }[] = [];
  readonly #initial: ClusterModel;
  readonly #first: ClusterModel;
  readonly #events: readonly JournalEvent[];
  readonly #marks: readonly StageClientEvent[];
  /** The time at which acknowledged records were lost, for each producer that lost any. */
  readonly #lostAtMs = new Map<string, number>();
  readonly #captions: SubjectCaptions;
  /** The histories of a drill's own clients. */
  readonly #measured: readonly ClientHistory[];
  readonly #resultHistories: readonly ClientHistory[] | undefined;
  readonly #focus: ReplayFocus | null;
  readonly #topics: ReadonlySet<string>;

  /**
   * Without a `focus`, each frame shows the partition that is most affected at that time. `resultHistories` come from the
   * result of a failure, on the clock of the run, and replace what the brokers knew about the waits at the time.
   */
  constructor(run: DrillReplayData, focus: ReplayFocus | null = null, resultHistories?: readonly ClientHistory[]) {
    this.#focus = focus;
    this.#topics = new Set(run.topics);
    this.#captions = new SubjectCaptions(run);
    this.#measured = listDrillHistories(run);
    this.#resultHistories = resultHistories;
    this.#run = run;
    // The drill stops its own consumers at the end, which is no event of the story.
    const hasMembers = ({ groups }: DrillReplayData['samples'][number]) =>
      Object.values(groups).some(({ members }) => members > 0);
    const groupsEndMs = run.samples.findLast(hasMembers)?.atMs ?? Infinity;
    // Use `atMs`, which is in whole milliseconds, as each event's time. Seeking rounds to whole milliseconds, so a seek
    // to an event at 10.4 ms would stop at 10 ms, before the event.
    // The first events can include some of the votes at the cluster's start, which would look like an open election.
    this.#events = run.events
      .filter(({ atMs, entry }) => atMs >= 0 || !entry.kind.startsWith('quorum.'))
      .filter(({ atMs, entry }) => atMs < groupsEndMs || !entry.kind.startsWith('group.'))
      .toSorted((one, other) => one.monotonicMs - other.monotonicMs)
      .map((event) => ({ ...event, monotonicMs: event.atMs }));
    this.#marks = addMonotonicTimesToClientEvents(run.marks, 0).map((mark) => ({
      ...mark,
      endsPause: this.#captions.endsPause(mark),
    }));
    let cluster = buildClusterModel({ ...run.snapshot, events: [] });
    const initial = cluster;
    let latestMs = 0;
    const samples = run.deltas.map(({ atMs, delta }) => {
      cluster = applyDelta(cluster, { ...delta, events: [] });
      // Prefer the time at which this state update was sampled. An update can combine several events, and `atMs` is the
      // time of the earliest one. Using `atMs` would show the later changes too soon.
      const sampledMs = delta.cluster?.monotonicMs;
      latestMs = Math.max(latestMs, sampledMs === undefined ? atMs : Math.round(sampledMs - run.originMs));
      return { atMs: latestMs, cluster };
    });
    const topicIds = new Map(cluster.topics.map(({ topic, topicId }) => [topic, topicId]));
    const leftoverIds = new Set(
      initial.topics.flatMap(({ topic, topicId }) => ((topicIds.get(topic) ?? topicId) === topicId ? [] : topicId)),
    );
    this.#initial = initial;
    this.#first = toRunTime(initial, 0, run.originMs, leftoverIds);
    for (const { atMs, cluster: each } of samples)
      this.#samples.push({ atMs, cluster: toRunTime(each, atMs, run.originMs, leftoverIds), recorded: each });
    for (const { producer, lost } of run.verdict?.producers ?? [])
      if (lost > 0) this.#lostAtMs.set(producer, findLossMs(run, producer));
    // The verdict lists only the first lost records. A producer without any takes the next loss of another one.
    const lossesMs = [...this.#lostAtMs.values()];
    for (const { producer, lostByTime } of run.verdict?.producers ?? []) {
      const firstMs = lostByTime?.[0]?.[0];
      if (firstMs === undefined || run.verdict?.lostRecords.some((each) => each.producer === producer)) continue;
      this.#lostAtMs.set(producer, Math.min(Math.floor(run.elapsedMs), ...lossesMs.filter((atMs) => atMs >= firstMs)));
    }
  }

  at(atMs: number, topic: string, chosenPartition: number | null = null): StageState {
    const stage = this.#build(atMs, topic, chosenPartition, atMs);
    const countedMs = findLossCountMs(this.#run, stage, atMs);
    return countedMs === atMs ? stage : this.#build(atMs, topic, chosenPartition, countedMs);
  }

  /** Lost records are counted up to `countedMs`. */
  #build(atMs: number, topic: string, chosenPartition: number | null, countedMs: number): StageState {
    const { samples, marks, verdict, elapsedMs } = this.#run;
    const cluster = this.clusterAt(atMs);
    // Lost records can be counted only if the logs were read back. A run without `ledgers`, such as a probe's,
    // has read its logs unless it failed.
    const isCounted = verdict?.ledgers === undefined ? verdict?.failure === null : verdict.ledgers.length > 0;
    const verdictOf = (name: string) => {
      const producerResult = verdict?.producers.find(({ producer }) => producer === name);
      if (producerResult === undefined) return undefined;
      // Retention may have deleted the evidence of a loss.
      const isVerified = producerResult.unverified === undefined;
      // "None lost" would mislead beside records that were deleted with their topic.
      const hasDeleted = (verdict?.measures?.[`deleted.${name}`] ?? 0) > 0;
      const isKnown = isCounted && (producerResult.lost > 0 || (isVerified && !hasDeleted));
      return {
        acks: producerResult.acks,
        // Show no count before a producer's loss, because "none lost" would contradict the verdict.
        lost:
          isKnown && atMs >= (this.#lostAtMs.get(name) ?? 0) ? countLostBy(this.#run, producerResult, countedMs) : null,
      };
    };
    const isOver = atMs >= Math.floor(elapsedMs) && verdict !== null;
    const findClients = (name: string) => ({
      ...findDrillClients({ cluster, topic: name, samples, marks, atMs, verdictOf }),
      topic: name,
    });
    const clients = findClients(topic);
    const topics = cluster.topics.flatMap((each) => (this.#topics.has(each.topic) ? each.topic : []));
    return buildStageState({
      ...clients,
      topics,
      otherClients: topics.filter((name) => name !== topic).map(findClients),
      cluster,
      earlier: (ageMs) => this.clusterAt(cluster.facts.monotonicMs - ageMs),
      events: this.#events,
      nowMs: atMs,
      chosenPartition,
      subjectPartition: this.#subjectPartitionOf(topic),
      marks: this.#marks,
      histories: this.#listHistoriesAt(atMs),
      hasResult: this.#resultHistories !== undefined,
      subjectNote: this.#captions.describeSubject([...clients.producers, ...clients.groups], atMs),
      ending: isOver ? describeEnding(this.#run) : undefined,
    });
  }

  #listHistoriesAt(atMs: number): readonly ClientHistory[] {
    const sample = this.#samples.findLast((each) => each.atMs <= atMs);
    const recorded = sample?.recorded ?? this.#initial;
    const observed = this.#resultHistories === undefined ? listLiveHistories(recorded) : observeServices(recorded);
    // The totals of the last frame replace the running counts of the samples.
    const isOver = atMs >= Math.floor(this.#run.elapsedMs) && this.#run.verdict !== null;
    return mergeHistories([
      ...(this.#resultHistories ?? []),
      ...this.#measured,
      ...(isOver ? [] : observeDrillSample(this.#run, atMs, this.#run.verdict?.gaps !== undefined)),
      ...shiftHistories(observed, (sample?.atMs ?? 0) - recorded.facts.monotonicMs),
    ]);
  }

  /** Returns the times at which "Next event" and "Previous event" stop, in ascending order. */
  stops(topic: string, chosenPartition: number | null = null): readonly number[] {
    const groupIds = this.clusterAt(Infinity).groups.map(({ groupId }) => groupId);
    const { workload } = this.#run.snapshot;
    const moments = groupNotableEvents(
      {
        events: this.#events,
        marks: this.#marks,
        topic,
        shownPartition: chosenPartition ?? this.#subjectPartitionOf(topic),
        groupIds,
        hasDemo: workload.topic === topic,
      },
      0,
      this.#run.elapsedMs,
    );
    const stopsMs = new Set([...moments.map(({ atMs }) => atMs), ...this.#captions.listSubjectStops()]);
    return [...stopsMs].sort((one, other) => one - other);
  }

  /** Returns the lag of the topic's groups as the brokers saw it, or null if no group reads the topic. */
  observedLagHistory(topic: string): LagHistory | null {
    const lags = this.#samples.map(
      ({ cluster }) =>
        new Map(
          listGroupsOf(cluster, topic).map(({ groupId, partitions }) => [
            groupId,
            sumKnown(partitions.filter((each) => each.topic === topic).map(({ lag }) => lag)),
          ]),
        ),
    );
    const lines = [...(lags.at(-1)?.keys() ?? [])].map((label) => ({
      label,
      values: lags.map((each) => each.get(label) ?? null),
    }));
    return lines.length === 0 ? null : { timesMs: this.#samples.map(({ atMs }) => atMs), lines: summarizeLines(lines) };
  }

  #subjectPartitionOf(topic: string): number | null {
    return this.#focus?.topic === topic ? this.#focus.partition : null;
  }

  clusterAt(atMs: number): ClusterModel {
    return this.#samples.findLast((sample) => sample.atMs <= atMs)?.cluster ?? this.#first;
  }
}

/**
 * Losses have exact times, but the log of a replaced leader that still acknowledges records is drawn from a sample.
 * Returns the time as of which to count the losses, so that they do not exceed the diverged records beside them.
 */
function findLossCountMs(run: DrillReplayData, { partitions, producers }: StageState, atMs: number): number {
  const stale = partitions.flatMap(({ replicas }) => replicas.filter(({ role }) => role === 'stale-leader'));
  const diverged = stale.reduce(
    (sum, { logEndOffset, divergesAt }) =>
      sum + (logEndOffset === null || divergesAt === null ? 0 : logEndOffset - divergesAt),
    0,
  );
  if (diverged === 0) return atMs;
  const results =
    run.verdict?.producers.filter(({ producer }) => producers.some(({ name }) => name === producer)) ?? [];
  for (let countedMs = atMs; countedMs >= atMs - sampleAgeMsMax; countedMs -= 1) {
    const lost = results.reduce((sum, result) => sum + (countLostBy(run, result, countedMs) ?? 0), 0);
    if (lost <= diverged) return countedMs;
  }
  // The count includes the losses of an earlier failure.
  return atMs;
}

/** Counts the lost records that had been acknowledged by a time. Returns null if the run does not show how many had. */
function countLostBy({ verdict, elapsedMs }: DrillReplayData, result: ProducerVerdict, atMs: number): number | null {
  const { producer, lost, lostByTime } = result;
  if (lost === 0 || atMs >= Math.floor(elapsedMs)) return lost;
  if (lostByTime !== undefined) return lostByTime.findLast(([timeMs]) => timeMs <= atMs)?.[1] ?? null;
  // Without that series, only the first lost records have a time.
  const listed = verdict?.lostRecords.filter((record) => record.producer === producer) ?? [];
  if (listed.length < lost) return null;
  return listed.filter(({ acknowledgedAtMs }) => acknowledgedAtMs <= atMs).length || null;
}

/**
 * Makes the times in a cluster snapshot relative to the start of the drill. Also removes the partitions of topics left
 * over from an earlier drill. A leftover existed at the start of the run, and was replaced during it.
 */
function toRunTime(
  cluster: ClusterModel,
  atMs: number,
  originMs: number,
  leftoverIds: ReadonlySet<string>,
): ClusterModel {
  const leftovers = cluster.topics.filter(({ topicId }) => leftoverIds.has(topicId));
  const isLeftover = (name: string): boolean => leftovers.some(({ topic }) => topic === name);
  const faults = cluster.facts.faults.map((fault) => ({
    ...fault,
    sinceMonotonicMs: fault.sinceMonotonicMs - originMs,
  }));
  const services = cluster.facts.services?.map((each) =>
    each.exitedMs === null ? each : { ...each, exitedMs: each.exitedMs - originMs },
  );
  const shiftMember = <Member extends { readonly disconnectedMs?: number; readonly exitedMs?: number }>(
    member: Member,
  ): Member => ({
    ...member,
    ...(member.disconnectedMs !== undefined && { disconnectedMs: member.disconnectedMs - originMs }),
    ...(member.exitedMs !== undefined && { exitedMs: member.exitedMs - originMs }),
  });
  const shift = ({ lastOwner, ...partition }: GroupPartitionView): GroupPartitionView => ({
    ...partition,
    ...(lastOwner && { lastOwner: shiftMember(lastOwner) }),
  });
  return {
    ...cluster,
    groups: cluster.groups.map((group) =>
      group.partitions.some(({ lastOwner }) => lastOwner) ||
      group.members.some((each) => 'disconnectedMs' in each || 'exitedMs' in each)
        ? { ...group, members: group.members.map(shiftMember), partitions: group.partitions.map(shift) }
        : group,
    ),
    facts: {
      ...cluster.facts,
      ...(services && { services }),
      monotonicMs: atMs,
      faults,
      external: cluster.facts.external ?? null,
    },
    partitions:
      leftovers.length === 0
        ? cluster.partitions
        : new Map([...cluster.partitions].filter(([topic]) => !isLeftover(topic))),
  };
}
