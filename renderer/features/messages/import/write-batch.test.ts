import { expect, test } from 'vitest';
import { describeStopReason } from './write-batch.ts';

test('describeStopReason warns that Continue resends records whose outcome is unknown', () => {
  const noLeaderError = { code: 'LEADER_NOT_AVAILABLE', message: 'orders-0 has no leader; nothing was written' };
  expect(describeStopReason(noLeaderError, 5000)).toBe(
    'LEADER_NOT_AVAILABLE: orders-0 has no leader; nothing was written',
  );
  const open = { code: 'REQUEST_TIMED_OUT', message: 'they may have been written' };
  expect(describeStopReason(open, 5000)).toMatch(/may have been written\. Continue sends these 5,000 records again\.$/);
  const lost = { code: 'DISCONNECTED', message: 'Check before you repeat it.' };
  expect(describeStopReason(lost, 1)).toMatch(/repeat it\. Continue sends this record again\.$/);
});
