// Unit, data-driven, simulation and process tests. Browser tests live in playwright.config.ts.
import { defineConfig } from 'vitest/config';
import { LongestFirst } from './build/testing/longest-first.ts';

/**
 * Node loads the engine's modules by itself, which takes a third of the time that Vite needs. A worker keeps them for all its
 * files.
 */
const onNode = {
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: ['--import', new URL('./build/typescript/register.mjs', import.meta.url).href],
  isolate: false,
};

export default defineConfig({
  test: {
    // Code of a simulated node that has ended meets its end wherever it goes on (main/runtime/simulated/node-life.ts).
    onUnhandledError: (error) => error.name !== 'NodeStopped',
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        test: {
          name: 'unit',
          include: [
            'main/**/*.test.ts',
            'app/**/*.test.ts',
            'build/**/*.test.ts',
            'tests/conformance/**/*.test.ts',
            'tests/fuzz/**/*.test.ts',
            'tests/scenarios/**/*.test.ts',
            'tests/simulation/**/*.test.ts',
          ],
          testTimeout: 60_000,
          ...onNode,
        },
      },
      {
        extends: './renderer/vite.config.ts',
        test: { name: 'renderer', include: ['renderer/**/*.test.ts'], environment: 'node', isolate: false },
      },
      {
        test: {
          name: 'processes',
          include: ['tests/processes/**/*.test.ts'],
          fileParallelism: false,
          testTimeout: 120_000,
          hookTimeout: 120_000,
          ...onNode,
        },
      },
      {
        test: {
          name: 'package',
          include: ['tests/package/*.test.ts'],
          testTimeout: 120_000,
          hookTimeout: 300_000,
          ...onNode,
        },
      },
    ],
  },
});
