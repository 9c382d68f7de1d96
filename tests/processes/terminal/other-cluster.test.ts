// Tests a command that addresses a stopped cluster while another one is running.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createProject, runInProject } from '../../support/follow-guide.ts';

test('the error names the cluster that is running', async () => {
  const directory = createProject();
  writeFileSync(join(directory, 'highwater.yaml'), 'name: shop\ncluster: { brokers: 1 }\n');
  await runInProject(directory, ['highwater', 'up', '--file', 'highwater.yaml']);
  const { exitCode, output } = await runInProject(directory, ['highwater', 'topic', 'list']);
  expect(exitCode).toBe(1);
  expect(output).toContain('choose one that is running with --cluster shop,');
});
