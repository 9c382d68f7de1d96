// Describes a probe's trials and results for the page and for reports.

import type { ProbeMoment, ProbeMomentResult, ProbeReport } from '../../contract/probe-views.ts';
import { formatCount, formatDuration } from './format.ts';

/** Describes each request as present and past tense phrases. */
const requestPhrases: Readonly<Record<string, readonly [string, string]>> = {
  OffsetCommit: ['commits its offsets', 'committed its offsets'],
  TxnOffsetCommit: ['adds its offsets to the transaction', 'added its offsets to the transaction'],
  Produce: ['writes a result', 'wrote a result'],
  EndTxn: ['commits the transaction', 'committed the transaction'],
  AddPartitionsToTxn: ['adds a partition to the transaction', 'added a partition to the transaction'],
  AddOffsetsToTxn: ['adds its group to the transaction', 'added its group to the transaction'],
  InitProducerId: ['gets its producer id', 'got its producer id'],
  Fetch: ['reads records', 'read records'],
  Heartbeat: ['sends a heartbeat', 'sent a heartbeat'],
  ConsumerGroupHeartbeat: ['sends a heartbeat', 'sent a heartbeat'],
  JoinGroup: ['joins its group', 'joined its group'],
  SyncGroup: ['gets its partitions', 'got its partitions'],
  OffsetFetch: ['asks where to go on', 'asked where to go on'],
  ListOffsets: ['asks for the ends of the log', 'asked for the ends of the log'],
  LeaveGroup: ['leaves its group', 'left its group'],
};

function doing(api: string, when: ProbeMoment['when']): string {
  const [present, past] = requestPhrases[api] ?? [`sends ${api}`, `sent ${api}`];
  return `${when} it ${when === 'before' ? present : past}`;
}

/** Describes a request, such as `Commits its offsets`. */
export function requestText(api: string): string {
  const [present] = requestPhrases[api] ?? [`sends ${api}`];
  return present.charAt(0).toUpperCase() + present.slice(1);
}

/** Returns a short label for a disturbance, to be shown beside its request. */
export function disturbanceLabel({ disturbance, when }: ProbeMoment): string {
  switch (disturbance) {
    case 'kill':
      return `killed ${when} the request`;
    case 'drop':
      return when === 'before' ? 'request lost' : 'response lost';
    case 'late':
      return 'late';
    case 'refuse':
      return 'all writes fail';
    case 'broker':
      return `broker dies ${when} the request`;
    case 'freeze':
      return `frozen ${when} the request`;
    case 'join':
      return 'second instance joins';
  }
}

/**
 * Describes a trial, such as `killed after it committed its offsets`. `--only` matches this text, so it must stay
 * stable.
 */
export function describeProbeTrial({ disturbance, api, when }: ProbeMoment): string {
  const request = api === 'OffsetCommit' ? 'commit' : api;
  switch (disturbance) {
    case 'kill':
      return `killed ${doing(api, when)}`;
    case 'drop':
      return when === 'before' ? `its ${request} request is lost` : `the answer to its ${request} request is lost`;
    case 'late':
      return `its ${request} request arrives late`;
    case 'refuse':
      return 'all its writes fail for 12 s';
    case 'broker':
      return `the broker dies ${doing(api, when)}`;
    case 'freeze':
      return `frozen past its session ${doing(api, when)}; a second instance takes over`;
    case 'join':
      return `a second instance joins ${doing(api, when)}`;
  }
}

/** Summarizes the effects of a trial, such as lost or duplicated records. */
export function describeTrialImpact({
  outcome,
  lost,
  twice,
  stoodStill,
  slowestMs,
  outOfOrder,
  ended,
}: ProbeMomentResult): string {
  if (outcome === 'not reached') return 'not reached';
  const costs = [
    lost > 0 ? `${formatCount(lost)} lost` : '',
    twice > 0 ? `${formatCount(twice)} twice` : '',
    outOfOrder > 0 ? `${formatCount(outOfOrder)} out of order` : '',
    stoodStill ? 'stalled' : '',
    ended > 0 ? 'exited on its own' : '',
    slowestMs === null ? '' : `slowest ${formatDuration(slowestMs)}`,
  ];
  return costs.filter((cost) => cost !== '').join(', ');
}

export function probeVerdictText({ moments, notTried, promise }: ProbeReport): string {
  const tried = moments.filter(({ outcome }) => outcome !== 'not reached').length;
  const broken = moments.filter(({ outcome }) => outcome === 'broken').length;
  const left =
    notTried.length === 0 ? '' : ` ${notTried.length} more ${notTried.length === 1 ? 'was' : 'were'} not tried.`;
  // A program that was never disturbed gets no verdict.
  if (tried === 0) return `No moment was reached.${left}`;
  const all = tried === 1 ? 'the only moment reached' : `all ${tried} moments`;
  const verdict = broken === 0 ? `Kept ${promise} at ${all}.` : `${broken} of ${tried} moments break ${promise}.`;
  return `${verdict}${left}`;
}
