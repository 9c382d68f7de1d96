import { expect, test } from 'vitest';
import type { DrillVerdict } from '../../../../main/contract/drill-views.ts';
import { simulateRequest } from '../../../../main/host/simulation/simulate-request.ts';
import { writeWhatIf } from '../../../../main/drills/write-what-if.ts';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import {
  describeSideEffects,
  findStepsEndMs,
  listActions,
  describeTrade,
  writeWhatIfFile,
  type WhatIfChange,
  type SimulatedRun,
} from '../../../../main/drills/common/what-if/what-ifs.ts';
import { compareWithLiveFailure, compareWithReality } from '../../../../main/drills/common/what-if/agreement.ts';
import { buildComparisonCard } from '../../../../main/drills/common/what-if/comparison-card.ts';
import { keepRecordedRoles } from '../../../../main/drills/common/what-if/recorded-roles.ts';
import { findReplayOpening } from '../../../../main/results/timeline/replay-opening.ts';
import { ReplayStageBuilder } from '../../../../renderer/features/stage/replay/replay-stage.ts';
import { changeDrillSetting, listDrillSettings } from '../../../../main/drills/common/what-if/drill-variants.ts';
import { suggestChanges } from '../../../../main/drills/common/what-if/suggest-changes.ts';
import { library } from '../library/library.ts';

const unclean = simulateRequest({ source: library.find('unclean-election-loses').source, seed: 1 });
const findStep = ({ run }: SimulatedRun, text: string) =>
  run.steps.find((step) => step.text.startsWith(text)) ?? expect.fail(text);

/** Takes a what-if, and checks that it has the past of its parent. */
async function tryWhatIf(parent: SimulatedRun, change: WhatIfChange): Promise<SimulatedRun> {
  const { source, seed, steps } = parent.run;
  const simulatedRun = await simulateRequest({ source, seed, whatIf: { change, steps } });
  const pastOf = ({ run }: SimulatedRun) =>
    [run.events, run.samples].map((list) =>
      list.filter(({ atMs }) => atMs < Math.floor(simulatedRun.fork?.atMs ?? NaN)),
    );
  expect(pastOf(simulatedRun)).toEqual(pastOf(parent));
  expect(pastOf(simulatedRun)[0]?.length).toBeGreaterThan(0);
  return simulatedRun;
}

test('waiting instead of an unclean election loses nothing, and blocks writes for longer', async () => {
  const parent = await unclean;
  const simulatedRun = await tryWhatIf(parent, { kind: 'skip', index: findStep(parent, 'Force').index });
  expect(describeTrade(parent, simulatedRun)).toMatch(
    /^Without the step “Force an unclean election of payments-0”, lost records fell from \d{3} to 0.* the longest wait for a write rose/,
  );
  const second = { ...simulatedRun, fork: simulatedRun.fork && { ...simulatedRun.fork, opening: 'with acks=all' } };
  const { title } = planDrill(writeWhatIfFile(second, [parent, simulatedRun]), 'what-if');
  expect(title).toMatch(/, without the step .* and with acks=all$/);
  expect(planDrill(writeWhatIfFile(simulatedRun), 'what-if').expectations).toContainEqual({
    measure: 'lost',
    bound: 0,
  });
});

test('an action in the middle of a wait allows another what-if, and repeats from its file', async () => {
  const parent = await unclean;
  const atMs = Math.ceil(findStep(parent, 'Wait until payments has 1').startMs) + 300;
  const leader = findStep(parent, 'Kill the leader').brokerId;
  const frozen = await tryWhatIf(parent, { kind: 'act', atMs, step: `freeze: broker ${leader}` });
  const added = findStep(frozen, `Freeze broker ${leader}`);
  expect([added.brokerId, Math.round(added.startMs)]).toEqual([leader, atMs]);
  const resumed = await tryWhatIf(frozen, { kind: 'act', atMs: atMs + 200, step: `resume: broker ${leader}` });
  expect(findStep(resumed, 'Resume broker').brokerId).toBe(leader);
  const { run } = await simulateRequest({ source: writeWhatIfFile(resumed), seed: 1 });
  expect([run.verdict.passed, run.events]).toEqual([true, resumed.run.events]);
}, 120_000);

