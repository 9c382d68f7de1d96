import { expect, test } from 'vitest';
import { profiles } from './profiles.ts';

// Test fixtures and imported exports have old timestamps. A shorter interval deletes them before they are read.
test.each(Object.entries(profiles))('the %s profile keeps Kafka’s retention check interval', (_, properties) => {
  expect(Object.keys(properties)).not.toContain('log.retention.check.interval.ms');
});
