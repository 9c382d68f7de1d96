// The falsehoods that the witness of waits must reject: changed labels of the timeline, and time blamed on a setting.

import { assertDefined } from '../../../main/core/assert.ts';
import { findLongestElectionOutage, type ElectionPhase } from '../../../main/results/timeline/election-phases.ts';
import type { PlantedFalsehood, WitnessUnderTest } from '../../support/planted-falsehoods.ts';
import {
  checkOutageLabel,
  checkOutagePhases,
  listOutageLabels,
  waitRuleNames,
  type OutageLabel,
} from './witnesses/check-waits.ts';
import { listObjections, simulateOnce, type RunName } from './witnessed-runs.ts';

type Change<Statement> = readonly [description: string, falsify: (truth: Statement) => Statement];

const reword = (description: string, pattern: RegExp, replace: (text: string) => string): Change<OutageLabel> => [
  description,
  (truth) => ({ ...truth, label: truth.label.replace(pattern, replace) }),
];
const doubledDuration = reword('a doubled duration', /[\d.]+/, (amount) => `${Number(amount) * 2}`);
const morePartitions = reword('more partitions', /on \d+/, () => 'on 3');
const anotherClient: Change<OutageLabel> = ['a client that does not exist', (truth) => ({ ...truth, client: 'audit' })];

function plantInLabel(rule: string, name: RunName, pattern: RegExp, changes: readonly Change<OutageLabel>[]) {
  return changes.map(([description, falsify]): PlantedFalsehood => ({
    rule,
    description,
    plant: async () => {
      const drill = await simulateOnce(name);
      const found = listOutageLabels(drill).find(({ label }) => pattern.test(label));
      const truth = assertDefined(found, `a label like ${pattern} in the run ${name}`);
      const check = (label: OutageLabel) => listObjections((judge) => checkOutageLabel(label, drill, judge));
      return { truthRejectedBy: await check(truth), falsehoodRejectedBy: await check(falsify(truth)) };
    },
  }));
}

function plantInPhases(rule: string, name: RunName, [description, falsify]: Change<ElectionPhase>): PlantedFalsehood {
  return {
    rule,
    description,
    plant: async () => {
      const drill = await simulateOnce(name);
      const outage = assertDefined(findLongestElectionOutage(drill.verdict), `an outage in the run ${name}`);
      const check = (phases: readonly ElectionPhase[]) =>
        listObjections((judge) => checkOutagePhases({ ...outage, phases }, drill, judge));
      return {
        truthRejectedBy: await check(outage.phases),
        falsehoodRejectedBy: await check(outage.phases.map(falsify)),
      };
    },
  };
}

const scale = (setting: string, name: RunName, factor: number): PlantedFalsehood =>
  plantInPhases(setting, name, [
    `${factor} times the duration`,
    (phase) => (phase.setting === setting ? { ...phase, ms: phase.ms * factor } : phase),
  ]);

const blame = (setting: string, insteadOf: string): Change<ElectionPhase> => [
  `the time of ${insteadOf}`,
  (phase) => (phase.setting === insteadOf ? { ...phase, setting } : phase),
];

export const waitWitness: WitnessUnderTest = {
  name: 'waits',
  rules: waitRuleNames,
  falsehoods: [
    ...plantInLabel('label format', 56, /^writes paused/, [reword('an unknown state', /paused/, () => 'stuck')]),
    ...plantInLabel('writes paused', 56, /^writes paused .* on 1 partition$/, [
      doubledDuration,
      morePartitions,
      anotherClient,
    ]),
    ...plantInLabel('reads paused', 56, /^reads paused/, [doubledDuration, anotherClient]),
    ...plantInLabel('writes slow', 56, /^writes paused .* on 3 partitions|^writes paused .* on 2 more/, [
      reword('a pause', /paused/, () => 'slow'),
    ]),
    ...plantInLabel('writes slow', 'slow link and crash', /^writes slow/, [doubledDuration, anotherClient]),
    scale('broker.session.timeout.ms', 56, 2),
    scale('controller.quorum.fetch.timeout.ms', 81177, 5),
    scale('request.timeout.ms', 15, 2),
    scale('request.timeout.ms', 15, 0.5),
    scale('min.insync.replicas', 15, 2),
    scale('retry.backoff.ms', 81177, 2),
    plantInPhases('min.insync.replicas', 81177, blame('min.insync.replicas', 'retry.backoff.ms')),
    plantInPhases('blamed setting has a rule', 15, blame('linger.ms', 'min.insync.replicas')),
  ],
};
