// Takes the tour on a simulated cluster, by clicking what its steps offer.

import { expect, test } from 'vitest';
import { PushDispatcher } from '../../main/contract/pushes.ts';
import { tourClientId, type TourView } from '../../main/contract/tour.ts';
import { menuFaults } from '../../main/core/faults/menu-faults.ts';
import { HostedTour } from '../../main/host/local-cluster/hosted-tour.ts';
import { SimulatedCluster } from '../../main/host/simulation/simulated-cluster.ts';
import { findTourStep, offerTour, type TourStep } from '../../renderer/features/tour/tour-steps.ts';
import { buildClusterModel } from '../../renderer/state/cluster-model.ts';

async function launch(seed: number, topicNames = ['orders']) {
  const topics = topicNames.map((name) => ({ name, partitions: 3, replicationFactor: 3 }));
  const cluster = new SimulatedCluster({ seed, configs: { 'min.insync.replicas': '2' }, firstTopics: { topics } });
  await cluster.settle(cluster.start());
  const { supervisor, world } = cluster;
  supervisor.view.ownership.addTopic('demo', 'orders', supervisor.view.topicIdOf('orders') ?? '');
  await world.runFor(1000);
  const pushes = new PushDispatcher();
  const hosted = new HostedTour({
    runtime: cluster.createClientRuntime(),
    supervisor,
    pushes,
    view: () => cluster.view(),
    startBroker: (id) => supervisor.start(id),
  });
  let tour: TourView | null = null;
  const unsubscribe = pushes.subscribe('tour.changed', (changed) => (tour = changed));
  const handlers = hosted.handlers();
  const settle = (response: null | Promise<null>) => cluster.settle(Promise.resolve(response));
  function read(ownGroups: readonly object[] = []): TourStep | null {
    const view = cluster.view();
    const model = buildClusterModel({ ...view, workload: { ...view.workload, running: true, topic: 'orders' } });
    return tour === null
      ? offerTour(model)
      : findTourStep(tour, { ...model, groups: [...model.groups, ...ownGroups] as typeof model.groups });
  }
  async function waitFor(pattern: RegExp): Promise<TourStep> {
    for (let polls = 0; polls < 300; polls++) {
      const step = read();
      if (step !== null && pattern.test(`${step.text} ${step.action?.label}`)) return step;
      await world.runFor(200);
    }
    return expect.fail(`the tour stayed at ${JSON.stringify(read())}`);
  }
  async function click(label: RegExp): Promise<void> {
    const { request } = (await waitFor(label)).action ?? expect.fail('the step has no action');
    if (request.kind === 'startProducer') await settle(handlers['tour.startProducer'](request));
    else if (request.kind === 'cutOff') await settle(handlers['tour.cutOff']({}));
    else if (request.kind === 'heal') await cluster.settle(supervisor.clearFault(request.faultId));
  }
  const begin = (brokerId = 1) => settle(handlers['tour.begin']({ brokerId }));
  return {
    cluster,
    read,
    waitFor,
    click,
    begin,
    states: () => supervisor.brokers().map(({ state }) => state),
    async reachFirstCut() {
      await begin();
      await waitFor(/Replay it slowly, then start broker 1 again/);
      await cluster.settle(supervisor.start(1));
      await click(/Add a producer with acks=1/);
      await click(/Cut off broker/);
    },
    async crashPage() {
      unsubscribe();
      hosted.onAudienceChanged();
      await world.runFor(15_000);
    },
    async reloadPage() {
      unsubscribe();
      hosted.onAudienceChanged();
      await world.runFor(3000);
      pushes.subscribe('tour.changed', (changed) => (tour = changed));
      hosted.onAudienceChanged();
      await world.runFor(15_000);
    },
  };
}

test.each([1, 2])('the tour shows a loss, its fix and the proof (seed %i)', async (seed) => {
  const { cluster, read, waitFor, click, reachFirstCut } = await launch(seed);
  expect(read()).toMatchObject({ lead: 'New here? 1 of 3.', suggestedBrokerId: expect.any(Number) });
  await reachFirstCut();
  for (const label of [/Heal/, /Apply the fix/, /Cut off broker/, /Heal/]) await click(label);
  await waitFor(/lost [1-9]\d* records with acks=1, and none with acks=all/);
  expect(cluster.supervisor.view.producers.seen.list(0, 0)).toEqual([]);
  expect(read([{ groupId: 'billing', members: [] }])).toMatchObject({ lead: 'Done.' });
});

test('a cut that is healed before an election is offered again', async () => {
  const { cluster, waitFor, reachFirstCut } = await launch(1);
  await reachFirstCut();
  await cluster.world.runFor(100);
  await cluster.settle(cluster.supervisor.clearFaults());
  expect(await waitFor(/No loss was observed/)).toMatchObject({ action: { request: { kind: 'cutOff' } } });
});

test('a crash of the page ends the tour’s cut and its producer, but not the user’s fault', async () => {
  const { cluster, reachFirstCut, crashPage } = await launch(1);
  await reachFirstCut();
  const own = await cluster.settle(cluster.supervisor.addFault(menuFaults['slow-down'](2)));
  await crashPage();
  expect(cluster.supervisor.listFaults()).toEqual([own]);
  await cluster.world.runFor(10_000);
  const writing = cluster
    .view()
    .producers?.filter(({ clientId, recordsPerSecond }) => clientId === tourClientId && recordsPerSecond);
  expect(writing).toEqual([]);
});

test('a crash of the page starts the broker that the tour killed', async () => {
  const { begin, crashPage, states } = await launch(1);
  await begin();
  await crashPage();
  expect(states()).toEqual(['running', 'running', 'running']);
});

test('a broker that the user started and killed again stays down', async () => {
  const { cluster, begin, crashPage, states } = await launch(1);
  await begin();
  await cluster.settle(cluster.supervisor.start(1));
  await cluster.settle(cluster.supervisor.kill(1));
  await crashPage();
  expect(states()).toEqual(['killed', 'running', 'running']);
});

test('the tour is neither offered nor begun beside a topic of the user', async () => {
  const { read, begin } = await launch(1, ['orders', 'invoices']);
  expect(read()).toBeNull();
  await expect(begin()).rejects.toThrow('nothing but the demo');
});

test('the tour is neither offered nor begun during a fault', async () => {
  const { cluster, read, begin } = await launch(1);
  await cluster.settle(cluster.supervisor.addFault(menuFaults['slow-down'](2)));
  expect(read()).toBeNull();
  await expect(begin()).rejects.toThrow('not healthy');
});

test('the tour continues after a reload of its page', async () => {
  const { begin, waitFor, reloadPage, read, states } = await launch(1);
  await begin();
  await waitFor(/start broker 1 again/);
  await reloadPage();
  expect(states()[0]).toBe('killed');
  expect(JSON.stringify(read())).toContain('start broker 1 again');
});
