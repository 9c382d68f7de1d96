// Runs the test suite in one of three ways. A test's path decides its stage: see vitest.config.ts and playwright.config.ts.
// - `npm test` runs the quick tier, which needs only Node.js and npm.
// - `npm run test:all` passes `--all`, which runs everything. `npm test -- STAGE…` runs the named stages.
// - `.ci/run` passes `--remainder`, which runs what `npm test` left out and adds the counts of both runs.
import { root } from '../root.mjs';
import { installDependenciesIfNeeded } from '../starting/install.mjs';
import { prepareBrowser } from './browser.mjs';
import { commonCheckStages } from './shared-stages.mjs';
import { selectPlan } from './stage-plan.mjs';
import { resolveDependencyScript, run, runCheckCommand, runPlaywright, runStages, runVitest } from './stage-runner.mjs';

const runProject = (title, name, options) => runVitest(title, name, [`--project=${name}`], options);

const inBackground = { isBackground: true };

const stages = {
  ...commonCheckStages,
  format: () => commonCheckStages.format(inBackground),
  imports: () =>
    runCheckCommand(
      'import rules (dependency-cruiser)',
      [
        resolveDependencyScript('dependency-cruiser'),
        '--config',
        'build/testing/dependency-rules.cjs',
        'main',
        'app',
        'renderer',
        'tests/simulation',
      ],
      inBackground,
    ),
  unused: () => runCheckCommand('dead code (knip)', [resolveDependencyScript('knip')], inBackground),
  unit: () => runProject('unit and data-driven tests', 'unit'),
  renderer: () => runProject('renderer tests', 'renderer'),
  components: () => runProject('component tests', 'components'),
  smoke: () => runProject('the main journeys on real processes', 'smoke'),
  slow: () => runProject('slow unit tests', 'slow'),
  simulation: () => runProject('simulated clusters', 'simulation'),
  package: () => runProject('the installed npm package', 'package', { usesNetwork: true }),
  processes: () => runProject('real processes', 'processes'),
  timing: () => runProject('real processes, timed', 'timing'),
  page: () => runPlaywright('the page on a mock engine', 'page', ['--project=page']),
  browser: () => runPlaywright('the app in a browser', 'browser', ['--project=browser']),
  desktop: () => runPlaywright('the desktop app', 'desktop', ['--project=electron*']),
  'browser-timing': () => runPlaywright('the app in a browser, timed', 'browser-timing', ['--project=timing']),
};

const { tier, plan, unknownNames, needsBrowser } = selectPlan(process.argv.slice(2));

/** Returns the lines of the summary that list what this run left out. */
function describeOmissions() {
  if (tier === 'quick') {
    return [
      'Not run: formatting, import rules, dead code, the browser tests, the installed package, slow unit tests, most',
      'simulations, and most tests with real broker processes. `npm run test:all` runs everything.',
    ];
  }
  const needsRoot = plan.flat(2).includes('processes') && process.getuid?.() !== 0;
  return needsRoot ? ['Not run: the test that acts as another user of this machine. It runs only as root.'] : [];
}

if (unknownNames.length > 0) {
  console.error(`Unknown stage: ${unknownNames.join(', ')}. The stages are: ${Object.keys(stages).join(', ')}.`);
  process.exit(2);
}
installDependenciesIfNeeded(root);
if (needsBrowser) {
  const { chromium } = await import('@playwright/test');
  const playwright = resolveDependencyScript('@playwright/test', 'playwright');
  const install = () =>
    run("downloading Playwright's Chromium", [playwright, 'install', '--no-shell', 'chromium'], { usesNetwork: true });
  const problem = await prepareBrowser(chromium, install);
  if (problem !== null) {
    console.error(`\n${problem}\n\n0 passed, 1 failed`);
    process.exit(1);
  }
}
await runStages(stages, plan, { isContinuation: tier === 'remainder', notes: describeOmissions() });
