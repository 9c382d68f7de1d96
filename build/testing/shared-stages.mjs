// The stages, such as building, formatting and linting, that `npm test` and `npm run check` have in common. A stage
// that has a `paths` parameter checks the whole tree when no paths are given.
import { resolveDependencyScript, runCheckCommand } from './stage-runner.mjs';

export const commonCheckStages = {
  build: () => runCheckCommand('build', ['build/building/build.mjs']),
  format: (options) => runCheckCommand('formatting (oxfmt)', [resolveDependencyScript('oxfmt'), '--check'], options),
  types: () => runCheckCommand('types (tsc)', ['node_modules/typescript/bin/tsc', '-p', '.']),
  'renderer-types': () =>
    runCheckCommand('renderer types (svelte-check)', [
      resolveDependencyScript('svelte-check'),
      '--tsconfig',
      'renderer/tsconfig.svelte.json',
      '--fail-on-warnings',
    ]),
  lint: async (paths = []) => {
    await runCheckCommand('lint (oxlint)', [
      resolveDependencyScript('oxlint'),
      '--no-error-on-unmatched-pattern',
      ...paths,
    ]);
    await runCheckCommand('lint (Svelte files)', ['build/testing/lint-svelte.mjs']);
  },
};
