// Runs three brokers and corrupts the responses between them: replica fetches, controller requests, quorum traffic and
// transaction markers. No broker may crash or stall. Once the corruption stops, the cluster must be able to create a
// topic.

import { SimulatedCluster } from '../../../../main/broker/simulated/simulated-cluster.test-kit.ts';
import type { Random } from '../../../../main/runtime/runtime.ts';
import { ErrorCode } from '../../../../main/wire/protocol/errors.ts';
import { readResponseHeader } from '../../../../main/wire/protocol/headers.ts';
import { createTopicsApi } from '../../../../main/wire/protocol/messages/create-topics.ts';
import { fetchApi } from '../../../../main/wire/protocol/messages/fetch.ts';
import { WireReader } from '../../../../main/wire/protocol/wire-reader.ts';
import { FuzzFinding, type FuzzTarget } from '../fuzz-target.ts';
import { type SentRequest, ResponseCorrupter, createResponseCorruptingNetwork } from './response-corrupter.ts';
import { formatErrorWithStack, CrashAndStallMonitor } from './health-monitor.ts';

const rounds = 3;
const roundMs = 3000;
const quietMs = 8000;
const topicCount = 3;

/**
 * Returns false if `corrupted` is a Fetch response whose first partition has a higher high watermark than in the
 * original. The fuzzer must not send such a response, because no checksum protects that field. A follower of the
 * metadata log would commit records too early, and then fail an assertion when it truncates them.
 */
function keepsHighWatermarkSafe({ api, version }: SentRequest, right: Buffer, corrupted: Buffer): boolean {
  if (api.key !== fetchApi.key) return true;
  const highWatermarkIn = (response: Buffer): number => {
    const reader = new WireReader(Buffer.from(response));
    readResponseHeader(reader, api, version);
    return fetchApi.response.decode(reader, version).responses[0]?.partitions[0]?.highWatermark ?? -1;
  };
  try {
    return highWatermarkIn(corrupted) <= highWatermarkIn(right);
  } catch {
    return true;
  }
}

async function run(random: Random): Promise<number> {
  const watch = new CrashAndStallMonitor();
  const corrupter = new ResponseCorrupter(random);
  corrupter.allowsCorruption = keepsHighWatermarkSafe;
  const cluster = new SimulatedCluster(random.below(1e9), 3);
  cluster.afterEvent = () => watch.afterEvent(cluster.world.nowMs);
  cluster.wrapRuntime = (runtime) => ({
    ...runtime,
    network: createResponseCorruptingNetwork(runtime.network, corrupter),
  });
  const { world } = cluster;
  try {
    await watch.monitor(async () => {
      await cluster.startAll();
      const topics = Array.from({ length: topicCount }, (_, index) => ({
        name: `topic-${index}`,
        numPartitions: 3,
        replicationFactor: 3,
      }));
      await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
      const writer = cluster.writer('topic-0', 3);
      writer.start();
      // Run a transactional copy between two topics in the background, to generate traffic between coordinators and
      // leaders.
      const copies = { input: 'topic-0', inputCount: Infinity, output: 'topic-1', outputPartitions: 3 };
      void cluster.copier({ transactionalId: 'ledger', version: 2, ...copies }).run();
      for (let round = 0; round < rounds; round++) {
        corrupter.oneIn = 3 + random.below(20);
        await world.runFor(roundMs);
        watch.check(corrupter);
        corrupter.oneIn = Infinity;
        await world.runFor(500);
      }
      await world.runFor(quietMs);
      const created = await cluster.sendWithRetry(1, createTopicsApi, {
        topics: [{ name: 'afterwards', numPartitions: 1, replicationFactor: 3 }],
        timeoutMs: 10_000,
      });
      if (created.topics[0]?.errorCode !== ErrorCode.NONE)
        throw new FuzzFinding(`no new topic: ${JSON.stringify(created)}`);
    });
  } catch (error) {
    throw error instanceof FuzzFinding
      ? error
      : new FuzzFinding(`${formatErrorWithStack(error)}\nafter ${corrupter.last.join('\n')}`);
  }
  watch.check(corrupter);
  return corrupter.count;
}

export const interBrokerFuzzTarget: FuzzTarget = { name: 'answers:brokers', run };
