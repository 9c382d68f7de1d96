// Connects a watch to a simulated cluster in the way that the app and the command line do.

import type { ExternalSettings } from '../../contract/connection-views.ts';
import { JobRunner } from '../../cluster/operations/job-runner.ts';
import type { InputOf } from '../../contract/contract.ts';
import type { LiveWatch } from '../../contract/endpoints/watch.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterWatcher } from '../../cluster/external/cluster-watch.ts';
import { assertDefined } from '../../core/assert.ts';
import type { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import type { WatchDependencies } from './watch-session.ts';
import { WatchService } from './watch-service.ts';

export const watchNodeId = 200;

export const plaintextSettings: ExternalSettings = {
  bootstrap: 'node-1:19092,node-2:19093,node-3:19094',
  protocol: 'PLAINTEXT',
  mechanism: 'PLAIN',
  user: '',
  authority: null,
  certificate: null,
  environment: 'test',
  readOnly: false,
};

export function connectWatch(world: SimulatedWorld, { nodeId = watchNodeId, isReadOnly = false } = {}) {
  const runtime = world.runtimeFor(nodeId);
  const bootstrap = [1, 2, 3].map((id) => ({ host: `node-${id}`, port: 19091 + id }));
  const connect: WatchDependencies['connect'] = (clientId, overrides) =>
    new ClusterClient({ runtime, bootstrap, clientId, closesBootstrap: true, ...overrides });
  const watcher: ClusterWatcher = new ClusterWatcher({
    client: connect('highwater'),
    healthCheckClient: connect('highwater-pulse'),
    controllerClient: connect('highwater-controller'),
    clock: runtime.clock,
    settings: { ...plaintextSettings, readOnly: isReadOnly },
    isWatched: () => false,
    onPoll: () => void watcher.view.takeDelta(),
  });
  let latest: LiveWatch | null = null;
  const push = (progress: LiveWatch): void => void (latest = progress);
  const options = { runtime, watcher, connect, push, isReadOnly, runsDirectory: null, catalogDirectory: null };
  const handlers = new WatchService({ ...options, jobs: new JobRunner() }).handlers();
  const progress = (): LiveWatch => assertDefined(latest, 'the progress of the watch');
  const plan = (input: Partial<InputOf<'watch.plan'>> = {}) =>
    world.settle(Promise.resolve(handlers['watch.plan']({ wantsCanary: true, ...input })));
  return {
    handlers,
    progress,
    plan,
    async start({ wantsCanary = true, topic, ...input }: Partial<InputOf<'watch.plan'> & InputOf<'watch.start'>> = {}) {
      const planned = await plan({ wantsCanary, topic });
      const canaryTopic = planned.canary?.topic ?? null;
      const started = handlers['watch.start']({ clusterName: 'staging', canaryTopic, ...input });
      await world.settle(Promise.resolve(started));
      await world.runFor(2000);
      return planned;
    },
    async finish(input: InputOf<'watch.stop'> = {}) {
      await handlers['watch.stop'](input);
      await world.runUntil(() => progress().state === 'over', 300_000);
      const run = await handlers['watch.get']({ runId: progress().runId });
      const verdict = assertDefined(run.verdict, 'the verdict');
      return { run, verdict, measures: verdict.measures, result: assertDefined(verdict.watch, 'the result') };
    },
  };
}
