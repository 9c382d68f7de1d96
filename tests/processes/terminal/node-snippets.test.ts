// Runs the Node producer snippet of every preset. `npm run campaign -- snippets` covers the other libraries.

import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningCluster } from '../../../main/host/embed.ts';
import { generateProducerSnippet } from '../../../renderer/features/cluster/connect-client/client-snippets.ts';
import { auditLog, sendThroughFailover, startSnippetCluster } from '../../campaigns/snippets/failover.ts';
import { startNodeSnippet, withOverlappingSends, presetViews } from '../../campaigns/snippets/programs.ts';
import { eventually } from '../../support/cluster.ts';
import { createKafkaJsClient, createTopic, readAllRecords } from '../../support/kafkajs.ts';

let cluster: RunningCluster;
beforeAll(async () => {
  cluster = await startSnippetCluster();
});
afterAll(() => cluster.stop());

const generate = (preset: (typeof presetViews)[number], topic: string) =>
  generateProducerSnippet('node', { bootstrap: cluster.bootstrap, topic, preset, security: null, registry: null });

test('the snippet of every preset writes its example record', async () => {
  const kafka = createKafkaJsClient(cluster.bootstrap);
  await createTopic(kafka, 'examples', 1);
  for (const preset of presetViews) {
    const program = startNodeSnippet(generate(preset, 'examples'));
    await program.closed;
    expect(program.child.exitCode, program.output).toBe(0);
    expect(program.output).not.toContain('TimeoutNegativeWarning');
  }
  await eventually(
    'all are stored',
    async () => (await readAllRecords(kafka, 'examples')).length === presetViews.length,
  );
});

test('the work for each waiting record does not grow with the backlog', async () => {
  const count = 10_000;
  await createTopic(createKafkaJsClient(cluster.bootstrap), 'backlog', 3);
  const durable = presetViews.find(({ name }) => name === 'durable') ?? expect.fail('there is no durable preset');
  const code = withOverlappingSends('node', generate(durable, 'backlog'));
  const counting = code.replace('const partitionOf = (message) => (', '$&lookups++, ');
  const program = startNodeSnippet(`let lookups = 0;\n${counting}\nconsole.log('lookups ' + lookups);`);
  program.child.stdin.end(`:${'x'.repeat(100)}\n`.repeat(count));
  await program.closed;
  expect(program.child.exitCode, program.output).toBe(0);
  const lookups = Number(/lookups (\d+)/.exec(program.output)?.[1]);
  expect(lookups).toBeGreaterThanOrEqual(count);
  // The snippet and kafkajs each look up a record's partition once, and a retry does so again.
  expect(lookups).toBeLessThan(4 * count);
});

test.each(presetViews.filter(({ isSafe }) => isSafe))(
  'overlapping sends of $name are stored once and in order, despite a lost response and a killed leader',
  async (preset) => {
    const kafka = createKafkaJsClient(cluster.bootstrap);
    await createTopic(kafka, preset.name, 3);
    const program = startNodeSnippet(withOverlappingSends('node', generate(preset, preset.name)));
    const sent = await sendThroughFailover(cluster, preset.name, program);
    expect(program.child.exitCode, program.output).toBe(0);
    expect(auditLog(sent, await readAllRecords(kafka, preset.name))).toEqual({
      missing: 0,
      duplicated: 0,
      reordered: 0,
    });
  },
);
