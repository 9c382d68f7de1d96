// Builds the links of the writes of each service, and of each client without a process.

import { isDemoProducer, isExperimentTopic } from '../../../../main/contract/ownership.ts';
import { isOwnToolClientId, isSchemaRegistryWriter } from '../../../../main/core/clients/own-clients.ts';
import { findRecentEffects, type RecentEffects } from '../../../../main/results/words/recent-effects.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import { capitalize, formatAge, formatRate } from '../../../text/format.ts';
import { compareNames } from '../../../text/name-order.ts';
import { formatProducerErrors } from '../../../../main/results/words/producer-errors.ts';
import { formatAcks, idleMsMin } from '../../topics/active-producers/producer-totals.ts';
import type { ServiceWrites } from '../../topics/active-producers/writes-by-service.ts';
import { findMostSerious, type MapClient, type MapLink, toPlainState } from './map-nodes.ts';
import { findUnavailable, type Outage } from './outage.ts';
import { describeBar } from '../../../../main/results/history/state-table.ts';

/** A service whose last write is unknown has been silent for at least this long. */
const unlistedMs = 60_000;

export function buildProducers(cluster: ClusterModel, writes: readonly ServiceWrites[], outage: Outage): MapClient[] {
  const current = writes.filter(({ topic }) => cluster.partitions.has(topic));
  // A client of a drill or the demo can have the same name as one of the user's.
  const idOf = (each: ServiceWrites): string =>
    `producer ${each.name} ${isExperimentTopic(cluster.facts, each.topic) || isDemoProducer(cluster.facts, each)}`;
  return [...Map.groupBy(current, idOf)]
    .sort(([one], [other]) => compareNames(one, other))
    .map(([id, own]) => buildProducer(id, own, cluster, outage));
}

function buildProducer(
  id: string,
  writes: readonly ServiceWrites[],
  { facts }: ClusterModel,
  outage: Outage,
): MapClient {
  const name = writes[0]?.name ?? '';
  const isDemo = writes.some((each) => isDemoProducer(facts, each));
  const isOfUser = !isDemo && !writes.some(({ topic }) => isExperimentTopic(facts, topic));
  const ownEffects = isOfUser ? findRecentEffects(facts, 'producer', name) : null;
  const recent = isDemo ? findRecentEffects(facts, 'workload') : ownEffects;
  const links = writes
    .toSorted((one, other) => compareNames(one.topic, other.topic))
    .map((each) => buildLink(id, each, outage, recent));
  const acks = [...new Set(writes.flatMap((each) => (each.acks === null ? [] : formatAcks(each.acks))))].sort();
  const isOfApp = writes.every((each) => isOwnToolClientId(each.clientId) || isSchemaRegistryWriter(each));
  const silentMs = Math.min(...writes.map((each) => each.silentMs ?? Infinity));
  const idleText = silentMs === Infinity ? 'Not writing' : `Last wrote ${formatAge(silentMs)}`;
  return {
    id,
    kind: 'producer',
    name: isDemo ? 'Demo' : name || 'No client id',
    state: toPlainState(silentMs < idleMsMin ? 'Writing' : idleText),
    detail: isOfApp ? 'this app' : acks.map((each) => `acks=${each}`).join(', '),
    isIncidental: writes.every((each) => isOwnToolClientId(each.clientId) || isFinishedCommand(each)),
    problem: findMostSerious(links.map(({ problem }) => problem)),
    wasAffected: (recent?.wait ?? recent?.loss) !== undefined,
    clientIds: isOfUser ? [...new Set(writes.map(({ clientId }) => clientId))] : [],
    groupIds: [],
    writers: isOfUser ? [name] : [],
    links,
  };
}

const isFinishedCommand = ({ live, isUnidentified }: ServiceWrites): boolean =>
  (live === undefined ? isUnidentified : live.isFinishedCommand) === true;

function buildLink(id: string, writes: ServiceWrites, outage: Outage, recent: RecentEffects | null): MapLink {
  const { topic, acks, perSecond, silentMs, wait, live } = writes;
  const isIdle = (silentMs ?? Infinity) >= idleMsMin && wait === undefined && !perSecond;
  const rate = perSecond === null ? `rate ${formatRate(null)}` : `${formatRate(perSecond)}/s`;
  const idleText = silentMs === null ? 'not writing' : `last wrote ${formatAge(silentMs)}`;
  const errors = live?.failedRequests ? ` · ${formatProducerErrors([live], recent)}` : '';
  const unavailable = isIdle ? null : findUnavailable(topic, live?.partitions ?? [], outage, 'write to');
  return {
    id: `${topic} ${id}`,
    isWrite: true,
    topic,
    acks: acks ?? undefined,
    perSecond: isIdle ? 0 : perSecond,
    silentMs: isIdle ? (silentMs ?? unlistedMs) : 0,
    figures: `${isIdle ? idleText : rate}${errors}`,
    problem: unavailable ?? (wait ? { tone: 'degraded', text: capitalize(describeBar(wait).label) } : null),
  };
}
