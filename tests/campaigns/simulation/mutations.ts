// `npm run campaign -- mutations [--seeds 1..60] [--only NAME] [--write-docs]` measures how well the simulation detects
// bugs. It injects each deliberate bug into a bundle of the engine, never into the source tree, and runs seeds until
// one fails. By default it uses the seeds of `npm test`. With `--statements`, the bugs are in the account of a failure,
// and the seeds are chosen from those of the `statements` campaign.
//
// detecting-seeds.json has the seed that last detected each bug, which runs first. `--write-docs` updates it.

import { build, type Plugin } from 'esbuild';
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { writeFiguresToReport } from '../../support/reports.ts';
import { mutations, type SourceMutation } from '../../simulation/mutation-list.ts';
import { statementMutations, statementMutationSeeds } from '../../simulation/statements/mutation-list.ts';
import { testedSeeds } from '../../simulation/tested-seeds.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    statements: { type: 'boolean', default: false },
    only: { type: 'string' },
    'write-docs': { type: 'boolean' },
  },
});

const subject = values.statements
  ? { entry: 'tests/campaigns/simulation/statements.ts', mutations: statementMutations, seeds: statementMutationSeeds }
  : { entry: 'tests/campaigns/simulation/simulate.ts', mutations, seeds: testedSeeds };
const chosenSeeds = values.seeds ?? subject.seeds.join(',');
const cache = resolve('node_modules/.cache/mutations');
const detectingSeedsFile = new URL('detecting-seeds.json', import.meta.url);
const detectingSeeds = JSON.parse(readFileSync(detectingSeedsFile, 'utf8')) as Record<string, number>;

function orderSeeds({ name }: SourceMutation): string {
  const rank = (seed: string): number => (Number(seed) === detectingSeeds[name] ? 0 : 1);
  return chosenSeeds
    .split(',')
    .sort((one, other) => rank(one) - rank(other))
    .join(',');
}

function mutationPlugin({ file, from, to }: SourceMutation): Plugin {
  const path = resolve(file);
  const source = readFileSync(path, 'utf8');
  if (source.split(from).length !== 2) throw new Error(`${file} does not hold exactly once: ${from}`);
  const contents = source.replace(from, () => to);
  return {
    name: 'mutation',
    setup(host) {
      host.onLoad({ filter: /\.ts$/ }, (args) =>
        args.path === path ? { contents, loader: 'ts', resolveDir: dirname(path) } : null,
      );
    },
  };
}

async function bundle(mutation: SourceMutation): Promise<string> {
  const outfile = join(cache, `${mutation.name}-${process.pid}.mjs`);
  await build({
    entryPoints: [resolve(subject.entry)],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    packages: 'external',
    logLevel: 'error',
    plugins: [mutationPlugin(mutation)],
  });
  return outfile;
}

/** Runs the bundled simulator until its first failing seed and returns its output. */
function runCampaign(file: string, seeds: string): Promise<string> {
  return new Promise((done) => {
    const child = spawn(process.execPath, [file, '--seeds', seeds, '--stop-at-first'], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let text = '';
    child.stdout.on('data', (chunk: Buffer) => (text += chunk.toString()));
    child.on('close', () => done(text));
  });
}

async function testMutation(mutation: SourceMutation): Promise<boolean> {
  const file = await bundle(mutation);
  const text = await runCampaign(file, orderSeeds(mutation));
  rmSync(file, { force: true });
  const found = /^seed (\d+) FAILED: (.*)$/m.exec(text);
  const resultText = found === null ? `NOT FOUND in seeds ${chosenSeeds}` : `found by seed ${found[1]} (${found[2]})`;
  console.log(`${mutation.name}: ${mutation.bug}\n  ${resultText}`);
  if (found !== null) detectingSeeds[mutation.name] = Number(found[1]);
  return found !== null;
}

mkdirSync(cache, { recursive: true });
const chosen = subject.mutations.filter((mutation) => values.only === undefined || mutation.name.includes(values.only));
const missed: string[] = [];
for (const mutation of chosen) if (!(await testMutation(mutation))) missed.push(`- Not found: ${mutation.bug}.`);
const summary = `With seeds that were chosen for these bugs, the simulation found ${chosen.length - missed.length} of ${chosen.length}.`;
console.log(summary);
if (values['write-docs'] === true && !values.statements) {
  const command = `npm run campaign -- mutations --seeds ${chosenSeeds}`;
  writeFileSync(detectingSeedsFile, `${JSON.stringify(detectingSeeds, null, 2)}\n`);
  writeFiguresToReport(command, [`**${summary}**`, ...missed].join('\n'), 'mutations');
}
process.exit(missed.length === 0 ? 0 : 1);
