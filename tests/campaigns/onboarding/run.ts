// `npm run campaign -- onboarding` measures how long a new user takes from `npm start` until they have killed a leader
// and read the result. The script follows the UI's guidance: it runs the first drill, and then kills a broker manually.
// It fails if that takes too long.
//
// Each step is printed with its time, and --write-docs saves the main times in docs/reports/benchmarks.md. Requires
// Chromium.

import { spawn } from 'node:child_process';
import { chromium, type Page } from '@playwright/test';
import { chromiumLaunchOptions } from '../../support/chromium.ts';
import { eventually } from '../../support/cluster.ts';
import { writeFiguresToReport } from '../../support/reports.ts';

const understoodMsMax = 120_000;
const drillMsMax = 60_000;
/**
 * The estimated time that a user needs to read one sentence or answer one question. It is added to the measured time.
 */
const readingMs = 2_500;

const startedMs = performance.now();
const steps: { readonly description: string; readonly atMs: number; readonly readingMs: number }[] = [];
let totalReadingMs = 0;

function recordStep(description: string, sentences = 0): void {
  totalReadingMs += sentences * readingMs;
  const atMs = performance.now() - startedMs;
  steps.push({ description, atMs, readingMs: totalReadingMs });
  console.log(`${description}: ${seconds(atMs)} (${seconds(atMs + totalReadingMs)} with reading)`);
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

const app = spawn('npm', ['start', '--', '--no-open', '--ephemeral', '--cluster-port', '0'], {
  stdio: ['ignore', 'pipe', 'inherit'],
  detached: true,
});
let output = '';
app.stdout.on('data', (part: Buffer) => (output += part.toString()));
const browser = await chromium.launch(chromiumLaunchOptions());
try {
  await eventually('the address is printed', () => /Highwater is at http\S+/.test(output), 60_000);
  recordStep('`npm start` has built and prints the address');
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 800 } })).newPage();
  await page.goto(/Highwater is at (http\S+)/.exec(output)?.[1] ?? '');
  await page.getByRole('banner').getByText('Ready', { exact: true }).waitFor();
  recordStep('the page shows three brokers, ready', 1);
  await runFirstDrill(page);
  const drillMs = steps.at(-1)?.atMs ?? 0;
  await runManualSteps(page);
  const last = steps.at(-1);
  if (last === undefined || last.atMs + last.readingMs > understoodMsMax) throw new Error('it took too long');
  const ready = steps[1]?.atMs ?? 0;
  if (drillMs - ready > drillMsMax) throw new Error('the first drill does not end within a minute of the first page');
  if (process.argv.includes('--write-docs')) {
    const summary =
      `From \`npm start\`, three brokers were ready after ${seconds(ready)}, the first drill had its verdict after ${seconds(drillMs)}, ` +
      `and a manual kill was explained after ${seconds(last.atMs)} (${seconds(last.atMs + last.readingMs)} with reading).`;
    writeFiguresToReport('benchmarks', 'npm run campaign -- onboarding', summary, 'onboarding');
  }
} finally {
  await browser.close();
  const ended = new Promise((resolve) => app.on('exit', resolve));
  // Signal the whole process group, which contains npm, the start script and the app.
  if (app.pid !== undefined) process.kill(-app.pid, 'SIGTERM');
  await ended;
}

async function runFirstDrill(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Start the first drill' }).click();
  await page.getByRole('heading', { name: 'A leader dies' }).first().waitFor();
  recordStep('“Start the first drill” is pressed; the story is there', 2);
  await page.getByRole('button', { name: 'Stop and heal' }).waitFor();
  recordStep('the drill runs');
  await page
    .getByText(/was killed/i)
    .first()
    .waitFor();
  recordStep('the leader is killed, and the page says so', 1);
  await page.getByTestId('verdict').waitFor({ timeout: 90_000 });
  recordStep('the verdict: nothing lost, how long nobody could write, why', 3);
}

async function runManualSteps(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Cluster', exact: true }).click();
  await page.getByRole('button', { name: 'Actions for broker 1', exact: true }).click();
  await page.getByRole('menuitem', { name: /^Kill / }).click();
  recordStep('by hand: broker 1 is killed from its menu', 1);
  await page.getByRole('region', { name: 'Stage' }).getByText('Killed', { exact: true }).waitFor();
  await page.getByRole('region', { name: 'Headline' }).filter({ hasText: 'Broker 1 was killed' }).first().waitFor();
  recordStep('the headline explains the effect', 1);
}
