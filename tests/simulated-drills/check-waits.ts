// Compares the labels of outages, and the settings that a report blames for a wait, with the clients' traffic.

import { findLongestElectionOutage } from '../../main/results/timeline/election-phases.ts';
import { buildDrillTimelineLanes, timelineInputFromRun } from '../../main/results/timeline/run-lanes.ts';
import { partitions } from './generate-drill.ts';
import type { Judge, WitnessedDrill } from './witnessed-drill.ts';
import { pauseMsMin } from '../../main/core/pauses.ts';

/** Covers rounding, a round trip, and the waits that are too short for a producer to record. */
const toleranceMs = 60;

function findLongestSilenceMs(timesMs: readonly number[], fromMs: number, toMs: number): number {
  const points = [fromMs, ...timesMs.filter((atMs) => atMs > fromMs && atMs < toMs).sort((a, b) => a - b), toMs];
  return Math.max(...points.slice(1).map((atMs, index) => atMs - (points[index] ?? 0)));
}

/** Checks each label of the timeline, such as `writes paused 6.1 s on 1 partition`. */
export function checkOutageLabels({ run, writes, deliveries }: WitnessedDrill, judge: Judge): void {
  const lanes = buildDrillTimelineLanes(timelineInputFromRun(run)).filter(({ kind }) => kind === 'client');
  for (const { label: client, spans } of lanes) {
    for (const { label, fromMs, toMs } of spans) {
      const match = /^(writes paused|writes slow|reads paused) ([\d.]+) (ms|s).* on (\d+) partition/.exec(label);
      judge('label format', match !== null, label);
      if (match === null || toMs === null) continue;
      const [, state = '', amount, unit, count] = match;
      const claimedMs = Number(amount) * (unit === 's' ? 1000 : 1);
      const silenceMs = (timesMs: readonly number[]): number =>
        findLongestSilenceMs(timesMs, run.originMs + fromMs, run.originMs + toMs);
      const silencesMs = partitions.map((partition) => {
        if (state !== 'reads paused') {
          const own = writes.filter((each) => each.client === client && each.partition === partition);
          return silenceMs(own.flatMap(({ isAcknowledged, endMs }) => (isAcknowledged ? endMs : [])));
        }
        // Reads are stalled if no record arrives, or if the consumer does not get past those that have.
        const received = deliveries.filter((each) => each.partition === partition && each.atMs > run.originMs + fromMs);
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
      judge(
        state,
        confirmed.length >= Number(count),
        `${client} at ${fromMs} ms: "${label}", but the silences were ${silencesMs.map(Math.round).join(', ')} ms`,
      );
    }
  }
}

export function checkBlamedSettings({ run, verdict, writes }: WitnessedDrill, judge: Judge): void {
  const outage = findLongestElectionOutage(verdict);
  if (outage === null) return;
  const blamedMs = (setting: string): number =>
    outage.phases.reduce((sum, phase) => sum + (phase.setting === setting ? phase.ms : 0), 0);
  const description = outage.phases.map(({ name, ms }) => `${name} ${Math.round(ms)}`).join(', ');
  const require = (setting: string, leastMs: number, mostMs: number): void => {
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
  require('broker.session.timeout.ms', 0, (timeoutsMs?.['broker.session.timeout.ms'] ?? 0) * 1.25 + toleranceMs);
  require('controller.quorum.fetch.timeout.ms', 0, (timeoutsMs?.['controller.quorum.fetch.timeout.ms'] ?? 0) * 2);
  const [gap] = verdict.gaps
    .filter(({ kind }) => kind === 'writes')
    .sort((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs));
  if (gap === undefined || !outage.title.startsWith('The longest wait')) {
    for (const setting of ['request.timeout.ms', 'retry.backoff.ms']) require(setting, 0, 0);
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
  // After a controlled shutdown, the new leader can take over before the producer's next record begins the pause.
  const takeoverLeadMsMax = 250;
  const takeoverMs = Math.min(...leaders.flatMap(({ atMs }) => (atMs > gap.fromMs - takeoverLeadMsMax ? atMs : [])));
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
  require('min.insync.replicas', 0, time.withoutRequest + toleranceMs);
}
