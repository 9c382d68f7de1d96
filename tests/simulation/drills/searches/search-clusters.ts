// Compares a search with the check's prediction on a generated cluster. The search runs brokers and clients, while the
// prediction only calculates, so they share nothing but the cluster's shape.

import type { ClusterShape } from '../../../../main/contract/cluster-shape.ts';
import {
  buildTestBroker,
  buildTestClusterShape,
  buildTestTopic,
} from '../../../../main/contract/cluster-shape.test-kit.ts';
import { writeCaseDrill } from '../../../../main/drills/common/explore/case-drill.ts';
import { keyOf, listSchedules } from '../../../../main/drills/common/explore/schedules.ts';
import { writeTopicDrill } from '../../../../main/drills/common/explore/topic-drill.ts';
import { prepareSearch, trySchedule } from '../../../../main/host/simulation/prepare-search.ts';
import { toClusterBeforeOutage } from '../../../../main/cluster/common/predictions/from-shape.ts';
import { predictOutage } from '../../../../main/cluster/common/predictions/predict-outage.ts';
import { seededRandom } from '../../../../main/runtime/simulated/seeded-random.ts';
import { classifyHarm } from '../../../../main/drills/common/explore/outcome.ts';

export function generateShape(seed: number): ClusterShape {
  const { below } = seededRandom('search', seed);
  const ids = Array.from({ length: 2 + below(4) }, (_, index) => index + 1);
  const rackCount = [0, 2, 3, 3][below(4)] ?? 0;
  const pickRack = () => (rackCount === 0 ? null : 'abc'.charAt(below(rackCount)));
  const place = (count: number) => {
    const free = [...ids];
    return Array.from({ length: Math.min(count, ids.length) }).flatMap(() => free.splice(below(free.length), 1));
  };
  const factor = [1, 2, 2, 3, 3, 3, 4][below(7)] ?? 3;
  const voterIds = [ids, ids.slice(ids.length > 3 ? -3 : -1), [101], [101, 102, 103]][below(4)] ?? ids;
  const voters = voterIds.map((id) => {
    const rack = id > 100 ? pickRack() : null;
    return { id, isCaughtUp: true, ...(rack !== null && { rack }) };
  });
  const settings = {
    'min.insync.replicas': String(1 + below(3)),
    'unclean.leader.election.enable': String(below(4) === 0),
  };
  return buildTestClusterShape({
    brokers: ids.map((id) => buildTestBroker(id, pickRack())),
    quorum: { leaderId: voterIds[below(voterIds.length)] ?? 1, voters },
    topics: [
      buildTestTopic(
        'orders',
        Array.from({ length: 1 + below(3) }, () => place(factor)),
        settings,
      ),
      buildTestTopic('__consumer_offsets', [place(1 + below(3))]),
    ],
  });
}

/** Takes down each broker and each rack, including those that the search would skip as symmetric. */
export async function compareSearchWithCheck(seed: number) {
  const shape = generateShape(seed);
  const subject = await prepareSearch(writeTopicDrill(shape, 'orders', { name: 'durable' }).source);
  const listed = listSchedules(subject, 1).map(keyOf);
  const targets = [...shape.brokers.map(({ id }) => id), ...new Set(subject.nodes.flatMap(({ rack }) => rack ?? []))];
  const differences: string[] = [];
  const stops: { kind: string; isListed: boolean }[] = [];
  for (const target of targets) {
    const failure = { kind: typeof target === 'number' ? 'kill' : 'powerOff', target } as const;
    const { harms, problem } = await trySchedule(writeCaseDrill(subject, [failure]));
    const { offline, writesRefused } = predictOutage(toClusterBeforeOutage(shape), [
      typeof target === 'number' ? { kind: 'broker', id: target } : { kind: 'rack', name: target },
    ]);
    const isPredicted = [...offline, ...writesRefused].some((partition) => partition.startsWith('orders-'));
    const isFound = harms.some((harm) => classifyHarm(harm) === 'writes');
    if (isFound) stops.push({ kind: failure.kind, isListed: listed.includes(keyOf([failure])) });
    if (problem !== null || isFound !== isPredicted)
      differences.push(
        `without ${target}: ${problem ?? `only the ${isFound ? 'search' : 'check'} has stopped writes`}`,
      );
  }
  if (stops.some(({ kind }) => !stops.some((other) => other.kind === kind && other.isListed)))
    differences.push('the search skips every schedule that stops writes');
  return { outages: targets.length, stops: stops.length, differences };
}
