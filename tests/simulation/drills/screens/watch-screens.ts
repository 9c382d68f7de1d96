// Causes a seeded failure in the untidy world, and collects what the Overview and the replay show at every frame.

import type { RunTimeline } from '../../../../main/results/runs/run-timeline.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import { buildFailurePage } from '../../../../main/results/runs/failure-page.ts';
import { findFailureResult } from '../../../../renderer/features/activity/events/failure-result.ts';
import { buildClusterStatusSummary } from '../../../../renderer/features/activity/events/headline.ts';
import { LiveStageBuilder } from '../../../../renderer/features/stage/model/live-stage.ts';
import type { StageCard } from '../../../../renderer/features/stage/model/stage-state.ts';
import { ReplayStageBuilder } from '../../../../renderer/features/stage/replay/replay-stage.ts';
import {
  buildRecentTimeline,
  buildTimelineSinceFailure,
} from '../../../../renderer/features/stage/timeline/live-timeline.ts';
import { buildClusterModel } from '../../../../renderer/state/cluster-model.ts';
import { RecentFrames } from '../../../../renderer/state/recent-frames.ts';
import { nameService } from '../../../../main/results/history/service-trouble.ts';
import type { ServiceView } from '../../../../main/contract/service-views.ts';
import { LogWitness } from '../../statements/witnesses/log-witness.ts';
import { Reader } from '../../statements/readers.ts';
import type { Writer } from '../../statements/writers.ts';
import { failures, startUntidyCluster } from '../untidy-cluster.ts';
import { ClusterClient } from '../../../../main/cluster/client/cluster-client.ts';
import { LagMonitor } from '../../../../main/cluster/lag/lag-monitor.ts';
import type { SimulatedCluster } from '../../../../main/host/simulation/simulated-cluster.ts';

/** The statements of one frame about one client. */
export type ShownClient = Pick<StageCard, 'role' | 'name' | 'state'> & {
  /** The label of the bar under the playhead, or null if there is none. */
  readonly bar: string | null;
  /** The figure of its longest wait, without its sign. Null if the timeline has none. */
  readonly waited: string | null;
};

export type Screen = {
  readonly isReplayed: boolean;
  /** The simulation's time. */
  readonly atMs: number;
  readonly clients: readonly ShownClient[];
  /** The headline's sentence about a wait that continues, or ''. */
  readonly ongoing: string;
  /** The clients for which the headline of a healthy cluster is amber. Null if it is about something else. */
  readonly alarming: readonly string[] | null;
};

export type ScreenTruth = {
  readonly writers: readonly Writer[];
  readonly readers: readonly Reader[];
  /** The ids of the records in the logs at the end. */
  readonly stored: ReadonlySet<string>;
  readonly failedMs: number;
  readonly repairedMs: number;
  /** The group whose only consumer is killed after the recovery. */
  readonly crash: { readonly groupId: string; readonly atMs: number };
};

const frameMs = 250;
const kinds = ['kill', 'freeze', 'cut'] as const;

function describeClients(
  cards: readonly StageCard[],
  { clientLanes, tables }: RunTimeline,
  atMs: number,
  services: readonly ServiceView[] | undefined,
): ShownClient[] {
  return cards.map(({ role, name, state, client }) => {
    const [row, activity] = [nameService(client, services), role === 'group' ? 'reads' : 'writes'];
    const spans = clientLanes.find((lane) => lane.label === row && lane.activity === activity)?.spans ?? [];
    const column = tables[0]?.columns.findIndex(({ label }) => label.toLowerCase() === `${activity} waited`) ?? -1;
    return {
      role,
      name,
      state,
      bar: spans.find(({ fromMs, toMs }) => fromMs <= atMs && atMs < (toMs ?? Infinity))?.label ?? null,
      waited: tables[0]?.rows.find((each) => each.client === row)?.figures[column]?.text || null,
    };
  });
}

