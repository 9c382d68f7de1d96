// The falsehoods that the witnesses of group statuses must reject. Each is planted in every sample of a few seeds in
// which it is plainly false, and a rule counts as rejecting it only if it rejects all of them.

import type { GroupStatus } from '../../../main/contract/views.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import type { Trial, WitnessUnderTest } from '../../support/planted-falsehoods.ts';
import { findLocalViolations, localRules, type LocalSample, type LocalStatement } from './witnesses/local-witness.ts';
import {
  causeRules,
  findCauseViolations,
  hadTransaction,
  hasCommitted,
  isLongChurning,
  isLongHeld,
  type CauseSample,
  type CauseStatement,
} from './witnesses/polled-witness.ts';
import { runLocalSeed } from './run-local-seed.ts';
import { runGroupStatusSeed } from './run-seed.ts';
import { findViolations, statusRules, type Sample } from './witnesses/witness.ts';
import type { Group } from './workload.ts';

type Falsehood<Input, Statement> = readonly [
  description: string,
  isFalseIn: (sample: Input) => boolean,
  statement: Statement,
];

/** `run` passes every sample of its seeds to a callback. It is called once, for all falsehoods together. */
function describeWitness<Input, Statement extends Partial<Input>>(
  name: string,
  rules: object,
  falsehoods: Readonly<Record<string, readonly Falsehood<Input, Statement>[]>>,
  check: (sample: Input) => readonly string[],
  run: (onSample: (sample: Input) => void) => Promise<void> | void,
): WitnessUnderTest {
  const trials = new Map<Falsehood<Input, Statement>, Trial>();
  const plantAll = (sample: Input): void => {
    for (const falsehood of Object.values(falsehoods).flat()) {
      const [, isFalseIn, statement] = falsehood;
      if (!isFalseIn(sample)) continue;
      const objections = check({ ...sample, ...statement });
      const { truthRejectedBy = [], falsehoodRejectedBy = objections } = trials.get(falsehood) ?? {};
      trials.set(falsehood, {
        truthRejectedBy: [...truthRejectedBy, ...check(sample)],
        falsehoodRejectedBy: falsehoodRejectedBy.filter((rule) => objections.includes(rule)),
      });
    }
  };
  let running: Promise<void> | undefined;
  return {
    name,
    rules: Object.keys(rules),
    falsehoods: Object.entries(falsehoods).flatMap(([rule, own]) =>
      own.map((falsehood) => ({
        rule,
        description: falsehood[0],
        plant: async () => {
          await (running ??= Promise.resolve(run(plantAll)));
          return assertDefined(trials.get(falsehood), 'a sample in which to plant the falsehood');
        },
      })),
    ),
  };
}

const hasMembers = ({ group, witness }: Sample): boolean => witness.nowMs < group.leavesAtMs;
const isCaughtUp = ({ status }: Sample): boolean => status === 'caught-up';
const isLongStalled = ({ status, group, witness }: Sample): boolean =>
  status === 'stalled' &&
  group.members.every(({ commitMs }) => commitMs <= 5000) &&
  witness.nowMs < group.leavesAtMs &&
  group.members.some(({ hangsAtMs }) => witness.nowMs - hangsAtMs > 90_000);
const busyMs = new WeakMap<Group, number>();

/** Whether every offset has been at the end of its log in the samples of the last ten seconds. */
function isIdle({ group, witness: { nowMs } }: Sample): boolean {
  if (group.cursors.some(({ log, committed }) => (committed ?? 0) < log.entries.length)) busyMs.set(group, nowMs);
  const writtenMs = Math.max(...group.cursors.map(({ log }) => log.entries.at(-1)?.atMs ?? 0));
  return nowMs - Math.max(writtenMs, busyMs.get(group) ?? 0) > 10_000;
}

const statusFalsehoods: Record<keyof typeof statusRules, Falsehood<Sample, { status: GroupStatus }>[]> = {
  'false caught-up': [['a stalled group that is called caught up', isLongStalled, { status: 'caught-up' }]],
  'false stalled': [['a caught-up group that is called stalled', isCaughtUp, { status: 'stalled' }]],
  'missed stall': [['a stalled group that is only called behind', isLongStalled, { status: 'falling-behind' }]],
  'false lag': [
    ['an idle group that is called behind', isIdle, { status: 'falling-behind' }],
    ['an idle group that is said to catch up', isIdle, { status: 'catching-up' }],
  ],
  'false stopped': [['a group with members that is called stopped', hasMembers, { status: 'stopped' }]],
  'false rewound': [['a caught-up group that is called rewound', isCaughtUp, { status: 'rewound' }]],
};

export const groupStatusWitness = describeWitness(
  'group statuses',
  statusRules,
  statusFalsehoods,
  (sample) => findViolations(sample).map(({ kind }) => kind),
  async (onSample) => {
    for (const seed of [1, 2, 4, 5, 8]) await runGroupStatusSeed(seed, { onSample });
  },
);

const mistakeOf = ({ workload, group }: CauseSample) => workload.mistakes.get(group)?.kind;
const hadNoTransaction = (sample: CauseSample): boolean => !hadTransaction(sample, Infinity);

