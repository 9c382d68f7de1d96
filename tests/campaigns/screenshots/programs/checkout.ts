// Writes orders with acks=1, and prints the key of each one that was acknowledged.

import { setTimeout as sleep } from 'node:timers/promises';
import { kafka } from './connect.ts';

const products = [
  { item: 'lamp', total: 49 },
  { item: 'desk', total: 320 },
  { item: 'mug', total: 12 },
  { item: 'chair', total: 185 },
  { item: 'rug', total: 96 },
  { item: 'shelf', total: 74 },
  { item: 'sofa', total: 899 },
];

const producer = kafka.producer();
await producer.connect();
for (let order = 1001; ; order += 1) {
  const key = String(order);
  const value = JSON.stringify(products[order % products.length]);
  await producer.send({ topic: 'orders', acks: 1, messages: [{ key, value }] });
  console.log(key);
  await sleep(500);
}
