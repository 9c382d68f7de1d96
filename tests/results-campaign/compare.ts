// Compares the result of a failure with the clients' own counts and the records that are in the logs.

import type { ClientResult, StoredResult } from '../../main/contract/episode-views.ts';
import type { Write, Writer } from './writers.ts';

const pauseToleranceMs = 500;
/** A write counts as slow from this wait on, as the manual defines a pause. */
const slowMsMin = 250;

/** The limits between which a value lies. They are equal if the client knows the value exactly. */
type Range = readonly [least: number, most: number];

export type Witness = {
  readonly writer: Writer;
  readonly lost: Range;
  /** A write that the client abandoned may or may not have been rejected before. */
  readonly rejected: Range;
  /** From the slowest write to the longest period of overlapping slow writes. They differ if writes finish meanwhile. */
  readonly pause: Range;
};

export type Check = {
  readonly clientId: string;
  /** Only `pause` checks depend on the speed of the machine. */
  readonly subject: 'headline' | 'row' | 'lost' | 'rejected' | 'pause';
  readonly outcome: 'exact' | 'bound' | 'unknown' | 'wrong';
  readonly text: string;
};

export function buildWitness(writer: Writer, writes: readonly Write[], stored: ReadonlySet<string>): Witness {
  const count = (outcome: string): number => writes.filter((each) => each.outcome === outcome).length;
  const lost = writes.filter(({ outcome, value }) => outcome === 'acknowledged' && !stored.has(value)).length;
  const slow = writes.filter(({ sentMs, doneMs }) => doneMs - sentMs >= slowMsMin);
  let period = { fromMs: 0, toMs: 0, hasFailed: false };
  let longestMs = 0;
  for (const { sentMs, doneMs, outcome } of slow.toSorted((one, other) => one.sentMs - other.sentMs)) {
    // Java fails a whole batch at once, so nothing waits until the next write. A writer whose writes fail is still paused.
    const isNew = sentMs > period.toMs + (period.hasFailed ? slowMsMin : 0);
    const hasFailed = doneMs >= period.toMs ? outcome !== 'acknowledged' : period.hasFailed;
    period = { fromMs: isNew ? sentMs : period.fromMs, toMs: Math.max(period.toMs, doneMs), hasFailed };
    longestMs = Math.max(longestMs, period.toMs - period.fromMs);
  }
  return {
    writer,
    lost: [lost, lost],
    rejected: [count('rejected'), count('rejected') + count('abandoned')],
    pause: [Math.max(0, ...slow.map(({ sentMs, doneMs }) => doneMs - sentMs)), longestMs],
  };
}

type Claim = { readonly value: number | null; readonly isMinimum?: boolean; readonly isMaximum: boolean };

function checkClaim(name: string, claim: Claim, [least, most]: Range, tolerance = 0): Pick<Check, 'outcome' | 'text'> {
  const { value, isMinimum = false, isMaximum } = claim;
  const stated = `${isMinimum ? 'at least ' : ''}${isMaximum ? 'up to ' : ''}${value ?? 'unknown'}`;
  const text = `${name}: the result has ${stated}, the client ${least === most ? least : `${least} to ${most}`}`;
  if (value === null) return { outcome: 'unknown', text };
  const isWrong = (!isMinimum && value < least - tolerance) || (!isMaximum && value > most + tolerance);
  return { outcome: isWrong ? 'wrong' : isMinimum || isMaximum ? 'bound' : 'exact', text };
}

/** A missing row claims that the client lost nothing, was not rejected and did not pause. */
function checkClient({ writer, lost, rejected, pause }: Witness, row: ClientResult | undefined): readonly Check[] {
  const { clientId, role } = writer;
  if (role === 'bystander' || role === 'idle') {
    const text = `row: the ${role} writer has ${row ? `one (${JSON.stringify(row)})` : 'none'}, and lost ${lost[0]}`;
    return [{ clientId, subject: 'row', outcome: (row === undefined) === (lost[0] === 0) ? 'exact' : 'wrong', text }];
  }
  const claim = (value: number | null | undefined, isMaximum = false) => ({
    value: row ? (value ?? null) : 0,
    isMaximum,
  });
  const pauseClaim = { ...claim(row?.pauseMs, row?.isPauseMaximum), isMinimum: row?.isPauseMinimum === true };
  const isEmpty = row !== undefined && lost[1] + rejected[1] + pause[1] + (row.failed ?? 0) + (row.retried ?? 0) === 0;
  return [
    { clientId, subject: 'lost', ...checkClaim('lost', claim(row?.lost, row?.isLostMaximum), lost) },
    {
      clientId,
      subject: 'rejected',
      ...checkClaim('rejected', claim(row?.rejected, row?.isRejectedMaximum), rejected),
    },
    { clientId, subject: 'pause', ...checkClaim('pause in ms', pauseClaim, pause, pauseToleranceMs) },
    // A row that only states a bound is needed, because the brokers cannot know that the client was unaffected.
    ...(isEmpty && !row.isLostMaximum && !row.isPauseMaximum && !(row.pauseMs ?? 0)
      ? [{ clientId, subject: 'pause', outcome: 'wrong', text: 'row: an unaffected writer has one' } as const]
      : []),
  ];
}

export function compareResults(results: readonly StoredResult[], witnesses: readonly Witness[]): readonly Check[] {
  const [result] = results;
  const summary = results.map((each) => each.summary).join(' | ');
  const isLost = witnesses.some(({ lost }) => lost[0] > 0);
  const isRejected = witnesses.some(({ rejected }) => rejected[0] > 0);
  const rules = {
    'one action is one failure': results.length <= 1 && !/overlapped/.test(summary),
    'a loss is in the headline': !isLost || result?.hasLoss === true || result?.mayHaveLoss === true,
    'a loss that did not happen is stated only as a bound': isLost || !result?.hasLoss || /up to/i.test(summary),
    'rejected writes are in the headline': !isRejected || /rejected/.test(summary),
  };
  const rowOf = ({ clientId }: Writer) => result?.clients.find(({ name }) => name === clientId);
  return [
    ...Object.entries(rules).map(([text, isMet]): Check => {
      return {
        clientId: 'headline',
        subject: 'headline',
        outcome: isMet ? 'exact' : 'wrong',
        text: `${text}: ${summary}`,
      };
    }),
    ...witnesses.flatMap((witness) => checkClient(witness, rowOf(witness.writer))),
  ];
}
