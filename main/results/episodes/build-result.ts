// Gathers the evidence about one episode, and builds its result.

import type { Episode, FailureResultView } from '../../contract/episode-views.ts';
import { isExperimentTopic } from '../../contract/ownership.ts';
import type { HarmCounts } from '../../contract/producer-views.ts';
import type { JournalEvent } from '../../contract/views.ts';
import { hasLostStorage } from '../claims/loss-cause.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { backoffMsMax } from '../../core/clients/pauses.ts';
import { arrangeClaims } from './client-results.ts';
import { makeEpisodeClaims } from './episode-claims.ts';
import { gatherEvidence, type EpisodeEvidence } from './episode-evidence.ts';
import { nodesOf, userTopicsOf, type ClusterState } from './episode-journal.ts';
import { describeEpisodeResult, selectTotal } from './episode-result.ts';
import { findEpisodeScope, type EpisodeScope, type ResultSources } from './episode-scope.ts';
import { listBlockedWriters } from './open-blocks.ts';
import { isRepeatable } from './repeatable-failures.ts';

export type BuiltResult = { readonly result: FailureResultView; readonly evidence: EpisodeEvidence };

/** A failure that follows a drill's step within this time was caused by it. */
const stepEffectMs = 2000;
/** A broker that stops responding by itself gets a result if a producer pauses for this long. */
const unaskedPauseMsMin = 3000;

/**
 * Returns null if the user caused none of the episode's failures, none of the user's records were at risk, and neither a
 * reassignment nor a hung broker held up a producer. With `isRequested`, such an episode gets a result too.
 */
export function buildFailureResult(
  episode: Episode,
  sources: ResultSources,
  isFinal: boolean,
  { isRequested = false } = {},
): BuiltResult | null {
  const scope = findEpisodeScope(episode, sources);
  if (scope === null) return null;
  const isCounted =
    !isFinal &&
    sources.nowMs > scope.toMs + backoffMsMax &&
    listBlockedWriters(episode, sources.state.facts).length === 0;
  const harm = compareWithLogs(scope, sources, isFinal || isCounted);
  const isAlwaysReported = isRequested || isCausedByUser(episode, sources) || areRecordsAtRisk(episode, harm, sources);
  const isReassignment = isCausedByReassignment(episode, sources);
  if (!isAlwaysReported && !isReassignment && !hasHungBroker(scope, sources)) return null;

  const evidence = gatherEvidence(scope, sources, harm, isFinal);
  const { clients, claims } = arrangeClaims(evidence, makeEpisodeClaims(evidence));
  const pauseMsMin = isReassignment ? 0 : unaskedPauseMsMin;
  const hasHeldUpProducer = clients.some(
    ({ role, pauseMs }) => role !== 'group' && findLikelyMs(pauseMs) >= pauseMsMin,
  );
  if (!isAlwaysReported && !hasHeldUpProducer) return null;

  const description = describeEpisodeResult(evidence, claims, clients, isReassignment);
  const totals = { lost: selectTotal(claims, 'lost').bounds, duplicated: selectTotal(claims, 'duplicated').bounds };
  const { wallMs, monotonicMs } = scope.before.facts;
  const startWallMs = Math.round(wallMs + episode.startMs - monotonicMs);
  const byClientId = arrangeByClientId(evidence);
  return {
    result: {
      ...description,
      episode,
      startWallMs,
      claims,
      clients,
      ...(byClientId && { byClientId }),
      totals,
      ...(isCounted && { isCounted }),
      isFinal,
    },
    evidence,
  };
}

/** The JSON of a result keeps its rows by client id, whatever the names of the services are. */
function arrangeByClientId(evidence: EpisodeEvidence): FailureResultView['byClientId'] {
  if (evidence.writersByClientId === undefined) return undefined;
  const byClientId = { ...evidence, writers: evidence.writersByClientId };
  return arrangeClaims(byClientId, makeEpisodeClaims(byClientId));
}

