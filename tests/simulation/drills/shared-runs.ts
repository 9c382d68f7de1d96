// Simulates each input once per test worker. A simulation is deterministic, so the tests can share its result.

import { deserialize, serialize } from 'node:v8';
import { assertDefined } from '../../../main/core/assert.ts';
import type { DrillPlan } from '../../../main/drills/planning/drill-plan.ts';
import * as search from '../../../main/host/simulation/prepare-search.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { OffsetWitness, type SeenOffset } from './witnesses/offset-witness.ts';
import { WireWitness, type Write } from './witnesses/wire-witness.ts';

/** Results are stored serialized, so that a test cannot change them and the garbage collector does not scan them. */
function share<Input, Result>(simulate: (input: Input) => Promise<Result>): (input: Input) => Promise<Result> {
  const results = new Map<string, Promise<Buffer>>();
  return async (input) => {
    const key = JSON.stringify(input);
    const result = results.get(key) ?? simulate(input).then(serialize);
    results.set(key, result);
    return deserialize(await result) as Result;
  };
}

export const prepareSearch = share(search.prepareSearch);
export const trySchedule = share(search.trySchedule);

/** Returns the run with seed 1, and the writes and offsets that a witness saw on its network. */
export const simulateBundledDrill = share(async (plan: DrillPlan) => {
  let writes: readonly Write[] = [];
  let offsets: readonly SeenOffset[] = [];
  const run = await simulateDrill({
    plan,
    seed: 1,
    onStart: (_run, { world, supervisor }) => {
      const ports = new Map(supervisor.topology.brokers.map(({ port, id }) => [port, id]));
      const offsetWitness = new OffsetWitness(world);
      offsets = offsetWitness.seen;
      writes = new WireWitness(world, ports, offsetWitness).writes;
    },
  });
  return { run: { ...run, verdict: assertDefined(run.verdict, 'the verdict of a finished run') }, writes, offsets };
});
