// Finds the failures of brokers that a drill's diagram shows, and names them.

import type { DiagramMark } from '../../contract/drill-diagram.ts';
import type { FaultKind } from '../../core/faults/faults.ts';
import type { BrokerActionKind, DrillAction, PlannedStep } from '../planning/drill-plan.ts';
import { listRoles, type BrokerRole } from '../planning/roles.ts';

export type BrokerFault = {
  readonly target: BrokerRole;
  readonly mark: DiagramMark;
  /** The words that follow the target in the caption. */
  readonly words: string;
  readonly isOnClientLink?: boolean;
  /** The number of earlier steps that waited for records to be acknowledged. */
  readonly writesBefore: number;
  /** The name by which later steps refer to the target. */
  readonly alias: string | null;
};

const looks: Readonly<
  Record<Exclude<BrokerActionKind, 'start' | 'resume'> | FaultKind, readonly [DiagramMark, string]>
> = {
  kill: ['killed', 'killed'],
  stop: ['stopped', 'stopped'],
  restart: ['restarted', 'restarted'],
  pause: ['frozen', 'frozen'],
  powerLoss: ['power-loss', 'without power'],
  wipe: ['wiped', 'wiped'],
  cut: ['cut', 'cut off'],
  refuse: ['cut', 'unreachable'],
  flap: ['errors', 'on a flapping link'],
  delay: ['slow', 'slowed down'],
  loss: ['slow', 'losing packets'],
  bandwidth: ['limited', 'on a slow link'],
  hold: ['held', 'with a held message'],
  error: ['errors', 'failing requests'],
  'disk-full': ['disk', 'with a full disk'],
  'slow-disk': ['slow-disk', 'with a slow disk'],
  'disk-error': ['disk', 'with a failing disk'],
  'clock-skew': ['clock', 'with a wrong clock'],
};

export const isDown = (mark: DiagramMark | undefined): boolean =>
  mark === 'killed' || mark === 'stopped' || mark === 'frozen' || mark === 'power-loss';

/** Returns the failures up to the first repair, which are therefore all in effect at the same time. */
export function listBrokerFaults(steps: readonly PlannedStep[]): readonly BrokerFault[] {
  const faults: BrokerFault[] = [];
  let writesBefore = 0;
  for (const { action, as: alias } of steps) {
    const isRepair = action.kind === 'heal' || (action.kind === 'broker' && ['start', 'resume'].includes(action.verb));
    if (isRepair && faults.length > 0) break;
    if (action.kind === 'wait' && action.wait.kind === 'acknowledged') writesBefore++;
    faults.push(...describeAction(action).map((fault) => ({ ...fault, writesBefore, alias })));
    // These steps include their own repair.
    if (faults.some(({ mark }) => ['restarted', 'upgraded', 'wiped'].includes(mark))) break;
  }
  return faults;
}

function describeAction(action: DrillAction): readonly Omit<BrokerFault, 'writesBefore' | 'alias'>[] {
  if (action.kind === 'upgrade') return [{ target: action.target, mark: 'upgraded', words: 'upgraded' }];
  if (action.kind === 'rollingRestart') {
    const mark = action.to === undefined ? 'restarted' : 'upgraded';
    return [{ target: { kind: 'all' }, mark, words: `${mark}, one at a time` }];
  }
  if (action.kind === 'broker' && action.verb !== 'start' && action.verb !== 'resume') {
    const [mark, words] = looks[action.verb];
    return action.targets.map((target) => ({ target, mark, words }));
  }
  if (action.kind !== 'fault') return [];
  if (action.of.kind === 'list') return listRoles(action.of).flatMap((of) => describeAction({ ...action, of }));
  const { of: target, from, direction, fault } = action;
  const [mark, words] = looks[fault];
  const isOnClientLink = from.length > 0 && from.every((peer) => peer === 'clients') && fault !== 'bandwidth';
  if (mark !== 'cut') return [{ target, mark, words, isOnClientLink }];
  const [peer] = from;
  let side = isOnClientLink ? ' from clients' : '';
  // A cut in one direction stops replication too, because a fetch needs both its request and its response.
  let isPartial = false;
  if (typeof peer === 'object' && !from.includes('brokers')) {
    side = peer.kind === 'leader' ? ' from the leader' : ' from some brokers';
    isPartial = peer.kind !== 'leader';
  }
  return [
    {
      target,
      isOnClientLink,
      mark: isPartial ? 'partial-cut' : mark,
      words: `${words}${side}${direction === 'both' ? '' : ', one way'}`,
    },
  ];
}

/** `plural` is set if the subject is a role that several brokers can have. */
export type FaultPhrase = { readonly subject: string; readonly plural?: string; readonly words: string };

/** Joins the targets that suffer the same failure, as in "2 followers frozen, leader killed". */
export function captionFaults(faults: readonly FaultPhrase[]): string {
  const phrases = [...new Set(faults.map(({ words }) => words))].map((words) => {
    const alike = faults.filter((fault) => fault.words === words);
    const counted = [...Map.groupBy(alike, ({ subject }) => subject)].map(([subject, same]) => {
      const plural = same[0]?.plural;
      return same.length === 1 || plural === undefined ? subject : `${same.length} ${plural}`;
    });
    return `${counted.join(' and ')} ${words}`;
  });
  return phrases.join(', ');
}