/** Whether a retry can still change the counts, because a record has got an error or no response and no acknowledgement since. */
export function awaitsRetry(episode: Episode, sources: ResultSources): boolean {
  const { rejections } = sources.account.findCosts(episode.startMs, sources.nowMs);
  if (rejections.some(({ unconfirmed }) => unconfirmed > 0)) return true;
  const scope = findEpisodeScope(episode, sources);
  return scope !== null && compareWithLogs(scope, sources, false).awaitsRetry === true;
}

/** Counts the lost and duplicated records of the user's topics. */
function compareWithLogs(scope: EpisodeScope, { account, state, nowMs }: ResultSources, isFinal: boolean): HarmCounts {
  return account.ledger.findHarm({
    fromMs: scope.fromMs,
    toMs: scope.nextMs,
    nowMs,
    topics: new Set([...userTopicsOf(state)].filter((topic) => !isExperimentTopic(state.facts, topic))),
    mayLoseCommitted: scope.episode.uncleanElections !== 0 || hasLostStorage(scope.episode),
    isLast: isFinal,
  });
}

function isCausedByUser({ failures }: Episode, { state, drillSteps }: ResultSources): boolean {
  return failures.some((failure) => {
    if (!isRepeatable(failure) || !failure.isStartObserved) return false;
    // The shutdown of a broker that is being removed is no failure.
    const isRemoval = failure.kind === 'stopped' && nodesOf(state).every(({ id }) => id !== failure.brokerId);
    return !isRemoval && !isDuringDrill(drillSteps, failure.atMs);
  });
}

/** A session that expired while the computer slept does not show that its broker hung. */
function hasHungBroker({ episode: { failures }, unmeasured }: EpisodeScope, { drillSteps }: ResultSources): boolean {
  if (unmeasured.length > 0) return false;
  return (
    failures.some(({ kind }) => kind === 'unresponsive') &&
    !failures.some(({ atMs }) => isDuringDrill(drillSteps, atMs))
  );
}

function isCausedByReassignment(episode: Episode, { state, drillSteps }: ResultSources): boolean {
  if (episode.failures.length > 0 || isDuringDrill(drillSteps, episode.startMs)) return false;
  return hasRemovedLeader(episode, state);
}

function areRecordsAtRisk({ failures }: Episode, harm: HarmCounts, { drillSteps }: ResultSources): boolean {
  // A drill reports on its own records, so its failures get a result only for a certain loss of another client.
  const isDrill = failures.some(({ atMs }) => isDuringDrill(drillSteps, atMs));
  if (isDrill) return harm.clients.some(({ lost }) => lost.least > 0);
  return (harm.lost.most ?? harm.lost.least) > 0;
}

/** Whether a previous leader of one of the user's partitions has been removed from it since. */
function hasRemovedLeader({ elections }: Episode, { partitions, facts }: ClusterState): boolean {
  return elections.some(({ of, previousLeader }) => {
    const dash = of.lastIndexOf('-');
    const topic = of.slice(0, dash);
    const view = isExperimentTopic(facts, topic) ? undefined : partitions.get(topic)?.[Number(of.slice(dash + 1))];
    return (previousLeader ?? -1) >= 0 && view?.replicas.every(({ brokerId }) => brokerId !== previousLeader) === true;
  });
}

function isDuringDrill(events: readonly JournalEvent[], atMs: number): boolean {
  const steps = events.flatMap(({ entry, monotonicMs }) =>
    entry.kind === 'drill.step' ? [{ ...entry, monotonicMs }] : [],
  );
  const index = steps.findLastIndex(({ monotonicMs }) => monotonicMs <= atMs + 1);
  const [previous, next] = [steps[index], steps[index + 1]];
  if (previous === undefined) return false;
  return atMs - previous.monotonicMs < stepEffectMs || (next?.drill === previous.drill && next.step > previous.step);
}
