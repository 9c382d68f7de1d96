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
