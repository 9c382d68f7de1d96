// Causes one failure in an untidy world, and compares its result with the clients' own counts and with the logs.

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterApi } from '../../../main/contract/host.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import type { Truth } from '../../simulation/statements/witnesses/act-record.ts';
import { checkRows } from '../../simulation/statements/witnesses/check-act.ts';
import { createFindings } from '../../simulation/statements/witnesses/findings.ts';
import { toWriterPlan } from '../../simulation/statements/untidy-scenario.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';
import { createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';
import { repair } from '../results/run-scenario.ts';
import { RealWorld, type Libraries } from './real-world.ts';

type Inject = (handlers: ClusterApi['handlers']) => unknown;

const failures: readonly Inject[] = [
  (handlers) => handlers['broker.kill']({ brokerId: 1 }),
  (handlers) => handlers['broker.pause']({ brokerId: 1 }),
  (handlers) => handlers['fault.add']({ fault: { kind: 'cut', brokerId: 1, peer: 'brokers', direction: 'both' } }),
  (handlers) => handlers['broker.stop']({ brokerId: 2 }),
  (handlers) => Promise.all([1, 2].map(async (brokerId) => handlers['broker.kill']({ brokerId }))),
];

const warmUpMs = 8000;
/** The failure outlasts the short delivery timeouts. */
const failureMs = 7000;

export async function runFailure(seed: number, libraries: Libraries) {
  const directory = createTemporaryDirectory();
  const engine = await Engine.prepare({ dataDir: `${directory.path}/data`, ephemeral: true, port: 0, brokerScript });
  const world = new RealWorld(seed, libraries);
  try {
    await engine.start();
    await world.start(engine.view().bootstrap);
    await sleep(warmUpMs);
    const failedMs = Date.now();
    await assertDefined(failures[seed % failures.length], 'a failure')(engine.api().handlers);
    await sleep(failureMs);
    await repair(engine);
    await eventually('the result is final', () => engine.view().results?.at(-1)?.isFinal === true, 150_000);
    await world.stopProducers();

    const { results = [], bootstrap } = engine.view();
    const truths = await readTruths(world, bootstrap, failedMs);
    // The clients' times are on the wall clock.
    const rows = results.flatMap(({ clients, byClientId, episode, startWallMs }) => {
      const endMs = startWallMs + (episode.endMs ?? NaN) - episode.startMs;
      return (byClientId?.clients ?? clients).map((row) => ({
        ...row,
        episode: { ...episode, startMs: startWallMs, endMs },
      }));
    });
    const findings = createFindings();
    checkRows({ truths, rows }, findings);
    return { ...findings, results, truths };
  } finally {
    world.kill();
    await engine.stop().finally(directory.remove);
  }
}

async function readTruths(
  { plan: world, producers }: RealWorld,
  bootstrap: string,
  failedMs: number,
): Promise<Truth[]> {
  const kafka = createKafkaJsClient(bootstrap, 'audit');
  const stored = new Map<string, number>();
  for (const topic of new Set(world.producers.map((each) => each.topic)))
    for (const { value } of await readAllRecords(kafka, topic)) stored.set(value, (stored.get(value) ?? 0) + 1);
  return producers.map(({ plan, writes, exitedMs }) => {
    const all = writes.map((write) => ({ ...write, copies: stored.get(write.id) ?? 0 }));
    const acknowledged = all.filter(({ outcome }) => outcome === 'acknowledged');
    // KafkaJS can report a success without any partition, for a record that no broker acknowledged.
    const confirmed = acknowledged.filter(({ partition }) => partition !== null);
    return {
      plan: toWriterPlan(plan),
      lost: confirmed.filter(({ copies }) => copies === 0).length,
      duplicated: all.reduce((sum, { copies }) => sum + Math.max(0, copies - 1), 0),
      destroyedDuplicates: 0,
      writes: all
        .filter(({ doneMs }) => doneMs >= failedMs)
        .map((write) =>
          acknowledged.includes(write) && write.partition === null
            ? { ...write, outcome: 'abandoned' as const }
            : write,
        )
        .sort((one, other) => one.sentMs - other.sentMs),
      // The libraries do not report their retries.
      hasRetried: true,
      acknowledgements: confirmed.map(({ partition, doneMs }) => ({ partition: partition ?? 0, atMs: doneMs })),
      exitedMs,
      partitions: [...(world.topics.find(({ name }) => name === plan.topic)?.replicaAssignment.keys() ?? [])],
      sinceMs: failedMs - warmUpMs,
      untilMs: Date.now(),
    };
  });
}
