// Display text for probes, shared by the app and the reports. A probe injects faults into a user's program, one per
// trial, and checks that the program keeps its delivery guarantee.

import { momentKinds, type MomentWords } from '../../contract/moment-kinds.ts';
import {
  isKillBeforeWrite,
  isLeaderApi,
  writeHoldMsMin,
  type ProbeMoment,
  type ProbeFaultResult,
  type ProbeReport,
  type ProbeWarning,
  type RecordOutcome,
} from '../../contract/probe-views.ts';
import { formatCount, formatDuration, plural, capitalize } from '../../core/text/format.ts';

/** Describes the common Kafka requests in plain words, in the present and in the past tense. */
const requestPhrases: Readonly<Record<string, readonly [string, string]>> = {
  OffsetCommit: ['commits its offsets', 'committed its offsets'],
  TxnOffsetCommit: ['adds its offsets to the transaction', 'added its offsets to the transaction'],
  Produce: ['writes a result', 'wrote a result'],
  EndTxn: ['commits the transaction', 'committed the transaction'],
  AddPartitionsToTxn: ['adds a partition to the transaction', 'added a partition to the transaction'],
  AddOffsetsToTxn: ['adds its group to the transaction', 'added its group to the transaction'],
  InitProducerId: ['gets its producer id', 'got its producer id'],
  Fetch: ['reads records', 'read records'],
  ShareFetch: ['reads records', 'read records'],
  ShareAcknowledge: ['commits its acknowledgements', 'committed its acknowledgements'],
  Heartbeat: ['sends a heartbeat', 'sent a heartbeat'],
  ConsumerGroupHeartbeat: ['sends a heartbeat', 'sent a heartbeat'],
  JoinGroup: ['joins its group', 'joined its group'],
  SyncGroup: ['gets its partitions', 'got its partitions'],
  OffsetFetch: ['fetches its stored offsets', 'fetched its stored offsets'],
  ListOffsets: ['looks up the start or end offsets', 'looked up the start or end offsets'],
  LeaveGroup: ['leaves its group', 'left its group'],
};

function requestClause(api: string, when: ProbeMoment['when']): string {
  const [present, past] = requestPhrases[api] ?? [`sends ${api}`, `sent ${api}`];
  return `${when} it ${when === 'before' ? present : past}`;
}

/** Describes a request, such as `Commits its offsets`. */
export function describeRequestPurpose(api: string): string {
  const [present] = requestPhrases[api] ?? [`sends ${api}`];
  return capitalize(present);
}

/** Returns a short label for an injected fault, to be shown beside the affected request. */
export function formatInjectedFaultLabel(moment: ProbeMoment): string {
  const { followedBy } = moment;
  const first = momentKinds[moment.disturbance].label(wordsOf(moment));
  return followedBy === undefined ? first : `${first}, then ${followedBy.code ?? 'response lost'} at ${followedBy.api}`;
}

/**
 * Describes a fault injected into the tested program, such as `killed after it committed its offsets`. The `--only`
 * option matches this text.
 */
export function describeInjectedFault(moment: ProbeMoment): string {
  const first = momentKinds[moment.disturbance].describe(wordsOf(moment));
  if (moment.followedBy === undefined) return first;
  const { api, code } = moment.followedBy;
  const request = api === moment.api ? 'the retry' : `its next ${nameRequest(api)}`;
  return `${first}, then ${code === undefined ? `the response to ${request} is lost` : `${request} gets ${code}`}`;
}

const nameRequest = (api: string): string => (api === 'OffsetCommit' ? 'commit' : api);

function wordsOf({ api, when, code }: ProbeMoment): MomentWords {
  const role = isLeaderApi(api) ? 'leader' : 'coordinator';
  return { when, code, role, clause: requestClause(api, when), request: nameRequest(api) };
}

/** Whether the text of `--only` selects this fault. */
export function matchesMomentFilter(moment: ProbeMoment, only: string): boolean {
  return describeInjectedFault(moment).includes(only.replaceAll("'", '’'));
}

/** Formats a time limit as a value of `--for`, in whole minutes. */
export const formatTimeLimit = (limitMs: number): string => `${Math.ceil(limitMs / 60_000)}m`;

/** Returns the outcome to display. A sound result that has a warning must not look like a plain pass. */
export function faultStatus({ outcome, warnings }: ProbeFaultResult): ProbeFaultResult['outcome'] | 'warning' {
  return outcome === 'sound' && warnings !== undefined ? 'warning' : outcome;
}

