// Compares the results of an act with the truth: the outcomes that each simulated producer saw, and the contents of the logs.

import type { ClientResult, Episode, FailureResultView } from '../../../main/contract/episode-views.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { groupBy } from '../../../main/core/group-by.ts';
import type { Interval } from '../../../main/core/interval.ts';
import { checkWriterPauses } from './check-pauses.ts';
import type { Failure, WriterPlan } from './scenario.ts';
import type { Progress, Write } from './writers.ts';

export type Truth = {
  readonly plan: WriterPlan;
  readonly lost: number;
  /** Each result counts the duplicates that its period left in the log, even if a later result's failure destroys them. */
  readonly duplicated: number;
  /** The part of `duplicated` that is no longer in the log at the end of the act. */
  readonly destroyedDuplicates: number;
  /** The writes since the act began, each with the number of its copies in the log. */
  readonly writes: readonly (Write & { readonly copies: number })[];
  readonly hasRetried: boolean;
  readonly acknowledgements: readonly Progress[];
  /** Infinity if the producer is still running. */
  readonly exitedMs: number;
  /** The partitions that the producer writes to. */
  readonly partitions: readonly number[];
  /** The period of the act. */
  readonly sinceMs: number;
  readonly untilMs: number;
};

/** `width` is null if the stated interval has no upper bound. */
export type Count = { readonly figure: 'lost' | 'duplicated'; readonly truth: number; readonly width: number | null };
/** A producer's longest wait without any acknowledgement, and the bounds that were stated for it. */
export type Pause = { readonly isSteady: boolean; readonly truthMs: number; readonly stated: Interval };
/** The effect of a drill on the user's clients has no episode. */
export type Row = ClientResult & { readonly episode?: Episode };
export type Findings = {
  readonly pauses: Pause[];
  readonly problems: string[];
  readonly counts: Count[];
  needlessRows: number;
  rows: number;
  waits: number;
};

const slowMsMin = 250;
/** A broker notices only at its next report that a delayed response has left. */
const reportIntervalMs = 100;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** `truths` are those of all processes with one client id. */
function checkClient(truths: readonly Truth[], rows: readonly Row[], findings: Findings): void {
  const { plan } = assertDefined(truths[0], 'a producer');
  const writes = truths.flatMap((each) => each.writes);
  const truth = {
    lost: sum(truths.map(({ lost }) => lost)),
    duplicated: sum(truths.map(({ duplicated }) => duplicated)),
    hasRetried: truths.some(({ hasRetried }) => hasRetried),
  };
  const check = (figure: string, intervals: readonly (Interval | null)[], [least, most]: readonly [number, number]) => {
    const stated = [
      sum(intervals.map((each) => each?.least ?? 0)),
      sum(intervals.map((each) => (each ? (each.most ?? Infinity) : 0))),
    ] as const;
    if (stated[0] > most || stated[1] < least)
      findings.problems.push(
        `${figure} of ${plan.clientId}: stated ${stated.join(' to ')}, true ${Math.round(least)} to ${Math.round(most)}`,
      );
    return stated[1] === Infinity ? null : stated[1] - stated[0];
  };
  for (const figure of ['lost', 'duplicated'] as const) {
    const width = check(
      figure,
      rows.map((row) => row[figure]),
      [truth[figure], truth[figure]],
    );
    if (plan.role === 'writer') findings.counts.push({ figure, truth: truth[figure], width });
  }
  const failed = writes.filter(({ outcome }) => outcome !== 'acknowledged');
  const rejected = failed.filter(({ outcome, copies }) => outcome === 'rejected' && copies === 0).length;
  // With acks=0, a client counts a rejected record as acknowledged.
  check(
    'rejected',
    rows.map((row) => row.rejected),
    [rejected, failed.length + sum(truths.map((each) => (each.plan.acks === 0 ? each.lost : 0)))],
  );
  const slowestMs = Math.max(0, ...writes.map(({ sentMs, doneMs }) => doneMs - sentMs));
  const isHarmed =
    truth.lost + truth.duplicated + failed.length > 0 || slowestMs >= slowMsMin - reportIntervalMs || truth.hasRetried;
  findings.rows += Number(rows.length > 0);
  if (isHarmed || rows.length === 0) return;
  // The brokers cannot always know that a client on the failure's path was unharmed. Its row then has only bounds.
  const claimsHarm = rows.some((row) =>
    [row.pauseMs, row.lost, row.duplicated, row.rejected].some((each) => (each?.least ?? 0) > 0),
  );
  if (plan.role !== 'writer' || claimsHarm) findings.problems.push(`row of ${plan.clientId}: it was not harmed`);
  else findings.needlessRows += 1;
}

