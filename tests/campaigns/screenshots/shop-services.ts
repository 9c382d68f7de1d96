// The clients in the pictures of Flow and Presets: three services, one of them with acks=1, a retry topic, and a
// consumer of a misspelled topic.

import { setTimeout as pause } from 'node:timers/promises';
import { createKafkaJsClient, createTopic } from '../../support/kafkajs.ts';

type Stop = () => Promise<void>;

/** Returns a function that stops the services. */
export async function startShopServices(bootstrap: string): Promise<Stop> {
  const kafka = createKafkaJsClient(bootstrap, 'checkout');
  for (const topic of ['shop.orders', 'shop.payments', 'shop.shipments']) await createTopic(kafka, topic, 3);
  for (const topic of ['shop.retry', 'shop.order']) await createTopic(kafka, topic, 1);
  const stops = await Promise.all([
    startService(bootstrap, 'payments', ['shop.orders', 'shop.retry'], (topic, order) =>
      topic === 'shop.orders' && order % 3 === 0 ? 'shop.retry' : 'shop.payments',
    ),
    startService(bootstrap, 'shipping', ['shop.payments'], () => 'shop.shipments'),
  ]);
  const audit = createKafkaJsClient(bootstrap, 'audit').consumer({ groupId: 'audit', maxWaitTimeInMs: 200 });
  await audit.subscribe({ topics: ['shop.order'] });
  await audit.run({ eachMessage: () => Promise.resolve() });

  const checkout = kafka.producer();
  await checkout.connect();
  const stopping = new AbortController();
  const sending = (async () => {
    for (let order = 1; !stopping.signal.aborted; order++)
      await Promise.all([
        checkout.send({ topic: 'shop.orders', acks: 1, messages: [{ value: String(order) }] }),
        pause(100),
      ]);
  })();
  return async () => {
    stopping.abort();
    await sending;
    await Promise.all([checkout.disconnect(), audit.disconnect(), ...stops.map((stop) => stop())]);
  };
}

async function startService(
  bootstrap: string,
  name: string,
  topics: string[],
  chooseOutput: (topic: string, order: number) => string,
): Promise<Stop> {
  const kafka = createKafkaJsClient(bootstrap, name);
  const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId: name, maxWaitTimeInMs: 200 })];
  await Promise.all([producer.connect(), consumer.connect()]);
  await consumer.subscribe({ topics, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ topic, message: { value } }) => {
      await producer.send({ topic: chooseOutput(topic, Number(value)), messages: [{ value }] });
    },
  });
  return () => consumer.disconnect().then(() => producer.disconnect());
}
