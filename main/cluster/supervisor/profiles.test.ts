import { expect, test } from 'vitest';
import { brokerConfigProfiles } from './profiles.ts';

// Test fixtures and imported files have old timestamps. With a shorter retention check interval, they would be deleted
// before anything reads them.
test.each(Object.entries(brokerConfigProfiles))(
  'the %s profile keeps Kafka’s retention check interval',
  (_, properties) => {
    expect(Object.keys(properties)).not.toContain('log.retention.check.interval.ms');
  },
);
