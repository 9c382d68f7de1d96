// Tests `highwater drill explore` with the shortest search, which tries only planned restarts.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createProject, runInProject } from '../../support/follow-guide.ts';

const design = `name: orders
title: The design of orders
topics: { orders: { configs: { min.insync.replicas: 1 } } }
producers: { checkout: { topic: orders, preset: leader-only } }
steps: [wait: 1s]
expect: { lost: 0 }`;

test('a search reports a loss, saves a fixed drill that passes, and never replaces its saved cases', async () => {
  const directory = createProject();
  writeFileSync(join(directory, 'orders.yaml'), design);
  const explore = (args: string) => runInProject(directory, `highwater drill explore ${args} --failures 0`.split(' '));

  expect(await explore('orders.yaml --save cases')).toEqual({
    exitCode: 1,
    output: expect.stringMatching(/✗ A planned restart can lose acknowledged records of “checkout”[^]*acks=all/),
  });
  expect(await explore('orders.yaml --save cases')).toEqual({
    exitCode: 2,
    output: expect.stringContaining('not empty'),
  });
  expect(await explore('orders.yaml --save=')).toEqual({ exitCode: 2, output: expect.stringContaining('empty') });
  const { exitCode, output } = await explore('cases/fixed.yaml --json');
  expect(JSON.parse(output)).toMatchObject({ isComplete: true, limits: [{ measure: 'lost', state: 'kept' }] });
  expect(exitCode).toBe(0);
});
