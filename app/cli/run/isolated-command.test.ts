import { expect, onTestFinished, test, vi } from 'vitest';
import { requireIsolatedCommand } from './isolated-command.ts';

test('a probe needs --allow-external for an inherited database on another machine', () => {
  vi.stubEnv('DATABASE_URL', 'postgres://db.invalid/shop');
  onTestFinished(() => void vi.unstubAllEnvs());
  const probe = { test: 'probe', command: ['program'], env: {}, firstPort: 0, hasRegistry: false } as const;
  expect(() => requireIsolatedCommand({ ...probe, allowsExternal: false })).toThrow(/The probe .*DATABASE_URL/);
  expect(() => requireIsolatedCommand({ ...probe, allowsExternal: true })).not.toThrow();
});
