// Makes the claims about a group's reads: how long readable records waited for it, and how many it fetched again. This is
// a pure function.

import type { Episode } from '../../contract/episode-views.ts';
import { stallMsMin } from '../../core/clients/pauses.ts';
import { between } from '../../core/interval.ts';
import type { LiveClaim } from '../claims/claim-words.ts';
import { hasLostStorage } from '../claims/loss-cause.ts';
import { makeClaim, type Reading } from '../claims/make-claim.ts';
import type { EpisodeEvidence, ReaderEvidence } from './episode-evidence.ts';
import { isReturn } from './episode-words.ts';
import type { ReadWait } from './partition-reads.ts';
import { subtractPeriods } from './periods.ts';

export type ProvenWait = {
  readonly partition: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly isOpen: boolean;
};

/** Whether a log may have lost committed records, so that other records now have their offsets. */
const mayReuseOffsets = (episode: Episode): boolean => episode.uncleanElections !== 0 || hasLostStorage(episode);

/**
 * Whether that applies to one of the group's own partitions. A log cannot shrink while its leader keeps running, and a
 * leader that returns after a crash still has its log, unless a disk has failed.
 */
function mayReuseOwnOffsets({ reads }: ReaderEvidence, episode: Episode, failed: ReadonlySet<string>): boolean {
  if (reads === null || episode.uncleanElections === null) return mayReuseOffsets(episode);
  const own = new Set(reads.received.map(({ partition }) => partition));
  if (hasLostStorage(episode)) return [...own].some((partition) => failed.has(partition));
  const hasDiskFault = episode.failures.some((each) => each.kind === 'fault' && each.fault.kind.startsWith('disk'));
  return episode.elections.some(
    (each) => each.isUnclean && own.has(each.of) && (hasDiskFault || !isReturn(each, episode)),
  );
}

/** The group may have been busy for as long as it usually is, and none of its waits is proven if it had already stalled. */
function findProvenPart(wait: ReadWait, { reads }: ReaderEvidence, { unmeasured }: EpisodeEvidence): ProvenWait | null {
  if (wait.proven === null || reads === null || reads.wasStalled) return null;
  const fromMs = wait.proven.fromMs + (reads.usualWaitMs >= stallMsMin ? reads.usualWaitMs : 0);
  const [part] = subtractPeriods({ fromMs, toMs: wait.proven.toMs }, unmeasured);
  if (part === undefined || part.toMs <= part.fromMs) return null;
  return { ...part, partition: wait.partition, isOpen: wait.end === 'open' && part.toMs === wait.toMs };
}

export function listProvenWaits(reader: ReaderEvidence, evidence: EpisodeEvidence): readonly ProvenWait[] {
  return (reader.reads?.waits ?? []).flatMap((wait) => findProvenPart(wait, reader, evidence) ?? []);
}

export function claimReads(reader: ReaderEvidence, evidence: EpisodeEvidence): LiveClaim[] {
  const { subject, reads, isBlocked, mayMissResponses } = reader;
  const { episode, unmeasured } = evidence;
  const failed = new Set([
    ...episode.outages.map(({ partition }) => partition),
    ...episode.elections.map(({ of }) => of),
  ]);
  const waits = reads?.waits.map((wait): Reading => {
    const proven = findProvenPart(wait, reader, evidence);
    const provenMs = proven === null ? 0 : Math.round(proven.toMs - proven.fromMs);
    // A wait that has not ended is rounded down, so that the result is not published again for every sample.
    const leastMs = wait.end === 'open' && provenMs > 1000 ? provenMs - (provenMs % 1000) : provenMs;
    const cause = { kind: failed.has(wait.partition) ? 'unusableLeader' : 'ownWait' } as const;
    return { bounds: between(leastMs, Math.max(provenMs, Math.round(wait.toMs - wait.fromMs))), cause };
  });
  const isWaiting = isBlocked || reads?.waits.some(({ end }) => end !== 'read') === true;
  const isSeenWaiting = listProvenWaits(reader, evidence).some(({ isOpen }) => isOpen);
  const blindSpots = [
    (reads === null || reads.isIncomplete) && 'anonymousFetch',
    isSeenWaiting && evidence.openCoverage,
    isWaiting && (episode.endMs === null ? 'inProgress' : 'notObserved'),
  ] as const;
  const isUncertain = mayMissResponses || mayReuseOwnOffsets(reader, episode, failed);
  return [
    makeClaim(subject, 'readsWaitedMs', {
      readings: waits ?? null,
      blindSpots: [
        ...blindSpots,
        unmeasured.length > 0 && 'suspended',
        isUncertain && 'notObserved',
        reads?.waits.some(({ isRepeated }) => isRepeated) === true && 'sentAgain',
      ],
    }),
    makeClaim(subject, 'fetchedAgain', {
      readings:
        reads?.repeats.map(({ least, most }) => ({ bounds: between(isUncertain ? 0 : least, most), cause: null })) ??
        null,
      blindSpots,
    }),
  ];
}
