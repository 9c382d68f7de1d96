import { readOrders } from './connect.ts';

await readOrders('billing');
