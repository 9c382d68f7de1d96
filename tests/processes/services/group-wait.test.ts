// Runs `highwater group wait` against a real consumer that starts at the latest offset.

import { expect, onTestFinished, test } from 'vitest';
import { runHighwaterCli, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';

test('a record that is produced after group wait is consumed, and --caught-up waits for its commit', async () => {
  const cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1');
  onTestFinished(() => cluster.down().then(() => undefined));
  const run = (...args: string[]) => runHighwaterCli(...args, '--data', cluster.ready.dataDir);
  expect(await run('topic', 'create', 'orders', '--partitions', '2')).toMatchObject({ code: 0 });
  const kafka = createKafkaJsClient(cluster.brokerAddresses.join(','));
  const [consumer, producer] = [kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 }), kafka.producer()];
  const received: string[] = [];
  try {
    const waiting = run('group', 'wait', 'billing');
    await Promise.all([consumer.connect(), producer.connect()]);
    await consumer.subscribe({ topic: 'orders' });
    const running = consumer.run({
      eachMessage: ({ message }) => Promise.resolve(void received.push(String(message.value))),
    });
    expect(await waiting).toMatchObject({ code: 0, stdout: 'billing is ready.\n', stderr: '' });
    await producer.send({ topic: 'orders', messages: [{ partition: 0, value: 'first' }] });
    await running;
    const caughtUp = await run('group', 'wait', 'billing', '--caught-up', '--json');
    expect(JSON.parse(caughtUp.stdout)).toEqual({ groupId: 'billing', isReady: true, missing: null, warning: null });
    expect(received).toEqual(['first']);
    const external = await runHighwaterCli(
      'group',
      'wait',
      'billing',
      '--json',
      '--bootstrap',
      cluster.ready.bootstrap,
    );
    expect(JSON.parse(external.stdout)).toMatchObject({
      isReady: true,
      warning: expect.stringMatching(
        /^this cluster does not report whether a member has its position in orders-1;/,
      ) as string,
    });
  } finally {
    await Promise.all([consumer.disconnect(), producer.disconnect()]);
  }
  const misspelled = await run('group', 'wait', 'biling', '--timeout', '0');
  expect(misspelled.code).toBe(1);
  expect(misspelled.stdout).toContain('biling is not ready');
});
