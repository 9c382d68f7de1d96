// `npm run campaign -- fuzz [--seeds A..B] [--target NAME] [--minutes N]` runs the fuzz targets on a range of seeds.
// Without `--seeds` it runs 200 new seeds, or as many as fit in `--minutes` if that is given. `--target` selects the
// targets whose name starts with NAME. Each failure is printed with the target and seed that reproduce it, and makes
// the exit code 1.

import { parseArgs } from 'node:util';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { chooseNewSeeds, requirePositiveNumber, requireSeedRange } from '../../support/campaign-options.ts';
import { fuzzTargets } from '../../in-process/fuzz/targets.ts';

const progressIntervalMs = 10_000;
const findingsShownMax = 20;

const { values } = parseArgs({
  options: { seeds: { type: 'string' }, target: { type: 'string' }, minutes: { type: 'string' } },
});
const range = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(200));
const chosen = fuzzTargets.filter(({ name }) => name.startsWith(values.target ?? ''));
if (chosen.length === 0) {
  console.error('usage: npm run campaign -- fuzz [--seeds A..B] [--target NAME] [--minutes N]');
  console.error(`targets: ${fuzzTargets.map(({ name }) => name).join(', ')}`);
  process.exit(2);
}

const minutes = requirePositiveNumber('--minutes', values.minutes ?? 'Infinity');
// With --minutes but no --seeds, keep going until the time is up.
const last = values.seeds === undefined && Number.isFinite(minutes) ? Infinity : range.last;
const startedMs = performance.now();
const deadlineMs = startedMs + minutes * 60_000;
const counts = new Map<string, number>();
const findings: string[] = [];
let nextProgressMs = startedMs + progressIntervalMs;

function total(): number {
  return [...counts.values()].reduce((sum, count) => sum + count, 0);
}

for (let seed = range.first; seed <= last && performance.now() < deadlineMs; seed++) {
  for (const target of chosen) {
    try {
      const cases = await target.run(seededRandom(seed, target.name));
      counts.set(target.name, (counts.get(target.name) ?? 0) + cases);
    } catch (error) {
      const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
      findings.push(`${target.name} seed ${seed}`);
      if (findings.length <= findingsShownMax) console.log(`FINDING ${target.name} seed ${seed}: ${text}\n`);
    }
    if (performance.now() > nextProgressMs) {
      nextProgressMs = performance.now() + progressIntervalMs;
      const seconds = Math.round((performance.now() - startedMs) / 1000);
      console.log(`seed ${seed}, ${total()} cases in ${seconds} s, ${findings.length} findings`);
    }
  }
}

for (const [name, count] of counts) console.log(`${name}: ${count} cases`);
console.log(`${total()} cases, ${findings.length} findings${findings.length > 0 ? `: ${findings.join(', ')}` : ''}`);
// Exit explicitly: a leftover kafkajs client would keep retrying and keep the process alive.
process.exit(findings.length === 0 ? 0 : 1);
