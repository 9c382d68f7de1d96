// Tests the moments that give a program the logs of production, and the probe's time limit.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import type { ProbeReport } from '../../main/contract/probe-views.ts';
import { createTemporaryDirectory, runHighwaterCli } from '../support/cluster.ts';

const service = fileURLToPath(new URL('./probed-log-reader.mjs', import.meta.url));

async function probe(variant: string, ...options: string[]) {
  const args = ['--in', 'orders', '--out', 'invoices', '--json', ...options];
  const { code, stdout, stderr } = await runHighwaterCli(
    'probe',
    ...args,
    '--',
    'node',
    service,
    '{bootstrap}',
    variant,
  );
  return { code, stderr, report: JSON.parse(stdout) as ProbeReport };
}

test('a crash on a null value is a warning, and the probe skips that record before the next moment', async () => {
  const { code, stderr, report } = await probe('decodes-nulls', '--only', 'null');
  expect(stderr).toContain('The 2 selected moments need about');
  expect(report.warnings).toMatchObject([{ cause: 'null-record', why: expect.stringContaining('TypeError') }]);
  expect(report.moments).toMatchObject(
    ['null-value', 'null-key'].map((disturbance) => ({
      moment: { disturbance },
      warnings: [{ text: 'kept exiting' }],
    })),
  );
  expect(code).toBe(0);
});

test('a service that abandons a poll at a malformed record is broken, and the finding reports how long the probe waited', async () => {
  const { code, report } = await probe('drops-poll', '--only', 'poison');
  const why = expect.stringMatching(/missing after [\d.]+ s\. To wait longer, use --only ".+" --for 10m/);
  expect(report.findings).toMatchObject([{ cause: 'drops-batch', why }]);
  expect(report.moments[0]?.lost).toBeGreaterThanOrEqual(4);
  expect(code).toBe(1);
});

test('the drill for an aborted batch fails on a reader of uncommitted records, and a sound reader passes every stretch of log', async () => {
  const { path, remove } = createTemporaryDirectory();
  onTestFinished(remove);
  const drill = join(path, 'found.yaml');
  const { code, report } = await probe('reads-uncommitted', '--only', 'an aborted batch', '--strict', '--save', drill);
  expect(report).toMatchObject({ warnings: [], notes: [{ cause: 'aborted' }] });
  expect(code).toBe(0);
  expect(await runHighwaterCli('drill', 'run', drill)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('✗ abortedHandled: 3'),
  });

  const steps = ['marker', 'gap', 'null-key', 'null-value', 'leaderless'].map(
    (by) => `  - disturb: { program: program, by: ${by} }\n`,
  );
  const source = readFileSync(drill, 'utf8').replace('reads-uncommitted', 'sound');
  writeFileSync(drill, source.replace(/^steps:\n/m, `steps:\n${steps.join('')}`));
  const sound = await runHighwaterCli('drill', 'run', drill);
  expect(sound.code, sound.stdout).toBe(0);
});

test('the time limit ends a moment that is in progress, and the verdict names a longer limit', async () => {
  // This moment alone takes 12 s.
  const { code, report } = await probe('sound', '--only', 'all its writes fail', '--for', '10s');
  expect(report.moments).toEqual([]);
  expect(report.failure).toMatch(/^time ran out before the program was disturbed: use --for \d+m/);
  expect(code).toBe(3);
});
