import { readTopic } from './connect.ts';

await readTopic('shipping', 'orders');
