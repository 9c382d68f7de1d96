import { expect, test } from 'vitest';
import { explainNoBrokersFound } from './connection-views.ts';

test('the connection test’s summary distinguishes an unreachable cluster from a failed login or metadata request', () => {
  const tcp = { stage: 'tcp', outcome: 'ok' } as const;
  expect(explainNoBrokersFound([{ stage: 'tcp', outcome: 'failed' }])).toContain('No Kafka broker responded');
  expect(explainNoBrokersFound([tcp, { stage: 'sasl', outcome: 'failed' }])).toContain('the login failed');
  expect(explainNoBrokersFound([tcp, { stage: 'metadata', outcome: 'failed' }])).toContain('did not describe');
});
