import { expect, test } from 'vitest';
import { describeTrafficWait, mayStartTraffic, unknownReaderWaitMs } from './judge-traffic.ts';

const silent = { hasConnected: false, isReader: false, isActive: true };
const writer = { ...silent, hasConnected: true };
const absentReader = { ...silent, isReader: true };

test.each([
  ['no declared service', [], true, true],
  ['a connected reader', [silent, absentReader, { ...writer, isReader: true }], true, true],
  ['only connected writers', [writer], true, true],
  ['a service that may connect at its first request', [writer, silent], false, true],
  ['a known reader that has not connected', [writer, absentReader], false, false],
  ['only a service that has failed', [{ ...silent, isActive: false }], false, false],
])('decides when the traffic starts beside %s', (_, judged, atOnce, later) => {
  expect([mayStartTraffic(judged, 0), mayStartTraffic(judged, unknownReaderWaitMs)]).toEqual([atOnce, later]);
});

test('other brokers in a .env keep the traffic waiting until a service has connected, and its note names them', () => {
  const mayStart = (judged: (typeof silent)[]) => mayStartTraffic(judged, unknownReaderWaitMs, ['BROKERS']);
  expect([mayStart([silent]), mayStart([silent, writer])]).toEqual([false, true]);
  expect(describeTrafficWait([silent], ['BROKERS'])).toContain('other brokers in BROKERS');
  expect(describeTrafficWait([silent], [])).toContain('a minute');
  expect(describeTrafficWait([absentReader], [])).not.toContain('a minute');
});
