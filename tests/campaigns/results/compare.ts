// Compares the result of a failure with the clients' own counts and the records that are in the logs.

import type { ClientResult, StoredResult } from '../../../main/contract/episode-views.ts';
import { formatInterval, isUnknown, none, type Interval } from '../../../main/core/interval.ts';
import { findLongestGap } from '../../support/longest-gap.ts';
import type { Write, Writer } from './writers.ts';

const pauseToleranceMs = 500;
/** A client whose write took longer than this must have a row. */
const waitMsMax = 1000;

/** The limits between which a value lies. They are equal if the client knows the value exactly. */
type Range = readonly [least: number, most: number];

export type Witness = {
  readonly writer: Writer;
  readonly lost: Range;
  readonly duplicated: Range;
  /** A write that the client abandoned may or may not have been rejected before. */
  readonly rejected: Range;
  /** From the longest wait of a write without any acknowledgement to the longest gap between two acknowledgements. */
  readonly pause: Range;
  readonly slowestMs: number;
};

export type Check = {
  readonly clientId: string;
  /** Only `pause` checks depend on the speed of the machine. */
  readonly subject: 'headline' | 'row' | 'lost' | 'duplicated' | 'rejected' | 'pause';
  readonly outcome: 'exact' | 'bound' | 'unknown' | 'wrong';
  readonly text: string;
};

/** `stored` has the number of copies of each value in the logs. `acknowledgedMs` includes the earlier writes. */
export function buildWitness(
  writer: Writer,
  writes: readonly Write[],
  stored: ReadonlyMap<string, number>,
  failedAtMs: number,
  acknowledgedMs: readonly number[],
): Witness {
  const count = (outcome: string): number =>
    writes.filter((each) => each.outcome === outcome && !stored.has(each.value)).length;
  const duplicated = writes.reduce((sum, { value }) => sum + (stored.get(value) ?? 1) - 1, 0);
  const lost = writes.filter(({ outcome, value }) => outcome === 'acknowledged' && !stored.has(value)).length;
  const recent = writes.filter(({ doneMs }) => doneMs >= failedAtMs);
  const timesMs = acknowledgedMs.toSorted((one, other) => one - other);
  const stuckMs = Math.max(0, ...recent.map(({ sentMs, doneMs }) => findLongestGap(timesMs, sentMs, doneMs)));
  const fromMs = timesMs.findLast((each) => each <= failedAtMs) ?? failedAtMs;
  const toMs = Math.max(fromMs, ...recent.map(({ doneMs }) => doneMs));
  return {
    writer,
    lost: [lost, lost],
    duplicated: [duplicated, duplicated],
    rejected: [count('rejected'), count('rejected') + count('abandoned')],
    pause: [stuckMs, findLongestGap(timesMs, fromMs, toMs)],
    slowestMs: Math.max(0, ...recent.map(({ sentMs, doneMs }) => doneMs - sentMs)),
  };
}

function checkFigure(
  name: string,
  stated: Interval,
  [least, most]: Range,
  tolerance = 0,
): Pick<Check, 'outcome' | 'text'> {
  const text = `${name}: the result has ${formatInterval(stated, String)}, the client ${least === most ? least : `${least} to ${most}`}`;
  if (stated.least > most + tolerance || (stated.most ?? Infinity) < least - tolerance)
    return { outcome: 'wrong', text };
  const isNarrow = (stated.most ?? Infinity) - stated.least <= tolerance;
  return { outcome: isUnknown(stated) ? 'unknown' : isNarrow ? 'exact' : 'bound', text };
}

/** A missing row claims that the client lost and duplicated nothing, was not rejected and did not pause. */
function checkClient(witness: Witness, row: ClientResult | undefined, affectsAll: boolean): readonly Check[] {
  const { writer, lost, duplicated, rejected, pause } = witness;
  const { clientId, role } = writer;
  if (!affectsAll && (role === 'bystander' || role === 'idle')) {
    const text = `row: the ${role} writer has ${row ? `one (${JSON.stringify(row)})` : 'none'}, and lost ${lost[0]}`;
    // A connected writer that falls silent just before the failure looks like one whose records never arrive.
    const isOnlySilent = role === 'idle' && row !== undefined && isUnknown(row.pauseMs) && row.lost?.most === 0;
    const isTrue = (row === undefined || isOnlySilent) === (lost[0] === 0);
    return [{ clientId, subject: 'row', outcome: !isTrue ? 'wrong' : isOnlySilent ? 'bound' : 'exact', text }];
  }
  const isRowMissing = row === undefined && witness.slowestMs > waitMsMax;
  const pauseCheck = isRowMissing
    ? ({ outcome: 'wrong', text: `a write took ${witness.slowestMs} ms, but there is no row` } as const)
    : checkFigure('pause in ms', row?.pauseMs ?? none, pause, pauseToleranceMs);
  return [
    { clientId, subject: 'lost', ...checkFigure('lost', row?.lost ?? none, lost) },
    { clientId, subject: 'duplicated', ...checkFigure('duplicated', row?.duplicated ?? none, duplicated) },
    { clientId, subject: 'rejected', ...checkFigure('rejected', row?.rejected ?? none, rejected) },
    { clientId, subject: 'pause', ...pauseCheck },
  ];
}

export function compareResults(
  results: readonly StoredResult[],
  witnesses: readonly Witness[],
  affectsAll: boolean,
): readonly Check[] {
  const [result] = results;
  const summary = results.map((each) => `${each.summary} ${each.lossNote ?? ''}`).join(' | ');
  const account = results.flatMap(({ sentences }) => sentences).join(' ');
  const has = (name: 'lost' | 'duplicated' | 'rejected'): boolean => witnesses.some((each) => each[name][0] > 0);
  const rules = {
    'one action is one failure': results.length <= 1 && !/, then /.test(summary),
    'a loss is in the headline or its note':
      !has('lost') || /\d acknowledged record|lost at least [\d,]+ record|\d records? (was|were) lost/.test(summary),
    'a loss that did not happen is stated only as a bound': has('lost') || !result?.hasLoss,
    'duplicates are stated': !has('duplicated') || /\d duplicate/.test(account),
    'rejected writes are stated': !has('rejected') || /rejected/.test(account),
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
    ...witnesses.flatMap((witness) => checkClient(witness, rowOf(witness.writer), affectsAll)),
  ];
}