/** Judges the groups once per second, as the engine of a real cluster does. */
function judgeGroups(cluster: SimulatedCluster): void {
  const { supervisor, publisher, bootstrap } = cluster;
  const runtime = cluster.createClientRuntime();
  const { clock } = runtime;
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater-ui' });
  const monitor = new LagMonitor({
    clock,
    view: supervisor.view,
    client,
    readingClient: client,
    files: null,
    onViewChange: () => publisher.scheduleDelta(),
    onAlert: () => undefined,
    consumerSignals: () => [...supervisor.consumerSignals.values()].flat(),
  });
  const sample = (): void => {
    monitor.observe(supervisor.view.samplingView());
    clock.at(clock.monotonicMs() + 1000, sample);
  };
  sample();
}

export async function watchScreens(seed: number): Promise<{ screens: Screen[]; truth: ScreenTruth }> {
  const { cluster, plan, writers, readSaved } = await startUntidyCluster(seed, { isWatched: true });
  judgeGroups(cluster);
  const topics = plan.topics.map(({ name }) => name);
  const [topic = ''] = topics;
  const runtimes = [cluster.createClientRuntime(), cluster.createClientRuntime()];
  const readers = runtimes.map(
    (runtime, index) =>
      new Reader({ groupId: `ledger-${index}`, protocol: 'classic', topic }, runtime, cluster.bootstrap),
  );
  await cluster.world.runFor(12_000);

  const screens: Screen[] = [];
  const [builder, recent] = [new LiveStageBuilder(), new RecentFrames()];
  const watch = async (forMs: number, showsResult = true): Promise<void> => {
    for (const endMs = cluster.world.nowMs + forMs; cluster.world.nowMs < endMs;) {
      await cluster.world.runFor(frameMs);
      const view = cluster.view();
      const model = buildClusterModel(showsResult ? view : { ...view, results: [] });
      const nowMs = model.facts.monotonicMs;
      recent.add(model, []);
      const { cards } = builder.at(model, { topic, topics, chosenPartition: null, ageMs: 0 });
      const brokers = findFailureResult(model);
      const moment = { model, frames: recent.frames, nowMs };
      const { timeline, originMs } = brokers
        ? buildTimelineSinceFailure(moment, { brokers, consumer: null })
        : buildRecentTimeline(moment, cards);
      const { tone, troubles } = buildClusterStatusSummary(model, 0);
      const alarming = troubles?.flatMap(({ client, isAlarming }) => (isAlarming ? client.name : []));
      screens.push({
        isReplayed: false,
        atMs: nowMs,
        clients: describeClients(cards, timeline, nowMs - originMs, model.facts.services),
        ongoing: brokers?.ongoing ?? '',
        alarming: alarming ?? (tone === 'good' ? [] : null),
      });
    }
  };
  await watch(1000);
  const failedMs = cluster.world.nowMs;
  const repair = await cluster.settle<() => Promise<unknown>>(failures[kinds[seed % kinds.length] ?? 'kill'](cluster));
  await watch(4000 + ((seed * 1700) % 7000));
  const repairedMs = cluster.world.nowMs;
  await cluster.settle(repair());
  await watch(8000);

  const { timeline, recording, opening } = assertDefined(buildFailurePage(await readSaved()).replay, 'the replay');
  const replay = new ReplayStageBuilder(recording, opening, timeline.resultHistories);
  const { services } = replay.clusterAt(Infinity).facts;
  for (const { atMs } of recording.deltas) {
    const clients = describeClients(replay.at(atMs, topic).cards, timeline, atMs, services);
    screens.push({ isReplayed: true, atMs: recording.originMs + atMs, clients, ongoing: '', alarming: null });
  }

  const crash = { groupId: 'ledger-1', atMs: cluster.world.nowMs };
  cluster.world.kill(runtimes[1]?.pid ?? NaN);
  await watch(16_000, false);
  const stored = new Set(new LogWitness(cluster).countCopies().keys());
  return { screens, truth: { writers, readers, stored, failedMs, repairedMs, crash } };
}