test('without the last start, the outage lasts until the visible clean-up', async () => {
  const parent = await unclean;
  const waited = await tryWhatIf(parent, { kind: 'skip', index: findStep(parent, 'Force').index });
  // The old leader is down for about ten seconds.
  expect(waited.run.verdict.measures['writesUnavailableMs']).toBeGreaterThan(9000);
  expect(waited.run.verdict.measures['writesUnavailableMs']).toBeLessThan(12_000);
  const { run } = await tryWhatIf(waited, { kind: 'skip', index: findStep(waited, 'Start broker').index });
  expect(
    listActions(run.steps)
      .map(({ state }) => state)
      .slice(-3),
  ).toEqual(['skipped', 'skipped', 'clean-up']);
  expect(run.verdict.unresolvedMs).toHaveProperty('offlineMs');
  expect(() =>
    writeWhatIf(run.source, run.steps, { kind: 'act', atMs: findStepsEndMs(run.steps) + 1, step: 'kill: broker 1' }),
  ).toThrow('the steps are over');
}, 120_000);

test('a replaced failure keeps its broker, and a repair that no longer fits is reported', async () => {
  const parent = await unclean;
  const { index, brokerId } = findStep(parent, 'Kill the leader');
  const { run } = await tryWhatIf(parent, { kind: 'replace', index, verb: 'freeze' });
  expect(run.verdict.passed).toBe(true);
  expect(run.verdict.measures['offlineMs']).toBeLessThan(3000);
  expect(describeSideEffects(parent.run.steps, run.steps)).toContain(`“Start broker ${brokerId}” became impossible`);
});

test('a what-if keeps the brokers of another cluster in their roles, and a skipped kill needs no start', async () => {
  const { source } = library.find('acks-one-loses');
  const placed = source.replace('payments: { configs', 'payments: { replicas: [[3, 1, 2]], configs');
  const real = {
    ...(await simulateRequest({ source: `${placed}cluster: { activeController: 2 }\n`, seed: 1 })).run,
    source,
  };
  const parent = await simulateRequest({ source: keepRecordedRoles(real), seed: 1 });
  expect(parent.run.snapshot.quorum.leaderId).toBe(2);
  expect(listActions(parent.run.steps).map(({ text }) => text)).toEqual(
    listActions(real.steps).map(({ text }) => text),
  );

  const suggestions = suggestChanges(real);
  expect(suggestions.map(({ label }) => label)).toEqual(['“quick” used acks=all', 'broker 3 was not killed']);
  const simulatedRun = await tryWhatIf(parent, suggestions[1]?.change ?? expect.fail('no second suggestion'));
  expect(listActions(simulatedRun.run.steps).at(-1)).toMatchObject({ text: 'Start broker 3', state: 'unneeded' });
  const sides = [parent, simulatedRun].map(({ run }) => ({ name: '', run, isShown: false }));
  const [quick] = buildComparisonCard({ sentence: '', sideEffects: null, sides }).tables.flatMap(({ rows }) => rows);
  expect(quick?.figures[0]).toMatchObject({
    before: String(parent.run.verdict.measures['lost']),
    text: '0',
    tone: 'ok',
  });
  expect(quick?.figures.at(-1)).toMatchObject({ bound: 'up to', text: '250 ms' });

  const setting = listDrillSettings(source).find(({ kind, of }) => kind === 'preset' && of === 'quick');
  const changed = changeDrillSetting(source, setting ?? expect.fail('no preset'), 'durable', undefined);
  const ofPreset = [real, { ...real, source: changed }].map((run) => ({ name: '', run, isShown: false }));
  expect(buildComparisonCard({ sentence: '', sideEffects: null, sides: ofPreset }).remarks?.[0]?.sentence).toContain(
    '“quick” now uses the whole preset',
  );
});

test('the stage rests on a frame that has the high watermark of an uncleanly elected leader', async () => {
  const { run } = await unclean;
  const { focus } = new ReplayStageBuilder(run).at(findReplayOpening(run).effectMs, 'payments');
  expect(focus?.highWatermark).toBeGreaterThan(0);
});

test('the file of a what-if hits the same leader on a cluster that another seed has started', async () => {
  const source = `{ name: own, title: Own, topics: { t: {} }, steps: [wait: 200ms, kill: leader of t-0, wait: 2s] }`;
  const file = writeWhatIfFile(
    await tryWhatIf(await simulateRequest({ source, seed: 1 }), { kind: 'delay', index: 1, byMs: 200 }),
  );
  for (const seed of [2, 3, 4]) {
    const { run } = await simulateRequest({ source: file, seed });
    expect(run.verdict.measures['offlineMs']).toBeGreaterThan(500);
  }
});

