import { Producer, stringSerializers } from '@platformatic/kafka';
import { sendInput } from './send-input.mjs';

const producer = new Producer({
  clientId: process.env.TOPIC,
  bootstrapBrokers: process.env.BOOTSTRAP.split(','),
  serializers: stringSerializers,
  idempotent: process.env.TOPIC.endsWith('idempotent'),
});
await sendInput((messages) =>
  producer.send({
    messages,
    // SETTINGS
  }),
);
await producer.close();