/** The probe cannot know that a result will never appear, so it reports how long it waited. */
export const describeMissing = (afterMs: number | undefined): string =>
  afterMs === undefined ? 'missing' : `missing after ${formatDuration(afterMs)}`;

/** Summarizes the effects of one injected fault on the program under test, such as lost or duplicated records. */
export function describeFaultImpact({
  outcome,
  lost,
  missingAfterMs,
  twice,
  stoodStill,
  slowestMs,
  longestPauseMs,
  outOfOrder,
  ended,
  note = '',
  attempts,
  failedAttempts = 0,
  warnings = [],
  notes = [],
  verifyFailure,
}: ProbeFaultResult): string {
  const hasWarning = (kind: ProbeWarning['kind']): boolean => warnings.some((each) => each.kind === kind);
  const warningText = warnings.map(({ text }) => `warning: it ${text}`).join(', ');
  if (outcome === 'not reached') return 'not reached';
  if (outcome === 'undecided') return `undecided: ${note}${warningText && `, ${warningText}`}`;
  const costs = [
    warningText,
    ...notes.map(({ text }) => `note: it ${text}`),
    verifyFailure === undefined || outcome === 'sound' ? '' : 'the verify command failed',
    lost > 0 ? `${formatCount(lost)} ${describeMissing(missingAfterMs)}` : '',
    twice > 0 ? `${formatCount(twice)} handled twice` : '',
    outOfOrder > 0 && !hasWarning('reordered') ? `${formatCount(outOfOrder)} out of order` : '',
    stoodStill ? 'paused until a restart' : '',
    ended > 0 && !warningText.includes('exit') ? 'exited on its own' : '',
    attempts === 1 ? '' : failedAttempts > 0 ? `failed ${failedAttempts} of ${attempts} tries` : `${attempts} tries`,
    note,
    longestPauseMs === undefined || stoodStill ? '' : describeLongestPause(longestPauseMs),
    slowestMs === null ? '' : `slowest ${formatDuration(slowestMs)}`,
  ];
  return costs.filter((cost) => cost !== '').join(', ');
}

function describeLongestPause(pauseMs: number): string {
  return pauseMs === 0 ? 'no pause over 0.5 s' : `longest pause ${formatDuration(pauseMs)}`;
}

/** Returns a sentence about the program's longest pause, or an empty string if no rolling restart was completed. */
function describeRollingRestart(moments: readonly ProbeFaultResult[]): string {
  const { longestPauseMs, stoodStill, outcome } = moments.find(({ moment }) => moment.disturbance === 'rolling') ?? {};
  if (longestPauseMs === undefined || outcome === 'undecided') return '';
  if (stoodStill === true) return 'After a rolling restart, it was paused until it was restarted.';
  return longestPauseMs === 0
    ? 'Its results did not pause for over 0.5 s during a rolling restart.'
    : `Its longest pause during a rolling restart was ${formatDuration(longestPauseMs)}.`;
}

/** A recovery from a failover is reported as slow from this duration on. Brokers fail over within about a second. */
const slowRecoveryMs = 5000;

function describeSlowRecovery(moments: readonly ProbeFaultResult[]): string {
  const [slowest] = moments
    .filter(({ moment, outcome }) => moment.disturbance !== 'rolling' && outcome === 'sound')
    .filter(({ warnings = [] }) => warnings.every(({ kind }) => kind !== 'stall'))
    .toSorted((a, b) => (b.longestPauseMs ?? 0) - (a.longestPauseMs ?? 0));
  if (slowest?.longestPauseMs === undefined || slowest.longestPauseMs < slowRecoveryMs) return '';
  return `It took ${formatDuration(slowest.longestPauseMs)} to recover when ${describeInjectedFault(slowest.moment)}.`;
}

/** A program that gives up on a write later than the probe holds it passes, so a pass must state that time. */
function describeWriteHold(moments: readonly ProbeFaultResult[]): string {
  if (!moments.some(({ moment, outcome }) => isKillBeforeWrite(moment) && outcome === 'sound')) return '';
  return `A write was held back for ${writeHoldMsMin / 1000} s. If the program has a longer timeout, such as flush(30), check that it does not continue after it.`;
}

function describeWarnings({ warnings }: ProbeReport): readonly string[] {
  return warnings.map(({ title }) => `Warning: ${title.replace(/^It/, 'it')}.`);
}

