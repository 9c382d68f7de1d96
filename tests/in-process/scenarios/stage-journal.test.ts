// Tests the animated cluster diagram (called the stage in the code) with events recorded during failure drills. Both
// the replay and the live view are tested. The files in recorded-runs/ predate the diagram, so these tests also verify
// that old runs still open.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import type { DrillRunRecord, DrillReplayData } from '../../../main/contract/drill-views.ts';
import type { JournalEvent } from '../../../main/contract/views.ts';
import { renderHtmlReport } from '../../../main/drills/report/html-report.ts';
import { parseSavedRun } from '../../../main/drills/saved-runs/run-file.ts';
import { LiveStageBuilder } from '../../../renderer/features/stage/model/live-stage.ts';
import { ReplayStageBuilder } from '../../../renderer/features/stage/replay/replay-stage.ts';
import { isDown, type StageState } from '../../../renderer/features/stage/model/stage-state.ts';
import { applyDelta, buildClusterModel } from '../../../renderer/state/cluster-model.ts';

const topic = 'payments';

function load(drill: string): DrillRunRecord {
  const file = readFileSync(new URL(`recorded-runs/${drill}.hwrun.jsonl.gz`, import.meta.url));
  return parseSavedRun(gunzipSync(file).toString(), drill);
}

/** Adds the broker session timeout to a run. The files in recorded-runs/ do not store it. */
function withSessionTimeout(run: DrillRunRecord, timeoutMs: number): DrillRunRecord {
  return { ...run, snapshot: { ...run.snapshot, timeoutsMs: { 'broker.session.timeout.ms': timeoutMs } } };
}

const inOrder = (run: DrillRunRecord) => run.events.toSorted((one, other) => one.monotonicMs - other.monotonicMs);

/**
 * Computes the expected cluster state from journal events. For example, the key `isr 0` holds the ISR of partition 0.
 * This function shares no logic with the code under test, so it is an independent reference.
 */
function journalState(events: readonly JournalEvent[]): Record<string, unknown> {
  const state: Record<string, unknown> = {};
  const processes = { killed: 'down', paused: 'paused', resumed: 'up', started: 'up' };
  for (const { entry, source } of events) {
    if ('topic' in entry && entry.topic !== topic) continue;
    for (const [verb, process] of Object.entries(processes))
      if (entry.kind === `process.${verb}` && 'brokerId' in entry) state[`broker ${entry.brokerId}`] = process;
    if (entry.kind === 'process.killed' && state['controller'] === entry.brokerId) state['controller'] = null;
    if (entry.kind === 'quorum.leaderElected') state['controller'] = entry.leader;
    if (entry.kind === 'broker.fenced' || entry.kind === 'broker.unfenced')
      state[`fenced ${entry.brokerId}`] = entry.kind === 'broker.fenced';
    if (entry.kind === 'fault.added' || entry.kind === 'fault.cleared')
      state[`isolated ${entry.fault.brokerId}`] = entry.kind === 'fault.added';
    if (entry.kind === 'partition.leaderElected')
      state[`leader ${entry.partition}`] = [entry.leader, entry.leaderEpoch];
    if ('inSyncReplicas' in entry) state[`isr ${entry.partition}`] = entry.inSyncReplicas;
    if (entry.kind === 'replica.truncated') state[`truncated ${entry.partition} ${source}`] = [entry.from, entry.to];
  }
  return state;
}

function shownState({ brokers, partitions, controllerId }: StageState): Record<string, unknown> {
  const state: Record<string, unknown> = { controller: controllerId };
  for (const broker of brokers) {
    state[`broker ${broker.id}`] = isDown(broker) ? 'down' : broker.process === 'paused' ? 'paused' : 'up';
    state[`fenced ${broker.id}`] = broker.isFenced;
    state[`isolated ${broker.id}`] = broker.isIsolated;
  }
  for (const { partition, leader, leaderEpoch, inSyncReplicas, replicas } of partitions) {
    state[`leader ${partition}`] = [leader, leaderEpoch];
    state[`isr ${partition}`] = inSyncReplicas;
    for (const { brokerId, truncated } of replicas)
      state[`truncated ${partition} broker-${brokerId}`] = truncated && [truncated.from, truncated.to];
  }
  return state;
}

