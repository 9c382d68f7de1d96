// Makes the claims of a live result from its evidence. This is a pure function.

import type { ClaimCause } from '../../contract/claims.ts';
import type { Episode, PartitionOutage } from '../../contract/episode-views.ts';
import type { ProducerInstance } from '../../contract/producer-views.ts';
import { partitionName } from '../../core/ids.ts';
import { listShared } from '../../contract/write-gaps.ts';
import { between, exactly, type Interval } from '../../core/interval.ts';
import { recentMs } from '../../core/clients/pauses.ts';
import type { LiveClaim } from '../claims/claim-words.ts';
import { findLossCause } from '../claims/loss-cause.ts';
import { makeClaim, type Reading } from '../claims/make-claim.ts';
import { topicOf, toPartitionSubject } from '../claims/partition-subject.ts';
import type { EpisodeEvidence, WriterEvidence } from './episode-evidence.ts';
import type { LeaderWait } from './leader-waits.ts';
import { durationOf, endOf } from './periods.ts';
import { showsDelay, type MeasuredGap } from './producer-pauses.ts';
import { claimReads } from './read-claims.ts';
import { overlapsAny } from './suspensions.ts';
import { findExpiry, measureWriteWaits } from './write-waits.ts';

const retry: ClaimCause = { kind: 'retry' };
const heldRequest: ClaimCause = { kind: 'heldRequest' };
const unusableLeader: ClaimCause = { kind: 'unusableLeader' };

/** The claims about a client have the very `subject` object of its evidence. */
export function makeEpisodeClaims(evidence: EpisodeEvidence): readonly LiveClaim[] {
  return [
    ...claimTotals(evidence),
    ...claimQuorumLoss(evidence.episode),
    ...[true, false].flatMap((areUsed) => claimOutage(evidence, areUsed)),
    ...evidence.writers.flatMap((writer) => claimWrites(writer, evidence)),
    ...evidence.readers.flatMap((reader) => claimReads(reader, evidence)),
    ...evidence.exits.map(({ service, count, isGone }) =>
      makeClaim({ kind: 'service', name: service }, 'exits', {
        readings: [{ bounds: exactly(count), cause: null }],
        blindSpots: [isGone && evidence.openCoverage],
      }),
    ),
  ];
}

function claimWrites(writer: WriterEvidence, evidence: EpisodeEvidence): LiveClaim[] {
  const waits = measureWriteWaits(writer, evidence);
  const waited = claimWait(waits, writer, evidence);
  return [
    ...claimRecords(writer, evidence, findExpiry(writer, waits, waited.coverage === 'complete')),
    waited,
    claimUnusableLeader(writer, evidence),
  ];
}

/** Whether the next leader may still lack records. A leader that only clients cannot reach keeps its log and its followers. */
const mayLoseRecords = ({ toMs, waits }: PartitionOutage): boolean =>
  toMs === null && !waits.some((wait) => wait.reason === 'leaderUnreachable' && wait.toMs === null);

function claimTotals({ episode, totals, writers, areAllProducersObserved }: EpisodeEvidence): LiveClaim[] {
  const subject = { kind: 'producers' } as const;
  const isPending = episode.outages.some((outage) =>
    totals.lost.most === null ? outage.toMs === null : totals.lost.most === 0 && mayLoseRecords(outage),
  );
  const storedWithError = writers.flatMap(({ harms }) => harms.map((each) => exactly(each.storedWithError)));
  return [
    makeClaim(subject, 'lost', {
      readings: [{ bounds: totals.lost, cause: null }],
      blindSpots: [
        writers.some(({ acks }) => acks.includes(0)) && 'acksZero',
        !areAllProducersObserved && 'overLimit',
        isPending && 'inProgress',
      ],
    }),
    makeClaim(subject, 'duplicated', {
      readings: [{ bounds: totals.duplicated, cause: retry }],
      blindSpots: [!areAllProducersObserved && 'overLimit'],
    }),
    // Only the writes in doubt are looked up in the logs.
    makeClaim(subject, 'failedButWritten', {
      readings: storedWithError.map((bounds) => ({ bounds, cause: null })),
      blindSpots: ['notObserved'],
    }),
  ];
}

