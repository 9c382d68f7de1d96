// Attributes the history of producers, which is kept by client id, to the services that use those ids.

import { listServiceWrites, nameWriter, type ServiceView } from '../../../../main/contract/service-views.ts';
import type { ProducerView } from '../../../../main/contract/views.ts';
import type { ClusterWideState } from '../../../state/cluster-model.ts';
import { idleMsMin, type ProducerWrites } from './producer-totals.ts';
import type { HistoryPeriod } from '../../../../main/contract/client-history.ts';
import { isDemoProducer } from '../../../../main/contract/ownership.ts';
import { findPresentWait, observeWrites, type WriteFacts } from '../../../../main/results/history/observe-writes.ts';

/** The writes of one service, or of a client without a process, to one topic. A figure is null if it is unknown. */
export type ServiceWrites = Pick<ProducerWrites, 'clientId' | 'topic' | 'perSecond' | 'live' | 'isUnidentified'> & {
  readonly name: string;
  /** The present wait on the topic. Absent if there is none. */
  readonly wait?: HistoryPeriod | undefined;
  readonly acks: number | null;
  readonly records: number | null;
  readonly failedRequests: number | null;
  /** The time since the latest request. */
  readonly silentMs: number | null;
  readonly lastError: string | null;
};

type Facts = WriteFacts & Pick<ClusterWideState, 'services' | 'results' | 'owned'>;

const toKey = (topic: string, name: string): string => `${topic} ${name}`;

/** The totals of a client id that several services share on a topic belong to none of them. */
export function attributeWrites(history: readonly ProducerWrites[], facts: Facts): readonly ServiceWrites[] {
  const live = new Map(listServiceWrites(facts).map((each) => [toKey(each.topic, nameWriter(each)), each]));
  const waits = observeWrites(facts);
  const users = Map.groupBy(
    [
      ...(facts.services ?? []).flatMap(listUses),
      ...[...live.values()].map((each) => ({ key: toKey(each.topic, each.clientId), name: nameWriter(each) })),
      ...listUnnamedLosers(facts),
    ],
    ({ key }) => key,
  );
  const shares = history.flatMap((totals) => {
    const names = new Set(
      users.get(toKey(totals.topic, totals.clientId))?.map(({ name }) => name) ?? [totals.clientId],
    );
    return [...names].map((name) => ({ name, totals, isShared: names.size > 1 }));
  });
  return [...Map.groupBy(shares, ({ name, totals }) => toKey(totals.topic, name))].flatMap(([key, own]) => {
    const all = own.map(({ totals }) => totals).sort((one, other) => one.silentMs - other.silentMs);
    const [name, latest] = [own[0]?.name, all[0]];
    if (name === undefined || latest === undefined) return [];
    const view = live.get(key);
    const figures = own.some(({ isShared }) => isShared) ? readLiveFigures(view, latest) : sumTotals(all, latest);
    const role = isDemoProducer(facts, latest) ? 'workload' : 'producer';
    const wait = findPresentWait(waits, { role, name }, latest.topic) ?? undefined;
    const current = view && { live: view, perSecond: view.recordsPerSecond };
    return {
      name,
      clientId: latest.clientId,
      topic: latest.topic,
      isUnidentified: latest.isUnidentified,
      ...figures,
      ...current,
      wait,
    };
  });
}

const listUses = ({ name, clients, writtenTopics }: ServiceView) =>
  clients.flatMap(({ clientId }) => writtenTopics.map((topic) => ({ key: toKey(topic, clientId), name })));

/** A script can exit before its process is found. It keeps its row for as long as the latest result states its loss. */
function listUnnamedLosers({ results = [], services = [] }: Facts) {
  const named = new Set(services.map(({ name }) => name));
  return (results.at(-1)?.clients ?? [])
    .filter(({ role, name }) => role === 'producer' && !named.has(name))
    .flatMap(({ name, lostByTopic = [] }) => lostByTopic.map(({ topic }) => ({ key: toKey(topic, name), name })));
}

type Figures = Omit<ServiceWrites, 'name' | 'clientId' | 'topic'>;

function sumTotals(all: readonly ProducerWrites[], { acks, perSecond, silentMs }: ProducerWrites): Figures {
  const errors = all.flatMap(({ lastError }) => lastError ?? []).sort((one, other) => other.atMs - one.atMs);
  return {
    acks,
    perSecond,
    silentMs,
    records: all.reduce((sum, each) => sum + each.records, 0),
    failedRequests: all.reduce((sum, each) => sum + each.failedRequests, 0),
    lastError: errors[0]?.name ?? null,
  };
}

/** A service has no live view once it has been silent for a minute. */
function readLiveFigures(view: ProducerView | undefined, shared: ProducerWrites): Figures {
  const isWriting = (view?.recordsPerSecond ?? 0) > 0 && shared.silentMs < idleMsMin;
  return {
    acks: view?.acks ?? null,
    perSecond: 0,
    silentMs: isWriting ? 0 : null,
    records: null,
    failedRequests: view?.failedRequests ?? null,
    lastError: view?.lastError ?? null,
  };
}
