// Gathers the evidence for group-diagnosis.ts, and publishes the diagnoses in the cluster view.

import type { GroupView, JournalEvent, ReaderView } from '../../contract/views.ts';
import { findClosestName } from '../../core/text/closest-name.ts';
import type { ConsumerSignal } from '../../core/clients/consumer-signals.ts';
import type { ClusterViewBuilder } from '../live-state/cluster-view.ts';
import { isExperimentGroup } from '../../contract/ownership.ts';
import { findProcessClient, serviceField } from '../services/senders.ts';
import { findCutOffProducers } from './cut-off-producers.ts';
import { diagnoseAbsentGroup, diagnoseGroup, type DiagnosisEvidence } from './group-diagnosis.ts';
import { matchSignalsWithGroups } from './group-signals.ts';
import { dateTrouble, findDiagnosedCause } from './group-trouble.ts';
import { isRefusal, judgeClients, type JudgedClient } from './judge-clients.ts';
import { findReaders } from './readers.ts';

/** Comparing a name with every topic is slow on a large cluster, so the results are reused for this long. */
const topicNamesTtlMs = 30_000;
/** A name that differs in length by more than this, such as `payments.DLT` and `payments`, is not a misspelling. */
const lengthDifferenceMax = 2;
/** On a cluster with more topics, a name is compared only with those that start with the same two characters. */
const comparedTopicsMax = 500;

/** Every short-lived group leaves these signals. They only show to which group the other signals belong. */
const routineKinds = new Set<ConsumerSignal['kind']>(['groupLookup', 'joined', 'accepted', 'offsetsRead', 'committed']);
const isEvidence = ({ kind }: ConsumerSignal): boolean => !routineKinds.has(kind);

type TopicNames = {
  readonly atMs: number;
  readonly count: number;
  readonly names: readonly string[];
  readonly likely: Map<string, string | null>;
};

export class GroupDiagnoser {
  readonly #view: ClusterViewBuilder;
  #topics: TopicNames | null = null;
  #events: ReadonlyMap<string, readonly JournalEvent[]> = new Map();
  #lastEvent: JournalEvent | undefined;

  constructor(view: ClusterViewBuilder) {
    this.#view = view;
  }

