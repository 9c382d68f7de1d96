// Compares the labels of outages, and the settings that a report blames for a wait, with the clients' traffic.

import { findLongestElectionOutage, type OutageBreakdown } from '../../../../main/results/timeline/election-phases.ts';
import { buildDrillTimelineLanes, timelineInputFromRun } from '../../../../main/results/timeline/run-lanes.ts';
import { partitions } from '../generate-drill.ts';
import type { WitnessedDrill } from '../witnessed-drill.ts';
import { isRefusal } from './wire-witness.ts';
import { pauseMsMin } from '../../../../main/core/clients/pauses.ts';

/** Covers rounding, a round trip, and the waits that are too short for a producer to record. */
const toleranceMs = 60;

function findLongestSilenceMs(timesMs: readonly number[], fromMs: number, toMs: number): number {
  const points = [fromMs, ...timesMs.filter((atMs) => atMs > fromMs && atMs < toMs).sort((a, b) => a - b), toMs];
  return Math.max(...points.slice(1).map((atMs, index) => atMs - (points[index] ?? 0)));
}

const labelRuleNames = ['label format', 'writes paused', 'writes slow', 'reads paused'] as const;
const settingRuleNames = [
  'broker.session.timeout.ms',
  'controller.quorum.fetch.timeout.ms',
  'request.timeout.ms',
  'retry.backoff.ms',
  'min.insync.replicas',
] as const;
const missingRule = 'blamed setting has a rule';
export const waitRuleNames = [...labelRuleNames, ...settingRuleNames, missingRule] as const;
type WaitJudge = (rule: (typeof waitRuleNames)[number], isTrue: boolean, statement: string) => void;

/** A label of the timeline, such as `writes paused 6.1 s on 1 partition`. Its times count from the start of the run. */
export type OutageLabel = {
  readonly client: string;
  readonly label: string;
  readonly fromMs: number;
  readonly toMs: number | null;
};

export function listOutageLabels({ run }: WitnessedDrill): readonly OutageLabel[] {
  const lanes = buildDrillTimelineLanes(timelineInputFromRun(run)).filter(({ kind }) => kind === 'client');
  return lanes.flatMap(({ label: client, spans }) =>
    spans.map(({ label, fromMs, toMs }) => ({ client, label, fromMs, toMs })),
  );
}

export function checkOutageLabels(drill: WitnessedDrill, judge: WaitJudge): void {
  for (const label of listOutageLabels(drill)) checkOutageLabel(label, drill, judge);
}

export function checkOutageLabel(
  { client, label, fromMs, toMs }: OutageLabel,
  { run, writes, deliveries }: WitnessedDrill,
  judge: WaitJudge,
): void {
  const [, words, amount, unit, count] = /^(\w+ \w+) ([\d.]+) (ms|s).*? on (\d+) partition/.exec(label) ?? [];
  const state = labelRuleNames.find((name) => name === words);
  judge('label format', state !== undefined, label);
  if (state === undefined || toMs === null) return;
  const claimedMs = Number(amount) * (unit === 's' ? 1000 : 1);
  const [startMs, endMs] = [run.originMs + fromMs, run.originMs + toMs];
  const silenceMs = (timesMs: readonly number[]): number => findLongestSilenceMs(timesMs, startMs, endMs);
  const ownWrites = writes.filter((each) => each.client === client);
  const ownDeliveries = deliveries.filter((each) => each.client.startsWith(`${client}-`));
  const silencesMs = partitions.map((partition) => {
    if (state !== 'reads paused')
      return silenceMs(
        ownWrites.flatMap((each) => (each.isAcknowledged && each.partition === partition ? each.endMs : [])),
      );
    // Reads are stalled if no record arrives, or if the consumer does not get past those that have.
    const received = ownDeliveries.filter((each) => each.partition === partition && each.atMs > startMs);
    return Math.max(
      silenceMs(received.map(({ atMs }) => atMs)),
      silenceMs(received.flatMap(({ passedMs }) => passedMs ?? [])),
    );
  });
  // A paused client makes no progress at all. A label rounds by up to a tenth.
  const confirmed = silencesMs.filter((ms) =>
    state === 'writes slow'
      ? ms < Math.max(pauseMsMin, claimedMs / 2) + toleranceMs
      : ms >= claimedMs * 0.9 - toleranceMs,
  );
  // A client that does not exist is silent too.
  const exists = (state === 'reads paused' ? ownDeliveries : ownWrites).length > 0;
  judge(
    state,
    exists && confirmed.length >= Number(count) && claimedMs * 0.9 - toleranceMs <= toMs - fromMs,
    `${client} at ${fromMs} ms: "${label}", but the silences were ${silencesMs.map(Math.round).join(', ')} ms`,
  );
}

/** Counts the elected leaders of the titled partition that never took over in time, so that their sessions expired too. */
function countSilentSuccessors({ events }: WitnessedDrill['run'], title: string): number {
  const own = events.filter(
    ({ entry }) => 'partition' in entry && 'topic' in entry && title.endsWith(` ${entry.topic}-${entry.partition}`),
  );
  const elections = own.flatMap(({ entry, atMs }) =>
    entry.kind === 'partition.leaderElected' && entry.leader >= 0 ? { leaderEpoch: entry.leaderEpoch, atMs } : [],
  );
  return elections.filter(({ leaderEpoch }, index) => {
    const next = elections[index + 1];
    return (
      next !== undefined &&
      !own.some(
        ({ entry, atMs }) => entry.kind === 'replica.leading' && entry.leaderEpoch === leaderEpoch && atMs <= next.atMs,
      )
    );
  }).length;
}

