// `npm run campaign -- opponent [--seeds 1..40] [--sequences 50] [--keep DIR] [--attack-only]` runs random sequences of
// failures on generated designs. It fails if one causes a kind of harm that _Find what breaks it_ does not report with as
// few failures. With an even seed, the search starts from the running cluster's topic if its clients allow that.
// `--keep` saves the attacks, and reuses saved ones, so that a changed search meets the same opponent.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { chooseNewSeeds, requireSeedRange } from '../../support/campaign-options.ts';
import { attack, type Attack } from '../../simulation/drills/searches/opponent/attack.ts';
import { generateDesign, type Design } from '../../simulation/drills/searches/opponent/designs.ts';
import { judgeSearch } from '../../simulation/drills/searches/opponent/judge-search.ts';
import {
  canStartFromTopic,
  startFromFile,
  startFromTopic,
} from '../../simulation/drills/searches/opponent/search-start.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    sequences: { type: 'string', default: '50' },
    keep: { type: 'string' },
    'attack-only': { type: 'boolean', default: false },
  },
});

process.on('unhandledRejection', (error) => {
  if (!(error instanceof NodeStoppedError)) throw error;
});

async function listAttacks(design: Design): Promise<Attack[]> {
  const path = values.keep && join(values.keep, `${design.file.name}.json`);
  const attacks = path && existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Attack[]) : [];
  while (attacks.length < Number(values.sequences)) attacks.push(await attack(design, attacks.length + 1));
  if (path) writeFileSync(path, JSON.stringify(attacks));
  return attacks;
}

if (values.keep) mkdirSync(values.keep, { recursive: true });
const { first, last } = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(40));
for (let seed = first; seed <= last; seed++) {
  const design = generateDesign(seed);
  const attacks = await listAttacks(design);
  const harmful = attacks.filter(({ harms }) => harms.length > 0).length;
  const unjudged = attacks.filter(({ problem }) => problem !== null).length;
  console.log(`Design ${seed}: ${harmful} of ${attacks.length} sequences did harm, and ${unjudged} had no result.`);
  if (values['attack-only']) continue;
  const isTopic = seed % 2 === 0 && canStartFromTopic(design.file);
  const start = isTopic ? await startFromTopic(design.file) : startFromFile(design.file);
  const { misses, report } = await judgeSearch(start, attacks);
  console.log(`  The search started from the ${isTopic ? 'topic' : 'file'}.`);
  if (misses.length > 0) console.log(`  Its verdict: ${report.verdict.sentence}`);
  for (const { attack: missed, harm } of misses)
    console.log(`  MISSED: “${harm}” with ${missed.failures} failures, in the attack with seed ${missed.seed}`);
  if (misses[0] && !values.keep) console.log(misses[0].attack.source);
  if (misses.length > 0 || unjudged === attacks.length) process.exitCode = 1;
}
