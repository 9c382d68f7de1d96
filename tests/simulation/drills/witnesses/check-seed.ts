// Runs the generated drill of a seed, and passes each of its statements to a judge.

import { checkCaptions } from './captions/check-captions.ts';
import { checkCounts } from './check-counts.ts';
import { checkLanes } from './check-lanes.ts';
import { checkBlamedSettings, checkOutageLabels } from './check-waits.ts';
import { generateSimulatedDrill } from '../generate-drill.ts';
import { runWitnessedDrill, type Judge } from '../witnessed-drill.ts';

export async function checkSeed(seed: number, judge: Judge): Promise<void> {
  const drill = await runWitnessedDrill(generateSimulatedDrill(seed), seed);
  judge('finished', drill.verdict.failure === null, drill.verdict.summary);
  for (const check of [checkCounts, checkOutageLabels, checkBlamedSettings, checkCaptions]) check(drill, judge);
  checkLanes(drill.run, drill.writes, judge);
}
