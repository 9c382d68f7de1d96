// Compares the pauses in results with the times at which the simulated clients received acknowledgements and records.

import type { FailureResultView, GapStart } from '../../../main/contract/episode-views.ts';
import type { JournalEvent } from '../../../main/contract/views.ts';
import { findLongestGap } from '../../support/longest-gap.ts';
import type { Findings, Truth } from './check-statements.ts';
import type { Reader } from './readers.ts';
import type { Progress } from './writers.ts';

const toleranceMs = 500;
/** A client that has waited longer than this must have a row. */
const waitMsMax = 1000;
/** A result covers at least this time after the recovery. */
const coveredMs = 5000;

const timesOf = (progress: readonly Progress[], partition: number | null): readonly number[] =>
  progress.filter((each) => partition === null || each.partition === partition).map(({ atMs }) => atMs);

const listRows = (results: readonly FailureResultView[], name: string) =>
  results.flatMap(({ clients, episode }) =>
    clients.filter((row) => row.name === name).map((row) => ({ ...row, episode })),
  );

export function checkWriterPauses(truth: Truth, results: readonly FailureResultView[], findings: Findings): void {
  const { plan, writes, acknowledgements, partitions } = truth;
  // A producer that has exited is not paused.
  const untilMs = Math.min(truth.untilMs, truth.exitedMs);
  const report = (text: string): void => void findings.problems.push(`pause of ${plan.clientId}: ${text}`);
  const rows = listRows(results, plan.clientId);
  for (const { gap, silence, pauseMs, episode } of rows) {
    const checkSilent = ({ partition, startMs, usualIntervalMs }: GapStart, toMs: number): void => {
      const fromMs = episode.startMs + startMs;
      const inside = timesOf(acknowledgements, partition).find(
        (each) => each > fromMs + toleranceMs && each < toMs - toleranceMs,
      );
      if (inside !== undefined) report(`a write was acknowledged at ${inside}, between ${fromMs} and ${toMs}`);
      const intervalMs = usualIntervalMs ?? plan.intervalMs;
      if (
        intervalMs < plan.intervalMs / 2 - toleranceMs ||
        intervalMs > 2 * partitions.length * plan.intervalMs + toleranceMs
      )
        report(`it writes every ${plan.intervalMs} ms, not every ${intervalMs} ms`);
    };
    if (gap !== undefined) checkSilent(gap, episode.startMs + gap.startMs + gap.durationMs);
    if (silence !== undefined) {
      for (const partition of silence.partitions ?? [silence.partition])
        checkSilent({ ...silence, partition }, (episode.endMs ?? NaN) + coveredMs);
    }
    const longestMs = Math.max(
      ...partitions.map((each) => findLongestGap(timesOf(acknowledgements, each), truth.sinceMs, untilMs)),
    );
    if (pauseMs.least > longestMs + toleranceMs)
      report(`stated at least ${pauseMs.least}, but no gap exceeds ${longestMs}`);
  }

  const slowestMs = Math.max(0, ...writes.map(({ sentMs, doneMs }) => doneMs - sentMs));
  if (slowestMs <= waitMsMax) return;
  findings.waits += 1;
  if (rows.length === 0) return report(`a write waited for ${slowestMs} ms, but there is no row`);
  const stuckMs = Math.max(
    ...writes.map(({ partition, sentMs, doneMs }) =>
      findLongestGap(timesOf(acknowledgements, partition), sentMs, doneMs),
    ),
  );
  const mostMs = Math.max(...rows.map(({ pauseMs }) => pauseMs.most ?? Infinity));
  if (mostMs < stuckMs - toleranceMs)
    report(`stated at most ${mostMs}, but it waited ${stuckMs} ms without any acknowledgement`);
}

export function checkReaderPauses(
  { plan, reads, closingMs }: Reader,
  events: readonly JournalEvent[],
  truths: readonly Truth[],
  results: readonly FailureResultView[],
  findings: Findings,
): void {
  const report = (text: string): void => void findings.problems.push(`pause of group ${plan.groupId}: ${text}`);
  const rows = listRows(results, plan.groupId);
  const writers = truths.filter((each) => each.plan.topic === 'orders');
  const partitions = [...new Set(reads.map(({ partition }) => partition))];
  const { sinceMs = 0, untilMs = 0 } = writers[0] ?? {};
  // If the coordinator did not get the request to leave, the consumer remains a member until its session expires.
  const removal = events.findLast(
    ({ entry, monotonicMs }) => entry.kind === 'group.memberRemoved' && monotonicMs >= closingMs,
  );
  const endMs = removal?.monotonicMs ?? untilMs;
  const longestMs = Math.max(0, ...partitions.map((each) => findLongestGap(timesOf(reads, each), sinceMs, endMs)));
  for (const { pauseMs } of rows)
    if (pauseMs.least > longestMs + toleranceMs)
      report(`stated at least ${pauseMs.least}, but no gap exceeds ${longestMs}`);

  const stored = writers
    .flatMap(({ writes }) => writes)
    .filter((each) => each.copies > 0 && each.outcome === 'acknowledged');
  const hasWaited = stored.some(({ partition, sentMs, doneMs }) => {
    const nextReadMs = timesOf(reads, partition).find((each) => each >= sentMs) ?? untilMs;
    return Math.min(nextReadMs, closingMs) - doneMs > waitMsMax;
  });
  findings.waits += Number(hasWaited);
  if (hasWaited && rows.length === 0) report('a record waited for more than a second, but there is no row');
}
