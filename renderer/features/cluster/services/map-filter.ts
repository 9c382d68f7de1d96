// Chooses the part of the graph that is drawn. The limits keep the map readable and its layout fast.

import {
  type Concern,
  findWorstConcern,
  foldsIdleGroups,
  rank,
  type Standing,
} from '../../../../main/contract/ranking.ts';
import { activeFirst } from '../../../state/activity.ts';
import { containsEveryWord } from '../../../text/word-search.ts';
import {
  findClientTone,
  isAffected,
  type MapClient,
  type MapLink,
  type MapTopic,
  type ServiceGraph,
} from './map-nodes.ts';

const topicsShownMax = 40;
const clientsShownMax = 80;
const linksShownMax = 240;
/** All producers that wrote within this time are equally active, so that they do not displace each other. */
const activeForMs = 15_000;
/** A consumer keeps a topic on the map as a write of this age would. */
const readerAgeMs = 5 * 60_000;

export type MapFilter = {
  readonly text: string;
  /** The exact name of the only topic to show, or an empty string. */
  readonly topic: string;
  readonly isAffectedOnly: boolean;
  readonly showsInternal: boolean;
};

export type MapSelection = ServiceGraph & {
  /** The numbers of topics and clients that match the filter. More may match than are shown. */
  readonly matching: { readonly topics: number; readonly clients: number };
  /** The matching clients that have a problem, including those beyond the limits. The most urgent is first. */
  readonly affected: readonly MapClient[];
};

/**
 * Selects the topics that match or have a matching client, together with all clients of those topics. If there are too
 * many, those that rank first are kept, and then those that were used last. `preferred` has the busy topics, in their
 * order. Idle groups appear only if there are few, or if the user searches.
 */
export function selectShown(graph: ServiceGraph, filter: MapFilter, preferred: ReadonlySet<string>): MapSelection {
  const matches = (node: MapClient | MapTopic): boolean =>
    filter.text === '' ||
    [node.name, ...('kind' in node && node.kind === 'service' ? [...node.clientIds, ...node.groupIds] : [])].some(
      (name) => containsEveryWord(name, filter.text),
    );
  const ofMatchingClients = topicsOf(graph.clients.filter(matches));
  let topics = graph.topics.filter((topic) =>
    filter.topic === ''
      ? (filter.showsInternal || !topic.isInternal) && (matches(topic) || ofMatchingClients.has(topic.name))
      : topic.name === filter.topic,
  );
  // A declared service keeps its card even if all its topics are hidden.
  const isShownAlone = (client: MapClient): boolean =>
    (client.links.length === 0 || (client.declared !== undefined && restrict([client], topics).length === 0)) &&
    filter.topic === '' &&
    matches(client);
  const alone = graph.clients
    .filter(isShownAlone)
    .map((client) => (client.links.length === 0 ? client : { ...client, links: [] }));
  const isWanted = (client: MapClient): boolean =>
    client.isIncidental !== true ||
    isAffected(client) ||
    filter.showsInternal ||
    (filter.text !== '' && matches(client));
  let clients = [...restrict(graph.clients, topics), ...alone].filter(isWanted);
  const affected = rank(clients.filter(isAffected), findClientStanding, { busyTopics: [...preferred] });
  if (filter.isAffectedOnly) {
    const used = topicsOf(affected);
    clients = affected;
    topics = topics.filter(({ name, problem }) => used.has(name) || problem?.tone === 'lost');
  }
  const matching = { topics: topics.length, clients: clients.length };
  const idle = new Set(clients.filter((client) => client.kind === 'group' && findClientConcern(client) === 'idle'));
  if (filter.text === '' && filter.topic === '' && foldsIdleGroups(idle.size))
    clients = clients.filter((client) => !idle.has(client));
  const concerns = new Map<string, Concern>([...preferred].map((topic) => [topic, 'active']));
  for (const client of clients)
    for (const { topic } of client.links)
      concerns.set(topic, findWorstConcern([findClientConcern(client), concerns.get(topic) ?? 'idle']));
  const findTopicStanding = ({ name, problem }: MapTopic): Standing => ({
    concern: findWorstConcern([toConcern(problem?.tone) ?? 'idle', concerns.get(name) ?? 'idle']),
    topics: [name],
  });
  /** Puts the matching nodes first. */
  const prioritize = <Node extends MapClient | MapTopic>(
    nodes: readonly Node[],
    standingOf: (node: Node) => Standing,
    ageMsOf: (node: Node) => number,
  ): readonly Node[] => {
    const ranked = rank(sortByAge(nodes, ageMsOf), standingOf, { busyTopics: [...preferred] });
    return activeFirst(ranked, matches);
  };
  const agesMs = new Map([...preferred].map((topic) => [topic, activeForMs + 1]));
  for (const { links } of clients)
    for (const link of links) agesMs.set(link.topic, Math.min(agesMs.get(link.topic) ?? Infinity, ageOf(link)));
  // The order ignores rates, so that changing figures never change which topics are shown.
  const connected = topicsOf(clients);
  const placeOf = (topic: MapTopic): number =>
    (matches(topic) ? 0 : 4) + (preferred.has(topic.name) ? 0 : 2) + (connected.has(topic.name) ? 0 : 1);
  const ranked = topics.toSorted((one, other) => placeOf(one) - placeOf(other));
  const shownTopics =
    ranked.length <= topicsShownMax
      ? ranked
      : prioritize(ranked, findTopicStanding, ({ name }) => agesMs.get(name) ?? Infinity).slice(0, topicsShownMax);
  const candidates = [...restrict(clients, shownTopics), ...clients.filter(({ links }) => links.length === 0)];
  // Each column has its own share of the limits, so that many producers cannot displace all groups.
  const shownClients = [true, false].flatMap((isProducer) => {
    let links = 0;
    const column = candidates
      .filter((client) => isOnlyWriter(client) === isProducer)
      .sort((one, other) => Number(matches(other)) - Number(matches(one)));
    const byStanding = prioritize(column, findClientStanding, (client) =>
      client.links.length === 0 && client.clientIds.length > 0 ? readerAgeMs : Math.min(...client.links.map(ageOf)),
    );
    const kept = activeFirst(byStanding, isCurrent)
      .slice(0, clientsShownMax / 2)
      .filter((client) => (links += client.links.length) <= linksShownMax / 2);
    return activeFirst(
      column.filter((client) => kept.includes(client)),
      isCurrent,
    );
  });
  return {
    topics: shownTopics,
    clients: shownClients,
    affected,
    matching,
  };
}

