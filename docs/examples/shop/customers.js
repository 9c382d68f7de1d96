// Places about ten orders per second, as the traffic for a drill.
import { randomInt, randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { producer } from './kafka.js';

const items = ['lamp', 'chair', 'kettle'];

for (;;) {
  const order = { id: randomUUID(), item: items[randomInt(items.length)], cents: randomInt(500, 20_000) };
  const messages = [{ key: order.id, value: JSON.stringify(order) }];
  await producer.send({ topic: 'orders', messages }).catch((error) => console.error(error.message));
  await setTimeout(100);
}
