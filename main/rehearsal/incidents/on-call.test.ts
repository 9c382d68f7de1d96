import { expect, test } from 'vitest';
import type { IncidentTargets } from '../../contract/incident-views.ts';
import { OnCallSession } from './on-call.ts';

test('an on-call exercise accepts at most 100 diagnosis attempts and 100 repair attempts', async () => {
  const targets = { broker: ['1'] };
  const session = new OnCallSession({
    level: 'basic',
    targets: targets as unknown as IncidentTargets,
    nowMs: () => 0,
    addNote: () => undefined,
    repair: () => Promise.resolve(),
  });
  for (let count = 0; count < 100; count++) {
    session.diagnose('broker-gone', '1');
    await session.repair('network', '1');
  }
  expect(() => session.diagnose('broker-gone', '1')).toThrow('at most 100 diagnoses');
  await expect(session.repair('network', '1')).rejects.toThrow('at most 100 repairs');
});
