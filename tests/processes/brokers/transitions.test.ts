// Polls real brokers through each transition, and compares their outcomes with those recorded from Apache Kafka.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { findImpossibleOutcomes, readKafkaOutcomes } from '../../campaigns/transitions/allowed-outcomes.ts';
import { PolledCluster } from '../../campaigns/transitions/polled-cluster.ts';
import { collectOutcomes, transitions } from '../../campaigns/transitions/transitions.ts';

const kafka = readKafkaOutcomes();
const topicIds = new Map<string, string>();
let cluster: PolledCluster;

beforeAll(async () => {
  cluster = await PolledCluster.start('highwater');
});
afterAll(() => cluster.close());

test.each(Object.entries(transitions))('brokers respond only as Kafka can during %s', async (_name, transition) => {
  const outcomes = Object.keys(await collectOutcomes(cluster, transition, topicIds));
  expect(outcomes).toContainEqual(expect.stringMatching(/^Metadata.*: partition NONE$/));
  // Kafka can send this response, but librdkafka does not recover from it.
  expect(outcomes).not.toContain('Metadata: no brokers');
  expect(findImpossibleOutcomes(outcomes, kafka)).toEqual([]);
});
