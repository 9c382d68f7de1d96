// The command line of the simulator, `npm run campaign -- simulate OPTIONS`:
// - `--seeds 1..200` or `--seeds 8,11,42..45` runs these seeds and prints their violations.
// - `--seeds found` runs the seeds that once failed.
// - `--controllers` runs the seeds with three dedicated controllers.
// - `--stop-at-first` stops after the first failing seed.
// - `--seed 7 --trace` prints the journal of one seed.
// - `--seed 7 --shrink` removes faults from the seed's plan for as long as it still fails.

import { planFaultsWithControllers } from '../../simulation/dedicated-controllers.ts';
import { parseArgs } from 'node:util';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { chooseNewSeeds, requireInteger, requireSeedRange } from '../../support/campaign-options.ts';
import { describeFault, planFaults, type FaultPlan } from '../../simulation/fault-plan.ts';
import { regressionSeeds } from '../../simulation/found-seeds.ts';
import { runSimulation, type SimulationOutcome } from '../../simulation/run-seed.ts';
import { shrinkFaultPlan } from '../../simulation/shrink.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    seed: { type: 'string' },
    trace: { type: 'boolean', default: false },
    controllers: { type: 'boolean', default: false },
    shrink: { type: 'boolean', default: false },
    'stop-at-first': { type: 'boolean', default: false },
  },
});

const strayErrors: string[] = [];
process.on('unhandledRejection', (error) => {
  // NodeStoppedError is expected. It is thrown when a simulated node's code tries to continue after the node has
  // stopped.
  if (error instanceof NodeStoppedError) return;
  strayErrors.push(error instanceof Error ? (error.stack ?? error.message) : String(error));
});

function withStrayErrors(outcome: SimulationOutcome): SimulationOutcome {
  const stray = strayErrors.splice(0).map((message) => ({ rule: 'unhandled-rejection', message }));
  return stray.length === 0 ? outcome : { ...outcome, violations: [...outcome.violations, ...stray] };
}

const planOf = values.controllers ? planFaultsWithControllers : planFaults;

const run = async (seed: number, plan = planOf(seed), isTraced = false): Promise<SimulationOutcome> =>
  withStrayErrors(await runSimulation({ seed, isTraced, plan }));

function printPlan(plan: FaultPlan): void {
  plan.episodes.forEach((episode, index) => {
    console.log(`  episode ${index + 1}`);
    for (const fault of episode) console.log(`    ${describeFault(fault)}`);
  });
  for (const fault of plan.exercises) console.log(`  exercise: ${describeFault(fault)}`);
}

async function runOne(seed: number): Promise<number> {
  const full = planOf(seed);
  let plan = full;
  if (values.shrink) {
    const first = await run(seed);
    const rules = new Set(first.violations.map((violation) => violation.rule));
    if (rules.size > 0) plan = await shrinkFaultPlan(full, async (each) => violatesAny(await run(seed, each), rules));
  }
  const outcome = await run(seed, plan, values.trace);
  for (const line of outcome.journal.lines) console.log(line);
  console.log(`seed ${seed}: ${plan.brokerCount} brokers`);
  printPlan(plan);
  console.log(JSON.stringify(outcome.counts));
  console.log(`journal ${outcome.journal.hash}, ${outcome.journal.lineCount} lines; ${outcome.eventCount} events`);
  for (const { rule, message } of outcome.violations) console.log(`VIOLATION ${rule}: ${message}`);
  return outcome.violations.length;
}

function violatesAny(outcome: SimulationOutcome, rules: ReadonlySet<string>): boolean {
  return outcome.violations.some((violation) => rules.has(violation.rule));
}

function* seedsIn(text: string): Generator<number> {
  if (text === 'found') return yield* regressionSeeds.map(({ seed }) => seed);
  const ranges = text.split(',').map((part) => requireSeedRange('--seeds', part));
  for (const { first, last } of ranges) {
    for (let seed = first; seed <= last; seed++) yield seed;
  }
}

async function runMany(seeds: Iterable<number>): Promise<number> {
  const startMs = performance.now();
  const totals = {
    seeds: 0,
    acknowledged: 0,
    read: 0,
    commits: 0,
    faults: 0,
    events: 0,
    virtualMs: 0,
    batches: 0,
    transactions: 0,
    noDiskLeft: 0,
    givenUp: 0,
    toUnclean: 0,
    seedsWithLoss: 0,
  };
  const failed: number[] = [];
  for (const seed of seeds) {
    const outcome = await run(seed);
    totals.seeds++;
    totals.acknowledged += outcome.counts.acknowledged;
    totals.read += outcome.counts.read;
    totals.commits += outcome.counts.commits;
    totals.faults += outcome.faultCount;
    totals.events += outcome.eventCount;
    totals.virtualMs += outcome.virtualMs;
    totals.batches += outcome.comparedBatches;
    totals.transactions += outcome.counts.transactions.committed;
    const { lostExcused, lostGivenUp, lostToUnclean } = outcome.counts;
    totals.noDiskLeft += lostExcused;
    totals.givenUp += lostGivenUp;
    totals.toUnclean += lostToUnclean;
    if (lostExcused + lostGivenUp + lostToUnclean > 0) totals.seedsWithLoss++;
    if (outcome.violations.length > 0) {
      failed.push(seed);
      const rules = [...new Set(outcome.violations.map((violation) => violation.rule))].join(', ');
      console.log(`\nseed ${seed} FAILED: ${rules}`);
      for (const { rule, message } of outcome.violations.slice(0, 5))
        console.log(`  ${rule}: ${message.slice(0, 600)}`);
      if (values['stop-at-first']) break;
    }
    if (process.stdout.isTTY || totals.seeds % 25 === 0) progress(totals, failed.length, startMs);
  }
  progress(totals, failed.length, startMs);
  console.log(
    `\nexcused record losses in ${totals.seedsWithLoss} seeds: ${totals.noDiskLeft} with no surviving copy, ` +
      `${totals.givenUp} that Kafka also loses (KIP-966), ${totals.toUnclean} in unclean elections that the topic enables`,
  );
  console.log(`failing seeds: ${failed.length === 0 ? 'none' : failed.join(' ')}`);
  return failed.length;
}

function progress(
  totals: Readonly<
    Record<'seeds' | 'acknowledged' | 'read' | 'transactions' | 'faults' | 'virtualMs' | 'events', number>
  >,
  failedCount: number,
  startMs: number,
): void {
  const realMs = performance.now() - startMs;
  const perMinute = (totals.seeds / realMs) * 60_000;
  const line =
    `${totals.seeds} seeds (${perMinute.toFixed(0)}/min), ${failedCount} failed; ${totals.acknowledged} acknowledged, ` +
    `${totals.read} read, ${totals.transactions} transactions, ${totals.faults} faults, ${(totals.virtualMs / 1000).toFixed(0)} s in ` +
    `${(realMs / 1000).toFixed(0)} s (${(totals.virtualMs / realMs).toFixed(0)}×), ${totals.events} events`;
  process.stdout.write(process.stdout.isTTY ? `\r${line}` : `${line}\n`);
}

const failures =
  values.seed === undefined
    ? await runMany(seedsIn(values.seeds ?? chooseNewSeeds(100)))
    : await runOne(requireInteger('--seed', values.seed));
process.exit(failures === 0 ? 0 : 1);
