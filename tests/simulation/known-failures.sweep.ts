// The only list of seeds that are known to fail, each with its reason. A seed in which the product states something false
// does not belong here: fix the product. If a listed seed passes, or fails in another way, this test fails.

import { expect, test, vi } from 'vitest';
import { checkCauses } from './drills/controls/witnesses/check-causes.ts';
import { runGroupStatusSeed } from './group-status/run-seed.ts';
import { runScenario } from './statements/run-scenario.ts';
import { generateScenario } from './statements/scenario.ts';
import { generateUntidyScenario } from './statements/untidy-scenario.ts';
import { withServices } from './statements/with-services.ts';

// This is the limit of the suite's simulations.
vi.setConfig({ testTimeout: 120_000 });

/** Each function runs one seed as the campaign with these options does, and returns the objections of its witness. */
const campaigns = {
  'statements --services': async (seed) =>
    (await runScenario(seed, withServices(generateScenario(seed), seed))).problems,
  'statements --untidy --services': async (seed) =>
    (await runScenario(seed, withServices(generateUntidyScenario(seed), seed))).problems,
  'simulated-drills --causes': async (seed) => {
    const objections: string[] = [];
    await checkCauses(seed, (rule, isTrue, text) => isTrue || objections.push(`[${rule}] ${text}`));
    return objections;
  },
  'group-status --polled': async (seed) => {
    const { violations } = await runGroupStatusSeed(seed, { makesMistakes: true });
    return violations.map(({ kind, detail }) => `[${kind}] ${detail}`);
  },
} satisfies Record<string, (seed: number) => Promise<readonly string[]>>;

type KnownFailure = {
  readonly campaign: keyof typeof campaigns;
  readonly seed: number;
  /** Matches every objection of the witness. */
  readonly objection: RegExp;
  readonly reason: string;
};

const unresolvedRow = /^\[a row names a producer that exists\] (rdkafka|kafkajs|producer-1) /;

const knownFailures: readonly KnownFailure[] = [
  {
    campaign: 'statements --untidy --services',
    seed: 9133,
    objection: unresolvedRow,
    reason: 'A broker is killed before two connections have been looked up, so their errors get rows by client id.',
  },
  {
    campaign: 'statements --untidy --services',
    seed: 9148,
    objection: unresolvedRow,
    reason: 'A broker closes a connection with acks=0 before its lookup ends, so its error gets a row by client id.',
  },
  {
    campaign: 'statements --services',
    seed: 92_050,
    objection: unresolvedRow,
    reason: 'A former leader closes a connection with acks=0 before its lookup, so its error gets a row by client id.',
  },
  {
    campaign: 'simulated-drills --causes',
    seed: 170_048,
    objection: /^\[share of a count\] /,
    reason: 'The stated share of failed records is true, but the control run fails more records for another reason.',
  },
  {
    campaign: 'group-status --polled',
    seed: 810_258,
    objection: /^\[missed stall\] .*"cause":"unobserved"/,
    reason: 'The status is unknown while the new owner of a hung member’s partition is given time for a commit.',
  },
  {
    campaign: 'group-status --polled',
    seed: 830_079,
    objection: /^\[missed stall\] .*"cause":"growing"/,
    reason: 'The status reports a growing lag, but not yet the stall, while a partition’s new owner is given time.',
  },
  {
    campaign: 'group-status --polled',
    seed: 830_262,
    objection: /^\[missed stall\] .*"cause":"unobserved"/,
    reason: 'The status is unknown while the new owner of a hung member’s partition is given time for a commit.',
  },
];

test.each(knownFailures)('seed $seed of $campaign fails only in the known way', async (failure) => {
  const objections = await campaigns[failure.campaign](failure.seed);
  expect(objections, 'The seed passes now. Remove it from this list.').not.toEqual([]);
  for (const each of objections) expect(each, failure.reason).toMatch(failure.objection);
});
