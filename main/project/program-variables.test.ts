import { expect, onTestFinished, test, vi } from 'vitest';
import { planDrill } from '../drills/planning/plan-drill.ts';
import { assertDefined } from '../core/assert.ts';
import { SimulatedWorld } from '../runtime/simulated/simulated-world.ts';
import { readProgramVariables } from './program-variables.ts';
import { resolvePath } from './read-project.ts';

function read(variables: string) {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const text = 'services: { billing: { command: a, env: { SHOP_A: project, SHOP_UNUSED: b } } }';
  const project = {
    ...disk,
    isDirectory: () => false,
    exists: (path: string) => path === resolvePath('/', 'p.yaml'),
    readFile: () => Buffer.from(text),
  };
  const program = `{ command: [a], file: /p.yaml, service: billing, variables: [${variables}] }`;
  const drill = `{ name: a, title: A, teaches: A., story: A., topics: { t: { partitions: 1 } }, steps: [wait: 1s], programs: { a: ${program} } }`;
  return readProgramVariables(project, assertDefined(planDrill(drill, 'found.yaml').programs[0], 'the program'));
}

test('a drill takes the named variables from the project’s service, and else from the shell', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('SHOP_A', 'shell').stubEnv('SHOP_B', 'shell');
  expect(read('SHOP_A, SHOP_B')).toEqual({ SHOP_A: 'project', SHOP_B: 'shell' });
  expect(() => read('SHOP_A, SHOP_C')).toThrow('needs a value for SHOP_C');
});
