import { expect, onTestFinished, test, vi } from 'vitest';
import { run } from './probe.ts';

test('a probe refuses an inherited database on another machine before it starts anything', async () => {
  vi.stubEnv('DATABASE_URL', 'postgres://db.invalid/shop');
  const printed = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    printed.mockRestore();
  });
  expect(await run(['--in', 'a', '--out', 'b', '--', 'program'])).toBe(3);
  expect(printed.mock.calls.join()).toMatch(/The probe could change .*DATABASE_URL.*--allow-external/);
});
