// Configures the Vitest projects. A test's path decides its project, and each project is a stage of
// build/testing/stage-plan.mjs, except for `sweeps`, which is a campaign.
// Browser tests are configured in playwright.config.ts.
import { defaultExclude, defineConfig } from 'vitest/config';
import { directBitsImports } from './build/testing/direct-bits-imports.ts';
import { LongRunningFirst } from './build/testing/file-order.ts';
import { testNodeFlags } from './build/testing/node-flags.mjs';

const setupFiles = ['./build/testing/vitest-cpu-time.mjs'];

/**
 * Options that speed up the tests:
 * - Node loads the modules directly, in a third of the time that Vite needs.
 * - A worker reuses the loaded modules for all its test files.
 */
const onNode = {
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: [...testNodeFlags, '--import', new URL('./build/testing/compile-cache.mjs', import.meta.url).href],
  isolate: false,
  setupFiles,
};

/** These files need what Windows lacks: a shell script in place of Electron, and `--plaintext closed`. */
const unixOnlyFiles = ['build/starting/start.slow.test.ts', 'tests/processes/security/other-accounts.test.ts'];
const exclude = [...defaultExclude, ...(process.platform === 'win32' ? unixOnlyFiles : [])];

const unitFolders = '{main,app,build,tests/in-process}';
/** The one simulation of the quick tier, which checks that a seed repeats exactly. */
const quickSimulation = 'tests/simulation/simulation.test.ts';

const componentTests = 'renderer/**/*.svelte.test.ts';

/** These projects do not inherit `maxWorkers`. Vitest runs them beside the others only if they form their own group. */
const onVite = { sequence: { groupOrder: 3 } };

const withProcesses = {
  ...onNode,
  exclude,
  maxWorkers: 2,
  setupFiles: [...setupFiles, './tests/support/kafkajs-idle-timer.mjs'],
  sequence: { groupOrder: 1 },
  // A probe waits for its client's timeouts and backoffs, which can add up to minutes on a busy machine.
  testTimeout: 300_000,
  hookTimeout: 120_000,
};

export default defineConfig({
  test: {
    // Ignore NodeStoppedError, which the simulation throws on purpose when code resumes on a stopped node (see
    // main/runtime/simulated/node-life.ts).
    onUnhandledError: (error) => error.name !== 'NodeStoppedError',
    // Use every core. By default, Vitest leaves one core idle.
    maxWorkers: '100%',
    sequence: { sequencer: LongRunningFirst },
    projects: [
      {
        test: {
          ...onNode,
          name: 'unit',
          include: [`${unitFolders}/**/*.test.ts`, quickSimulation],
          exclude: [...exclude, '**/*.slow.test.ts'],
          testTimeout: 60_000,
        },
      },
      {
        extends: './renderer/vite.config.ts',
        test: {
          ...onVite,
          name: 'renderer',
          include: ['renderer/**/*.test.ts'],
          exclude: [...exclude, componentTests],
          environment: 'node',
          setupFiles,
          isolate: false,
        },
      },
      {
        extends: './renderer/vite.config.ts',
        plugins: [directBitsImports()],
        // Select Svelte's code for browsers. Its code for servers cannot mount a component.
        resolve: { conditions: ['browser'] },
        test: {
          ...onVite,
          name: 'components',
          include: [componentTests],
          environment: 'happy-dom',
          setupFiles: [...setupFiles, './renderer/testing/setup.ts'],
          // Testing Library has modules with runes, which must be compiled.
          server: { deps: { inline: [/@testing-library\/svelte/] } },
          isolate: false,
          testTimeout: 60_000,
        },
      },
      {
        test: { ...onNode, name: 'slow', include: [`${unitFolders}/**/*.slow.test.ts`], exclude, testTimeout: 60_000 },
      },
      {
        test: {
          ...onNode,
          name: 'simulation',
          include: ['tests/simulation/**/*.test.ts'],
          exclude: [...exclude, quickSimulation],
          testTimeout: 120_000,
        },
      },
      { test: { ...onNode, name: 'sweeps', include: ['tests/**/*.sweep.ts'] } },
      { test: { ...withProcesses, name: 'smoke', include: ['tests/smoke/*.test.ts'] } },
      { test: { ...withProcesses, name: 'processes', include: ['tests/processes/**/*.test.ts'] } },
      { test: { ...withProcesses, name: 'timing', include: ['tests/timing/*.test.ts'], sequence: { groupOrder: 2 } } },
      {
        test: {
          ...onNode,
          name: 'package',
          include: ['tests/package/*.test.ts'],
          testTimeout: 120_000,
          hookTimeout: 300_000,
        },
      },
    ],
  },
});
