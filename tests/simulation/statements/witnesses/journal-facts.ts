// Reads the changes of leaders from the brokers' own events, without the code that assembles episodes from them.

import type { JournalEvent } from '../../../../main/contract/views.ts';
import type { JournalEntry } from '../../../../main/core/journal.ts';
import type { ActRecord, StatedResult } from './act-record.ts';

type Entry<Kind> = JournalEntry & { readonly kind: Kind; readonly atMs: number; readonly source: string };

export const listEntries = <Kind extends JournalEntry['kind']>({ events }: ActRecord, kind: Kind): Entry<Kind>[] =>
  events
    .filter((event): event is JournalEvent & { readonly entry: { readonly kind: Kind } } => event.entry.kind === kind)
    .map(({ entry, monotonicMs, source }) => ({ ...entry, atMs: monotonicMs, source }))
    .sort((one, other) => one.atMs - other.atMs);

/** Returns whether a time belongs to a result, whose period lasts until the next result begins. */
export function isInPeriodOf({ episode }: StatedResult, { results }: ActRecord): (at: { atMs: number }) => boolean {
  const nextMs = results.find((each) => each.episode.startMs > episode.startMs)?.episode.startMs ?? Infinity;
  // The times of an episode are rounded, while those of the events are not.
  return ({ atMs }) => Math.ceil(atMs) >= episode.startMs && Math.ceil(atMs) < nextMs;
}

type Takeover = {
  readonly topic: string;
  readonly partition: number;
  readonly leader: number;
  readonly formerLeader: number;
  readonly atMs: number;
};

/** Lists the moments at which a broker began to lead a partition of the user that another broker had led last. */
export function listTakeovers(act: ActRecord): Takeover[] {
  // A broker can be elected while it is down, so only its own event shows that it led.
  const terms = listEntries(act, 'replica.leading')
    .map((each) => ({ ...each, leader: Number(each.source.slice('broker-'.length)) }))
    .sort((one, other) => one.leaderEpoch - other.leaderEpoch);
  return terms.flatMap(({ topic, partition, leader, atMs }, index) => {
    const formerLeader = terms
      .slice(0, index)
      .findLast((each) => each.topic === topic && each.partition === partition)?.leader;
    if (formerLeader === undefined || formerLeader === leader || topic.startsWith('__')) return [];
    return { topic, partition, leader, formerLeader, atMs };
  });
}

const failureKinds = /^(fault\.added|process\.(killed|paused|exited|powerLost|wiped)|log\.directoryFailed)$/;

/**
 * Lists the periods from a failure until a broker next began to lead a partition of the user, or until a leader became
 * usable again. Every failover that a result states must be one of them.
 */
export function listFailovers(act: ActRecord): { readonly fromMs: number; readonly toMs: number }[] {
  const startsMs = [
    ...act.events.flatMap(({ entry, monotonicMs }) => (failureKinds.test(entry.kind) ? monotonicMs : [])),
    ...listEntries(act, 'partition.leaderElected').flatMap(({ leader, atMs }) => (leader < 0 ? atMs : [])),
  ];
  const endsMs = [
    ...listEntries(act, 'replica.leading').filter(({ topic }) => !topic.startsWith('__')),
    ...listEntries(act, 'fault.cleared'),
    ...listEntries(act, 'process.resumed'),
  ].map(({ atMs }) => atMs);
  return startsMs.flatMap((fromMs) => endsMs.flatMap((toMs) => (toMs > fromMs ? { fromMs, toMs } : [])));
}
