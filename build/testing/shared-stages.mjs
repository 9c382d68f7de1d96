// The stages that both `npm test` and `npm run check` run. A stage with a `paths` parameter checks everything by
// default.
import { binCommand, check } from './stage-runner.mjs';

export const sharedStages = {
  build: () => check('build', process.execPath, ['build/building/build.mjs']),
  format: (paths = ['.']) =>
    check('formatting (prettier)', binCommand('prettier'), [
      '--check',
      '--cache',
      '--ignore-unknown',
      '--log-level=warn',
      ...paths,
    ]),
  // Check types with TypeScript 7, which is ten times faster. TypeScript 6 is installed only for tools that use its
  // API.
  types: () => check('types (tsc)', process.execPath, ['node_modules/@typescript/native/bin/tsc', '-p', '.']),
  // svelte-check translates the Svelte files into .svelte-check/, where TypeScript 7 reads them.
  'renderer-types': () =>
    check('renderer types (svelte-check)', binCommand('svelte-check'), [
      '--tsgo',
      '--tsconfig',
      'renderer/tsconfig.json',
      '--fail-on-warnings',
    ]),
  lint: async (paths = []) => {
    await check('lint (oxlint)', binCommand('oxlint'), ['--no-error-on-unmatched-pattern', ...paths]);
    await check('lint (Svelte files)', process.execPath, ['build/testing/lint-svelte.mjs']);
  },
};