const causeFalsehoods: Record<keyof typeof causeRules, Falsehood<CauseSample, Partial<CauseStatement>>[]> = {
  'false transaction': [
    ['a transaction that never stayed open', hadNoTransaction, { diagnosis: 'transaction' }],
    ['a group that is said to be held back without one', hadNoTransaction, { isHeldBack: true }],
  ],
  'false trouble': [
    ['a card that blames a transaction', hadNoTransaction, { trouble: 'heldByTransaction' }],
    ['an exit that no poll can show', hadNoTransaction, { trouble: 'exited' }],
  ],
  'commit during a stated silence': [['a silence since the start', hasCommitted, { silenceMs: Infinity }]],
  'missed transaction': [['a held group without a diagnosis', isLongHeld, { diagnosis: undefined }]],
  'false rebalances': [
    ['rebalances of a stable group', (sample) => mistakeOf(sample) !== 'churn', { diagnosis: 'rebalances', joins: 4 }],
    ['a lower bound above the number of joins', isLongChurning, { joins: 60 }],
  ],
  'missed rebalances': [['changing members without a diagnosis', isLongChurning, { diagnosis: undefined }]],
  'false short commits': [
    ['correct commits that are called short', (sample) => mistakeOf(sample) !== 'short', { cause: 'one-short' }],
  ],
  'excluded cause': [
    ['switched-off commits of a member that has committed', hasCommitted, { offersNoCommits: true }],
    [
      'a hung handler behind held offsets',
      (sample) => isLongHeld(sample) && sample.workload.openTransactions.size === 0,
      { offersHang: true },
    ],
  ],
};

export const polledCauseWitness = describeWitness(
  'causes on connected clusters',
  causeRules,
  causeFalsehoods,
  (sample) => findCauseViolations(sample).map(({ kind }) => kind),
  async (onCauseSample) => {
    for (const seed of [1, 4, 44]) await runGroupStatusSeed(seed, { makesMistakes: true, onCauseSample });
  },
);

const isHealthy = ({ model }: LocalSample): boolean => model.isHealthy;
const isPlainAndHealthy = ({ model }: LocalSample): boolean =>
  model.isHealthy && model.cursors.every(({ log }) => !log.isTransactional);
const isLongStuck = ({ model, nowMs, isAttributable }: LocalSample): boolean =>
  isAttributable && model.behavior === 'hung' && model.commitMs <= 10_000 && nowMs - model.stuckSinceMs > 100_000;
const isStated = (cause: LocalSample['cause']) => (sample: LocalSample) =>
  sample.isAttributable && sample.cause === cause;

const localFalsehoods: Record<keyof typeof localRules, Falsehood<LocalSample, Partial<LocalStatement>>[]> = {
  'unsteady status': [['a stall that becomes unknown', isLongStuck, { status: null }]],
  'wrong refusal': [
    ['another reason', ({ refusal }) => refusal !== undefined && refusal !== 'group-full', { refusal: 'group-full' }],
    ['a missing refusal', ({ refusal }) => refusal !== undefined, { refusal: undefined }],
    ['an invented refusal', ({ refusal }) => refusal === undefined, { refusal: 'assignors' }],
  ],
  'forgotten incident': [
    [
      'a recovered hang without an incident',
      ({ model, status, hasIncident }) => model.behavior === 'replaced' && status === 'caught-up' && hasIncident,
      { hasIncident: false },
    ],
  ],
  'false incident': [
    ['an incident of a healthy group', (sample) => isHealthy(sample) && sample.isAttributable, { hasIncident: true }],
  ],
  'false diagnosis': [
    ['a hang that is called a crash loop', isLongStuck, { cause: 'restarting' }],
    ['a hang that is called a restart', isLongStuck, { cause: 'restarted' }],
    ['a hang that is called a disconnect', isLongStuck, { cause: 'disconnected' }],
    ['a hung member that is said to have left', isLongStuck, { cause: 'no-members' }],
  ],
  'false trouble': [['a hang that is called an exit', isLongStuck, { trouble: { kind: 'exited', sinceMs: 0 } }]],
  'commit during a stated silence': [
    [
      'a silence since the start',
      (sample) => isHealthy(sample) && sample.model.commitTimesMs.size > 0,
      { trouble: { kind: 'noCommit', sinceMs: 0 } },
    ],
  ],
  'hang without a cause': [
    [
      'a hang without a cause',
      (sample) => isLongStuck(sample) && sample.model.behavior === 'hung',
      { trouble: undefined },
    ],
  ],
  'consumer blamed for its replica': [
    ['an overdue commit as the cause', isStated('stale-replica'), { cause: 'no-commit' }],
  ],
  'caught up in a crash loop': [
    ['a crash loop that is called caught up', isStated('restarting'), { status: 'caught-up' }],
  ],
  'false caught-up': [['a hang that is called caught up', isLongStuck, { status: 'caught-up' }]],
  'caught up without a commit': [
    ['a new group that is called caught up', isStated('started-at-end'), { status: 'caught-up' }],
  ],
  'false alarm': [
    ['a healthy group that is called stalled', isHealthy, { status: 'stalled', cause: 'no-commit' }],
    ['a growing lag of a healthy group', isPlainAndHealthy, { status: 'falling-behind', cause: 'growing' }],
    [
      'an overdue commit of a group that commits often',
      (sample) => isHealthy(sample) && sample.model.commitMs <= 5000,
      { status: 'falling-behind', cause: 'no-commit' },
    ],
    [
      'a group that commits one too low and is called stopped',
      ({ model }) => model.behavior === 'short',
      { status: 'stopped' },
    ],
  ],
  'missed stall': [['a hang that is only called behind', isLongStuck, { status: 'falling-behind' }]],
  'false repeat': [['repeated fetches of a healthy group', isPlainAndHealthy, { repeatedPartitions: [0] }]],
};

export const localGroupStatusWitness = describeWitness(
  'group statuses on local brokers',
  localRules,
  localFalsehoods,
  findLocalViolations,
  (onSample) => {
    for (const seed of [6, 14, 15, 23]) runLocalSeed(seed, onSample);
  },
);
