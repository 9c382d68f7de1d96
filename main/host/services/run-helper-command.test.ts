import { expect, test } from 'vitest';
import { assertDefined } from '../../core/assert.ts';
import { loadProject } from '../../project/load-project.ts';
import { nodeProgramLauncher } from '../../runtime/node/node-programs.ts';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import { runHelperCommand } from './run-helper-command.ts';
import { lineLengthMax } from './service-output.ts';
import type { ServiceSite } from './service-site.ts';

function run(script: string) {
  const site: ServiceSite = {
    clock: nodeRuntime().clock,
    programs: nodeProgramLauncher({ lineLengthMax }),
    prepare: ({ command }) => Promise.resolve([command].flat()),
    valuesOf: () => ({}),
    markStarted: () => undefined,
    markExited: () => undefined,
  };
  const [service] = loadProject({
    where: '',
    text: 'services: { a: { command: a } }',
    read: () => new Uint8Array(),
  }).services;
  const helper = { name: 'check', command: [process.execPath, '-e', script] };
  const limits = { timeoutMs: 60_000, signal: new AbortController().signal };
  return runHelperCommand(site, assertDefined(service, 'a service'), helper, limits);
}

test('a helper returns its exit code and the whole lines of its standard output', async () => {
  const outcome = await run("console.log('a'.repeat(100_000)); console.error('warning'); process.exitCode = 3");
  expect([outcome.exitCode, outcome.lines]).toEqual([3, ['a'.repeat(100_000)]]);
  expect(outcome.failure).toContain('warning');
  expect(outcome.failure?.length).toBeLessThan(2000);
});

test('a helper that prints one endless line is stopped at the limit', async () => {
  const outcome = await run("const write = () => process.stdout.write('a'.repeat(1e6), write); write()");
  expect(outcome).toEqual({ lines: [], failure: expect.stringContaining('more than 50 MB'), isMissing: false });
});
