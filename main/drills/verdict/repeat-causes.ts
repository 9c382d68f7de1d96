// Explains why a group read records again. Each repeated record is traced to the event that last moved the group's position
// in its partition, so that a cause covers only the records that it explains.

import { capitalize, formatCount, formatPeriod } from '../../core/text/format.ts';
import { announcedPauseMsMin } from '../../core/clients/pauses.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import { ReadProgress } from '../clients/read-progress.ts';
import type { HistoryEventOfType } from '../guarantees/history.ts';
import { namingStep, type CauseSentence } from './cause-sentence.ts';
import type { Findings } from './findings.ts';
import { describeOutOfRange, describePollTimeout } from './read-pause-causes.ts';

type Origin =
  | 'reset'
  | 'outOfRange'
  | 'pollTimeout'
  | 'expired'
  | 'forgotten'
  | 'uncommitted'
  | 'takeover'
  | 'rebalance'
  | 'unknown';

type PartitionTrace = {
  origin: Origin;
  /** The times of the latest read and of the latest commit, on the monotonic clock. */
  readMs: number;
  committedMs: number | null;
};

/** Kafka's default of offsets.retention.minutes. */
const defaultRetentionMinutes = 10_080;

export const findOffsetsRetentionMs = ({ plan }: Findings): number =>
  Number(plan.configs['offsets.retention.minutes'] ?? defaultRetentionMinutes) * 60_000;

function hasStepBetween(
  kind: string,
  fromMs: number,
  toMs: number,
  group: ConsumerGroupWorkload,
  findings: Findings,
): boolean {
  const { steps, plan, originMs } = findings;
  return steps.some(({ index, position = index, startMs, endMs, isCleanUp }) => {
    const action = plan.steps[position]?.action;
    if (isCleanUp === true || action?.kind !== kind) return false;
    const isOwn =
      'group' in action ? action.group === group.plan.name : 'topic' in action && action.topic === group.plan.topic;
    return isOwn && startMs + originMs <= toMs && (endMs ?? Infinity) + originMs >= fromMs;
  });
}

/** Returns the reason for the position at which a member began to read a partition. */
function classifyAssignment(
  { offset, atMs }: HistoryEventOfType<'committedRead'>,
  { readMs, committedMs }: PartitionTrace,
  group: ConsumerGroupWorkload,
  findings: Findings,
): Origin {
  if (offset === null) {
    // The offsets of a deleted topic are deleted with it.
    if (committedMs === null || hasStepBetween('recreateTopic', committedMs, atMs, group, findings))
      return 'uncommitted';
    return atMs - committedMs >= findOffsetsRetentionMs(findings) ? 'expired' : 'forgotten';
  }
  if (hasStepBetween('resetOffsets', readMs, atMs, group, findings)) return 'reset';
  const { incidents, takeoversMs } = group.observations;
  // A static member that replaces a running one is assigned its partitions at once, without a rebalance.
  if (takeoversMs.some((startMs) => startMs <= atMs && atMs - startMs < announcedPauseMsMin)) return 'takeover';
  const hasTimedOut = incidents.some(
    (each) => each.kind === 'pollTimeout' && each.atMs <= atMs && each.atMs >= (committedMs ?? 0),
  );
  return hasTimedOut ? 'pollTimeout' : 'rebalance';
}

type GroupTrace = { readonly repeats: readonly Origin[]; readonly hasExpired: boolean };

/** Returns the origin of each repeated record, and whether the group found that its committed offsets had expired. */
export function traceGroup(group: ConsumerGroupWorkload, findings: Findings): GroupTrace {
  const groupId = findings.prefix + group.plan.name;
  const resetsMs = group.observations.incidents.filter(({ kind }) => kind === 'outOfRange').map(({ atMs }) => atMs);
  const progress = new ReadProgress();
  const traces = new Map<number, PartitionTrace>();
  const repeats: Origin[] = [];
  let hasExpired = false;
  for (const event of findings.clients.history) {
    if (event.type !== 'read' && event.type !== 'committed' && event.type !== 'committedRead') continue;
    if (event.group !== groupId) continue;
    const trace = traces.get(event.partition) ?? { origin: 'unknown', readMs: -Infinity, committedMs: null };
    traces.set(event.partition, trace);
    if (event.type === 'committed') trace.committedMs = event.atMs;
    else if (event.type === 'committedRead') trace.origin = classifyAssignment(event, trace, group, findings);
    else {
      if (resetsMs.some((atMs) => atMs >= trace.readMs && atMs <= event.atMs)) trace.origin = 'outOfRange';
      trace.readMs = event.atMs;
      for (const record of event.records)
        if (progress.add(event.partition, record.offset, record)) repeats.push(trace.origin);
    }
    hasExpired ||= trace.origin === 'expired';
  }
  return { repeats, hasExpired };
}

function describeOrigin(origin: Origin, group: ConsumerGroupWorkload, findings: Findings): string {
  const { settings, offsetReset } = group.plan;
  const reset = `so it followed auto.offset.reset=${offsetReset}`;
  const interval = `it commits every ${formatPeriod(settings.autoCommitIntervalMs)} (auto.commit.interval.ms)`;
  const clauses: Readonly<Record<Origin, string>> = {
    reset: 'its committed offsets were reset',
    outOfRange: describeOutOfRange(group, findings),
    pollTimeout: `${describePollTimeout(group.plan)}, and could not commit its work`,
    expired: `its committed offsets had expired, ${reset}`,
    forgotten: `its coordinator no longer had its committed offsets, ${reset}`,
    uncommitted: `it had not committed an offset before the partition was assigned again, ${reset}`,
    takeover: `a consumer with the same instance id took over at the last commit, and ${interval}`,
    rebalance: `after a rebalance it resumed at its last commit, and ${interval}`,
    unknown: 'the run shows no cause',
  };
  return clauses[origin];
}

export function explainRepeats(group: ConsumerGroupWorkload, findings: Findings): CauseSentence[] {
  const parts = [...Map.groupBy(traceGroup(group, findings).repeats, (origin) => origin)];
  return parts
    .sort(([, one], [, other]) => other.length - one.length)
    .map(([origin, { length }]) => {
      const clause = describeOrigin(origin, group, findings);
      const text =
        parts.length > 1
          ? `For ${formatCount(length)} of them, ${clause}.`
          : origin !== 'unknown' && `${capitalize(clause)}.`;
      return origin === 'reset' ? namingStep(text) : text;
    });
}
