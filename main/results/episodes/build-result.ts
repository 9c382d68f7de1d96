// Gathers the evidence about one episode, and builds its result.

import type { ClientResult, Episode, FailureResultView } from '../../contract/episode-views.ts';
import type { HarmCounts } from '../../contract/producer-views.ts';
import type { JournalEvent } from '../../contract/views.ts';
import { atLeast } from '../../core/interval.ts';
import { aftermathMs } from '../../core/pauses.ts';
import { isExperimentGroup, isExperimentTopic, ownerOf } from '../../contract/ownership.ts';
import { isHighwaterClientId } from '../../core/own-clients.ts';
import { partitionName } from '../../core/ids.ts';
import { buildWriterRow, compareHarm, listGroupRows } from './client-results.ts';
import { nodesOf, userTopicsOf, type ClusterState } from './episode-journal.ts';
import { describeEpisodeResult } from './episode-result.ts';
import { findEpisodeScope, type EpisodeScope, type ResultSources } from './episode-scope.ts';
import { isRepeatable } from './repeatable-failures.ts';
import { overlapsAny } from './suspensions.ts';
import { gatherWriterEvidence } from './writer-evidence.ts';

/** A failure that follows a drill's step within this time was caused by it. */
const stepEffectMs = 2000;
/** An episode without a failure starts at the controller's event, which the takeover can precede by this long. */
const takeoverLeadMs = 1000;

/**
 * Returns null if the user caused none of the episode's failures, none of the user's records were at risk, and no
 * reassignment held up a producer. With `isRequested`, such an episode gets a result too.
 */
export function buildFailureResult(
  episode: Episode,
  sources: ResultSources,
  isFinal: boolean,
  { isRequested = false } = {},
): FailureResultView | null {
  const scope = findEpisodeScope(episode, sources);
  if (scope === null) return null;
  const harm = compareWithLogs(scope, sources, isFinal);
  const isAlwaysReported = isRequested || isCausedByUser(episode, sources) || areRecordsAtRisk(episode, harm, sources);
  const isReassignment = isCausedByReassignment(episode, sources);
  if (!isAlwaysReported && !isReassignment) return null;

  // A client learns of a change only with its next request, so errors can follow the recovery.
  const costs = sources.account.findCosts(scope.fromMs, Math.min(scope.toMs + aftermathMs, scope.nextMs));
  const writers = gatherWriterEvidence(scope, sources, costs, harm.clients);
  const writerRows = writers.flatMap((each) => buildWriterRow(episode, each) ?? []);
  if (!isAlwaysReported && writerRows.length === 0) return null;
  const clients = [...writerRows, ...buildGroupRows(scope, sources)].sort(compareHarm);

  const hasUnacknowledgedWrites = writers.some((each) => each.hasUnacknowledgedWrites);
  const totals = {
    lost: costs.isComplete && !hasUnacknowledgedWrites ? harm.lost : atLeast(harm.lost.least),
    duplicated: costs.isComplete ? harm.duplicated : atLeast(harm.duplicated.least),
  };
  const rejections = writers.flatMap((each) => each.rejections);
  const hasUnconfirmedRecords = rejections.some(({ unconfirmed }) => unconfirmed > 0);
  const isOutageUnmeasured = episode.outages.some((each) => overlapsAny(each, scope.unmeasured));
  const facts = {
    ...totals,
    episode: isOutageUnmeasured ? { ...episode, offlineMs: null } : episode,
    clients,
    drillPartitions: listDrillPartitions(sources.state),
    storedWithError: harm.clients.reduce((sum, each) => sum + each.storedWithError, 0),
    hasUnacknowledgedWrites,
    // A producer that retries until its delivery timeout also drops records that it has never sent.
    mayHaveTimedOut: hasUnconfirmedRecords || writers.some((each) => each.exceedsTimeout),
    isBlocked: writers.some((each) => each.isBlocked),
  };
  const description = describeEpisodeResult(facts, {
    isReassignment,
    wasSuspended: scope.unmeasured.length > 0,
    errors: [...new Set(rejections.map(({ error }) => error))],
    limits: costs.isComplete ? harm.limits : [...harm.limits, 'producers'],
  });
  const { wallMs, monotonicMs } = scope.before.facts;
  const startWallMs = Math.round(wallMs + episode.startMs - monotonicMs);
  return { ...description, episode, startWallMs, clients, totals, isFinal };
}

/** Whether a retry can still change the counts, because a record has got an error or no response and no acknowledgement since. */
export function awaitsRetry(episode: Episode, sources: ResultSources): boolean {
  const { rejections } = sources.account.findCosts(episode.startMs, sources.nowMs);
  if (rejections.some(({ unconfirmed }) => unconfirmed > 0)) return true;
  const scope = findEpisodeScope(episode, sources);
  return scope !== null && compareWithLogs(scope, sources, false).awaitsRetry === true;
}

/** Counts the lost and duplicated records of the user's topics. The demo is the only built-in client listed. */
function compareWithLogs(scope: EpisodeScope, { account, state, nowMs }: ResultSources, isFinal: boolean): HarmCounts {
  const { failures, uncleanElections } = scope.episode;
  const hasLostData = failures.some(({ kind }) => kind === 'powerLost' || kind === 'wiped');
  const harm = account.ledger.findHarm({
    fromMs: failures.length === 0 ? scope.fromMs - takeoverLeadMs : scope.fromMs,
    toMs: scope.nextMs,
    nowMs,
    topics: new Set([...userTopicsOf(state)].filter((topic) => !isExperimentTopic(state.facts, topic))),
    mayLoseCommitted: uncleanElections !== 0 || hasLostData,
    isLast: isFinal,
  });
  const clients = harm.clients.filter(({ clientId }) => !isHighwaterClientId(clientId));
  return { ...harm, clients };
}

function listDrillPartitions({ facts, partitions }: ClusterState): ReadonlySet<string> {
  const own = [...partitions].flatMap(([topic, views]) => (ownerOf(facts, 'topic', topic) === 'drill' ? views : []));
  return new Set(own.map(({ topic, partition }) => partitionName(topic, partition)));
}

function buildGroupRows(scope: EpisodeScope, { stalls, nowMs }: ResultSources): readonly ClientResult[] {
  const { episode, before, after, paths } = scope;
  const longestStalls = stalls.findLongest(scope.fromMs, scope.toMs, scope.unmeasured);
  const emptyIds = new Set(after.groups.filter(({ members }) => members.length === 0).map(({ groupId }) => groupId));
  // A group whose members have left is affected only if it was seen to stall before that.
  const groups = before.groups
    .filter(({ groupId }) => !isExperimentGroup(before.facts, groupId))
    .filter(({ groupId }) => !emptyIds.has(groupId) || longestStalls.has(groupId))
    .filter((group) => paths.affectsGroup(group));
  return listGroupRows(episode, groups, longestStalls, paths, nowMs);
}

function isCausedByUser({ failures }: Episode, { state, drillSteps }: ResultSources): boolean {
  return failures.some((failure) => {
    if (!isRepeatable(failure) || !failure.isStartObserved) return false;
    // The shutdown of a broker that is being removed is no failure.
    const isRemoval = failure.kind === 'stopped' && nodesOf(state).every(({ id }) => id !== failure.brokerId);
    return !isRemoval && !isDuringDrill(drillSteps, failure.atMs);
  });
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
