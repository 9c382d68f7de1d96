import { expect, test } from 'vitest';
import { brokerConfigProfiles } from './profiles.ts';

// Records in test fixtures and imported files often have old timestamps. If a preset of broker configs made retention
// run more often, these records would be deleted before anything could read them.
test.each(Object.entries(brokerConfigProfiles))(
  'the %s profile keeps Kafka’s retention check interval',
  (_, properties) => {
    expect(Object.keys(properties)).not.toContain('log.retention.check.interval.ms');
  },
);
