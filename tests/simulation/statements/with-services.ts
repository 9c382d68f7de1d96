// Turns the clients of a scenario into programs that set no client id, and lets the operating system respond late or fail.

import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import type { Program } from '../../../main/runtime/socket-owners.ts';
import { defaultClientIds } from '../../support/untidy-world.ts';
import type { ActRecord } from './witnesses/act-record.ts';
import { generateScenario, type LookupMode, type Scenario, type WriterPlan } from './scenario.ts';

const lookupModes: readonly LookupMode[] = ['prompt', 'prompt', 'slow', 'late', 'failing'];

export const lookupDelaysMs: Readonly<Record<LookupMode, number | null>> = {
  prompt: 20,
  slow: 700,
  late: 3500,
  failing: null,
};

export const toProgram = (name: string | undefined): Program | undefined =>
  name === undefined ? undefined : { name, file: `${name}.py`, identity: name };

/** Some producers keep their client ids, and some run where no process can be seen. */
export function withServices(scenario: Scenario, seed: number): Scenario {
  const random = seededRandom('services', seed);
  const lookups = lookupModes[seed % lookupModes.length] ?? 'prompt';
  const writers = scenario.writers
    // Every run of a script would be unresolved, so no row could be held to its truth.
    .filter(({ script }) => script === undefined || lookups === 'prompt')
    .map((plan, index): WriterPlan => {
      const clientId = defaultClientIds[plan.library];
      const isHidden = plan.script === undefined && lookups === 'prompt' && random.next() < 0.15;
      // The application is part of each record's id. Without one, equal client ids would make their records look like copies.
      const renamed = { ...plan, clientId, application: plan.application ?? plan.clientId };
      return isHidden ? renamed : { ...renamed, program: `${plan.application ?? 'app'}-${index}` };
    });
  const readers = (scenario.readers ?? []).map((plan, index) => ({
    ...plan,
    clientId: 'rdkafka',
    program: `reader-${index}`,
  }));
  // A drill reports its effect by client id, so generated failures take its place.
  const acts = scenario.acts.map((act) =>
    act.drill === undefined ? act : { before: act.before, failures: generateScenario(seed).acts[0]?.failures ?? [] },
  );
  return { ...scenario, writers, readers, lookups, acts };
}

/** A lookup that responds misses only a script that exits first, and a connection that times out before a frozen broker sees it. */
export function listUnresolvedIds({ writers, lookups, acts }: Scenario): readonly string[] {
  if (lookups === undefined) return [];
  const hiddenIds = new Set(writers.flatMap(({ program, clientId }) => (program === undefined ? clientId : [])));
  const freezes = acts.flatMap(({ failures }) => failures).filter(({ kind }) => kind === 'freeze');
  const mayCloseUnseen = ({ script, requestTimeoutMs }: WriterPlan): boolean =>
    script !== undefined || freezes.some(({ forMs }) => (forMs ?? Infinity) > requestTimeoutMs);
  return writers
    .filter((plan) => (lookups === 'failing' || mayCloseUnseen(plan)) && !hiddenIds.has(plan.clientId))
    .map(({ clientId }) => clientId);
}

/**
 * Returns the act under the names that the screens show. The rules identify a producer by `clientId`, so each program's
 * name takes its place. The rows of unresolved connections belong to no program, and are left out.
 */
export function nameByProgram(act: ActRecord): ActRecord {
  const truths = act.truths.map((truth) => ({
    ...truth,
    plan: { ...truth.plan, clientId: truth.plan.program ?? truth.plan.clientId },
  }));
  const isResolved = (name: string): boolean => act.unresolvedIds?.includes(name) !== true;
  const results = act.results.map(({ evidence, ...result }) => ({
    ...result,
    evidence: evidence && { ...evidence, writers: evidence.writers.filter(({ subject }) => isResolved(subject.name)) },
    clients: result.clients.filter(({ name }) => isResolved(name)),
    claims: result.claims?.filter(({ subject }) => !('name' in subject) || isResolved(subject.name)),
  }));
  return { ...act, truths, results };
}
