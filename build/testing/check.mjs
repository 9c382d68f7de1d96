// `npm run check [-- --since REV]`: the quick check before a commit. It type-checks the whole tree, but limits oxlint
// to the files changed since REV, and runs only the tests related to those files. REV defaults to the commit at which
// the branch diverged from the remote, or to HEAD if there is no remote branch.
import { parseArgs } from 'node:util';
import { root } from '../root.mjs';
import { installDependenciesIfNeeded } from '../starting/install.mjs';
import { listChangedFiles, selectTestsForChangedFiles } from './changed-files.mjs';
import { commonCheckStages } from './shared-stages.mjs';
import { runPlaywright, runStages, runVitest } from './stage-runner.mjs';

/**
 * If the changed paths total more characters than this, oxlint checks the whole tree instead. Windows
 * limits a command line to 8,191 characters.
 */
const pathListLengthMax = 7000;

const { values } = parseArgs({ options: { since: { type: 'string' } } });
installDependenciesIfNeeded(root);
const changed = listChangedFiles(root, values.since);
const tests = selectTestsForChangedFiles(root, changed);
console.log(`Changed files: ${changed.length}. Test files to run: ${tests.length}.`);

const paths = changed.join(' ').length > pathListLengthMax ? undefined : changed;
const specs = tests.filter((file) => file.endsWith('.spec.ts'));
const processTests = tests.filter((file) => /^tests\/(smoke|processes|timing|package)\/.*\.test\.ts$/.test(file));
const unitTests = tests.filter((file) => !specs.includes(file) && !processTests.includes(file));

const stages = {
  ...commonCheckStages,
  lint: () => commonCheckStages.lint(paths),
  unit: () => runVitest('unit tests', 'unit', unitTests),
  processes: () => runVitest('real processes', 'processes', processTests),
  pages: () => runPlaywright('the app in a browser', 'pages', specs),
};
const ifAny = (files, ...names) => (files.length > 0 ? names : []);
const checks = [
  ['types', 'renderer-types'],
  [...ifAny(changed, 'format', 'lint'), ...ifAny([...processTests, ...specs], 'build')],
];
const testLane = [...ifAny(unitTests, 'unit'), ...ifAny(processTests, 'processes'), ...ifAny(specs, 'pages')];
await runStages(stages, [checks, [testLane]]);