describe.each(['leader-crash', 'acks-one-loses', 'minority-partition', 'controller-crash'])(
  'the cluster diagram shows the recorded failure scenario %s correctly',
  (drill) => {
    const run = load(drill);
    const events = inOrder(run);
    const replay = new ReplayStageBuilder(run);

    test('in a replay, the cluster diagram matches the recorded events at each event and 1 ms before it', () => {
      for (const { atMs } of events.filter((event) => event.atMs > 0)) {
        for (const time of [atMs - 1, atMs]) {
          const expected = journalState(events.filter((event) => event.atMs <= time));
          expect(shownState(replay.at(time, topic)), `at ${time} ms`).toMatchObject(expected);
        }
      }
      expect(Object.keys(journalState(events)).length).toBeGreaterThan(2);
    });

    test('in the live view, the cluster diagram matches the events received so far', () => {
      const live = new LiveStageBuilder();
      let model = buildClusterModel(run.snapshot);
      const samples = run.deltas.map(({ delta }) => delta);
      events.forEach((event, index) => {
        for (let next = samples[0]; next && (next.cluster?.monotonicMs ?? 0) < event.monotonicMs; next = samples[0]) {
          model = applyDelta(model, next);
          samples.shift();
        }
        model = applyDelta(model, { number: index, events: [event] });
        const stage = live.at(model, { topic, chosenPartition: null, ageMs: 0, drill: run });
        if (event.atMs > 0) expect(shownState(stage), event.id).toMatchObject(journalState(events.slice(0, index + 1)));
      });
    });

    test('shows no traffic on a cut link or to a stopped broker, and no in-sync follower ahead of its leader', () => {
      for (let atMs = 0; atMs <= run.elapsedMs; atMs += 50) {
        const { links, brokers, partitions } = replay.at(atMs, topic);
        const silent = brokers.filter(({ process }) => process !== 'running').map(({ id }): number | string => id);
        const dead = links.filter(
          (link) => link.state === 'cut' || [link.peer, link.brokerId].some((end) => silent.includes(end)),
        );
        expect(dead.filter((link) => link.toBroker + link.fromBroker > 0)).toEqual([]);
        for (const { replicas } of partitions) {
          const leaderEnd = replicas.find(({ role }) => role === 'leader')?.logEndOffset ?? Infinity;
          const followers = replicas.filter(({ role }) => role === 'in-sync');
          expect(followers.filter((each) => (each.divergesAt ?? each.logEndOffset ?? 0) > leaderEnd)).toEqual([]);
        }
      }
    });

    test('the data embedded in an HTML report yields the same cluster diagram as the original run file', () => {
      const report = renderHtmlReport(run, { script: '', sha256: 'hash' });
      const data = /id="replay-data">(.*?)<\/script>/.exec(report)?.[1] ?? '';
      const embedded = new ReplayStageBuilder((JSON.parse(data) as { run: DrillReplayData }).run);
      for (const atMs of [...replay.stops(topic), run.elapsedMs])
        expect(embedded.at(atMs, topic)).toEqual(replay.at(atMs, topic));
      expect(data.match(/.{20}(__consumer_offsets|127\.0\.0\.1|\/data)/g)).toBeNull();
    });
  },
);

function captionsOf(run: DrillRunRecord): readonly string[] {
  const replay = new ReplayStageBuilder(run);
  return [...replay.stops(topic), run.elapsedMs].map((atMs) => replay.at(atMs, topic).caption.text);
}

test('with acks=1, the diagram shows the old leader’s log diverging and being truncated, and counts the lost records', () => {
  const run = load('acks-one-loses');
  const replay = new ReplayStageBuilder(run);
  const oldLeader = (atMs: number) => replay.at(atMs, topic).partitions[0]?.replicas[0];
  const lost = (atMs: number) => replay.at(atMs, topic).producers.map((producer) => producer.lost?.most ?? null);
  expect(oldLeader(2000)).toMatchObject({ role: 'leader', logEndOffset: 336, divergesAt: null });
  expect(lost(2000)).toEqual([null, 0]);
  expect(oldLeader(2263)).toMatchObject({ role: 'out-of-sync', leaderEpoch: 0, logEndOffset: 336, divergesAt: 271 });
  expect(lost(2263)).toEqual([59, 0]);
  expect(oldLeader(4398)).toMatchObject({ logEndOffset: 336, divergesAt: 271, truncated: null });
  expect(oldLeader(4399)).toMatchObject({ logEndOffset: 271, divergesAt: null, truncated: { from: 336, to: 271 } });
  expect(captionsOf(run).at(-1)).toBe('The run is over. Producer “quick” (acks=1) lost 59 acknowledged records.');
});

test('the diagram’s captions report "None of them had been acknowledged" only if the topic’s final contents were checked', () => {
  const run = load('minority-partition');
  const unread = { ...run, verdict: run.verdict && { ...run.verdict, ledgers: [] } };
  expect(captionsOf(unread).at(-1)).toBe('The run is over.');
  expect(captionsOf(unread).join()).not.toContain('None of them had been acknowledged');
  expect(captionsOf(run).join()).toContain('None of them had been acknowledged');
});

