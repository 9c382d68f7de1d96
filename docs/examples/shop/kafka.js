import { Kafka, logLevel, Partitioners } from 'kafkajs';

// KafkaJS sets a timer with a negative delay, which is harmless, but makes Node.js print a warning.
process.removeAllListeners('warning');

// Highwater gives each service the address of the brokers in this variable.
const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');
const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });

export const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
await producer.connect();

/** Passes each order to `handle`. KafkaJS commits an order once `handle` has returned. */
export async function readOrders(groupId, handle) {
  const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 200 });
  // KafkaJS stops its consumer after an error that it cannot retry, so exit and let the platform restart the service.
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    console.error(payload.error.message);
    if (!payload.restart) process.exit(1);
  });
  process.once('SIGTERM', async () => {
    await consumer.disconnect();
    await producer.disconnect();
    // After a broker's failure, something in KafkaJS can keep the process running.
    process.exit(0);
  });
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  let handled = 0;
  await consumer.run({
    eachMessage: async ({ message }) => {
      await handle(JSON.parse(message.value));
      if (++handled % 100 === 0) console.log(`Handled ${handled} orders.`);
    },
  });
  console.log('Waiting for orders.');
}
