// Writes a parcel for each order, and waits for that write before the order is committed.
import { producer, readOrders } from './kafka.js';

await readOrders('shipping', async (order) => {
  const parcel = { key: order.id, value: JSON.stringify({ order: order.id, item: order.item }) };
  await producer.send({ topic: 'parcels', messages: [parcel] });
});