  /** Returns true if the view changed. `reported` is null if the brokers report no signals. */
  update(
    all: readonly GroupView[],
    reported: readonly ConsumerSignal[] | null,
    nowMs: number,
    findPolledHold: (group: GroupView) => DiagnosisEvidence['polledHold'] = () => undefined,
  ): boolean {
    const view = this.#view;
    const signals = reported?.some(isEvidence) === true ? reported : [];
    const readers = findReaders(signals, all, view.facts).map((reader) => {
      const service = this.#findServiceOfReader(reader, signals);
      return service === undefined ? reader : { ...reader, service };
    });
    const readersByGroup = new Map(readers.map((reader) => [reader.groupId, reader]));
    const byGroup = matchSignalsWithGroups(signals, nowMs);
    // A group that has no consumer, evidence or new events cannot get a diagnosis, but it can lose one.
    const suspects = [...byGroup].flatMap(([groupId, own]) =>
      readersByGroup.has(groupId) || own.some(isEvidence) ? groupId : [],
    );
    const refused = this.judgeClients(signals, nowMs).map(({ lastMs: _, ...client }) => client);
    const { faults, owned } = view.facts;
    // A refusal is the more specific explanation.
    const cuts = { faults, owned, producers: view.publishedProducers, isRepairPlanned: view.isRepairPlanned() };
    const cutOff = findCutOffProducers(cuts, (topic) => view.partitionViews(topic)).filter(
      ({ clientId, subject }) =>
        !refused.some((each) => each.clientId === clientId && each.subject.name === subject.name),
    );
    const stuckClients = [...refused, ...cutOff];
    const refusedByGroup = Map.groupBy(
      stuckClients.filter(({ subject }) => subject.kind === 'group'),
      ({ subject }) => subject.name,
    );
    suspects.push(...[...refusedByGroup.keys()].filter((groupId) => !suspects.includes(groupId)));
    const dueIds = new Set([...suspects, ...readersByGroup.keys(), ...this.#updateEvents()]);
    const groups = all.filter(
      ({ groupId, state, diagnosis }) => state !== 'Empty' || diagnosis !== undefined || dueIds.has(groupId),
    );
    const matched = new Set([...byGroup.values()].flat());
    const unmatchedDenials = signals.flatMap((each) =>
      each.kind === 'topicDenied' && each.closedMs === null && !matched.has(each) ? each : [],
    );
    const byPartition = Map.groupBy(signals, (each) =>
      'partition' in each && each.closedMs === null ? `${each.partition} ${each.clientId}` : '',
    );
    const evidenceOf = (groupId: string): DiagnosisEvidence => ({
      monotonicMs: nowMs,
      signals: byGroup.get(groupId) ?? [],
      stuckClients: refusedByGroup.get(groupId) ?? [],
      unmatchedDenials,
      partitionSignals: (clientId, partition) => byPartition.get(`${partition} ${clientId}`) ?? [],
      readPartitions: this.#listReadPartitions(readersByGroup.get(groupId)),
      events: this.#events.get(groupId) ?? [],
      seesAllTopics: view.facts.external === null && view.topicCount > 0,
      hasTopic: (topic) => view.topicIdOf(topic) !== null,
      likelyTopic: (topic) => this.#likelyTopic(topic, nowMs),
      wasWritten: (topic) => this.#wasWritten(topic),
      deliveredMs: (clientId, partition) => view.deliveries.find(clientId, partition)?.atMs ?? -Infinity,
    });
    // A diagnosis of a drill's group would reveal the cause of an incident, which the user is meant to find.
    const changed = groups
      .filter(({ groupId }) => !isExperimentGroup(view.facts, groupId))
      .filter((group) => {
        const diagnosis = diagnoseGroup(group, { ...evidenceOf(group.groupId), polledHold: findPolledHold(group) });
        return view.updateGroupAssessment(group.groupId, { diagnosis });
      });
    const existing = new Set(groups.map(({ groupId }) => groupId));
    const absentGroups = suspects
      .filter((groupId) => !existing.has(groupId) && !isExperimentGroup(view.facts, groupId))
      .sort()
      .flatMap((groupId) => diagnoseAbsentGroup(groupId, evidenceOf(groupId)) ?? [])
      .map((group) => {
        const cause = findDiagnosedCause(group.diagnosis);
        const before = view.facts.absentGroups?.find(({ groupId }) => groupId === group.groupId);
        return cause === undefined ? group : { ...group, trouble: dateTrouble(cause, before?.trouble, nowMs) };
      });
    const isNew = (now: unknown, before: unknown): boolean => JSON.stringify(now) !== JSON.stringify(before);
    const facts = {
      ...(isNew(absentGroups, view.facts.absentGroups ?? []) && { absentGroups }),
      ...(reported !== null && isNew(readers, view.facts.readers) && { readers }),
      ...(reported !== null && isNew(stuckClients, view.facts.stuckClients) && { stuckClients }),
    };
    if (Object.keys(facts).length === 0) return changed.length > 0;
    view.setFacts(facts);
    return true;
  }

  /** Judges the brokers' refusals against the current view. */
  judgeClients(signals: readonly ConsumerSignal[], nowMs: number): readonly JudgedClient[] {
    if (!signals.some(isRefusal)) return [];
    const view = this.#view;
    const brokers = view.brokerViews();
    const cluster = {
      ownership: view.facts,
      brokerIds: brokers.flatMap(({ id, registration }) => (registration === null ? [] : id)),
      missingIds: brokers.flatMap(({ id, registration }) => (registration === null ? id : [])),
      hasController: view.reading().facts.quorum.leaderId !== null,
      partitionsOf: (topic: string) => view.partitionViews(topic),
      likelyTopic: (topic: string) => this.#likelyTopic(topic, nowMs),
      findActiveGroup: (groupId: string) => view.groupViews([groupId]).find(({ members }) => members.length > 0),
      isEmptyGroup: (groupId: string) => view.groupViews([groupId]).some(({ state }) => state === 'Empty'),
      findService: (signal: ConsumerSignal) => this.#findService(signal),
    };
    return judgeClients(signals, cluster, nowMs);
  }

  #findService({ connectionId, clientId }: ConsumerSignal): string | undefined {
    const { services } = this.#view.clients;
    const brokerIds = this.#view.brokerViews().map(({ id }) => id);
    return brokerIds
      .map((id) => serviceField(findProcessClient(services.findSender(id, connectionId, clientId))).service)
      .find((name) => name !== undefined);
  }

  #findServiceOfReader({ groupId, clientIds, topics }: ReaderView, signals: readonly ConsumerSignal[]) {
    const isOwn = (signal: ConsumerSignal): boolean =>
      groupId === null
        ? signal.kind === 'fetching' && signal.topics.some((topic) => topics.includes(topic))
        : 'groupId' in signal && signal.groupId === groupId;
    const own = signals.filter((each) => each.closedMs === null && clientIds.includes(each.clientId) && isOwn(each));
    const names = new Set(own.map((signal) => this.#findService(signal)));
    return names.size === 1 ? [...names][0] : undefined;
  }

  /** Returns the group's retained events as of the last `update`, oldest first. */
  eventsOf(groupId: string): readonly JournalEvent[] {
    return this.#events.get(groupId) ?? [];
  }

  /** Sorts the retained events by group if there are new ones, and returns the groups of the new ones. */
  #updateEvents(): readonly string[] {
    const all = this.#view.rareEvents('group');
    const added = all.slice(all.findLastIndex((event) => event === this.#lastEvent) + 1);
    const groupIdOf = ({ entry }: JournalEvent): string => ('groupId' in entry ? entry.groupId : '');
    if (added.length > 0) this.#events = Map.groupBy(all, groupIdOf);
    this.#lastEvent = all.at(-1);
    return added.map(groupIdOf);
  }

  #listReadPartitions(reader: ReaderView | undefined): DiagnosisEvidence['readPartitions'] {
    if (reader === undefined) return [];
    return reader.topics
      .flatMap((topic) => this.#view.partitionViews(topic))
      .flatMap(({ topic, partition, logStartOffset, highWatermark }) =>
        reader.clientIds.map((clientId) => ({
          clientId,
          topic,
          partition,
          logStartOffset,
          logEndOffset: highWatermark ?? null,
        })),
      );
  }

  #wasWritten(topic: string): boolean | null {
    let isKnown = this.#view.replicasOf(topic, 0).length > 0;
    for (let partition = 0; this.#view.replicasOf(topic, partition).length > 0; partition++) {
      const end = this.#view.lastHighWatermark(topic, partition);
      if (end === null) isKnown = false;
      else if (end > 0) return true;
    }
    return isKnown ? false : null;
  }

  #likelyTopic(topic: string, nowMs: number): string | null {
    const count = this.#view.topicCount;
    if (this.#topics?.count !== count || nowMs - this.#topics.atMs > topicNamesTtlMs) {
      const names = this.#view.topicViews().flatMap((each) => (each.internal ? [] : each.topic));
      this.#topics = { atMs: nowMs, count, names, likely: new Map() };
    }
    const { names, likely } = this.#topics;
    if (!likely.has(topic)) likely.set(topic, findLikelyTopic(topic, names));
    return likely.get(topic) ?? null;
  }
}

/** Returns the one of `names` that `topic` is probably a misspelling of. */
export function findLikelyTopic(topic: string, names: readonly string[]): string | null {
  const prefix = names.length > comparedTopicsMax ? topic.slice(0, 2) : '';
  const isCandidate = (name: string): boolean =>
    name !== topic && name.startsWith(prefix) && Math.abs(name.length - topic.length) <= lengthDifferenceMax;
  // Only the words that differ are compared. Otherwise a long common prefix would make `…-input` resemble `…-join`.
  const without = (name: string, other: string): string => {
    const shared = new Set(other.split(/[._-]/));
    return name.replaceAll(/[^._-]+[._-]?/g, (word) => (shared.has(word.replace(/[._-]/, '')) ? '' : word));
  };
  const isSimilar = (name: string): boolean => findClosestName(without(topic, name), [without(name, topic)]) !== null;
  return findClosestName(topic, names.filter(isCandidate).slice(0, comparedTopicsMax).filter(isSimilar));
}
