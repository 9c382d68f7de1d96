// Joins the writes and the groups of each program whose process is known into one card.

import type { DeclaredService } from '../../../../main/contract/declared-services.ts';
import { isCommandOver, type ServiceView } from '../../../../main/contract/service-views.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import { plural } from '../../../text/format.ts';
import { findExit } from '../../../../main/results/history/observe-services.ts';
import { describeCard } from '../../../../main/results/history/state-table.ts';
import { listServiceViews, showDeclaration } from './declared-cards.ts';
import { buildUnmeasuredRead, findMostSerious, type MapClient, toPlainState } from './map-nodes.ts';

type Joined = Readonly<Record<'services' | 'others', readonly MapClient[]>>;

/** A group that several services have joined is a part of each. `others` are the clients without a known process. */
export function joinServices(
  parts: readonly MapClient[],
  cluster: ClusterModel,
  declared: readonly DeclaredService[],
): Joined {
  const views = listServiceViews(cluster);
  if (views.length === 0) return { services: [], others: parts };
  const producers = Map.groupBy(parts, ({ writers }) => writers[0]);
  const groups = Map.groupBy(parts, ({ groupIds }) => groupIds[0]);
  const taken = new Set<MapClient>();
  const services = views.flatMap((view) => {
    const own = [...view.groupIds.flatMap((id) => groups.get(id) ?? []), ...(producers.get(view.name) ?? [])];
    for (const part of own) taken.add(part);
    const service = buildService(view, own, views, cluster);
    const declaration = cluster.facts.declaredServices?.find(({ name }) => name === view.name);
    if (declaration !== undefined)
      return showDeclaration(
        service,
        declaration,
        declared.find(({ name }) => name === view.name),
        cluster,
      );
    return own.length + service.links.length > 0 ? service : [];
  });
  return { services, others: parts.filter((part) => !taken.has(part) && !isReadOfServices(part, views)) };
}

/** Whether running services account for all the reads of a consumer without a group. */
function isReadOfServices({ kind, groupIds, clientIds, links }: MapClient, views: readonly ServiceView[]): boolean {
  if (kind !== 'group' || groupIds.length > 0) return false;
  const readers = views.filter(
    ({ exitedMs, clients }) => exitedMs === null && clients.some(({ clientId }) => clientIds.includes(clientId)),
  );
  return links.every(({ topic }) => readers.some(({ readTopics }) => readTopics.includes(topic)));
}

/** Combines the cards of one service. If none has a problem, the first one supplies the state. */
export function mergeParts(parts: readonly MapClient[]): Omit<MapClient, 'id' | 'name' | 'detail'> {
  const states = parts.map(({ state }) => state);
  const list = (field: 'clientIds' | 'groupIds' | 'writers'): string[] => [
    ...new Set(parts.flatMap((part) => part[field])),
  ];
  return {
    kind: 'service',
    state: findMostSerious(states) ?? states[0] ?? toPlainState('Reading'),
    problem: findMostSerious(parts.map(({ problem }) => problem)),
    wasAffected: parts.some(({ wasAffected }) => wasAffected),
    clientIds: list('clientIds'),
    groupIds: list('groupIds'),
    writers: list('writers'),
    links: parts.flatMap(({ links }) => links),
  };
}

function buildService(
  view: ServiceView,
  parts: readonly MapClient[],
  views: readonly ServiceView[],
  cluster: ClusterModel,
): MapClient {
  const { name, program, processIds, readTopics } = view;
  const id = `service ${name}`;
  const merged = mergeParts(parts);
  const sharesGroup = views.some(
    (other) => other !== view && other.groupIds.some((groupId) => view.groupIds.includes(groupId)),
  );
  // The programs in one group can subscribe to different topics.
  const links = merged.links
    .filter(({ isWrite, topic }) => isWrite || !sharesGroup || readTopics.length === 0 || readTopics.includes(topic))
    .map((link) => ({ ...link, id: `${link.id} ${id}` }));
  const otherReads = readTopics
    .filter((topic) => cluster.partitions.has(topic) && !links.some((link) => !link.isWrite && link.topic === topic))
    .map((topic) => buildUnmeasuredRead(id, topic, 'lag unknown'));
  const service = {
    ...merged,
    id,
    name,
    service: view,
    isIncidental: isCommandOver(view, cluster.facts.monotonicMs),
    detail: [processIds.length > 1 && plural(processIds.length, 'instance'), program].filter(Boolean).join(' · '),
    clientIds: view.clients.map(({ clientId }) => clientId),
    links: [...otherReads, ...links],
  };
  return markExited(service, view, parts, cluster);
}

/** A service that has exited keeps its links and its loss. A group's state counts only if no other service reads for it. */
function markExited(
  service: MapClient,
  view: ServiceView,
  parts: readonly MapClient[],
  { facts }: ClusterModel,
): MapClient {
  const exit = findExit([view], facts.monotonicMs);
  if (exit === null) return service;
  const running = (facts.services ?? []).filter((each) => each.exitedMs === null);
  const abandoned = parts.filter(
    ({ groupIds: [id] }) => id !== undefined && !running.some(({ groupIds }) => groupIds.includes(id)),
  );
  const own = abandoned.map(({ state }) => state).find(({ word }) => word === 'exited' || word === 'stopped');
  const { word, text } = service.state;
  const problem = abandoned.length > 0 ? service.problem : null;
  return {
    ...service,
    state: own ?? describeCard({ ...exit, durationMs: 0 }),
    problem: word === 'lost records' ? { tone: 'lost', text } : problem,
    links: service.links.map((link) => ({ ...link, perSecond: 0 })),
  };
}