test('the diagram shows an isolated leader being fenced, and the producer later switching to the new leader', () => {
  const replay = new ReplayStageBuilder(withSessionTimeout(load('minority-partition'), 1000));
  const at = (atMs: number) => replay.at(atMs, topic);
  const targets = (atMs: number) =>
    at(atMs).links.flatMap(({ kind, brokerId }) => (kind === 'produce' ? [brokerId] : []));
  expect(at(1784).brokers[1]?.session?.leftMs).toBeCloseTo(500, -1);
  expect(at(2500).brokers[1]).toMatchObject({ session: null, isFenced: true, isIsolated: true });
  expect(at(2500).partitions[0]?.replicas.find(({ brokerId }) => brokerId === 2)?.role).toBe('stale-leader');
  expect([targets(2500), targets(2801)]).toEqual([[2], [1]]);
});

test("the diagram shows a crashed controller's broker session timeout only after a new controller is elected", () => {
  const replay = new ReplayStageBuilder(withSessionTimeout(load('controller-crash'), 1000));
  expect(replay.at(1400, topic)).toMatchObject({ controllerId: null, brokers: [{ session: null }, {}, {}] });
  expect(replay.at(1596, topic).brokers).toMatchObject([
    { vote: null, session: { leftMs: 1000 } },
    { vote: 'Voted for broker 3' },
    { vote: 'Elected · 2 votes', isController: true },
  ]);
});

test('the session countdown uses the configured timeout, and is hidden if the run does not store the timeout', () => {
  const session = (run: DrillReplayData) => new ReplayStageBuilder(run).at(1596, topic).brokers[0]?.session;
  const run = load('controller-crash');
  const overridden = withSessionTimeout(run, 4000);
  expect(session(overridden)).toEqual({ leftMs: 4000, timeoutMs: 4000 });
  expect(renderHtmlReport(overridden, { script: '', sha256: '' })).toContain('"broker.session.timeout.ms":4000');
  expect(session(run)).toBeNull();
});

test('the HTML report allows only its own script to run, and escapes HTML in the run data', () => {
  const run = load('leader-crash');
  const marks = run.marks.map((mark) => ({ ...mark, client: '</script><img src=x>' }));
  const report = renderHtmlReport({ ...run, marks }, { script: 'play()', sha256: 'hash' });
  expect(report).toContain(`script-src 'sha256-hash'"`);
  expect(report).not.toContain('<img');
});

test.each(['leader-crash', 'acks-one-loses', 'minority-partition'])(
  'in the scenario %s, the diagram shows a producer as connected when its writes resume',
  (drill) => {
    const run = load(drill);
    const replay = new ReplayStageBuilder(run);
    const recoveries = run.marks.filter(({ kind }) => kind === 'recovered');
    expect(recoveries).not.toEqual([]);
    for (const { atMs, client } of recoveries) {
      const { caption, links } = replay.at(atMs, topic);
      expect(caption.text).toContain(`${client} is writing again`);
      expect(links.filter(({ peer }) => peer === client).map(({ state }) => state)).toEqual(['open']);
    }
  },
);

test('the diagram shows no replication traffic before a new leader’s first write or after the run ends', () => {
  const run = load('minority-partition');
  const replay = new ReplayStageBuilder(run);
  const takeover = replay.stops(topic).find((atMs) => replay.at(atMs, topic).caption.text.includes('took over'));
  for (const atMs of [takeover ?? NaN, run.elapsedMs]) {
    const links = replay.at(atMs, topic).links.filter(({ kind }) => kind === 'replicate');
    expect(links.map((link) => link.toBroker + link.fromBroker)).toEqual([0, 0]);
  }
});

test('captions describe a dead leader, a frozen controller, a blocked producer and the end of a network partition', () => {
  const replay = new ReplayStageBuilder(load('acks-one-loses'));
  expect(replay.at(1188, topic).caption.text).toMatch(/Broker 1 is down\..*a frozen controller/);
  expect(replay.at(2732, topic).caption.text).toMatch(/safe is writing again.*Writes from quick are paused/);
  expect(captionsOf(load('minority-partition')).join()).toContain('between broker 2 and the other brokers is healed');
});

test('the caption for a killed broker states whether that broker was the active controller', () => {
  const killCaptions = (drill: string): string[] => {
    const run = load(drill);
    const replay = new ReplayStageBuilder(run);
    const killedMs = run.events.find(({ entry }) => entry.kind === 'process.killed')?.atMs ?? NaN;
    return [killedMs, killedMs + 150].map((atMs) => replay.at(atMs, topic).caption.text);
  };
  for (const text of killCaptions('controller-crash'))
    expect(text).toMatch(/^Broker 1, the active controller, was killed/);
  for (const text of killCaptions('leader-crash')) expect(text).toMatch(/^Broker \d was killed/);
});