test('ending one fault leaves the other faults of its broker', async () => {
  const source = `{ name: own, title: Own, topics: { t: {} }, steps: [cutOff: { of: broker 1, from: [broker 2, broker 3] },
    freeze: broker 1, { cutOff: { of: broker 1, from: broker 2 }, ends: true }, heal: broker 1] }`;
  const { run } = await simulateRequest({ source, seed: 1 });
  expect(run.steps.slice(2).map(({ detail }) => detail)).toEqual(['1 fault ended', '2 faults ended']);
});

test('without the kill, a wait for a new leader is not met', async () => {
  const source = `{ name: own, title: Own, topics: { t: { partitions: 1 } }, steps: [wait: { newLeader: t-0, orAfter: 200ms }] }`;
  const { run } = await simulateRequest({ source, seed: 1 });
  expect(run.steps[0]?.detail).toMatch(/^this did not happen/);
});

test('a leader that is still cut off when the steps end is not asked for the final log', async () => {
  const parent = await simulateRequest({ source: library.find('minority-partition').source, seed: 47 });
  const { run } = await tryWhatIf(parent, { kind: 'skip', index: findStep(parent, 'End the faults').index });
  expect(run.verdict.measures).toMatchObject({ lost: 0, violations: 0 });
}, 120_000);

test('a repair that does not fit is reported, and the run still heals the broker', async () => {
  const source = `{ name: own, title: Own, topics: { t: {} }, producers: { shop: { topic: t, rate: 20 } },
    steps: [freeze: broker 1, { start: broker 1, optional: true }, wait: 200ms] }`;
  const { run } = await simulateRequest({ source, seed: 1 });
  expect([run.verdict.failure, run.steps[1]?.detail]).toEqual([
    null,
    expect.stringMatching(/^this did not succeed: .*already running/),
  ]);
  expect(run.events.map(({ entry }) => entry.kind)).toContain('process.resumed');
  expect(() => planDrill(source.replace('wait: 200ms', '{ wait: 1s, after: 1s }'), 'own')).toThrow(
    'cannot be used with a wait',
  );
});

test('real brokers confirm a simulation only if they finished and had the same kinds of harm', () => {
  const verdict = (measures: DrillVerdict['measures'], failure: string | null = null) =>
    ({ measures, failure, producers: [{}] }) as unknown as DrillVerdict;
  const simulated = verdict({ lost: 396, duplicated: 0, failed: 0 });
  const compare = (real: DrillVerdict) => compareWithReality(simulated, real, 'the run');
  expect(compare(verdict({ lost: 391, duplicated: 0, failed: 0 }))).toEqual({
    kind: 'agrees',
    sentence: 'The run agrees: 391 records were lost, against 396 in the simulation.',
  });
  expect(compare(verdict({ lost: 391, duplicated: 1, failed: 0 })).sentence).toBe(
    'The run differs: 1 record was duplicated, against 0 in the simulation. Both runs confirm a loss.',
  );
  expect(compare(verdict({ lost: null, duplicated: 0, failed: 0 })).kind).toBe('unknown');
  expect(compare(verdict({ lost: 391 }, 'no leader')).kind).toBe('unknown');
  expect(compare(verdict({ lost: 3, duplicated: 0, failed: 0 })).kind).toBe('differs');
  const blocked = (ms: number) => verdict({ lost: 0, 'writesUnavailableMs.shop': ms });
  expect(compareWithReality(blocked(960), blocked(71_000), 'the run').kind).toBe('differs');
  expect(compareWithReality(blocked(71_000), blocked(0), 'the run').kind).toBe('differs');
  expect(compareWithReality(blocked(960), blocked(1200), 'the run').kind).toBe('agrees');
  const earlier = { summary: '', producers: { shop: { lost: 396 } } };
  expect(compareWithLiveFailure({ ...simulated, original: earlier })?.kind).toBe('unknown');
  const original = { ...earlier, harms: [{ measure: 'lost', least: 0, most: 0 }] };
  expect(compareWithLiveFailure({ ...simulated, original })?.sentence).toMatch(
    /^The live failure differs: 0 records were lost/,
  );
});

test('the first drill offers acks=1 with a fault under which it loses records', async () => {
  const parent = await simulateRequest({ source: library.find('leader-crash').source, seed: 1 });
  const { source, seed, steps } = parent.run;
  const { label, change } = suggestChanges(parent.run)[0] ?? expect.fail('no suggestion');
  expect(label).toMatch(/^“checkout” used acks=1, and broker \d was cut off first$/);
  expect(describeTrade(parent, await simulateRequest({ source, seed, whatIf: { change, steps } }))).toMatch(
    /^When “checkout” used acks=1, and broker \d was cut off first, lost records rose from 0 to \d{2,3}/,
  );
});
