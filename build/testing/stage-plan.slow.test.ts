import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { selectPlan } from './stage-plan.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const listStages = (...args: string[]) => selectPlan(args).plan.flat(2);

test.skipIf(process.platform === 'win32')(
  'the two tiers together run every file once, and the quick tier runs no slow one',
  async () => {
    const command = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json'];
    const { stdout } = await promisify(execFile)(process.execPath, command, { cwd: root });
    const listed = JSON.parse(stdout) as { file: string; projectName: string }[];
    const listFiles = (stage: string) => listed.filter((each) => each.projectName === stage).map(({ file }) => file);
    const quick = listStages().flatMap(listFiles);
    const remainder = listStages('--remainder').flatMap(listFiles);
    const onDisk = ['app', 'build', 'main', 'renderer', 'tests']
      .flatMap((folder) => readdirSync(join(root, folder), { recursive: true, withFileTypes: true }))
      .filter(({ name, parentPath }) => name.endsWith('.test.ts') && !parentPath.includes('node_modules'))
      .map(({ name, parentPath }) => join(parentPath, name));
    expect([...quick, ...remainder].sort()).toEqual(onDisk.sort());
    expect(quick.filter((file) => file.endsWith('.slow.test.ts'))).toEqual([]);
  },
);

test('the quick tier lints and checks types, and needs no browser', () => {
  expect(listStages()).toEqual(expect.arrayContaining(['lint', 'types', 'renderer-types']));
  expect(selectPlan([]).needsBrowser).toBe(false);
  expect(selectPlan(['--all']).needsBrowser).toBe(true);
});

test.each(['timing', 'browser-timing'])('no stage runs beside the stage %s', (stage) => {
  expect(selectPlan(['--all']).plan.find((lanes) => lanes.flat().includes(stage))).toHaveLength(1);
});

test('a name selects its tests in both tiers, and the build comes first', () => {
  expect(listStages('processes', 'build')).toEqual(['build', 'smoke', 'timing', 'processes']);
  expect(selectPlan(['unit', 'witnessed', 'pages', 'typo']).unknownNames).toEqual(['typo']);
});
