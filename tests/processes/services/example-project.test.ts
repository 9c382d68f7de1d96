// Runs the README's command for CI on the example project.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createProject, runInProject } from '../../support/follow-guide.ts';

const root = new URL('../../../', import.meta.url);
const example = 'docs/examples/shop';
const readme = readFileSync(new URL('README.md', root), 'utf8');

test('the README shows the project file of the example, and opens that file', () => {
  expect(readme).toContain(readFileSync(new URL(`${example}/highwater.yaml`, root), 'utf8'));
  expect(readme).toContain(`npm start -- --file ${example}/highwater.yaml\n`);
});

// A drill ends by itself, after about six minutes of which most are waits.
test('the README’s drill fails the service that commits too early, and accuses no other', async () => {
  const directory = createProject();
  cpSync(new URL(example, root), join(directory, example), { recursive: true });
  const command = /^highwater drill services .*$/m.exec(readme)?.[0].split(' ') ?? [];
  const { exitCode, output } = await runInProject(directory, command);
  expect(exitCode, output).toBe(1);
  expect(output).toMatch(/^ {2}billing: It left .*without a result/m);
  expect(output).toContain('await producer.send(');
  expect(output).toMatch(/^billing .*\n {2}failed /m);
  expect(output).toMatch(/^shipping [^✗\n]*\n/m);
  expect(output).not.toMatch(/^shipping .*\n {2}(failed|not tested)/m);
}, 1_200_000);
