// Remembers the problems that clients have had, so that `highwater run` can report them after the clients have exited
// and their topics have been deleted. The module does no I/O.

import { findLibrarySettings, findSharedLibrarySettings, type ObservedClient } from '../common/client-settings.ts';
import { errorMeaning } from '../common/error-advice.ts';
import type { ProducerTotals } from '../../contract/producer-views.ts';
import type { ClusterView, GroupDiagnosis } from '../../contract/views.ts';
import type { ConsumerSignal } from '../../core/clients/consumer-signals.ts';
import type { LatestDeliveries } from '../../core/clients/deliveries.ts';
import { formatList, plural } from '../../core/text/format.ts';
import { partitionName } from '../../core/ids.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import { findLikelyTopic } from './group-diagnoser.ts';
import { describeStartAtEnd, explainDenial, findMisspelling } from './group-diagnosis.ts';
import { clientOf, startupMs } from './group-signals.ts';
import type { JudgedClient } from './judge-clients.ts';
import { describeDisconnect } from './refusal-words.ts';
import type { ServiceView, WriterName } from '../../contract/service-views.ts';
import { findServiceOfClient } from '../common/group-services.ts';

export type ObservedCluster = Pick<ClusterView, 'topics' | 'partitions' | 'groups' | 'monotonicMs' | 'services'>;
/** `atMs` is the monotonic time of the latest occurrence. */
export type ClientProblem = { readonly atMs: number; readonly sentence: string };
type PendingProblem = { readonly atMs: number; readonly isRejection: boolean; readonly word: () => string | undefined };
type StartAtEnd = Extract<ConsumerSignal, { kind: 'startedAtEnd' }>;

/** Beyond this number, the oldest problems are dropped. */
const problemsMax = 5000;
/**
 * These diagnoses are taken from the live view. The others are derived from signals, which outlive their clients.
 * Frequent and slow rebalances are left out, because tests that pass cause them too.
 */
const liveCauses = new Set<GroupDiagnosis['cause']>(['deadMember', 'transaction']);

export class ClientProblems {
  /** Each problem is worded at the end, because later events can resolve it. A missing topic may be created, for example. */
  readonly #problems = new Map<string, PendingProblem>();
  readonly #everExisted = new Set<string>();
  readonly #everWritten = new Set<string>();
  /** The starts at the end of a partition, each with its groups and the number of skipped records. */
  readonly #starts = new Map<
    string,
    { labels: readonly string[]; client: ObservedClient; partition: string; count: number; servedMs: number }
  >();
  /** For each label of `#starts`, the partitions that had no committed offset and may have had records. */
  readonly #unreadPartitions = new Map<string, ReadonlySet<string>>();
  readonly #writes = new Map<string, ProducerTotals>();
  readonly #deliveries: LatestDeliveries;
  #topics: readonly string[] = [];
  #services: readonly ServiceView[] | undefined;
  #sharedClientId: string | undefined;

  constructor(deliveries: LatestDeliveries) {
    this.#deliveries = deliveries;
  }

