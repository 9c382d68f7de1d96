import { forward } from './forward.ts';

await forward('payments', ['shop.orders', 'shop.retry'], (topic, order) =>
  topic === 'shop.orders' && order % 3 === 0 ? 'shop.retry' : 'shop.payments',
);
