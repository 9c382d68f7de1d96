// Arranges a result's claims in one row for each affected client. The rows are the form that `status --json` prints.

import type { ClientSubject } from '../../contract/claims.ts';
import type { ClientResult } from '../../contract/episode-views.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { lengthOf } from '../../contract/write-gaps.ts';
import { mayBePositive, none, unknown, type Interval } from '../../core/interval.ts';
import type { LiveClaim } from '../claims/claim-words.ts';
import { findFailovers, listReaderPeriods, listWriterPeriods } from './client-periods.ts';
import type { EpisodeEvidence, ReaderEvidence, WriterEvidence } from './episode-evidence.ts';
import { findEarliestStartMs, locateGaps } from './producer-pauses.ts';
import { listProvenWaits } from './read-claims.ts';
import { findWaitBasis } from './write-waits.ts';

export const subjectOf = ({ name, role }: ClientResult): ClientSubject => ({
  kind: role === 'workload' ? 'demo' : role,
  name,
});

const selectBounds = (claims: readonly LiveClaim[], measure: LiveClaim['measure']): Interval =>
  claims.find((claim) => claim.measure === measure)?.bounds ?? unknown;

/** Returns the rows, worst first, and the claims without those about the clients that the episode cost nothing. */
export function arrangeClaims(
  evidence: EpisodeEvidence,
  all: readonly LiveClaim[],
): { readonly clients: readonly ClientResult[]; readonly claims: readonly LiveClaim[] } {
  const bySubject = Map.groupBy(all.filter(isInformative), ({ subject }) => subject);
  const failovers = findFailovers(evidence.episode);
  const repair = findRepair(evidence.episode);
  const clients = evidence.readers.map((reader): ClientResult => ({
    ...buildGroupRow(reader, evidence, bySubject.get(reader.subject) ?? []),
    ...repair,
    periods: listReaderPeriods(reader, evidence, failovers),
  }));
  for (const writer of evidence.writers) {
    const row = buildWriterRow(writer, evidence, bySubject.get(writer.subject) ?? []);
    if (isAffected(row)) clients.push({ ...row, ...repair, periods: listWriterPeriods(writer, evidence, failovers) });
    else bySubject.delete(writer.subject);
  }
  return { clients: clients.sort(compareHarm), claims: [...bySubject.values()].flat() };
}

function findRepair({ failures, startMs }: EpisodeEvidence['episode']): Pick<ClientResult, 'repairMs'> {
  const repairsMs = failures.flatMap(({ kind, repairedAtMs }) => (kind === 'client' ? [] : (repairedAtMs ?? Infinity)));
  const lastMs = Math.max(...repairsMs);
  return Number.isFinite(lastMs) ? { repairMs: Math.round(lastMs - startMs) } : {};
}

/** Every producer has these two claims, but they matter only if it lost a leader or may have given up on sends. */
function isInformative({ measure, bounds, coverage }: LiveClaim): boolean {
  if (measure === 'failed') return coverage !== 'notObserved';
  return measure !== 'leaderUnusableMs' || (bounds.most ?? bounds.least) > 0 || coverage === 'inProgress';
}

function isAffected({ pauseMs, rejected, lost, duplicated, failed, retried, slowestRequestMs }: ClientResult): boolean {
  const hasCost = [pauseMs, rejected, lost, duplicated].some((bounds) => mayBePositive(bounds ?? none));
  return hasCost || [failed, retried, slowestRequestMs].some((figure) => (figure ?? 0) > 0);
}

function buildWriterRow(writer: WriterEvidence, evidence: EpisodeEvidence, claims: readonly LiveClaim[]): ClientResult {
  const { subject, rejections, harms } = writer;
  const isDemo = subject.kind === 'demo';
  // A sum of zero is unknown if the errors may have gone to a connection that was not attributed to the service.
  const isIncomplete = writer.instances.some((each) => each.isIncomplete);
  const count = (total: number): number | null => (isIncomplete && total === 0 ? null : total);
  return {
    name: isDemo ? 'Workload' : subject.name,
    role: isDemo ? 'workload' : 'producer',
    pauseMs: selectBounds(claims, 'writesWaitedMs'),
    ...findWaitBasis(writer, evidence),
    ...locateGaps(writer, evidence.episode.startMs, evidence.unmeasured, findEarliestStartMs(evidence.episode)),
    failed: isDemo ? evidence.demoFailedRecords : count(rejections.reduce((sum, { requests }) => sum + requests, 0)),
    rejected: selectBounds(claims, 'rejected'),
    retried: count(rejections.reduce((sum, { retried }) => sum + retried, 0)),
    lost: selectBounds(claims, 'lost'),
    lostByTopic: harms.flatMap(({ topic, lost }) => (mayBePositive(lost) ? { topic, lost } : [])),
    duplicated: selectBounds(claims, 'duplicated'),
  };
}

function buildGroupRow(reader: ReaderEvidence, evidence: EpisodeEvidence, claims: readonly LiveClaim[]): ClientResult {
  const { subject } = reader;
  const [longest] = listProvenWaits(reader, evidence).toSorted((one, other) => lengthOf(other) - lengthOf(one));
  return {
    name: subject.name,
    role: 'group',
    ...(subject.service !== undefined && { service: subject.service }),
    pauseMs: selectBounds(claims, 'readsWaitedMs'),
    fetchedAgain: selectBounds(claims, 'fetchedAgain'),
    ...(longest && { pauseStartMs: Math.round(longest.fromMs - evidence.episode.startMs) || 0 }),
    failed: null,
    rejected: null,
    retried: null,
    lost: null,
    duplicated: null,
  };
}

/** The card has room for only the first rows: losses, duplicates, rejections, possible losses, pauses, then failures. */
export function compareHarm(one: ClientResult, other: ClientResult): number {
  const rank = ({ lost, duplicated, rejected, pauseMs, failed }: ClientResult): readonly number[] => [
    lost?.least ?? 0,
    duplicated?.least ?? 0,
    rejected?.most ?? 0,
    Number(mayBePositive(lost ?? none)),
    findLikelyMs(pauseMs),
    pauseMs.most ?? pauseMs.least,
    failed ?? 0,
  ];
  const [first, second] = [rank(one), rank(other)];
  return second.map((value, index) => value - (first[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
}
