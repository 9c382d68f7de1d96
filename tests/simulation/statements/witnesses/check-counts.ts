// Compares the counts in the rows with the truth: the outcomes that each producer saw, and the contents of the logs.

import type { Interval } from '../../../../main/core/interval.ts';
import { forEachProducer, sum, type Producer, type RowsAndTruths, type Rules } from './rules.ts';

const slowMsMin = 250;
/** A broker notices only at its next report that a delayed response has left. */
const reportIntervalMs = 100;

type Range = readonly [least: number, most: number];

export const sumIntervals = (intervals: readonly (Interval | null)[]): Range => [
  sum(intervals.map((each) => each?.least ?? 0)),
  sum(intervals.map((each) => (each ? (each.most ?? Infinity) : 0))),
];

function compare(intervals: readonly (Interval | null)[], [least, most]: Range): string | false {
  const stated = sumIntervals(intervals);
  return (stated[0] > most || stated[1] < least) && `stated ${stated.join(' to ')}, true ${least} to ${most}`;
}

const checkCount = (figure: 'lost' | 'duplicated') =>
  forEachProducer(({ truths, rows }) => {
    const truth = sum(truths.map((each) => each[figure]));
    return compare(
      rows.map((row) => row[figure]),
      [truth, truth],
    );
  });

export function wasHarmed({ truths }: Producer): boolean {
  return truths.some(
    ({ lost, duplicated, hasRetried, writes }) =>
      lost + duplicated > 0 ||
      hasRetried ||
      writes.some(
        (each) => each.outcome !== 'acknowledged' || each.doneMs - each.sentMs >= slowMsMin - reportIntervalMs,
      ),
  );
}

export const countRules = {
  'a row names a producer that exists': ({ truths, rows }) =>
    rows
      .filter(({ role, name }) => role !== 'group' && !truths.some(({ plan }) => plan.clientId === name))
      .map(({ name }) => `${name} is not the user’s client`),
  'a row counts the lost records': checkCount('lost'),
  'a row counts the duplicates': checkCount('duplicated'),
  'a row counts the rejected records': forEachProducer(({ truths, rows }) => {
    const failed = truths.flatMap(({ writes }) => writes).filter(({ outcome }) => outcome !== 'acknowledged');
    const rejected = failed.filter(({ outcome, copies }) => outcome === 'rejected' && copies === 0).length;
    // With acks=0, a client counts a rejected record as acknowledged.
    const unnoticed = sum(truths.map(({ plan, lost }) => (plan.acks === 0 ? lost : 0)));
    return compare(
      rows.map((row) => row.rejected),
      [rejected, failed.length + unnoticed],
    );
  }),
  // The brokers cannot always know that a client on the failure's path was unaffected. Its row then has only bounds.
  'the row of an unaffected producer has only bounds': forEachProducer((producer) => {
    const { plan, rows } = producer;
    if (rows.length === 0 || wasHarmed(producer)) return false;
    const claimsHarm = rows.some((row) =>
      [row.pauseMs, row.lost, row.duplicated, row.rejected].some((each) => (each?.least ?? 0) > 0),
    );
    return (plan.role !== 'writer' || claimsHarm) && 'it was not affected';
  }),
} satisfies Rules<RowsAndTruths>;
