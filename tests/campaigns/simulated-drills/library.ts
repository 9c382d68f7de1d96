// Runs every bundled drill and incident that can be simulated, and reports those that do not pass and the speed.
// It runs the built simulator, as users do, so it needs `npm run build`.
//
//   --seeds 1..20   the seeds to run (by default, 20 new ones)
//   NAME…           only these drills; `--only` takes them separated by commas

import { parseArgs } from 'node:util';
import { simulateWithScript } from '../../../main/host/simulator-script.ts';
import { chooseNewSeeds, requireSeedRange } from '../../support/campaign-options.ts';
import { listSimulatedPlans, planRemedy } from '../../simulation/drills/library/library.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string' }, only: { type: 'string' } },
});
const { first, last } = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(20));
const names = [...positionals, ...(values.only?.split(',') ?? [])];
const plans = listSimulatedPlans()
  .filter(({ name }) => names.length === 0 || names.includes(name))
  .flatMap((plan) => [plan, ...planRemedy(plan)]);
const total = { runs: 0, failed: 0, simulatedMs: 0, cpuMs: 0 };
const formatSpeed = (simulatedMs: number, cpuMs: number): string => `${(simulatedMs / cpuMs).toFixed(1)} × real time`;

for (const plan of plans) {
  const before = process.cpuUsage();
  let simulatedMs = 0;
  for (let seed = first; seed <= last; seed++) {
    const { verdict, originMs, elapsedMs } = await simulateWithScript({ plan, seed }, 'dist/drills');
    // The run begins at `originMs`, when the cluster has started.
    simulatedMs += originMs + elapsedMs;
    total.runs += 1;
    if (verdict?.passed === true) continue;
    total.failed += 1;
    console.log(`FAILED ${plan.name}, seed ${seed}: ${verdict?.summary} ${verdict?.violations[0] ?? ''}`);
  }
  const { user, system } = process.cpuUsage(before);
  const cpuMs = (user + system) / 1000;
  total.simulatedMs += simulatedMs;
  total.cpuMs += cpuMs;
  console.log(
    `${plan.name.padEnd(30)}${(cpuMs / 1000).toFixed(1).padStart(6)} CPU s  ${formatSpeed(simulatedMs, cpuMs)}`,
  );
}
console.log(
  `${total.failed} of ${total.runs} runs failed. ${formatSpeed(total.simulatedMs, total.cpuMs)} by CPU time.`,
);
process.exitCode = total.failed === 0 && total.runs > 0 ? 0 : 1;