export function checkBlamedSettings(drill: WitnessedDrill, judge: WaitJudge): void {
  const outage = findLongestElectionOutage(drill.verdict);
  if (outage !== null) checkOutagePhases(outage, drill, judge);
}

export function checkOutagePhases(
  outage: OutageBreakdown,
  { run, verdict, writes }: WitnessedDrill,
  judge: WaitJudge,
): void {
  for (const { name, setting } of outage.phases)
    if (setting !== null && !settingRuleNames.some((each) => each === setting))
      judge(missingRule, false, `${name}: ${setting}`);
  const blamedMs = (setting: string): number =>
    outage.phases.reduce((sum, phase) => sum + (phase.setting === setting ? phase.ms : 0), 0);
  const description = outage.phases.map(({ name, ms }) => `${name} ${Math.round(ms)}`).join(', ');
  const require = (setting: (typeof settingRuleNames)[number], leastMs: number, mostMs: number): void => {
    const ms = blamedMs(setting);
    if (ms === 0 && leastMs <= 0) return;
    judge(
      setting,
      ms >= leastMs && ms <= mostMs,
      `${setting} explains ${Math.round(leastMs)} to ${Math.round(mostMs)} ms of: ${description}`,
    );
  };
  // A timeout cannot explain a longer time than its value. The fetch timeout is randomized, up to twice its value.
  const timeoutsMs = run.snapshot.timeoutsMs;
  const sessionMs = (timeoutsMs?.['broker.session.timeout.ms'] ?? 0) * 1.25 + toleranceMs;
  require('broker.session.timeout.ms', 0, sessionMs * (1 + countSilentSuccessors(run, outage.title)));
  require('controller.quorum.fetch.timeout.ms', 0, (timeoutsMs?.['controller.quorum.fetch.timeout.ms'] ?? 0) * 2);
  const [gap] = verdict.gaps
    .filter(({ kind }) => kind === 'writes')
    .sort((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs));
  if (gap === undefined || !outage.title.startsWith('The longest wait')) {
    for (const setting of ['request.timeout.ms', 'retry.backoff.ms'] as const) require(setting, 0, 0);
    return;
  }
  const partition = Number(gap.partition.split('-').at(-1));
  const leaders = run.events.flatMap(({ entry, source, atMs }) =>
    entry.kind === 'replica.leading' && `${entry.topic}-${entry.partition}` === gap.partition && atMs <= gap.toMs
      ? { atMs, brokerId: Number(source.replace('broker-', '')) }
      : [],
  );
  const own = writes.filter(({ client }) => client === gap.client);
  const time = { atFormerLeader: 0, anyAtFormerLeader: 0, withoutRequest: 0 };
  // After a controlled shutdown, the new leader can take over before the producer's next record begins the pause. A
  // takeover is part of the pause if the new leader had not acknowledged a write of this producer by then.
  const isNewToProducer = ({ atMs, brokerId }: (typeof leaders)[number]): boolean =>
    atMs > gap.fromMs ||
    (atMs > 0 &&
      atMs === leaders.findLast((each) => each.atMs <= gap.fromMs)?.atMs &&
      !own.some(
        (each) =>
          each.isAcknowledged &&
          each.partition === partition &&
          each.brokerId === brokerId &&
          each.endMs >= run.originMs + atMs &&
          each.endMs <= run.originMs + gap.fromMs,
      ));
  const takeoverMs = Math.min(...leaders.filter(isNewToProducer).map(({ atMs }) => Math.max(atMs, gap.fromMs)));
  const lastTakeoverMs = Math.max(...leaders.map(({ atMs }) => atMs));
  for (let atMs = takeoverMs; atMs < gap.toMs; atMs++) {
    const leader = leaders.findLast((each) => each.atMs <= atMs)?.brokerId;
    const open = own.filter(({ sentMs, endMs }) => sentMs <= run.originMs + atMs && endMs > run.originMs + atMs);
    const stale = open.filter(({ brokerId }) => brokerId !== leader);
    if (stale.length > 0) time.anyAtFormerLeader += 1;
    if (atMs >= lastTakeoverMs && stale.some((each) => each.partition === partition)) time.atFormerLeader += 1;
    if (!open.some((each) => each.partition === partition)) time.withoutRequest += 1;
  }
  require('request.timeout.ms', time.atFormerLeader - toleranceMs, time.anyAtFormerLeader + toleranceMs);
  require('retry.backoff.ms', 0, time.withoutRequest + toleranceMs);
  const wasRefused = own.some(
    (each) =>
      each.partition === partition &&
      isRefusal(each) &&
      each.endMs >= run.originMs + gap.fromMs &&
      each.endMs <= run.originMs + gap.toMs,
  );
  require('min.insync.replicas', 0, wasRefused ? time.withoutRequest + toleranceMs : 0);
}
