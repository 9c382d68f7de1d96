// Selects the result that the Cluster screen shows. The headline, the stage and the timeline all follow it, until it is
// dismissed or a newer problem replaces it.

import * as v from 'valibot';
import type { ClientResult } from '../../../../main/contract/episode-views.ts';
import { toFailureRunId } from '../../../../main/contract/failure-runs.ts';
import {
  type ConsumerFailure,
  findConsumerFailure,
  isAfterEpisode,
  isFollowedByReset,
} from '../../../../main/results/recording/consumer-failure.ts';
import { getModel, getPage } from '../../../state/context.ts';
import { listTroubles } from '../../../state/declared-troubles.ts';
import { findDisplayedAgeMs, isSteady } from '../../stage/model/live-stage.ts';
import { type FailureResult, findFailureResult } from './failure-result.ts';
import { buildClusterStatusSummary, type ClusterStatusSummary } from './headline.ts';
import { arrangeBand, type Band, hasFencingAfter, isFaded } from './result-band.ts';
import { describeOtherTroubles, hasTroubleAfter } from '../../../../main/results/history/service-trouble.ts';

export type ShownResult = {
  readonly runId: string;
  readonly brokers: FailureResult | null;
  /** A consumer's failure is part of the brokers' episode in which it happens, and replaces an earlier one. */
  readonly consumer: ConsumerFailure | null;
  readonly band: Band;
  /** The client whose continuing pause has displaced the result from the headline. */
  readonly blockedClient: Pick<ClientResult, 'role' | 'name'> | undefined;
  readonly startWallMs: number;
  /** The monotonic time of the latest failure. A dismissed result returns when this changes. */
  readonly latestMs: number;
  readonly isFaded: boolean;
};

export type ClusterNews = {
  readonly status: ClusterStatusSummary;
  readonly result: ShownResult | null;
  readonly dismiss: () => void;
};

/** Call it while a component initializes. */
export function followClusterNews(): ClusterNews {
  const { cluster, clusterPreferences, drills, serviceDrill, services } = getPage();
  const model = getModel();
  const ageMs = $derived(findDisplayedAgeMs(model.current, isSteady(model.current) ? 0 : cluster.extrapolatedMs));
  const dismissedKeys = $derived(clusterPreferences.get('dismissedTroubles', v.array(v.string()), []));
  const status = $derived(buildClusterStatusSummary(model.current, ageMs, model.hidden, dismissedKeys, services.list));
  // A trouble that ends and returns is news again.
  $effect(() => {
    if (dismissedKeys.length === 0 || model.current.facts.state !== 'ready') return;
    const present = listTroubles(model.current, services.list).map(({ key }) => key);
    const kept = dismissedKeys.filter((key) => present.includes(key));
    if (kept.length < dismissedKeys.length) clusterPreferences.set('dismissedTroubles', kept);
  });
  const dismissedMs = $derived(clusterPreferences.get('dismissedFailure', v.number(), -1));
  // A drill on a temporary cluster must not hide a failure of this one. During an exercise, the page shows that cluster.
  const isDrillShown = $derived(
    drills.isRunning && (drills.run?.isOnOwnCluster !== true || drills.run.onCall !== null),
  );

  const result = $derived.by((): ShownResult | null => {
    if (isDrillShown || !clusterPreferences.isLoaded) return null;
    const { events, facts } = model.current;
    const latest = findFailureResult(model.current, ageMs);
    const latestConsumer = findConsumerFailure(events, facts);
    const consumer = (latestConsumer?.atMs ?? 0) >= (latest?.episode.startMs ?? 0) ? latestConsumer : null;
    const brokers = isAfterEpisode(consumer, latest?.episode.endMs ?? null) ? null : latest;
    // The last failure of a drill may have been harmless, and its headline must not be taken for the drill's verdict.
    if (brokers?.isFinal === true && !brokers.hasLoss && serviceDrill.wasInFinishedDrill(brokers.startWallMs))
      return null;
    if (brokers === null && consumer !== null && isFollowedByReset(consumer, events)) return null;
    // The exit of a service that Highwater runs is known exactly, so the group's view of it adds nothing.
    const owner = facts.declaredServices?.find(({ groupIds }) => groupIds.includes(consumer?.groupId ?? ''));
    const isExplained = services.list.some(
      ({ name, state, lastExit }) => name === owner?.name && (state !== 'running' || lastExit !== null),
    );
    if (brokers === null && isExplained) return null;
    const latestMs = Math.max(brokers?.latestMs ?? -1, consumer?.atMs ?? -1);
    if (latestMs < 0 || latestMs === dismissedMs) return null;
    const isOver = (brokers?.isFinal ?? true) && consumer?.isRepaired !== false;
    const endMs = Math.max(latestMs, brokers?.episode.endMs ?? 0);
    const hasFaded = isOver && isFaded(endMs, facts.monotonicMs);
    // A present problem matters more than an old result.
    const isOld = hasFaded || (brokers?.isFinal === true && hasFencingAfter(brokers.episode.endMs, events));
    if (isOld && status.tone !== 'good') return null;
    // The loss of records stays in the headline until it fades.
    if (isOver && brokers?.hasLoss !== true && hasTroubleAfter(status.troubles ?? [], endMs)) return null;
    const hasNewExit = services.list.some(
      ({ name, lastExit }) =>
        name === status.troubles?.[0]?.name && (lastExit?.wallMs ?? 0) > facts.wallMs - facts.monotonicMs + endMs,
    );
    if (isOver && brokers?.hasLoss !== true && hasNewExit) return null;
    const [summary = '', cause] = consumer?.sentences ?? [];
    const own = arrangeBand(brokers ?? { summary, cause }, brokers?.ongoing || (status.unfelt ?? ''));
    // A result must not hide the services that are in trouble for other reasons.
    const others = (status.troubles ?? []).filter(
      ({ name, client }) => client.name !== consumer?.groupId && !` ${own.headline}`.includes(` ${name} `),
    );
    const band = { ...own, note: `${own.note} ${describeOtherTroubles(others)}`.trim() };
    return {
      runId: brokers ? toFailureRunId(brokers.startWallMs) : (consumer?.runId ?? ''),
      brokers,
      consumer,
      band,
      blockedClient: band.headline === brokers?.ongoing ? brokers.blockedClient : undefined,
      startWallMs: brokers?.startWallMs ?? facts.wallMs - facts.monotonicMs + (consumer?.atMs ?? 0),
      latestMs,
      isFaded: hasFaded,
    };
  });

  return {
    get status() {
      return status;
    },
    get result() {
      return result;
    },
    dismiss() {
      const keys = status.troubles?.map(({ key }) => key) ?? [];
      if (result === null) clusterPreferences.set('dismissedTroubles', [...dismissedKeys, ...keys]);
      else clusterPreferences.set('dismissedFailure', result.latestMs);
    },
  };
}
