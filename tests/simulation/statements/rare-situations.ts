// Generated scenarios that reach a rare situation. A change of timing can make a seed miss its situation, so each has a
// condition that recognizes the situation in the producers' own accounts and the times of the failures.

import type { JournalEvent } from '../../../main/contract/views.ts';
import { findLongestGap } from '../../support/longest-gap.ts';
import type { Truth } from './witnesses/act-record.ts';
import type { ScenarioOutcome } from './run-scenario.ts';
import type { WriterPlan } from './scenario.ts';

type RareSituation = {
  readonly seed: number;
  readonly situation: string;
  /** Changes a generated producer, if no seed reaches the situation without that. */
  readonly adjustWriter?: (plan: WriterPlan) => WriterPlan;
  /** Whether one producer met the situation in one act. */
  readonly occursIn: (truth: Truth, outcome: ScenarioOutcome) => boolean;
};

const reportIntervalMs = 100;

const isRare = ({ plan }: Truth): boolean => plan.intervalMs > 1000;

/** Returns the time of the act's first event of a kind, or NaN, with which every comparison is false. */
const findEventMs = (truth: Truth, { events }: ScenarioOutcome, kind: JournalEvent['entry']['kind']): number =>
  events.find(({ entry, monotonicMs }) => entry.kind === kind && isInAct(truth, monotonicMs))?.monotonicMs ?? NaN;

const isInAct = ({ sinceMs, untilMs }: Truth, atMs: number): boolean => atMs >= sinceMs && atMs <= untilMs;

const listEpisodes = (truth: Truth, { results }: ScenarioOutcome) =>
  results.map(({ episode }) => episode).filter(({ startMs }) => isInAct(truth, startMs));

/** Lists the act's outages of the partition to which the producer writes. */
const listOutages = (truth: Truth, outcome: ScenarioOutcome) =>
  listEpisodes(truth, outcome)
    .flatMap(({ outages }) => outages)
    .filter(({ partition }) => partition === `${truth.plan.topic}-${truth.plan.partition}`);

const listAcknowledgedMs = ({ acknowledgements }: Truth, fromMs: number, toMs: number): number[] =>
  acknowledgements.map(({ atMs }) => atMs).filter((atMs) => atMs >= fromMs && atMs <= toMs);

const findSilenceMs = (truth: Truth, fromMs: number, toMs: number): number =>
  findLongestGap(listAcknowledgedMs(truth, fromMs, toMs), fromMs, toMs);

/** Whether one write was pending throughout a period, and was then acknowledged. */
const hasWaited = ({ writes }: Truth, fromMs: number, toMs: number): boolean =>
  writes.some(({ sentMs, doneMs, outcome }) => sentMs < fromMs && doneMs >= toMs && outcome === 'acknowledged');

export const rareSituations: readonly RareSituation[] = [
  {
    seed: 973_061,
    situation: 'a stored record is sent again more than five seconds after the recovery',
    occursIn: (truth, outcome) => {
      const endMs = listEpisodes(truth, outcome)[0]?.endMs ?? NaN;
      return truth.writes.some(({ sentMs, doneMs, copies }) => copies > 1 && sentMs < endMs && doneMs > endMs + 5000);
    },
  },
  {
    seed: 973_086,
    situation: 'a producer reads its delayed acknowledgements and exits between two reports',
    occursIn: (truth, outcome) => {
      const healedMs = findEventMs(truth, outcome, 'fault.cleared');
      return hasWaited(truth, healedMs - 1000, healedMs) && truth.exitedMs < healedMs + reportIntervalMs / 10;
    },
  },
  {
    seed: 973_114,
    situation: 'a producer waits for its coordinator long before it loses its leader',
    occursIn: (truth, outcome) => {
      const lostMs = listOutages(truth, outcome)[0]?.fromMs ?? NaN;
      const row = outcome.results[0]?.clients.find(({ name }) => name === truth.plan.clientId);
      // If no Produce request was this slow, the transaction did not wait for its leader.
      const isHidden = truth.plan.transactions !== undefined && (row?.slowestRequestMs ?? 0) < 2000;
      return isHidden && hasWaited(truth, lostMs - 2000, lostMs);
    },
  },
  {
    seed: 973_194,
    situation: 'a rare producer has skipped a write before the failure',
    occursIn: (truth, outcome) => {
      const { intervalMs } = truth.plan;
      const failedMs = findEventMs(truth, outcome, 'fault.added');
      const timesMs = listAcknowledgedMs(truth, 0, failedMs);
      return isRare(truth) && (timesMs.at(-1) ?? NaN) - (timesMs.at(-2) ?? NaN) > 2 * intervalMs;
    },
  },
  {
    seed: 973_220,
    situation: 'a disk error ends a broker just after an acknowledgement',
    occursIn: (truth, outcome) => {
      const exitedMs = findEventMs(truth, outcome, 'process.exited');
      const latest = listAcknowledgedMs(truth, exitedMs - reportIntervalMs / 10, exitedMs + 1);
      return isRare(truth) && listOutages(truth, outcome).length > 0 && latest.length > 0;
    },
  },
  {
    seed: 973_479,
    situation: 'a relaunch delayed a bystander’s equal records before the failure',
    // A relaunch takes about half a second, which delays only a fast producer by several of its records.
    adjustWriter: (plan) => (plan.role === 'bystander' ? { ...plan, intervalMs: 80 } : plan),
    occursIn: (truth, { truths }) => {
      const { role, hasEqualRecords, intervalMs } = truth.plan;
      const relaunchMs = truths[0]?.untilMs ?? NaN;
      if (role !== 'bystander' || !hasEqualRecords || truth.sinceMs < relaunchMs) return false;
      return findSilenceMs(truth, relaunchMs, truth.sinceMs) > 3 * intervalMs;
    },
  },
  {
    seed: 974_034,
    situation: 'a slow disk delays the report of a response that a cut had held',
    occursIn: (truth, outcome) => {
      const healedMs = listOutages(truth, outcome)[0]?.toMs ?? NaN;
      const readMs = listAcknowledgedMs(truth, healedMs - 1, healedMs + 10).at(-1) ?? NaN;
      // A broker that is blocked on its disk sends neither reports nor further responses.
      const isBlocked = !isRare(truth) && listAcknowledgedMs(truth, readMs + 1, readMs + 500).length === 0;
      return isBlocked && hasWaited(truth, healedMs - 1000, readMs);
    },
  },
  {
    seed: 974_299,
    situation: 'a power loss destroys the duplicates of the failure before it',
    occursIn: ({ destroyedDuplicates }) => destroyedDuplicates > 0,
  },
  {
    seed: 974_418,
    situation: 'a rare producer sends its backlog between two failures',
    occursIn: (truth, outcome) => {
      const [first, second] = listOutages(truth, outcome);
      const timesMs = listAcknowledgedMs(truth, first?.toMs ?? NaN, second?.fromMs ?? NaN);
      return isRare(truth) && (timesMs[2] ?? NaN) - (timesMs[0] ?? NaN) < 1000;
    },
  },
  {
    seed: 974_444,
    situation: 'a producer exits while a frozen broker holds its request',
    occursIn: (truth, outcome) => {
      const frozenMs = findEventMs(truth, outcome, 'process.paused');
      const resumedMs = findEventMs(truth, outcome, 'process.resumed');
      return hasWaited(truth, frozenMs, frozenMs + 500) && truth.exitedMs < resumedMs;
    },
  },
];
