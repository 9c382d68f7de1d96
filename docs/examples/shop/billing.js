// Writes an invoice for each order. This service has a defect, which a drill finds.
import { producer, readOrders } from './kafka.js';

await readOrders('billing', async (order) => {
  const invoice = { key: order.id, value: JSON.stringify({ order: order.id, cents: order.cents }) };
  // The defect: nothing waits for this write, so the order is committed before its invoice is safe.
  producer.send({ topic: 'invoices', messages: [invoice] });
});
