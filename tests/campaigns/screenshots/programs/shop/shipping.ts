import { forward } from './forward.ts';

await forward('shipping', ['shop.payments'], () => 'shop.shipments');
