// Lists the sequences of failures that a search tries, shortest first and without symmetric ones.

import { listFollowers, listTargetNodes, type Failure, type FailureKind } from './failures.ts';
import type { Subject } from './subject.ts';

export const columns = ['restart', 'one', 'rack', 'two', 'three'] as const;
export type Column = (typeof columns)[number];
/** The loss of a rack counts as one failure. */
export const failureCounts: Readonly<Record<Column, number>> = { restart: 0, one: 1, rack: 1, two: 2, three: 3 };

export type Schedule = readonly Failure[];

export const keyOf = (schedule: Schedule): string => JSON.stringify(schedule.map(({ kind, target }) => [kind, target]));

export function columnOf([first, second, third]: Schedule): Column {
  if (second !== undefined) return third === undefined ? 'two' : 'three';
  if (first?.kind === 'restart' || first?.kind === 'slowRestart') return 'restart';
  return typeof first?.target === 'string' ? 'rack' : 'one';
}

/** Returns the schedules that lack one of the failures. The run without any failure is checked before the search. */
export const listShorterSchedules = (schedule: Schedule): Schedule[] =>
  schedule.length < 2 ? [] : schedule.map((_, index) => schedule.toSpliced(index, 1));

/** A cell shows its first case, so the failures that are most common and depend least on timing come first. */
const singleKinds: readonly FailureKind[] = [
  'kill',
  'loseResponses',
  'isolate',
  'loseFollowers',
  'powerOff',
  'wipe',
  'freeze',
  'cutIn',
  'cutOut',
  'slowLinks',
];
const controllerKinds: readonly FailureKind[] = ['restart', 'kill', 'powerOff', 'freeze', 'isolate'];
const linkKinds: readonly FailureKind[] = ['isolate', 'cutIn', 'cutOut', 'slowLinks', 'slowRestart'];
const pairKinds: readonly (readonly [FailureKind, FailureKind])[] = [
  ['kill', 'kill'],
  ['kill', 'powerOff'],
  ['kill', 'isolate'],
  ['loseFollowers', 'kill'],
  ['loseFollowers', 'powerOff'],
  ['powerOff', 'powerOff'],
  ['slowLinks', 'kill'],
];
/**
 * These hit two followers and then their leader. The first is KIP-966's last replica standing, and in the second no
 * replica has flushed its log.
 */
const tripleKinds: readonly (readonly FailureKind[])[] = [
  ['kill', 'kill', 'powerOff'],
  ['powerOff', 'powerOff', 'powerOff'],
  ['isolate', 'isolate', 'powerOff'],
];

export function listSchedules(subject: Subject, failuresMax: number): Schedule[] {
  const { nodes, partitions } = subject;
  const onEachNode = (kind: FailureKind): Failure[] =>
    nodes
      .filter(({ isBroker }) => isBroker || controllerKinds.includes(kind))
      .filter(({ id }) => kind !== 'loseFollowers' || listFollowers(subject, id).length > 0)
      .filter(() => nodes.length > 1 || !linkKinds.includes(kind))
      .map(({ id }) => ({ kind, target: id }));
  const singles = (['restart', 'slowRestart', ...singleKinds] as const).flatMap(onEachNode).map((failure) => [failure]);
  const racks = [...new Set(nodes.flatMap(({ rack }) => rack ?? []))];
  const ofRacks = (['powerOff', 'isolate'] as const)
    .filter((kind) => kind === 'powerOff' || nodes.some(({ rack }) => rack !== racks[0]))
    .flatMap((kind) => racks.map((target) => [{ kind, target }]));
  // A node that survives its first failure gets the second one too, because it may hold the only copy of a record.
  const pairs = pairKinds.flatMap(([firstKind, secondKind]) =>
    onEachNode(firstKind).flatMap((first) =>
      onEachNode(secondKind)
        .filter(({ target }) => (target !== first.target) === (firstKind === 'kill' || firstKind === 'powerOff'))
        .map((second) => [first, second]),
    ),
  );
  const triples = tripleKinds.flatMap((kinds) =>
    partitions.flatMap(({ replicas }) =>
      replicas.length < 3 ? [] : [kinds.map((kind, index) => ({ kind, target: replicas[(index + 1) % 3] ?? 0 }))],
    ),
  );
  const seen = new Set<string>();
  return [...singles, ...ofRacks, ...pairs, ...triples].filter((schedule) => {
    const sizeBefore = seen.size;
    for (const situation of listSituations(subject, schedule)) seen.add(situation);
    return seen.size > sizeBefore && failureCounts[columnOf(schedule)] <= failuresMax;
  });
}

/**
 * Describes what a schedule does to each partition and to the quorum, without node ids. A schedule is symmetric to
 * earlier ones if they have created all of its situations. Followers differ only once the leader has failed, because
 * their order decides the successor.
 */
function listSituations(subject: Subject, schedule: Schedule): string[] {
  const targets = schedule.map((failure) => listTargetNodes(subject, failure));
  return subject.partitions.map(({ family, replicas }) => {
    const hits = targets.map((nodes, index) => {
      const hasLostLeader = targets.slice(0, index).some((earlier) => earlier.some(({ id }) => id === replicas[0]));
      const roles = nodes.map(({ id, quorumRole }) => [
        quorumRole,
        Math.min(replicas.indexOf(id), hasLostLeader ? 2 : 1),
      ]);
      return [schedule[index]?.kind, ...roles.map(String).sort()];
    });
    return JSON.stringify([columnOf(schedule), family, hits]);
  });
}
