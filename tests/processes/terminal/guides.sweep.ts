// Follows the guide that runs two full searches. explore.test.ts runs the same commands with a short search.

import { test } from 'vitest';
import { followGuide } from '../../support/follow-guide.ts';

test(
  'the guide to _Find what breaks it_ works as written',
  () => followGuide('drills', 'Find what breaks it'),
  600_000,
);