/**
 * Describes how many output records the program wrote for one input record, such as `no result` or `1 of 2 results`.
 */
export function describeOutputRecordCount({ copies, expected, refusal }: RecordOutcome): string {
  if (refusal !== undefined) return `refused by ${refusal.topic}`;
  if (copies === 0) return 'no result';
  if (copies < expected) return `${copies} of ${expected} results`;
  return `${plural(copies, 'result')}${expected === 1 ? '' : ` instead of ${expected}`}`;
}

/** Returns the report's heading, which states whether the tested program keeps its delivery guarantee. */
export function formatProbeReportTitle(report: ProbeReport): string {
  const { outcome, promise, judgedBy, warnings, only } = report;
  const scope = only === undefined ? '' : ' at the selected moments';
  if (outcome === 'broken')
    return isBrokenByVerify(report)
      ? 'It fails its verify command'
      : judgedBy === 'verify'
        ? 'It stops processing'
        : `It breaks ${promise}`;
  if (outcome === 'passed')
    return `It ${judgedBy === 'verify' ? 'passes its verify command' : `keeps ${promise}`}${scope}${warnings.length > 0 ? `, with ${plural(warnings.length, 'warning')}` : ''}`;
  return report.failure === null ? 'Undecided' : 'Undecided: the probe could not finish';
}

function isBrokenByVerify({ findings }: ProbeReport): boolean {
  return findings.some(({ cause }) => cause === 'verify-failed');
}

const judgeNotes = {
  ids: 'Only ids were counted; use --verify to check totals or the content of results.',
  both: 'The verify command passed too.',
  verify: '',
} as const;

export function formatProbeVerdict(report: ProbeReport): string {
  const { verdict, remarks } = splitProbeVerdict(report);
  return [verdict, ...remarks].join(' ');
}

/** Returns the verdict as one sentence, and the sentences that qualify it. */
export function splitProbeVerdict(report: ProbeReport): {
  readonly verdict: string;
  readonly remarks: readonly string[];
} {
  const { moments, notTried, promise, undecided, only, judgedBy } = report;
  const count = (outcome: ProbeFaultResult['outcome']): number =>
    moments.filter((each) => each.outcome === outcome).length;
  const remainderText = (number: number, state: string): string =>
    number === 0 ? '' : `${number} more ${number === 1 ? 'moment was' : 'moments were'} ${state}.`;
  const broken = count('broken');
  const tried = broken + count('sound');
  const left = [
    ...describeWarnings(report),
    remainderText(count('undecided'), 'undecided'),
    remainderText(notTried.length, 'not tried'),
    describeRollingRestart(moments),
    describeSlowRecovery(moments),
  ];
  const split = (verdict: string, remarks = left) => ({ verdict, remarks: remarks.filter((each) => each !== '') });
  switch (report.outcome) {
    case 'passed': {
      const scope = only === undefined ? '' : `The probe was limited to moments that match "${only}".`;
      const kept = tried - moments.filter(({ isGuaranteeMissed }) => isGuaranteeMissed === true).length;
      const all = tried === 1 ? 'the only moment reached' : `all ${tried} moments`;
      const extent = kept === tried ? all : `${kept} of ${plural(tried, 'moment')}`;
      const claim = judgedBy === 'verify' ? 'The verify command passed' : `Kept ${promise}`;
      const note = judgedBy === undefined ? '' : judgeNotes[judgedBy];
      return split(`${claim} at ${extent}.`, [note, describeWriteHold(moments), ...left, scope]);
    }
    case 'broken':
      if (isBrokenByVerify(report))
        return split(`The verify command failed at moment ${moments.length}, which ended the probe.`);
      if (judgedBy === 'verify') return split(`It stopped processing at ${broken} of ${plural(tried, 'moment')}.`);
      if (broken === 0) return split(`The order of its commits and writes breaks ${promise}.`);
      return split(`${broken} of ${tried} moments break ${promise}.`);
    case 'undecided': {
      const counts = [
        `No violation was found at ${plural(tried, 'moment')}.`,
        remainderText(count('undecided'), 'undecided'),
        remainderText(count('not reached'), 'not reached'),
      ];
      return split(`Undecided: ${undecided ?? 'the probe could not finish'}.`, [
        ...(tried === 0 ? [] : counts),
        ...describeWarnings(report),
      ]);
    }
  }
}
