// Finds the steps that can destroy stored records outside the drill's own topics. The tables are exhaustive, so a new
// kind of step or fault does not compile until it is classified. Any failover can also lose records that were written
// with acks=1 and are not yet replicated, which these tables do not count.

import type { FaultKind } from '../core/faults.ts';
import type { BrokerActionKind, DrillAction, PlannedStep } from './drill-plan.ts';

/** Each reason is a clause that follows "because". Null means that the step destroys nothing. */
type Reasons<Kind extends string> = Readonly<Record<Kind, string | null>>;

const ofBrokerActions: Reasons<BrokerActionKind> = {
  powerLoss: 'its power loss would erase the unflushed records of your own topics',
  wipe: 'it deletes a broker’s data',
  kill: null,
  stop: null,
  start: null,
  restart: null,
  pause: null,
  resume: null,
};

const ofFaults: Reasons<FaultKind> = {
  'clock-skew': 'its wrong clock could make retention delete the records of your own topics',
  cut: null,
  refuse: null,
  flap: null,
  delay: null,
  loss: null,
  bandwidth: null,
  hold: null,
  error: null,
  'disk-full': null,
  'slow-disk': null,
  'disk-error': null,
};

/** Steps such as `recreateTopic` and `elect` can destroy records, but only in the topic that they name. */
const ofOtherActions: Reasons<Exclude<DrillAction['kind'], 'broker' | 'fault'>> = {
  wait: null,
  pause: null,
  rollingRestart: null,
  upgrade: null,
  upgradeFeatures: null,
  measure: null,
  dropMessages: null,
  heal: null,
  startProducer: null,
  stopProducer: null,
  rate: null,
  keys: null,
  addMember: null,
  stopMember: null,
  crashMember: null,
  hangMember: null,
  poison: null,
  sendDeadLetters: null,
  work: null,
  restartClient: null,
  rollBackClient: null,
  quota: null,
  startCopier: null,
  crashCopier: null,
  freezeCopier: null,
  thawCopier: null,
  disturb: null,
  killProgram: null,
  programWorks: null,
  config: null,
  elect: null,
  reassign: null,
  resetOffsets: null,
  addPartitions: null,
  recreateTopic: null,
};

function explainAction(action: DrillAction): string | null {
  if (action.kind === 'broker') return ofBrokerActions[action.verb];
  if (action.kind === 'fault') return ofFaults[action.fault];
  return ofOtherActions[action.kind];
}

/** Returns how the first destructive step endangers the user's records, or null if there is no such step. */
export function explainDestructiveStep(steps: readonly PlannedStep[]): string | null {
  return steps.map(({ action }) => explainAction(action)).find((reason) => reason !== null) ?? null;
}
