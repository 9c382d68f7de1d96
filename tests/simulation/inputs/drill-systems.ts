// Runs services through a series of failures on a simulated cluster, and compares their inputs with their results.

import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { createStartupTopics } from '../../../main/cluster/topics/first-topics.ts';
import type { InputComparison } from '../../../main/contract/unanswered-inputs.ts';
import { none, upTo } from '../../../main/core/interval.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { InputComparer } from '../../../main/service-drill/inputs/input-comparer.ts';
import { clientPortOf } from '../ports.ts';
import { SimulatedBrokers } from '../simulated-brokers.ts';
import { droppingKinds, harmlessKinds } from './service-kinds.ts';
import { partitionCount, SimulatedService } from './simulated-service.ts';

export type DrilledSystem = {
  readonly kind: string;
  readonly comparison: InputComparison | null;
  readonly count: number;
  /** The number of inputs that the service gave up on, and the listed inputs that are not among them. */
  readonly givenUp: number;
  /** The failed sends whose records are in no log. An input can have several sends. */
  readonly unstoredSends: number;
  readonly wronglyListed: readonly string[];
};

const failureMs = 14_000;
/** Each kind of failure hits the three brokers in turn. */
const failureKinds = ['freeze', 'kill', 'freeze', 'stop'] as const;
const firstClientId = 100;
const ignore = (): void => undefined;
/** A failover takes about five seconds, so that it outlasts the shorter delivery timeouts. */
const properties = {
  'broker.session.timeout.ms': '5000',
  'broker.heartbeat.interval.ms': '1000',
  'controller.quorum.fetch.timeout.ms': '2000',
  'replica.lag.time.max.ms': '6000',
  'replica.fetch.wait.max.ms': '1000',
  'leader.imbalance.check.interval.seconds': '2',
  'replica.high.watermark.checkpoint.interval.ms': '5000',
  'log.flush.offset.checkpoint.interval.ms': '60000',
  'log.cleaner.backoff.ms': '15000',
  'offsets.retention.check.interval.ms': '600000',
};

export async function drillSystems(
  seed: number,
  kinds: readonly string[],
  { failures = 12, recordsMax = 500_000 } = {},
): Promise<readonly DrilledSystem[]> {
  const random = seededRandom('inputs', seed);
  const systems = kinds.map((kind, index) => {
    const create = harmlessKinds[kind] ?? droppingKinds[kind];
    if (create === undefined) throw new Error(`there is no kind of service named ${kind}`);
    return { kind, service: new SimulatedService(`s${index}`, create(seededRandom(kind, seed))) };
  });
  const topics = systems
    .flatMap(({ service: { description } }) => [...description.inputTopics, ...description.outputTopics])
    .map((name) => ({ name, partitions: partitionCount, replicationFactor: 3 }));
  const { world, brokers } = await startBrokers(seed);
  const bootstrap = brokers.ids.map((id) => ({ host: `node-${id}`, port: clientPortOf(id) }));
  const settle = <Result>(work: Promise<Result>): Promise<Result> => world.settle(work, 200_000);
  const runtime = world.runtimeFor(firstClientId);
  await settle(createStartupTopics(runtime, bootstrap, { topics, offsetsTopic: true }));
  for (const [index, { service }] of systems.entries())
    await settle(service.start(world.runtimeFor(firstClientId + 1 + index), bootstrap));
  await world.runFor(3000);

  const client = new ClusterClient({ runtime, bootstrap, clientId: 'comparer' });
  const comparer = new InputComparer({ client, clock: runtime.clock, recordsMax });
  await settle(comparer.mark(null));
  await world.runFor(10_000);
  const startsMs: number[] = [];
  for (let failure = 0; failure < failures; failure++) {
    const [brokerId, kind] = [1 + (failure % 3), failureKinds[Math.floor(failure / 3)]];
    startsMs.push(runtime.clock.wallMs() - 1000);
    await comparer.mark(failure);
    if (kind === 'freeze') world.pause(brokerId);
    else brokers[kind ?? 'kill'](brokerId);
    await world.runFor(failureMs + random.below(2000));
    if (kind === 'freeze') world.resume(brokerId);
    else brokers.ensureStarted(brokerId);
    while (!(await settle(hasRecovered(client)))) await world.runFor(500);
    await world.runFor(1000);
    await comparer.mark(null);
    await world.runFor(5000);
  }
  const options = { isLast: true, signal: new AbortController().signal };
  const drilled = systems.map(async ({ kind, service }) => {
    // The hardest case for a harmless service is that the brokers saw each of its failed sends rejected.
    const effects = startsMs.map((fromMs, failure) => {
      const failed = [...service.failedSendsMs.values()].filter(
        (atMs) => atMs >= fromMs && atMs < (startsMs[failure + 1] ?? Infinity),
      );
      return { failure, lost: none, duplicated: none, fetchedAgain: none, rejected: upTo(failed.length) };
    });
    const outcome = await comparer.compare({ ...service.description, effects }, options);
    const comparison = typeof outcome === 'string' ? null : outcome;
    const entries = comparison?.failures ?? [];
    const listed = entries.flatMap(({ places }) => places.map((at) => `${at.topic}-${at.partition}@${at.offset}`));
    return {
      kind,
      comparison,
      count: entries.reduce((sum, { count }) => sum + count, 0),
      givenUp: service.givenUp.size,
      unstoredSends: await service.countUnstoredSends(client),
      wronglyListed: listed.filter((place) => !service.givenUp.has(place)),
    };
  });
  return settle(Promise.all(drilled));
}

async function startBrokers(seed: number): Promise<{ world: SimulatedWorld; brokers: SimulatedBrokers }> {
  const world = new SimulatedWorld({ seed });
  const brokers = new SimulatedBrokers({
    world,
    brokerCount: 3,
    properties,
    onTelemetry: ignore,
    onRegistered: ignore,
    onStart: ignore,
    note: ignore,
    onBrokenBroker: (_, error) => {
      throw error;
    },
  });
  for (const id of brokers.ids) brokers.ensureStarted(id);
  while (!brokers.areAllRunning) await world.runFor(500);
  return { world, brokers };
}

async function hasRecovered(client: ClusterClient): Promise<boolean> {
  const partitions = (await client.metadata(1000).catch(() => null))?.topics.flatMap((topic) => topic.partitions);
  return partitions?.every((each) => each.isrNodes.length === 3 && each.leaderId === each.replicaNodes[0]) ?? false;
}