function claimQuorumLoss({ quorumLosses }: Episode): LiveClaim[] {
  const loss = quorumLosses?.at(-1);
  if (loss === undefined) return [];
  const readings = [{ bounds: exactly(durationOf(loss, loss.fromMs)), cause: { kind: 'noQuorum' } } as const];
  return [makeClaim({ kind: 'quorum' }, 'offlineMs', { readings, blindSpots: [loss.toMs === null && 'inProgress'] })];
}

/** While any partition is offline, the claim is about those that still are. */
function claimOutage({ episode, usedTopics, unmeasured }: EpisodeEvidence, areUsed: boolean): LiveClaim[] {
  const all = episode.outages.filter(({ partition }) => usedTopics.has(topicOf(partition)) === areUsed);
  const open = all.filter(({ toMs }) => toMs === null);
  const outages = open.length > 0 ? open : all;
  if (outages.length === 0) return [];
  const cause = findOutageCause(outages);
  const measured = outages.filter((each) => episode.offlineMs !== null && !overlapsAny(each, unmeasured));
  const claim = makeClaim(toPartitionSubject(outages, areUsed), 'offlineMs', {
    readings: measured.map((each) => ({ bounds: exactly(durationOf(each, each.fromMs)), cause })),
    blindSpots: [open.length > 0 && 'inProgress', measured.length < outages.length && 'notObserved'],
  });
  return [{ ...claim, cause }];
}

/** Returns the repair for which all the outages waited, or else only that their leaders failed. */
function findOutageCause(outages: readonly PartitionOutage[]): ClaimCause {
  const reasons = ['leaderUnreachable', 'noQuorum', 'noInSyncReplica'] as const;
  const common = reasons.find((reason) =>
    outages.every(({ waits, toMs }) =>
      waits.some((wait) => wait.reason === reason && (toMs !== null || wait.toMs === null)),
    ),
  );
  return { kind: common ?? 'unusableLeader' };
}

function claimRecords(
  writer: WriterEvidence,
  { episode, areAllProducersObserved }: EpisodeEvidence,
  expiry: ReturnType<typeof findExpiry>,
): LiveClaim[] {
  const { subject, harms, acks, rejections, leaderWaits } = writer;
  const isPending =
    harms.every(({ lost }) => lost.most === 0) && leaderWaits.some(({ outage }) => mayLoseRecords(outage));
  const overLimit = !areAllProducersObserved && 'overLimit';
  const unclean = episode.elections.filter(
    ({ of, isUnclean }) => isUnclean && harms.some(({ topic }) => topic === topicOf(of)),
  );
  // If only some processes with this client id use acks=0, the counted records can be those of the others.
  const hasMixedAcks = acks.includes(0) && acks.some((each) => each !== 0);
  const lossCause = hasMixedAcks
    ? null
    : findLossCause(
        [{ ...episode, uncleanElections: unclean.length }],
        acks.every((each) => each === -1),
      );
  const error = rejections.findLast(({ final, unconfirmed }) => final + unconfirmed > 0)?.error;
  const rejected: Reading[] =
    error === undefined ? [] : [{ bounds: countRejected(writer), cause: { kind: 'error', error } }];
  return [
    makeClaim(subject, 'lost', {
      readings: harms.map(({ lost }) => ({ bounds: lost, cause: lossCause })),
      blindSpots: [acks.includes(0) && 'acksZero', overLimit, isPending && 'inProgress'],
    }),
    makeClaim(subject, 'duplicated', {
      readings: harms.map(({ duplicated }) => ({ bounds: duplicated, cause: retry })),
      blindSpots: [overLimit],
    }),
    makeClaim(subject, 'rejected', { readings: rejected, blindSpots: [overLimit, findUnresolved(writer)] }),
    // No broker ever sees a send expire in a client. The demo counts its own.
    makeClaim(subject, 'failed', {
      readings: rejected,
      blindSpots: [subject.kind !== 'demo' && expiry, 'notObserved'],
    }),
  ];
}

/** A record that is in the log does not count as rejected, even if it got only errors. */
function countRejected({ rejections, harms }: WriterEvidence): Interval {
  const stored = harms.reduce((sum, each) => sum + each.storedOnlyWithError, 0);
  const final = rejections.reduce((sum, each) => sum + each.final, 0);
  const unconfirmed = rejections.reduce((sum, each) => sum + each.unconfirmed, 0);
  return between(Math.max(0, final - stored), Math.max(0, final + unconfirmed - stored));
}

