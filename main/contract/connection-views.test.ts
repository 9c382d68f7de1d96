import { expect, test } from 'vitest';
import { noBrokersFoundText } from './connection-views.ts';

test('the connection test’s summary distinguishes an unreachable cluster from a failed login or metadata request', () => {
  const tcp = { stage: 'tcp', outcome: 'ok' } as const;
  expect(noBrokersFoundText([{ stage: 'tcp', outcome: 'failed' }])).toContain('No Kafka broker answered');
  expect(noBrokersFoundText([tcp, { stage: 'sasl', outcome: 'failed' }])).toContain('the login failed');
  expect(noBrokersFoundText([tcp, { stage: 'metadata', outcome: 'failed' }])).toContain('did not describe');
});
