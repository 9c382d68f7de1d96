// Follows the guides in docs/guides as a reader would: it saves their files, runs their commands in an empty project,
// and compares the exit codes and the output with the page.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { cliPath } from '../support/cluster.ts';
import { findMissingLines, readGuideSteps } from '../support/guide-script.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** The commands that run until Ctrl-C, with the options that keep them off the default ports and out of the browser. */
const serverOptions: Readonly<Record<string, readonly string[]>> = {
  up: ['--port', '0', '--with-stdin'],
  app: ['--cluster-port', '0', '--with-stdin', '--no-open'],
};

function createProject(): string {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-guide-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(root, join(directory, 'node_modules/highwater'), 'junction');
  symlinkSync(join(root, 'node_modules/kafkajs'), join(directory, 'node_modules/kafkajs'), 'junction');
  return directory;
}

/** Runs a command to its end. A cluster is left running until the test ends, and counts as exit code 0 once ready. */
async function run(directory: string, [program, ...args]: readonly string[]) {
  expect(['highwater', 'node']).toContain(program);
  const extra = program === 'highwater' ? serverOptions[args[0] ?? ''] : undefined;
  const child = spawn(process.execPath, [...(program === 'highwater' ? [cliPath] : []), ...args, ...(extra ?? [])], {
    cwd: directory,
    env: {
      ...process.env,
      HIGHWATER_HOME: join(directory, 'home'),
      HIGHWATER_CLUSTER: undefined,
      HIGHWATER_DATA: undefined,
      // A cluster in the developer's own ~/.highwater would otherwise be the first cluster.
      HOME: directory,
      USERPROFILE: directory,
      NO_COLOR: '1',
      FORCE_COLOR: undefined,
    },
  });
  const closed = once(child, 'close');
  onTestFinished(async () => {
    if (extra === undefined) child.kill();
    else child.stdin.end();
    await closed;
  });
  let output = '';
  await new Promise<unknown>((resolve) => {
    const collect = (text: string): void => {
      output += text;
      if (extra !== undefined && output.includes('Press Ctrl-C')) resolve(undefined);
    };
    child.stdout.setEncoding('utf8').on('data', collect);
    child.stderr.setEncoding('utf8').on('data', collect);
    void closed.then(resolve);
  });
  return { exitCode: child.signalCode ?? child.exitCode ?? 0, output };
}

/** Follows a whole page, or only the section with the given heading. */
async function follow(guide: string, heading?: string): Promise<string> {
  const directory = createProject();
  const page = readFileSync(join(root, 'docs/guides', `${guide}.md`), 'utf8');
  const sections = page.split(/^## /m).filter((text) => heading === undefined || text.startsWith(`${heading}\n`));
  const steps = readGuideSteps(sections.join(''));
  expect(steps.some(({ kind }) => kind === 'command')).toBe(true);
  for (const step of steps) {
    if (step.kind === 'file') {
      writeFileSync(join(directory, step.name), step.content);
      continue;
    }
    const runStep = async (): Promise<void> => {
      const { exitCode, output } = await run(directory, step.words);
      const found = { exitCode, missing: findMissingLines(step.output, output) };
      expect(found, `${step.words.join(' ')}\n${output}`).toEqual({ exitCode: step.exitCode, missing: [] });
    };
    // A reader describes a topic after watching the failover, so poll until the cluster has reached that state.
    if (step.words.includes('describe')) await vi.waitFor(runStep, { timeout: 30_000 });
    else await runStep();
  }
  return directory;
}

test('an excerpt matches other figures, but not other words or a count that is no longer 0', () => {
  const shown = ['PASSED  464 acknowledged in 1.2 s, 0 lost', 'written on …'];
  expect(findMissingLines(shown, 'PASSED 1,183 acknowledged in 900 ms, 0 lost\nwritten on shop')).toEqual([]);
  expect(findMissingLines(shown, 'PASSED 464 acknowledged in 1.2 s, 3 lost\nread on shop')).toEqual(shown);
});

test('the drill in the README works as written', () => follow('../../README'));

test('the guide to test suites works as written', () => follow('test-suites'));

test('the guide to what-ifs works as written', () => follow('drills', 'What-ifs'));

test('the guide to the search works as written, and its saved cases are never replaced', async () => {
  const directory = await follow('drills', 'Find what breaks it');
  const explore = (args: string) => run(directory, `highwater drill explore ${args}`.split(' '));
  expect(await explore('orders.yaml --save cases')).toEqual({
    exitCode: 2,
    output: expect.stringContaining('not empty'),
  });
  expect(await explore('orders.yaml --save=')).toEqual({ exitCode: 2, output: expect.stringContaining('empty') });
  const { output } = await explore('cases/fixed.yaml --failures 0 --json');
  expect(JSON.parse(output)).toMatchObject({ isComplete: true, limits: [{ measure: 'lost', state: 'kept' }] });
}, 600_000);

test('the guide to drills in CI works as written', async () => {
  const directory = await follow('drills', 'A drill for CI');
  expect(readFileSync(join(directory, 'failover.xml'), 'utf8')).toContain('failures="0"');
});

test('the guide to the first failover works as written', () => follow('start', 'Your first failover'));

test('the guide to a working day works as written', () => follow('start', 'A working day'));

test('the guide to checking a cluster works as written', () => follow('connected-clusters'));

test('the guide to cloning works as written, and its clone has no original address', async () => {
  const { output } = await run(await follow('records'), 'highwater consume customers --data copy --json'.split(' '));
  expect(output).toContain('"plan": "pro"');
  expect(output).not.toContain('@example.');
});

test('the guide to the probe works as written, and its fix makes the drill pass', async () => {
  const directory = await follow('probe');
  const service = join(directory, 'service.mjs');
  writeFileSync(service, readFileSync(service, 'utf8').replace(/(.*commitOffsets.*\n)(.*producer\.send.*\n)/, '$2$1'));
  const { exitCode, output } = await run(directory, ['highwater', 'drill', 'run', 'found.yaml']);
  expect(exitCode, output).toBe(0);
}, 300_000);