function claimWait(gaps: readonly MeasuredGap[], writer: WriterEvidence, evidence: EpisodeEvidence): LiveClaim {
  const { episode, unmeasured, areAllProducersObserved } = evidence;
  const { subject, instances, harms, leaderWaits } = writer;
  const startedDuringFailure = instances.some(({ firstSeenMs }) => firstSeenMs > episode.startMs);
  // A request that waited in the socket of a silent leader shows that the producer was not idle.
  const queued = new Set(
    leaderWaits.flatMap(({ outage, hadQueuedRequest }) => (hadQueuedRequest ? outage.partition : [])),
  );
  const readings = gaps.map(({ bounds, cause, topic, partition }) => ({
    bounds,
    cause: cause?.kind === 'unusableLeader' && queued.has(partitionName(topic, partition)) ? heldRequest : cause,
  }));
  return makeClaim(subject, 'writesWaitedMs', {
    readings: writer.isHidden && !gaps.some(showsDelay) ? null : readings,
    blindSpots: [
      findUnresolved(writer),
      writer.isBlocked && evidence.openCoverage,
      leaderWaits.some(({ toMs }) => toMs === null) && 'inProgress',
      listShared(instances, episode.startMs).length > 0 && 'sharedIdentity',
      ...gaps.map(({ blindSpot }) => blindSpot),
      unmeasured.length > 0 && instances.length > 0 && 'suspended',
      harms.some((each) => each.hasIgnoredAcknowledgements) && 'ignoredResponse',
      startedDuringFailure && 'startedDuringFailure',
      instances.some((each) => mayHaveGivenUp(each, writer, episode)) && 'notResumed',
      !areAllProducersObserved && 'overLimit',
    ],
  });
}

const findUnresolved = ({ instances }: WriterEvidence): 'unresolvedConnection' | false =>
  instances.some(({ isIncomplete }) => isIncomplete) && 'unresolvedConnection';

function claimUnusableLeader(writer: WriterEvidence, evidence: EpisodeEvidence): LiveClaim {
  const { subject, leaderWaits } = writer;
  const { episode, unmeasured, areAllProducersObserved } = evidence;
  const measured = leaderWaits.filter((each) => !overlapsAny(each, unmeasured));
  return makeClaim(subject, 'leaderUnusableMs', {
    readings: measured.map((each) => ({
      bounds: between(Math.round(each.provenUntilMs - each.fromMs), findLongestDuration(each)),
      cause: each.hadQueuedRequest ? heldRequest : unusableLeader,
    })),
    blindSpots: [
      leaderWaits.some((each) => endOf(each) === Infinity) && 'inProgress',
      measured.length < leaderWaits.length && 'suspended',
      leaderWaits.length > 0 && findUnresolved(writer),
      leaderWaits.length > 0 && episode.offlineMs === null && 'notObserved',
      !areAllProducersObserved && 'overLimit',
    ],
  });
}

/** A leader that is cut off from its clients can send acknowledgements that never arrive, so they do not end a wait. */
function findLongestDuration(wait: LeaderWait): number | null {
  const { outage } = wait;
  const isUnreachable = outage.waits.some(({ reason }) => reason === 'leaderUnreachable');
  const periods = isUnreachable ? [wait, outage] : [wait];
  return periods.some(({ toMs }) => toMs === null) ? null : Math.max(...periods.map((each) => durationOf(each, 0)));
}

/** Whether an active producer exited before it had written to a partition of its topic that went offline. */
function mayHaveGivenUp(
  { topic, instance, lastSeenMs, exitedMs }: ProducerInstance,
  { gaps }: WriterEvidence,
  { outages, startMs }: Episode,
): boolean {
  if (exitedMs === null || lastSeenMs < startMs - recentMs) return false;
  const resumed = gaps.filter((each) => each.topic === topic && each.instance === instance && each.gap.hasEnded);
  return outages
    .filter(({ partition, fromMs }) => topicOf(partition) === topic && fromMs < exitedMs)
    .some(
      ({ partition, fromMs }) =>
        !resumed.some((each) => partitionName(topic, each.partition) === partition && each.gap.toMs > fromMs),
    );
}
