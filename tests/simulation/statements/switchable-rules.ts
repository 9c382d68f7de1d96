// Bundles the simulated engine with a switch around the rule of each hard seed. The source tree is not changed.

import { build, type Plugin } from 'esbuild';
import { readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { hardSeeds, type HardSeed } from './hard-seeds.ts';
import type { runScenario } from './run-scenario.ts';
import { generateScenario } from './scenario.ts';

type Bundle = { readonly runScenario: typeof runScenario; readonly ruleSwitch: { disabled: string | null } };

function addSwitches(path: string, seeds: readonly HardSeed[]): string {
  let source = readFileSync(path, 'utf8');
  for (const { situation, file, rule, withoutRule } of seeds) {
    const parts = source.split(rule);
    if (parts.length !== 2) throw new Error(`${file} must contain \`${rule}\` exactly once. Update hard-seeds.ts.`);
    source = parts.join(`(ruleSwitch.disabled === ${JSON.stringify(situation)} ? ${withoutRule} : ${rule})`);
  }
  return source;
}

const switchPlugin: Plugin = {
  name: 'switchable-rules',
  setup(host) {
    host.onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const seeds = hardSeeds.filter(({ file }) => resolve(file) === path);
      return seeds.length === 0 ? null : { contents: addSwitches(path, seeds), loader: 'ts' };
    });
  },
};

async function loadBundle(): Promise<Bundle> {
  const outfile = resolve(`node_modules/.cache/mutations/hard-seeds-${process.pid}.mjs`);
  await build({
    entryPoints: [resolve('tests/simulation/statements/run-scenario.ts')],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    packages: 'external',
    banner: { js: 'export const ruleSwitch = { disabled: null };' },
    plugins: [switchPlugin],
  });
  return (await import(pathToFileURL(outfile).href).finally(() => rmSync(outfile))) as Bundle;
}

let loading: Promise<Bundle> | undefined;

/** Runs a hard seed, and returns the false statements in its results. Calls share one switch, so they must not overlap. */
export async function findFalseStatements(seed: HardSeed, rule: 'enabled' | 'disabled'): Promise<readonly string[]> {
  const bundle = await (loading ??= loadBundle());
  bundle.ruleSwitch.disabled = rule === 'disabled' ? seed.situation : null;
  return (await bundle.runScenario(seed.timingSeed, generateScenario(seed.scenarioSeed))).problems;
}