/** Returns the interval that a headline states before a noun, such as `lost 3 to 5 acknowledged records`. */
function readCount(summary: string, noun: string): readonly [least: number, most: number] | null {
  const match = new RegExp(`(at least |up to )?(?:([\\d,]+) to )?([\\d,]+) ${noun}`, 'i').exec(summary);
  if (match === null) return null;
  const [bound, least, value] = [match[1]?.toLowerCase(), match[2] ?? match[3], match[3]];
  const toNumber = (text = ''): number => Number(text.replaceAll(',', ''));
  return [bound === 'up to ' ? 0 : toNumber(least), bound === 'at least ' ? Infinity : toNumber(value)];
}

const causePatterns = {
  kill: /killed/,
  stop: /shut down/,
  freeze: /frozen/,
  hang: /stopped responding/,
  power: /lost power/,
  torn: /lost power/,
  wipe: /lost (its disk|their disks)/,
  move: /./,
};
const faultPatterns = {
  cut: /cut/,
  refuse: /refused/,
  flap: /flapped/,
  delay: /slowed down/,
  loss: /dropped packets/,
  bandwidth: /bandwidth/,
  hold: /held back/,
  error: /to fail Produce/,
  'disk-full': /filled up/,
  'slow-disk': /slowed down/,
  'disk-error': /I\/O errors/,
  'clock-skew': /skewed/,
};

/** `failures` are the actions that were carried out. */
export function checkHeadlines(
  truths: readonly Truth[],
  results: readonly FailureResultView[],
  failures: readonly Failure[],
  problems: string[],
): void {
  const summaries = results.map(({ summary }) => summary);
  const text = summaries.join(' ');
  // A headline has only the worst fact, and the result's sentences have the others.
  const accounts = results.map(({ sentences }) => sentences.join(' '));
  const account = accounts.join(' ');
  // With acks=0, the count is a lower bound, and its records are not called acknowledged.
  const lostRecords = /(?:acknowledged records?|(?<=lost at least [\d,]+ )records?|records? (?:was|were) lost)/;
  for (const [figure, noun, unknown] of [
    ['lost', lostRecords.source, /acks=0 may be lost|losses are unknown/i],
    ['duplicated', 'duplicates?', /duplicates are unknown/i],
  ] as const) {
    const counts = accounts.map((each) => readCount(each, noun) ?? [0, unknown.test(each) ? Infinity : 0]);
    const [least, most] = [sum(counts.map(([value = 0]) => value)), sum(counts.map(([, value = 0]) => value))];
    const truth = sum(truths.map((each) => each[figure]));
    if (truth < least || truth > most) problems.push(`headline: ${truth} ${figure}`);
  }
  const writes = truths.flatMap((truth) => truth.writes);
  if (writes.some(({ outcome, copies }) => outcome === 'rejected' && copies === 0) && !/rejected/.test(account))
    problems.push('headline: the rejected writes are missing');
  const lost = sum(truths.map((each) => each.lost));
  if (lost > 0 && !results.some(({ hasLoss, mayHaveLoss }) => hasLoss || mayHaveLoss))
    problems.push('headline: the loss has no warning color');
  if (lost === 0 && results.some(({ hasLoss }) => hasLoss)) problems.push('headline: it is red without a loss');
  const patterns = failures.map((each) =>
    each.kind === 'faults' ? faultPatterns[each.faults[0]?.kind ?? 'cut'] : causePatterns[each.kind],
  );
  for (const [index, pattern] of patterns.entries())
    if (failures[index]?.kind !== 'move' && !pattern.test(failures.length <= 3 ? text : account))
      problems.push(`headline: no cause matches ${pattern}`);
  const causes = sum(summaries.map((summary) => summary.split(', then ').length));
  if (causes > failures.length && failures.every(({ kind }) => kind !== 'move'))
    problems.push(`headline: ${causes} causes for ${failures.length} actions`);
  if (accounts.some((each) => /no acknowledged record/i.test(each) && /\d acknowledged|losses are unknown/i.test(each)))
    problems.push('headline: it contradicts itself');
  if (/nothing (was|has been) lost/i.test(account) && writes.some(({ copies }) => copies === 0))
    problems.push('headline: it denies the records that expired in their producer');
  for (const { summary, hasLoss, clients } of results) {
    if (hasLoss && !lostRecords.test(summary)) problems.push('headline: it omits the loss');
    if (!summary.includes('paused')) continue;
    const named = clients.filter(({ name }) => summary.includes(`“${name}”`));
    if (named.length > 1 || named[0]?.pauseMs.least === 0) problems.push('headline: the pause is not its subject’s');
  }
}

export function checkRows(truths: readonly Truth[], rows: readonly Row[], findings: Findings): void {
  const byClientId = groupBy(truths, ({ plan }) => plan.clientId);
  for (const { role, name } of rows)
    if (role !== 'group' && !byClientId.has(name))
      findings.problems.push(`row of ${name}: it is not the user’s client`);
  for (const [clientId, own] of byClientId) {
    const ownRows = rows.filter(({ role, name }) => role === 'producer' && name === clientId);
    checkClient(own, ownRows, findings);
    checkWriterPauses(own, ownRows, findings);
  }
}
