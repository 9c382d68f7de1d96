// Assigns each card of the Services screen a column, so that records travel from left to right. Clients get even columns, and
// topics odd ones.

import { type ServiceGraph, topicNodeId } from './map-nodes.ts';

type Edge = { readonly from: string; readonly to: string };

/** A link that closes a cycle, such as a write to a retry topic that the service also reads, runs from right to left. */
export function assignColumns({ topics, clients }: ServiceGraph): ReadonlyMap<string, number> {
  const edges = clients.flatMap(({ id, links }) =>
    links.map(({ topic, isWrite }): Edge =>
      isWrite ? { from: id, to: topicNodeId(topic) } : { from: topicNodeId(topic), to: id },
    ),
  );
  const outgoing = Map.groupBy(edges, ({ from }) => from);
  const targets = new Set(edges.map(({ to }) => to));
  const topicIds = new Set(topics.map(({ id }) => id));
  const ids = [...clients, ...topics].map(({ id }) => id).sort();
  // A depth-first search from the sources orders the cards. Only the links that close a cycle oppose that order.
  const [visited, order] = [new Set<string>(), [] as string[]];
  const visit = (id: string): void => {
    if (visited.has(id)) return;
    visited.add(id);
    for (const { to } of outgoing.get(id) ?? []) visit(to);
    order.unshift(id);
  };
  for (const id of [...ids.filter((each) => !targets.has(each)), ...ids]) visit(id);
  const positions = new Map(order.map((id, index) => [id, index]));
  const forward = edges.map(({ from, to }): Edge =>
    (positions.get(from) ?? 0) < (positions.get(to) ?? 0) ? { from, to } : { from: to, to: from },
  );
  const [before, after] = [Map.groupBy(forward, ({ to }) => to), Map.groupBy(forward, ({ from }) => from)];
  const idleGroups = new Set(
    clients.flatMap(({ id, kind, links }) => (kind !== 'producer' && links.length === 0 ? id : [])),
  );
  const columns = new Map<string, number>();
  for (const id of order) {
    const least = topicIds.has(id) ? 1 : idleGroups.has(id) ? 2 : 0;
    columns.set(id, Math.max(least, ...(before.get(id) ?? []).map(({ from }) => (columns.get(from) ?? 0) + 1)));
  }
  // A source stands next to the first card that it feeds.
  for (const [id, own] of after)
    if (!before.has(id)) columns.set(id, Math.min(...own.map(({ to }) => columns.get(to) ?? 1)) - 1);
  return columns;
}
