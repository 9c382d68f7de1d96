// Runs the test suite in one of three ways; tiers.mjs divides the files.
// - `npm test` runs the quick tier, which needs only Node.js and npm.
// - `npm run test:all` passes `--all`, which runs everything. `npm test -- STAGE…` runs the whole of the named stages.
// - `.ci/run` passes `--remainder`, which runs what `npm test` left out and adds the counts of both runs.
import { root } from '../root.mjs';
import { installDependenciesIfNeeded } from '../starting/install.mjs';
import { prepareBrowser } from './browser.mjs';
import { commonCheckStages } from './shared-stages.mjs';
import { resolveDependencyScript, run, runCheckCommand, runPlaywright, runStages, runVitest } from './stage-runner.mjs';
import { selectFiles } from './tiers.mjs';

const tierFlags = { '--all': 'all', '--extended': 'all', '--remainder': 'remainder' };
const commandArguments = process.argv.slice(2);
const requested = commandArguments.filter((argument) => !Object.hasOwn(tierFlags, argument));
const tierFlag = commandArguments.find((argument) => Object.hasOwn(tierFlags, argument));
const tier = tierFlags[tierFlag] ?? (requested.length === 0 ? 'quick' : 'all');
/**
 * The Playwright arguments for the two groups of UI tests. `npm test -- page` runs the `fixtureSpecs` listed in
 * playwright.config.ts, which start no brokers and can run in parallel. `npm test -- browser` runs the rest, including
 * the Electron specs.
 */
const pageProjects = { page: ['--project=page'], browser: ['--project=browser*', '--project=electron*'] };
const isRequested = (name) =>
  requested.length === 0 ||
  requested.includes(name) ||
  (name === 'witnessed' && requested.includes('processes')) ||
  (name === 'pages' && requested.some((each) => each in pageProjects));
/** Use every core. By default Vitest leaves one core idle. */
const allCores = '--maxWorkers=100%';
/** A simulation takes seconds, but the longest ones take much longer than a unit test on a busy machine. */
const simulationTimeout = '--testTimeout=120000';

/** These process tests compare durations with a witness, which the load of the browser tests would distort. */
const witnessedFiles = ['tests/processes/random-drills.test.ts', 'tests/processes/results-campaign.test.ts'];

function runTierOfStage(title, stage, extraArgs, options = {}) {
  const { args, env } = selectFiles(tier, stage);
  const excluded = [env.HIGHWATER_EXCLUDED_TESTS, ...witnessedFiles].filter(Boolean).join(',');
  return runVitest(title, stage, [...args, ...extraArgs], { ...options, env: { HIGHWATER_EXCLUDED_TESTS: excluded } });
}

const stages = {
  ...commonCheckStages,
  imports: () =>
    runCheckCommand('import rules (dependency-cruiser)', [
      resolveDependencyScript('dependency-cruiser'),
      '--config',
      'build/testing/dependency-rules.cjs',
      'main',
      'app',
      'renderer',
    ]),
  unused: () => runCheckCommand('dead code (knip)', [resolveDependencyScript('knip')]),
  unit: () => runTierOfStage('unit and data-driven tests', 'unit', [allCores]),
  renderer: () => runVitest('renderer tests', 'renderer', ['--project=renderer', allCores], { isBackground: true }),
  package: () => runVitest('the installed npm package', 'package', ['--project=package'], { isBackground: true }),
  // Run three test files at once, each with its own cluster, because tests with real broker processes mostly wait.
  processes: () =>
    runTierOfStage('real processes', 'processes', ['--fileParallelism', '--maxWorkers=3'], {
      isBackground: selectedStages.includes('pages'),
    }),
  witnessed: () =>
    runVitest('real processes beside a witness', 'witnessed', [
      ...witnessedFiles,
      '--project=processes',
      '--fileParallelism',
      '--maxWorkers=2',
    ]),
  simulation: () => runTierOfStage('simulated clusters', 'simulation', [allCores, simulationTimeout]),
  // Run all Playwright projects with one command, because loading the specs' imports takes as long as several tests.
  pages: () => {
    const isWhole = requested.includes('pages');
    const projects = Object.entries(pageProjects).flatMap(([name, args]) => (isWhole || isRequested(name) ? args : []));
    // Windows cannot freeze a process with a signal, or send one that the process can handle.
    const filter = process.platform === 'win32' ? ['--grep-invert=@signals'] : [];
    return runPlaywright('the app in a browser', 'pages', [...projects, ...filter, '--workers=2']);
  },
};

/** The stages that have no tests in a tier. The remainder uses the build of the quick tier. */
const omittedStages = {
  quick: ['package', 'pages', 'witnessed'],
  remainder: [...Object.keys(commonCheckStages), 'renderer', 'imports', 'unused'],
  all: [],
};
const selectedStages = Object.keys(stages).filter((name) => isRequested(name) && !omittedStages[tier].includes(name));

/** Returns the lines of the summary that list what this run left out. */
function describeOmissions() {
  if (tier === 'quick') {
    return [
      'Not run: the browser tests, the installed package, the fuzzer and other slow unit tests, most simulation seeds,',
      'and most tests with real broker processes. `npm run test:all` runs everything.',
    ];
  }
  const needsRoot = selectedStages.includes('processes') && process.getuid?.() !== 0;
  return needsRoot ? ['Not run: the test that acts as another user of this machine. It runs only as root.'] : [];
}

const stageNames = [...Object.keys(stages), ...Object.keys(pageProjects)];
const unknown = requested.filter((name) => !stageNames.includes(name));
if (unknown.length > 0) {
  console.error(`Unknown stage: ${unknown.join(', ')}. The stages are: ${stageNames.join(', ')}.`);
  process.exit(2);
}
installDependenciesIfNeeded(root);
if (selectedStages.includes('pages')) {
  const { chromium } = await import('@playwright/test');
  const playwright = resolveDependencyScript('@playwright/test', 'playwright');
  const install = () => run("downloading Playwright's Chromium", [playwright, 'install', '--no-shell', 'chromium']);
  const problem = await prepareBrowser(chromium, install);
  if (problem !== null) {
    console.error(`\n${problem}\n\n0 passed, 1 failed`);
    process.exit(1);
  }
}
await runStages(stages, selectedStages, { tier, notes: describeOmissions() });
