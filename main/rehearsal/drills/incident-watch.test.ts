// Tests, on a virtual clock, the verdict on an incident that the user closes before the fix has taken effect.

import { expect, test } from 'vitest';
import { areClientsHealthy } from '../../contract/incident-views.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { emptyWaitBaseline, type RunObservations } from './conditions.ts';
import type { IncidentPlan } from './drill-plan.ts';
import { IncidentWatch } from './incident-watch.ts';
import { RunClock } from './run-clock.ts';

const plan: IncidentPlan = {
  cause: 'topic-setting',
  at: ['payments'],
  why: '',
  well: [
    { kind: 'answered', by: 'checkout', withinMs: 1000 },
    { kind: 'lag', of: 'billing', atLeast: null, atMost: 300 },
  ],
  signals: [],
  cure: [],
};
const closedAtMs = 5000;

/** Each function takes the seconds since the incident was closed, which are negative before that. */
type Scenario = {
  readonly isAnswered?: (seconds: number) => boolean;
  readonly lag?: (seconds: number) => number;
  readonly isRepairing?: (seconds: number) => boolean;
};

function factsAt(nowMs: number, isAnswered: boolean, lag: number): RunObservations {
  return {
    nowMs,
    get view(): never {
      throw new Error('these conditions do not read the view');
    },
    get roles(): never {
      throw new Error('these conditions do not resolve roles');
    },
    producer: () => ({
      acknowledged: 0,
      failed: 0,
      refusals: new Map(),
      unansweredMs: () => 0,
      isAnswered: () => isAnswered,
      acknowledgedSince: () => isAnswered,
    }),
    group: () => ({ consumed: 0, lag: () => lag }),
    copier: () => null,
    registrar: () => null,
    lastFault: { atMs: 0, leaders: new Map(), quorumEpoch: 0 },
    baseline: emptyWaitBaseline,
    events: [],
  };
}

async function close({ isAnswered = () => true, lag = () => 0, isRepairing = () => false }: Scenario) {
  const world = new SimulatedWorld({ seed: 1 });
  const seconds = (): number => (clock.elapsedMs - closedAtMs) / 1000;
  const clock: RunClock = new RunClock(world.runtimeFor(1).clock, () =>
    watch.observe(factsAt(clock.nowMs, isAnswered(seconds()), lag(seconds()))),
  );
  const watch = new IncidentWatch(plan, clock.originMs);
  watch.broke(clock.originMs, ['payments']);
  await world.settle(clock.pause(closedAtMs));
  await world.settle(
    watch.untilDecided(clock, () => isRepairing(seconds())),
    200_000,
  );
  return { isFixed: areClientsHealthy(watch.report(null)), afterSeconds: Math.round(seconds()) };
}

test.each<[string, Scenario, number]>([
  ['the clients recover at once', { isAnswered: (s) => s > 1.5 }, 4],
  ['the machine stalls during the recovery', { isAnswered: (s) => (s > 2 && s < 4.4) || s > 6.5 }, 9],
  ['the clients recover just before the timeout', { isAnswered: (s) => s > 14.5 }, 17],
  ['the repair is still in progress', { isRepairing: (s) => s < 20, isAnswered: (s) => s > 25.5 }, 28],
  ['a backlog has to drain', { lag: (s) => Math.max(0, 4250 - 100 * s) }, 42],
  ['it was fixed before the clients were affected', {}, 8],
])('a closed incident counts as fixed when %s', async (_, scenario, afterSeconds) => {
  expect(await close(scenario)).toEqual({ isFixed: true, afterSeconds });
});

test.each<[string, Scenario, number]>([
  ['writes keep failing', { isAnswered: () => false }, 15],
  ['the lag keeps growing', { lag: (s) => 1000 + 10 * s }, 15],
  ['the symptom keeps returning', { isAnswered: (s) => s > 0 && s % 2 > 1 }, 16],
  ['the symptom first appears after closing', { isAnswered: (s) => s < 3 }, 15],
  ['the repair never ends', { isRepairing: () => true, isAnswered: () => false }, 120],
])('a closed incident counts as not fixed when %s', async (_, scenario, afterSeconds) => {
  expect(await close(scenario)).toEqual({ isFixed: false, afterSeconds });
});
