// Counts the lost and duplicated records of one topic for each writer, under one way of naming the writers.

import type { WriterHarm } from '../../contract/producer-views.ts';
import { atLeast, none, sumIntervals, upTo, type Interval } from '../../core/interval.ts';
import type { Sender } from '../services/senders.ts';
import { countHarm, findLostPeriods, type TopicHarm } from './count-harm.ts';
import { locateCounted } from './counted-records.ts';
import { nameCopies, nameSenders, type Naming, type SentCopies } from './name-copies.ts';

export type TopicEvidence = {
  readonly topic: string;
  readonly copies: readonly SentCopies[];
  /** The writers to partitions whose losses could not be counted. */
  readonly atRisk: readonly Sender[];
  /** The writers whose retries may be in a part of the logs that has not been read. */
  readonly resenders: readonly Sender[];
  /** The records that a broker discarded as supposed retries. */
  readonly discarded: ReadonlyMap<Sender, number>;
};

const noHarm = { lost: none, duplicated: none, storedWithError: 0, storedOnlyWithError: 0 };

/** Removes a count's upper bound if `isOpen` is set, and otherwise raises it by `records`. */
export const widen = (count: Interval, isOpen: boolean, records = 0): Interval =>
  isOpen ? atLeast(count.least) : sumIntervals([count, upTo(records)]);

export function countByName(
  evidence: TopicEvidence,
  naming: Naming,
): Omit<TopicHarm, 'clients' | 'counted'> & { readonly writers: readonly WriterHarm[] } {
  const { topic } = evidence;
  const copies = nameCopies(evidence.copies, naming);
  const { clients, counted, ...totals } = countHarm(copies);
  const located = locateCounted(counted);
  const [atRisk, resenders] = [nameSenders(evidence.atRisk, naming), nameSenders(evidence.resenders, naming)];
  const discarded = new Map<string, number>();
  for (const [sender, records] of evidence.discarded)
    for (const name of naming(sender).keys()) discarded.set(name, (discarded.get(name) ?? 0) + records);
  const senders = new Set([
    ...evidence.copies.flatMap(({ sender }) => sender ?? []),
    ...[...new Set(evidence.copies.map(({ suspects }) => suspects))].flat(),
    ...evidence.atRisk,
    ...evidence.resenders,
    ...evidence.discarded.keys(),
  ]);
  const clientIds = nameSenders(senders, naming);
  const names = new Set([...clients.keys(), ...atRisk.keys(), ...resenders.keys(), ...discarded.keys()]);
  // A connection whose lookup is still in progress widens the bounds of the known services, but is no writer of its own.
  const settledNames = nameSenders(
    [...senders].filter(({ origin }) => origin !== 'pending'),
    naming,
  );
  for (const sender of senders)
    if (naming(sender).size > 1 && !settledNames.has(sender.clientId)) names.delete(sender.clientId);
  const writers = [...names].map((name): WriterHarm => {
    const harm = clients.get(name) ?? noHarm;
    const lost = widen(harm.lost, atRisk.has(name), discarded.get(name));
    const duplicated = widen(harm.duplicated, resenders.has(name), discarded.get(name));
    const periods = lost.least > 0 && { lostPeriods: findLostPeriods(copies, name) };
    const clientId = clientIds.get(name) ?? name;
    const records = located.get(name);
    const details = { ...(name !== clientId && { service: name }), ...periods, ...(records && { records }) };
    return { ...harm, clientId, topic, lost, duplicated, ...details };
  });
  return { ...totals, writers };
}
