import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

test('a build whose native addons Windows blocks names that cause, and does not blame npm', () => {
  const block = `process.dlopen = () => { throw new Error('An Application Control policy has blocked this file.'); };`;
  const build = fileURLToPath(new URL('build.mjs', import.meta.url));
  const args = ['--import', `data:text/javascript,${encodeURIComponent(block)}`, build];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringContaining('Smart App Control')]);
  expect(stderr).not.toContain('package-lock.json');
}, 60_000);
