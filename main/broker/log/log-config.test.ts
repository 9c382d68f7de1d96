import { expect, test } from 'vitest';
import { logConfigFromSettings } from './log-config.ts';

test.each([
  ['TRUE', true],
  [' true ', true],
  ['False', false],
])('reads the boolean setting value "%s" as %s', (value, expected) => {
  const config = logConfigFromSettings({
    'unclean.leader.election.enable': value,
    'transaction.partition.verification.enable': value,
  });
  expect(config).toMatchObject({
    uncleanLeaderElectionEnable: expected,
    transactionPartitionVerificationEnable: expected,
  });
});

test('ignores whitespace around a string setting value, as validation does', () => {
  const config = logConfigFromSettings({ 'compression.type': 'gzip ', 'message.timestamp.type': ' LogAppendTime' });
  expect(config).toMatchObject({ compressionType: 'gzip', messageTimestampType: 'LogAppendTime' });
});
