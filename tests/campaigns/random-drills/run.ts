// Runs random drills beside an independent witness, and compares each verdict with the witness and with the steps.
// The headline and the caption are compared with the journal throughout each run.
//
//   --seeds 1..100   the seeds to run (by default, 100 new ones)
//   --jobs 4         the number of drills that run at once
//   --out DIR        keeps each run in DIR. A seed that DIR already has is compared again instead of being run, so an
//                    interrupted campaign continues where it stopped.
//   --print          prints the drill files instead of running them

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { errorMessage } from '../../../main/core/error-message.ts';
import { chooseNewSeeds, requirePositiveNumber, requireSeedRange } from '../../support/campaign-options.ts';
import { checkHeadlines } from './check-headlines.ts';
import { compareWithWitness, tolerancesMs, type Comparison, type ComparisonName } from './compare.ts';
import { generateRandomDrill, serviceCommand, type RandomDrill } from './generate-drill.ts';
import type { WitnessedRun } from './witnessed-run.ts';
import type { WorkerResult } from './worker.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    jobs: { type: 'string', default: '4' },
    out: { type: 'string' },
    print: { type: 'boolean', default: false },
  },
});
const { first, last } = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(100));
const jobs = Math.ceil(requirePositiveNumber('--jobs', values.jobs));
const waiting = Array.from({ length: last - first + 1 }, (_, index) =>
  generateRandomDrill(first + index, { service: serviceCommand }),
);
const comparisons: Comparison[] = [];

/** Each job has its own process. Drills that shared an event loop would delay each other's producers. */
function startWorker(): { run(drill: RandomDrill): Promise<WitnessedRun>; stop(): void } {
  const worker = fork(fileURLToPath(new URL('worker.ts', import.meta.url)));
  const exited = once(worker, 'exit').then((): [WorkerResult] => [{ error: 'the worker exited' }]);
  return {
    async run(drill) {
      if (worker.connected) worker.send(drill);
      const [result] = (await Promise.race([once(worker, 'message'), exited])) as [WorkerResult];
      if ('error' in result) throw new Error(result.error);
      return result;
    },
    stop: () => void worker.kill(),
  };
}

async function runOrLoad(drill: RandomDrill, worker: ReturnType<typeof startWorker>): Promise<WitnessedRun> {
  const file = values.out === undefined ? null : join(values.out, `${drill.seed}.json`);
  if (file !== null && existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')) as WitnessedRun;
  const witnessed = await worker.run(drill);
  if (file !== null) {
    writeFileSync(`${file}.partial`, JSON.stringify(witnessed));
    renameSync(`${file}.partial`, file);
  }
  return witnessed;
}

async function work(): Promise<void> {
  const worker = startWorker();
  for (let drill = waiting.shift(); drill !== undefined; drill = waiting.shift()) {
    let [comparison, figures]: [Comparison, string] = [{ disagreements: [], differencesMs: {} }, ''];
    try {
      const witnessed = await runOrLoad(drill, worker);
      const { measures = {} } = witnessed.run.verdict ?? {};
      comparison = compareWithWitness(witnessed);
      const { problems } = checkHeadlines(witnessed.run);
      comparison = { ...comparison, disagreements: [...comparison.disagreements, ...problems.slice(0, 3)] };
      figures = [
        'offlineMs',
        'writesUnavailableMs.checkout',
        'readsUnavailableMs',
        'resultsUnavailableMs',
        'lost',
        'duplicated',
        'violations',
      ]
        .flatMap((name) => (name in measures ? [`${name} ${measures[name] ?? 'unknown'}`] : []))
        .join(', ');
    } catch (error) {
      comparison = { ...comparison, disagreements: [`could not run: ${errorMessage(error)}`] };
    }
    comparisons.push(comparison);
    const outcome = comparison.disagreements.length === 0 ? 'agrees' : 'DISAGREES';
    console.log(`seed ${drill.seed}: ${outcome} (${figures}; load ${loadavg()[0]?.toFixed(1)})`);
    for (const disagreement of comparison.disagreements) console.log(`    ${disagreement}`);
  }
  worker.stop();
}

if (values.print) console.log(waiting.map(({ source }) => source).join('---\n'));
else {
  if (values.out !== undefined) mkdirSync(values.out, { recursive: true });
  await Promise.all(Array.from({ length: jobs }, work));
  const agreed = comparisons.filter(({ disagreements }) => disagreements.length === 0).length;
  console.log(`\n${agreed} of ${comparisons.length} seeds agree with the witness and the steps.`);
  for (const name of Object.keys(tolerancesMs) as ComparisonName[]) {
    const found = comparisons.flatMap(({ differencesMs }) => differencesMs[name] ?? []).sort((a, b) => a - b);
    const [median = '–', most = '–'] = [found[Math.floor(found.length / 2)], found.at(-1)];
    console.log(
      `${name}: ${found.length} runs, median ${median} ms, largest ${most} ms, tolerance ${tolerancesMs[name]} ms`,
    );
  }
  process.exitCode = agreed === comparisons.length ? 0 : 1;
}
