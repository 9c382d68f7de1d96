import { expect, test } from 'vitest';
import { tlsErrorMessage } from './node-tls-context.ts';

const line = (rest: string): Error => new Error(`140735:error:${rest}:592:\n`);

test('an error has the same message with OpenSSL and with Electron’s BoringSSL', () => {
  expect(tlsErrorMessage(line('0A00010B:SSL routines:ssl3_get_record:wrong version number:record.c'))).toBe(
    'wrong version number',
  );
  expect(tlsErrorMessage(line('100000f7:SSL routines:OPENSSL_internal:WRONG_VERSION_NUMBER:tls_record.cc'))).toBe(
    'wrong version number',
  );
  const alert = Object.assign(new Error('…'), { reason: 'TLSV1_ALERT_CERTIFICATE_REQUIRED' });
  expect(tlsErrorMessage(alert)).toBe('tlsv1 alert certificate required');
  expect(tlsErrorMessage(Object.assign(new Error('…'), { reason: 'bad decrypt' }))).toBe('bad decrypt');
  expect(tlsErrorMessage(new Error('socket hang up'))).toBe('socket hang up');
});
