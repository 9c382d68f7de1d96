import { readTopic } from './connect.ts';

await readTopic('billing', 'orders');