/** Running and declared services precede those that have exited without harm. */
const isCurrent = (client: MapClient): boolean =>
  (client.service?.exitedMs ?? null) === null || client.declared !== undefined || isAffected(client);

const isOnlyWriter = ({ links }: MapClient): boolean => links.length > 0 && links.every(({ isWrite }) => isWrite);

const ageOf = ({ silentMs = readerAgeMs }: MapLink): number => Math.max(activeForMs, silentMs);

const toConcern = (tone: string | null | undefined): Concern | null =>
  tone === 'lost' ? 'failing' : tone === 'degraded' ? 'troubled' : null;

function findClientConcern(client: MapClient): Concern {
  const { links, clientIds, wasAffected } = client;
  const isIdle = links.length === 0 ? clientIds.length === 0 : links.every(({ silentMs }) => silentMs === Infinity);
  return toConcern(findClientTone(client)) ?? (isIdle && !wasAffected ? 'idle' : 'active');
}

const findClientStanding = (client: MapClient): Standing => ({
  concern: findClientConcern(client),
  topics: client.links.flatMap((link) => (ageOf(link) <= readerAgeMs ? link.topic : [])),
});

function sortByAge<Node>(nodes: readonly Node[], ageMsOf: (node: Node) => number): readonly Node[] {
  return nodes
    .map((node) => ({ node, ageMs: Math.min(ageMsOf(node), Number.MAX_SAFE_INTEGER) }))
    .sort((one, other) => one.ageMs - other.ageMs)
    .map(({ node }) => node);
}

function topicsOf(clients: readonly MapClient[]): ReadonlySet<string> {
  const topics = new Set<string>();
  for (const { links } of clients) for (const { topic } of links) topics.add(topic);
  return topics;
}

/** Returns the clients of the given topics, without their links to other topics. */
function restrict(clients: readonly MapClient[], topics: readonly MapTopic[]): readonly MapClient[] {
  const names = new Set(topics.map(({ name }) => name));
  const isKept = ({ topic }: MapLink): boolean => names.has(topic);
  return clients
    .filter(({ links }) => links.some(isKept))
    .map((client) => (client.links.every(isKept) ? client : { ...client, links: client.links.filter(isKept) }));
}
