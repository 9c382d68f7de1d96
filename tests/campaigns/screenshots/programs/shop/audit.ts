// Subscribes to a misspelled topic.

import { readTopic } from '../connect.ts';

await readTopic('audit', 'shop.order');
