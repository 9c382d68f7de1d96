// Drills simulated services, and puts each verdict beside the service's own account of the results that it gave up on.

import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import type { ServiceDrill } from '../../../main/contract/service-drill.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { summarizeDrill } from '../../../main/service-drill/common/reports.ts';
import type { History } from '../../../main/service-drill/promises/history.ts';
import { ServiceDrillRun } from '../../../main/service-drill/service-drill-run.ts';
import { hostSimulatedFailures } from '../services/hosted-failures.ts';
import { toProgram } from '../statements/with-services.ts';
import { droppingKinds, harmlessKinds } from './service-kinds.ts';
import { partitionCount, SimulatedService } from './simulated-service.ts';

type Options = { readonly failures?: ServiceDrill['kinds']; readonly allowsCopies?: boolean };

export async function drillSystems(
  seed: number,
  kinds: readonly string[],
  { failures, allowsCopies = true }: Options = {},
) {
  const systems = kinds.map((kind, index) => {
    const create = harmlessKinds[kind] ?? droppingKinds[kind];
    if (create === undefined) throw new Error(`there is no kind of service named ${kind}`);
    return { kind, service: new SimulatedService(`s${index}`, create(seededRandom(kind, seed))) };
  });
  const topics = systems
    .flatMap(({ service: { description } }) => [...description.inputTopics, ...description.outputTopics])
    .map((name) => ({ name, partitions: partitionCount, replicationFactor: 3 }));
  const cluster = new SimulatedCluster({ seed, configs: { 'min.insync.replicas': '2' }, firstTopics: { topics } });
  await cluster.settle(cluster.start());
  const { handlers, environment } = hostSimulatedFailures(cluster);
  const names = systems.map(({ service }) => service.description.name);
  const createRuntime = (name: string) => cluster.createClientRuntime(toProgram(name));
  for (const [index, { service }] of systems.entries())
    await cluster.settle(service.start(createRuntime(`s${index}`), createRuntime(`feed${index}`), cluster.bootstrap));
  await cluster.world.runFor(3000);

  let { drill } = await cluster.settle(handlers['serviceDrill.plan']({ names }));
  const criteria = { ...drill.criteria, ...(allowsCopies && { copiesFor: 'all' as const }) };
  let history: History | undefined;
  const planned = { ...drill, criteria, kinds: failures ?? drill.kinds };
  const run = new ServiceDrillRun(environment, planned, (next) => (drill = next));
  await cluster.settle(
    run.run((kept) => (history = kept)),
    3_600_000,
  );

  const client = new ClusterClient({
    runtime: cluster.createClientRuntime(),
    bootstrap: cluster.bootstrap,
    clientId: 'audit',
  });
  const summaries = summarizeDrill(drill).services;
  const drilled = systems.map(async ({ kind, service }) => {
    const isOwn = ({ name }: { readonly name: string }): boolean => name === service.description.name;
    const summary = summaries.find(isOwn);
    if (summary === undefined) throw new Error(`the drill has no row for ${kind}`);
    const places = drill.services.find(isOwn)?.inputs?.failures.flatMap((each) => each.places) ?? [];
    const listed = places.map(({ topic, partition, offset }) => `${topic}-${partition}@${offset}`);
    return {
      kind,
      ...summary,
      /** The failed sends whose records are in no log. An input can have several sends. */
      unstoredSends: await service.countUnstoredSends(client),
      /** The listed inputs that the service did not give up on. */
      wronglyListed: listed.filter((place) => !service.givenUp.has(place)),
    };
  });
  return { drill, history, systems: await cluster.settle(Promise.all(drilled)) };
}
