// Compares the periods in a result's lanes, and its claims about unusable leaders, with the simulated clients' progress.

import type { ClientPeriod, ClientResult, FailureResultView } from '../../../main/contract/episode-views.ts';
import { pauseMsMin } from '../../../main/core/pauses.ts';
import { selectClientClaim } from '../../../main/results/claims/stated-wait.ts';
import { buildFailureCard } from '../../../main/results/words/failure-card.ts';
import { findLongestGap } from '../../support/longest-gap.ts';
import type { Truth } from './check-statements.ts';
import type { Reader } from './readers.ts';
import type { Progress } from './writers.ts';

const toleranceMs = 500;
/** Consecutive acknowledgements share a receipt for a second, and a loss can begin within one. */
const receiptMs = 1000;

type Lane = { readonly kind: ClientPeriod['kind']; readonly fromMs: number; readonly toMs: number };
/** The times at which one process made progress on one partition. */
type Series = readonly number[];

const toSeries = (progress: readonly Progress[], partitions: readonly number[]): Series[] =>
  partitions.map((partition) => progress.filter((each) => each.partition === partition).map(({ atMs }) => atMs));

/** The pauses of several partitions can overlap, so each moment of a period needs only one series that was silent. */
function findBusyMoment({ fromMs, toMs }: Lane, all: readonly Series[]): number | undefined {
  for (let atMs = fromMs + toleranceMs; atMs + 2 * toleranceMs <= toMs; atMs += toleranceMs / 5) {
    const startMs = atMs;
    // A long silence that ends just after this moment confirms it.
    if (all.some((times) => !times.some((each) => each > startMs - toleranceMs && each <= startMs))) continue;
    if (all.every((times) => times.some((each) => each > startMs && each < startMs + toleranceMs))) return atMs;
  }
  return undefined;
}

function checkWriter(row: ClientResult, lanes: readonly Lane[], truths: readonly Truth[], result: FailureResultView) {
  const problems: string[] = [];
  const { startMs, outages } = result.episode;
  // With acks=0, a client gets no acknowledgements to compare with.
  if (truths.length === 0 || truths.some(({ plan }) => plan.acks === 0)) return problems;
  const series = truths.flatMap(({ acknowledgements, partitions }) => toSeries(acknowledgements, partitions));
  // With a slow link or disk, one pause follows another, and only a late acknowledgement lies between them.
  const prompt = truths.flatMap(({ acknowledgements, partitions, writes }) => {
    const timesMs = new Set(writes.flatMap(({ sentMs, doneMs }) => (doneMs - sentMs < pauseMsMin ? doneMs : [])));
    return toSeries(
      acknowledgements.filter(({ atMs }) => timesMs.has(atMs)),
      partitions,
    );
  });
  for (const lane of lanes.filter(({ kind }) => kind !== 'losing')) {
    const busyMs = findBusyMoment(lane, prompt);
    if (busyMs !== undefined) problems.push(`all its partitions acknowledged writes at ${busyMs}, during ${lane.kind}`);
  }

  const lost = truths
    .flatMap(({ writes }) => writes)
    .filter((each) => each.outcome === 'acknowledged' && each.copies === 0);
  const losing = lanes.filter(({ kind }) => kind === 'losing');
  if ((row.lost?.least ?? 0) > 0 !== losing.length > 0) problems.push('its loss and its losing periods disagree');
  for (const { fromMs, toMs } of losing) {
    // A loss can include records from before the act, which the truth does not list.
    if (fromMs < (truths[0]?.sinceMs ?? 0)) continue;
    const isNear = (atMs: number): boolean =>
      lost.some(({ sentMs, doneMs }) => atMs >= sentMs - receiptMs - toleranceMs && atMs <= doneMs + receiptMs);
    if (!isNear(fromMs) || !isNear(toMs)) problems.push(`no lost record was written near ${fromMs} or ${toMs}`);
  }

  const unusable = selectClientClaim(row, result.claims ?? [], 'leaderUnusableMs')?.bounds;
  const untilMs = truths[0]?.untilMs ?? Infinity;
  const silenceMs = Math.max(...series.map((times) => findLongestGap(times, startMs, untilMs)));
  if ((unusable?.least ?? 0) > silenceMs + toleranceMs)
    problems.push(`it had no usable leader for ${unusable?.least} ms, but no gap exceeds ${silenceMs}`);
  // A write that was acknowledged only after an outage proves that the producer had no leader from its send until then.
  for (const { plan, writes, acknowledgements } of unusable === undefined ? [] : truths)
    for (const { partition, fromMs, toMs } of outages) {
      const first = writes.find(
        (each) =>
          `${plan.topic}-${each.partition}` === partition && each.sentMs >= fromMs && each.outcome === 'acknowledged',
      );
      const hasWrittenBefore = writes.some(
        (each) =>
          `${plan.topic}-${each.partition}` === partition && each.outcome === 'acknowledged' && each.doneMs < fromMs,
      );
      if (first === undefined || !hasWrittenBefore) continue;
      const [timesMs = []] = toSeries(acknowledgements, [first.partition ?? -1]);
      const waitedMs = findLongestGap(timesMs, first.sentMs, Math.min(first.doneMs, toMs ?? Infinity));
      if (waitedMs > (unusable?.most ?? Infinity) + toleranceMs)
        problems.push(`it had no usable leader for at most ${unusable?.most} ms, but waited ${waitedMs} ms for one`);
    }
  return problems;
}

function checkOrder(lanes: readonly Lane[], { pauseMs }: ClientResult): string[] {
  const pauses = lanes.filter(({ kind }) => kind !== 'losing');
  const problems = pauses.flatMap((lane, index) =>
    lane.fromMs < (pauses[index - 1]?.toMs ?? -Infinity) ? `its periods overlap at ${lane.fromMs}` : [],
  );
  const drawnMs = pauses.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  if (drawnMs < pauseMs.least - receiptMs)
    problems.push(`its periods cover ${drawnMs} ms of a pause of ${pauseMs.least}`);
  return problems;
}

export function checkPeriods(
  result: FailureResultView,
  truths: readonly Truth[],
  readers: readonly Reader[],
): string[] {
  const { startMs } = result.episode;
  const untilMs = truths[0]?.untilMs ?? Infinity;
  const problems = result.clients.flatMap((row) => {
    const lanes = (row.periods ?? []).map(({ kind, fromMs, toMs }) => ({
      kind,
      fromMs: startMs + fromMs,
      toMs: toMs === null ? untilMs : startMs + toMs,
    }));
    const found = checkOrder(lanes, row);
    if (row.role !== 'group')
      found.push(
        ...checkWriter(
          row,
          lanes,
          truths.filter(({ plan }) => plan.clientId === row.name),
          result,
        ),
      );
    const fetches = readers.find(({ plan }) => row.role === 'group' && plan.groupId === row.name)?.fetches ?? [];
    const series = toSeries(fetches, [...new Set(fetches.map(({ partition }) => partition))]);
    for (const lane of series.length === 0 ? [] : lanes)
      if (findBusyMoment(lane, series) !== undefined)
        found.push(`it fetched from all its partitions during ${lane.kind}`);
    return found.map((text) => `periods of ${row.name}: ${text}`);
  });
  const { headline, cause } = buildFailureCard(result);
  if (/\d m?s to \d|(at least|up to) [\d.]+ m?s/.test(headline.replace(/(offline|reach the .*) for up to/, '')))
    problems.push(`headline: “${headline}” has no single figure`);
  if (cause === null) problems.push('headline: it has no cause');
  return problems;
}
