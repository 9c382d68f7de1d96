// Starts the untidy world's topics and producers on a simulated cluster that records its failures.

import type { FailureRun } from '../../../main/contract/failure-runs.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { openFailureRunStore, recordFailures } from '../../../main/host/failure-runs/failure-runs.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { repeatScript } from '../statements/scenario-clients.ts';
import { toWriterPlan } from '../statements/untidy-scenario.ts';
import { Writer } from '../statements/writers.ts';
import { generateUntidyWorld } from '../../support/untidy-world.ts';
import { RecordingWitness } from './witnesses/recording-witness.ts';

export async function startUntidyCluster(seed: number, { isWatched = false } = {}) {
  const plan = generateUntidyWorld(seed);
  const topics = [...plan.topics, ...plan.leftoverTopics];
  const configs = { 'offsets.topic.num.partitions': '1' };
  const cluster = new SimulatedCluster({ seed, brokers: 3, configs, firstTopics: { topics } });
  await cluster.settle(cluster.start());
  if (isWatched) cluster.onDelta(() => undefined);
  const { disk } = cluster.createClientRuntime();
  const runs = recordFailures(cluster.publisher, openFailureRunStore(disk, cluster.directory), () => null);
  const witness = new RecordingWitness(cluster, topics);
  const writers: Writer[] = [];
  const send = (writer: Writer): void => void writers.push(Object.assign(writer, { isSending: true }));
  for (const each of plan.producers.map(toWriterPlan)) {
    if (each.script !== undefined) void repeatScript(cluster, each, send);
    else {
      const writer = new Writer(each, cluster.createClientRuntime(), cluster.bootstrap);
      await cluster.settle(writer.start());
      send(writer);
    }
  }
  await cluster.world.runFor(5000);
  /** Waits for a run to be saved, and reads it from its file. */
  const readSaved = async (): Promise<FailureRun> => {
    const store = openFailureRunStore(disk, cluster.directory);
    for (let second = 0; second < 120 && store.list().length === 0; second++) await cluster.world.runFor(1000);
    if (store.list().length !== 1) throw new Error(`${store.list().length} runs were saved instead of one`);
    return assertDefined(store.read(store.list()[0]?.runId ?? ''), 'the saved run');
  };
  return { cluster, plan, runs, witness, writers, readSaved };
}

/** Each function causes a failure of broker 1, and returns its repair. */
export const failures = {
  kill: ({ supervisor }) => supervisor.kill(1).then(() => () => supervisor.start(1)),
  freeze: ({ supervisor }) => supervisor.pause(1).then(() => () => supervisor.resume(1)),
  cut: async ({ supervisor }) => {
    const { id } = await supervisor.addFault({ kind: 'cut', brokerId: 1, peer: 'brokers', direction: 'both' });
    return () => supervisor.clearFault(id);
  },
} satisfies Record<string, (cluster: SimulatedCluster) => Promise<() => Promise<unknown>>>;
