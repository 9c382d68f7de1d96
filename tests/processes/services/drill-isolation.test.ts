// Tests the refusals of `highwater drill services` before it starts a program, and the clean-up after a killed cluster.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createTemporaryDirectory, eventually } from '../../support/cluster.ts';
import { isWindows, startCommand } from '../start-command.ts';

/** The only service leaves a file and exits, which ends the drill. It connects to nothing. */
function setUp() {
  const directory = createTemporaryDirectory();
  onTestFinished(directory.remove);
  const [file, marker] = [join(directory.path, 'highwater.yaml'), join(directory.path, 'ran')];
  const command = [process.execPath, '-e', `fs.writeFileSync(${JSON.stringify(marker)}, ''); process.exit(1)`];
  writeFileSync(file, JSON.stringify({ services: { billing: { command, restarts: false } } }));
  const drill = async (options: readonly string[], env: Record<string, string> = {}) => {
    const { code, stdout, stderr } = await startCommand(['drill', 'services', '--file', file, ...options], env).ended;
    return { code, text: stdout + stderr, hasRun: existsSync(marker) };
  };
  return { file, command, drill };
}

test.each([
  ['service', "env: { KAFKA_BROKERS: '{bootstrap}' }"],
  ['command', '--env "KAFKA_BROKERS={bootstrap}"'],
])('a %s that would inherit other brokers is refused with the override', async (kind, override) => {
  const { command, drill } = setUp();
  const options = ['--allow-external', ...(kind === 'command' ? ['--', ...command] : [])];
  const outcome = await drill(options, { KAFKA_BROKERS: 'secret.invalid:9092' });
  expect(outcome).toEqual({ code: 3, text: expect.stringContaining(override), hasRun: false });
  expect(outcome.text).not.toContain('secret');
});

test.each(['service', 'command'])('a %s that would inherit a remote database needs --allow-external', async (kind) => {
  const { command, drill } = setUp();
  const options = kind === 'command' ? ['--', ...command] : [];
  const env = { DATABASE_URL: 'postgres://shop:secret@db.invalid/shop' };
  const refused = await drill(options, env);
  expect(refused).toEqual({ code: 3, text: expect.stringMatching(/DATABASE_URL.*--allow-external/), hasRun: false });
  expect(refused.text).not.toMatch(/secret|db\.invalid/);
  expect(await drill(['--allow-external', ...options], env)).toMatchObject({ hasRun: true });
});

test('a misspelled --unchecked and a report that cannot be written are mistakes of the command line', async () => {
  const { file, drill } = setUp();
  const refusal = (text: string) => ({ code: 2, text: expect.stringContaining(text), hasRun: false });
  expect(await drill(['--unchecked', 'biling'])).toEqual(refusal('did you mean'));
  for (const option of ['--report', '--junit'])
    expect(await drill([option, join(file, 'result')])).toEqual(refusal('cannot be written'));
});

test.skipIf(isWindows)('a kill of the cluster’s process leaves no temporary folder', async () => {
  const command = [process.execPath, '-e', 'process.stdin.resume()'];
  const { child, seen, ended, isClean } = startCommand(['run', '--brokers', '1', '--json', '--', ...command]);
  const findPid = () => /"supervisorPid":(\d+),/.exec(seen.stderr)?.[1];
  await eventually('the cluster is ready', () => findPid() !== undefined);
  process.kill(Number(findPid()), 'SIGKILL');
  child.stdin.end();
  await ended;
  expect(isClean()).toBe(true);
});