  /** Returns the topics whose partitions `observe` needs. A topic that is known to have records is usually left out. */
  listTopicsToInspect(topics: ObservedCluster['topics'], signals: readonly ConsumerSignal[]): readonly string[] {
    const started = new Set(signals.flatMap((each) => (each.kind === 'startedAtEnd' ? topicOf(each.partition) : [])));
    return topics.map(({ topic }) => topic).filter((topic) => started.has(topic) || !this.#everWritten.has(topic));
  }

  observe(view: ObservedCluster, signals: readonly ConsumerSignal[], producers: readonly ProducerTotals[]): void {
    this.#topics = view.topics.flatMap(({ topic, internal }) => (internal ? [] : topic));
    this.#services = view.services;
    for (const { topic } of view.topics) this.#everExisted.add(topic);
    for (const { topic, highWatermark } of view.partitions) if ((highWatermark ?? 0) > 0) this.#everWritten.add(topic);
    const logs = new Map(view.partitions.map((each) => [partitionName(each.topic, each.partition), each]));
    for (const own of Map.groupBy(signals, clientOf).values()) {
      for (const signal of own) {
        if (signal.kind === 'startedAtEnd') this.#addStart(signal, own, logs);
        else if (signal.kind === 'topicMissing') this.#addMissingTopic(signal.topic, signal.sinceMs);
        else this.#addRejection(signal);
      }
      this.#sharedClientId ??= findSharedClientId(own, (topic) => this.#everWritten.has(topic));
      const read = [...new Set(own.flatMap(listReadTopics))];
      for (const signal of own)
        for (const topic of listReadTopics(signal)) this.#addReadTopic(topic, read, signal.sinceMs);
    }
    // With the consumer protocol, librdkafka requests no metadata for a topic that is missing.
    for (const topic of view.groups.flatMap(({ unassignedTopics = [] }) => unassignedTopics))
      this.#addMissingTopic(topic, view.monotonicMs);
    for (const { groupId, diagnosis } of view.groups)
      if (diagnosis !== undefined && liveCauses.has(diagnosis.cause))
        this.#add(`${diagnosis.cause} ${groupId}`, view.monotonicMs, () => `Group ${groupId}: ${diagnosis.sentence}`);
    for (const totals of producers) this.#addRejectedWrites(totals);
  }

  /** Keeps the stuck clients that `observe` does not already report as rejected writes, denials or missing topics. */
  addStuckClients(clients: readonly JudgedClient[]): void {
    for (const { api, error, reason, sentence, lastMs } of clients) {
      const isDenial = error === 'TOPIC_AUTHORIZATION_FAILED' || error === 'GROUP_AUTHORIZATION_FAILED';
      const isRejectedWrite = api === 'Produce' && reason !== 'too-few-replicas';
      if (!isDenial && !isRejectedWrite && reason !== 'missing-topic')
        this.#add(sentence, lastMs, () => sentence, true);
    }
  }

  /** Lists the rejected requests, which are facts, before the diagnoses. Within each, the most recent comes first. */
  list(): readonly ClientProblem[] {
    return [...this.#problems.values()]
      .sort((one, other) => Number(other.isRejection) - Number(one.isRejection) || other.atMs - one.atMs)
      .flatMap(({ atMs, word }) => {
        const sentence = word();
        return sentence === undefined ? [] : { atMs, sentence };
      });
  }

  /** Returns a sentence if groups that share a client id have made their starts impossible to distinguish. */
  listGaps(): readonly string[] {
    const id = this.#sharedClientId;
    return id === undefined ? [] : [`Several groups share the client id "${id}", which can hide skipped records.`];
  }

  #add(key: string, givenMs: number, word: PendingProblem['word'], isRejection = false): void {
    const atMs = Math.max(givenMs, this.#problems.get(key)?.atMs ?? -Infinity);
    setBounded(this.#problems, key, { atMs, isRejection, word }, problemsMax);
  }

  /** A fetch names no group, so the start belongs to one of the groups that the same client id was starting then. */
  #addStart(
    start: StartAtEnd,
    own: readonly ConsumerSignal[],
    logs: ReadonlyMap<string, ObservedCluster['partitions'][number]>,
  ): void {
    const { partition, sinceMs } = start;
    const count = start.offset - (logs.get(partition)?.logStartOffset ?? Infinity);
    if (count <= 0) return;
    const key = `${start.connectionId} ${partition} ${sinceMs}`;
    // Another broker may have served the client before a failover. Only the latest delivery is known, so it is kept.
    const deliveredMs = this.#deliveries.find(start.clientId, partition)?.atMs ?? Infinity;
    const servedMs =
      deliveredMs < sinceMs ? deliveredMs : (this.#starts.get(key)?.servedMs ?? start.servedMs ?? -Infinity);
    const near = own.filter((each) => Math.abs(each.sinceMs - sinceMs) <= startupMs);
    const lookups = near
      .flatMap((each) => (each.kind === 'uncommitted' && each.partitions.includes(partition) ? each : []))
      .filter((each) => servedMs < each.sinceMs && each.sinceMs <= sinceMs && sinceMs <= (each.closedMs ?? Infinity));
    const groupIds = [...new Set(lookups.map(({ groupId }) => groupId))].sort();
    const startCount = near.filter((each) => each.kind === 'startedAtEnd' && each.partition === partition).length;
    const labels = groupIds.length <= startCount ? groupIds : [groupIds.join(' or ')];
    setBounded(this.#starts, key, { labels, client: start, partition, count, servedMs }, problemsMax);
    const mayHaveRecords = (name: string): boolean => {
      const log = logs.get(name);
      return log === undefined
        ? this.#everWritten.has(topicOf(name))
        : (log.highWatermark ?? Infinity) > (log.logStartOffset ?? 0);
    };
    const unread = near
      .flatMap((each) => (each.kind === 'uncommitted' && groupIds.includes(each.groupId) ? each.partitions : []))
      .filter(mayHaveRecords);
    for (const label of labels) {
      // Records that arrive after the first observation of the start were not skipped, so the set is not renewed.
      if (!this.#unreadPartitions.has(label)) setBounded(this.#unreadPartitions, label, new Set(unread), problemsMax);
      this.#add(`latest ${label}`, sinceMs, () => this.#describeStarts(label));
    }
  }

  #describeStarts(label: string): string | undefined {
    const starts = [...this.#starts.values()].filter(({ labels }) => labels.includes(label));
    const skipped = new Map(starts.map(({ partition, count }) => [partition, count]));
    const total = [...skipped.values()].reduce((sum, each) => sum + each, 0);
    const topics = [...new Set([...skipped.keys()].map(topicOf))];
    const library = findSharedLibrarySettings(starts.map(({ client }) => client));
    const isLowerBound = [...(this.#unreadPartitions.get(label) ?? [])].some((name) => !skipped.has(name));
    return total === 0
      ? undefined
      : `Group ${label}: ${describeStartAtEnd({ count: total, isLowerBound }, library, topics)}`;
  }

  #addMissingTopic(topic: string, atMs: number): void {
    this.#add(`missing ${topic}`, atMs, () => {
      if (this.#everExisted.has(topic)) return undefined;
      const likely = findLikelyTopic(topic, this.#topics);
      return `A client requested topic ${topic}, which does not exist${likely === null ? '.' : `; did you mean ${likely}?`}`;
    });
  }

  #addRejection(signal: ConsumerSignal): void {
    const sentence = describeRejection(signal);
    if (sentence !== undefined)
      this.#add(sentence, signal.sinceMs, () => describeRejection(signal, this.#findService(signal.clientId)), true);
  }

  #findService(clientId: string): string | undefined {
    return findServiceOfClient(clientId, this.#services);
  }

  /** A client's rejections with one error share a line, so that a test of many topics cannot hide other problems. */
  #addRejectedWrites(totals: ProducerTotals): void {
    const { clientId, topic, lastError } = totals;
    if (lastError === null) return;
    setBounded(this.#writes, `${topic} ${clientId}`, totals, problemsMax);
    const word = () =>
      describeRejectedWrites({ clientId, service: this.#findService(clientId) }, lastError.name, [
        ...this.#writes.values(),
      ]);
    this.#add(`rejected ${lastError.name} ${clientId}`, lastError.atMs, word, true);
  }

  #addReadTopic(topic: string, readByClient: readonly string[], atMs: number): void {
    const evidence = {
      // A topic that has been deleted may have been written just before that.
      wasWritten: (name: string) =>
        this.#everWritten.has(name) || (name === topic && this.#topics.includes(name) ? false : null),
      likelyTopic: (name: string) => findLikelyTopic(name, this.#topics),
    };
    this.#add(`read ${topic}`, atMs, () => {
      const written = findMisspelling(topic, readByClient, evidence);
      return (
        written &&
        `A consumer waited on topic ${topic}, which never had a record, but ${written} has records. Is one name misspelled?`
      );
    });
  }
}

const topicOf = (partition: string): string => partition.slice(0, partition.lastIndexOf('-'));

/** Returns the id of a client that has started two groups at once on a topic with records, both without offsets. */
function findSharedClientId(
  own: readonly ConsumerSignal[],
  wasWritten: (topic: string) => boolean,
): string | undefined {
  const lookups = own
    .flatMap((each) => (each.kind === 'uncommitted' ? each : []))
    .sort((a, b) => a.sinceMs - b.sinceMs);
  const previousByTopic = new Map<string, (typeof lookups)[number]>();
  for (const lookup of lookups) {
    const topic = topicOf(lookup.partitions[0] ?? '');
    const previous = previousByTopic.get(topic) ?? lookup;
    const isAtOnce = lookup.sinceMs <= Math.min(previous.sinceMs + startupMs, previous.closedMs ?? Infinity);
    if (previous.groupId !== lookup.groupId && isAtOnce && wasWritten(topic)) return lookup.clientId;
    previousByTopic.set(topic, lookup);
  }
  return undefined;
}

function listReadTopics(signal: ConsumerSignal): readonly string[] {
  if (signal.kind === 'fetching') return signal.topics;
  return signal.kind === 'uncommitted' ? signal.partitions.map(topicOf) : [];
}

function describeRejection(signal: ConsumerSignal, service?: string): string | undefined {
  if (signal.kind === 'unsupportedVersion' || signal.kind === 'authenticationFailed') return describeDisconnect(signal);
  if (signal.kind === 'rejected') {
    const { clientId, api, error } = signal;
    return `Client ${(service ?? clientId) || 'without an id'}: ${api} was rejected with ${error}. ${errorMeaning(error, findLibrarySettings(signal))}`.trimEnd();
  }
  if (signal.kind !== 'topicDenied' && signal.kind !== 'groupDenied') return undefined;
  return `${'groupId' in signal ? `Group ${signal.groupId}: ` : ''}${explainDenial([signal])?.sentence}`;
}

function describeRejectedWrites(
  { clientId, service }: WriterName,
  error: string,
  all: readonly ProducerTotals[],
): string | undefined {
  const own = all.filter(
    (each) => each.clientId === clientId && each.lastError?.name === error && each.rejectedRecords > 0,
  );
  const count = own.reduce((sum, each) => sum + each.rejectedRecords, 0);
  if (count === 0) return undefined;
  const topics = own.length > 3 ? plural(own.length, 'topic') : formatList(own.map(({ topic }) => topic));
  const records = `${plural(count, 'record')} for ${topics} ${count === 1 ? 'was' : 'were'} rejected`;
  const meaning = errorMeaning(error, findLibrarySettings({ clientId }));
  return `Producer ${(service ?? clientId) || 'without a client id'}: ${records}, last with ${error}. ${meaning}`.trimEnd();
}
