// Words the facts about the selected service that its card does not show.

import { toFailureRunId } from '../../../../main/contract/failure-runs.ts';
import type { ClientResult } from '../../../../main/contract/episode-views.ts';
import { hasUnknownLag, sumKnownLag } from '../../../../main/contract/lag-views.ts';
import type { ServiceDrill } from '../../../../main/contract/service-drill.ts';
import type { GroupView } from '../../../../main/contract/views.ts';
import { formatInterval, isUnknown } from '../../../../main/core/interval.ts';
import { nodeNamerOf } from '../../../../main/core/nodes.ts';
import { formatPause } from '../../../../main/results/claims/claim-words.ts';
import { joinCauses, listCauses } from '../../../../main/results/episodes/failure-causes.ts';
import { findConsumerFailure, isAfterEpisode } from '../../../../main/results/recording/consumer-failure.ts';
import { listDrillChanges } from '../../../../main/service-drill/common/changes.ts';
import { explainVerdict } from '../../../../main/service-drill/common/reasons.ts';
import { judgeService } from '../../../../main/service-drill/common/service-verdict.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import { isDown } from '../../../state/skip-record.ts';
import { capitalize, formatCount } from '../../../text/format.ts';
import { formatShortList } from '../../../text/short-list.ts';
import type { MapClient, MapLink, MapProblem } from './map-nodes.ts';

export type LastFailure = { readonly runId: string; readonly title: string; readonly effects: readonly string[] };

/** Returns a line such as "Process 26074 · confluent-kafka-python 2.16.0 · client id rdkafka". */
export function describeOrigin({ service, clientIds }: MapClient): string {
  const { processIds = [], clients = [] } = service ?? {};
  const running = `${processIds.length > 1 ? 'Processes' : 'Process'} ${formatShortList(processIds.map(String))}`;
  const absent = service === undefined ? 'Process unknown' : 'No running process';
  const libraries = new Set(
    clients.flatMap(({ software }) => (software ? `${software.name} ${software.version}` : [])),
  );
  const ids = [...new Set(clientIds)].filter((id) => id !== '');
  const idText = `${ids.length > 1 ? 'client ids' : 'client id'} ${formatShortList(ids)}`;
  return [processIds.length > 0 ? running : absent, ...libraries, ...(ids.length > 0 ? [idText] : [])].join(' · ');
}

/** Returns the state of a service's reads from one topic, such as "Lag 167, and no member is running". */
export function describeRead(
  { topic, groupId, figures, problem }: MapLink,
  groups: readonly GroupView[],
): { readonly text: string; readonly tone: MapProblem['tone'] | null } {
  if (problem !== null) return problem;
  const group = groups.find((each) => each.groupId === groupId);
  const partitions = group?.partitions.filter((each) => each.topic === topic) ?? [];
  const lag = sumKnownLag({ partitions }) ?? 0;
  const isRoutine = group?.trouble?.kind === 'lateCommit' || group?.trouble?.kind === 'rebalancing';
  if (group?.trouble === undefined || isRoutine || lag === 0) return { text: capitalize(figures), tone: null };
  if (!isDown(group)) return { text: capitalize(figures), tone: 'degraded' };
  const amount = `${partitions.some(hasUnknownLag) ? '≥ ' : ''}${formatCount(lag)}`;
  const hasExited = group.members.every(({ exitedMs }) => exitedMs !== undefined);
  return { text: `Lag ${amount}, and no member is ${hasExited ? 'running' : 'connected'}`, tone: 'degraded' };
}

/** Returns the latest failure since the cluster was started whose result covers the client. */
export function findLastFailure({ writers, groupIds }: MapClient, cluster: ClusterModel): LastFailure | null {
  const { facts, events } = cluster;
  const isOwn = ({ role, name }: ClientResult): boolean =>
    role !== 'workload' && (role === 'group' ? groupIds : writers).includes(name);
  const result = facts.results?.findLast(({ clients }) => clients.some(isOwn));
  const consumer = findConsumerFailure(events, facts);
  if (consumer && groupIds.includes(consumer.groupId) && (!result || isAfterEpisode(consumer, result.episode.endMs)))
    return { runId: consumer.runId, title: consumer.title, effects: [] };
  if (result === undefined) return null;
  const cause = joinCauses(listCauses(result.episode.failures, nodeNamerOf(facts))) || 'a leader changed';
  const effects = result.clients.filter(isOwn).flatMap(listEffects);
  return { runId: toFailureRunId(result.startWallMs), title: capitalize(cause), effects: [...new Set(effects)] };
}

export type LastDrill = {
  readonly drill: ServiceDrill;
  readonly text: string;
  readonly tone: 'ok' | 'lost' | null;
};

/** Returns the service's verdict in the latest finished drill that included it. `drills` start with the newest. */
export function findLastDrill(name: string, drills: readonly ServiceDrill[]): LastDrill | null {
  for (const drill of drills) {
    const service = drill.services.find((each) => each.name === name);
    if (service === undefined || drill.phase !== 'over' || drill.failures.length === 0) continue;
    const verdict = judgeService(drill, service);
    // The text of a pass can state an amber effect, which must not be green here.
    const isListed = listDrillChanges(drill).some(({ subjects }) => subjects.some((each) => each.service === service));
    const tone = verdict === 'failed' ? 'lost' : verdict === 'passed' && !isListed ? 'ok' : null;
    return { drill, text: explainVerdict(drill, service), tone };
  }
  return null;
}

function listEffects(row: ClientResult): string[] {
  const bounds = row.pauseMs;
  const wait = `${row.role === 'group' ? 'reads' : 'writes'} waited ${formatPause(bounds)}`;
  return [
    ...(row.lost !== null && row.lost.least > 0 ? [`${formatInterval(row.lost, formatCount)} lost`] : []),
    ...(bounds.most === 0 || isUnknown(bounds) ? [] : [wait]),
  ];
}
