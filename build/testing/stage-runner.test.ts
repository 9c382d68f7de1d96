import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('a stage gets the runner’s temporary directory under the names that Windows reads too', () => {
  const stage = 'const { TMPDIR, TEMP, TMP } = process.env; console.log(TMPDIR === TEMP && TEMP === TMP)';
  const runner = JSON.stringify(new URL('./stage-runner.mjs', import.meta.url).href);
  const script = `const { run } = await import(${runner}); await run('stage', ['-e', ${JSON.stringify(stage)}]);`;
  const env = { ...process.env, TEMP: undefined, TMP: undefined };
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', script], { env, encoding: 'utf8' })).toMatch(
    /true/,
  );
});

test('a background check gets the lowest priority, and reports its exit code', () => {
  const stage = 'setInterval(() => os.getPriority() === 19 && process.exit(7), 10)';
  const runner = JSON.stringify(new URL('./stage-runner.mjs', import.meta.url).href);
  const script = `const { run } = await import(${runner});
    console.log('exit code ' + await run('stage', ['-e', ${JSON.stringify(stage)}], { isBackground: true }));`;
  const options = { encoding: 'utf8', timeout: 60_000 } as const;
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', script], options)).toContain('exit code 7');
});
