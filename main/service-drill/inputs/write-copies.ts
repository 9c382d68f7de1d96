// Writes inputs once more, each to its own partition, with its key, value and headers.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { configResourceType } from '../../cluster/admin/config-views.ts';
import { requireOk } from '../../cluster/cluster-error.ts';
import type { InputPlace } from '../../contract/unanswered-inputs.ts';
import { BatchingProducer } from '../../drills/clients/client-producer.ts';
import { kafkaDefaults } from '../../drills/clients/producer-presets.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { largestOf } from '../promises/progress.ts';
import { nameRange, readRecords } from './read-logs.ts';

/** In a compacted topic, a copy would replace the latest record of its key. */
export async function hasCompactedTopic(client: ClusterClient, topics: readonly string[]): Promise<boolean> {
  if (topics.length === 0) return false;
  const configurationKeys = ['cleanup.policy'];
  const resources = topics.map((resourceName) => ({
    resourceType: configResourceType.topic,
    resourceName,
    configurationKeys,
  }));
  const { results } = await client.sendToAny(describeConfigsApi, { resources });
  for (const { errorCode } of results) requireOk(errorCode);
  return results.some(({ configs }) => configs.some(({ value }) => value?.includes('compact')));
}

/** A place that is listed several times gets as many copies. Closes the client, and throws unless all were acknowledged. */
export async function writeCopies(
  { runtime, client }: { readonly runtime: Runtime; readonly client: ClusterClient },
  places: readonly InputPlace[],
  signal: AbortSignal,
): Promise<void> {
  const producer = new BatchingProducer({ runtime, client, settings: kafkaDefaults });
  try {
    await producer.start([...new Set(places.map(({ topic }) => topic))]);
    for (const own of Map.groupBy(places, nameRange).values()) {
      const counts = Map.groupBy(own, ({ offset }) => offset);
      const { topic = '', partition = 0 } = own[0] ?? {};
      const from = -largestOf(counts.keys().map((offset) => -offset));
      const records = await readRecords(
        client,
        { topic, partition, from, until: largestOf(counts.keys()) + 1 },
        signal,
      );
      for (const { offset, key, value, headers } of records)
        for (const _ of counts.get(offset) ?? [])
          while (!producer.send({ topic, partition, key, value, headers })) await producer.waitForBufferSpace();
    }
    await producer.flush();
    const { sent, failed } = producer.counters;
    if (sent - failed < places.length) throw new Error('the copies of inputs could not be written');
  } finally {
    await producer.close(0);
  }
}
