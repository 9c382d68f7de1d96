import { expect, test } from 'vitest';
import { messageOf } from './node-tls-context.ts';

const line = (rest: string): Error => new Error(`140735:error:${rest}:592:\n`);

test('messageOf gives the same text for errors from OpenSSL and from Electron’s BoringSSL', () => {
  expect(messageOf(line('0A00010B:SSL routines:ssl3_get_record:wrong version number:record.c'))).toBe(
    'wrong version number',
  );
  expect(messageOf(line('100000f7:SSL routines:OPENSSL_internal:WRONG_VERSION_NUMBER:tls_record.cc'))).toBe(
    'wrong version number',
  );
  const alert = Object.assign(new Error('…'), { reason: 'TLSV1_ALERT_CERTIFICATE_REQUIRED' });
  expect(messageOf(alert)).toBe('tlsv1 alert certificate required');
  expect(messageOf(Object.assign(new Error('…'), { reason: 'bad decrypt' }))).toBe('bad decrypt');
  expect(messageOf(new Error('socket hang up'))).toBe('socket hang up');
});
