// Arranges the drill library: a few drills to start with, then the others by subject.

import type { DrillSummary } from '../../main/contract/drill-views.ts';
import { isSameText } from '../text/word-search.ts';

export const leadingNames = [
  'leader-crash',
  'acks-one-loses',
  'consumer-crash-eager',
  'hot-partition',
  'controller-crash',
];

/** A drill's first tag decides its subject. The first subject takes the tags that no other subject lists. */
const subjects: readonly { readonly title: string; readonly tags: readonly string[] }[] = [
  { title: 'Brokers and controllers', tags: [] },
  { title: 'Replication and durability', tags: ['durability', 'isr', 'racks'] },
  { title: 'Networks, disks and clocks', tags: ['network', 'disk', 'clock'] },
  { title: 'Consumers and keys', tags: ['consumer', 'partitioning'] },
  { title: 'Duplicates and transactions', tags: ['idempotence', 'transactions'] },
  { title: 'Published outages', tags: ['outage'] },
];

type Named = Pick<DrillSummary, 'name' | 'tags'>;
type DrillGroup<Drill> = { readonly title: string; readonly drills: readonly Drill[] };

/** The library starts with one row of cards. */
const startingNames = leadingNames.slice(0, 4);

/** Returns the groups that are not empty. Each drill is in exactly one. */
export function groupDrills<Drill extends Named>(drills: readonly Drill[]): readonly DrillGroup<Drill>[] {
  const starting = startingNames.flatMap((name) => drills.filter((drill) => drill.name === name));
  const others = groupDrillsBySubject(drills.filter((drill) => !starting.includes(drill)));
  return starting.length === 0 ? others : [{ title: 'Start here', drills: starting }, ...others];
}

/** Moves the drill whose title or name is exactly the search text into a first group of its own. */
export function leadWithExactMatch<Drill extends Named & Pick<DrillSummary, 'title'>>(
  groups: readonly DrillGroup<Drill>[],
  search: string,
): readonly DrillGroup<Drill>[] {
  const isExact = ({ title, name }: Drill): boolean => isSameText(title, search) || isSameText(name, search);
  return [
    { title: 'Exact match', drills: groups.flatMap(({ drills }) => drills.filter(isExact)) },
    ...groups.map(({ title, drills }) => ({ title, drills: drills.filter((drill) => !isExact(drill)) })),
  ].filter(({ drills }) => drills.length > 0);
}

export function groupDrillsBySubject<Drill extends Named>(drills: readonly Drill[]): readonly DrillGroup<Drill>[] {
  const subjectOf = (drill: Drill) => subjects.find(({ tags }) => tags.includes(drill.tags[0] ?? '')) ?? subjects[0];
  return subjects
    .map((subject) => ({ title: subject.title, drills: drills.filter((drill) => subjectOf(drill) === subject) }))
    .filter((group) => group.drills.length > 0);
}
