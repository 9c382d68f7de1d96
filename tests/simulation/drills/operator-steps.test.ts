import { expect, test } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { writeWhatIf } from '../../../main/drills/write-what-if.ts';
import type { DrillFileError } from '../../../main/drills/file-format/parse-drill-file.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { describeEpisodes } from '../../../main/results/episodes/episode-words.ts';
import {
  changeDrillSetting,
  describeSettingChange,
  findSingleChange,
  listDrillSettings,
} from '../../../main/drills/common/what-if/drill-variants.ts';
import { describeRunDifference } from '../../../main/drills/common/what-if/run-difference.ts';
import { buildDrillResultHeadline } from '../../../main/results/words/verdict-headline.ts';
import { library } from './library/library.ts';
import { checkOperatorSeed } from './operator-drills.ts';

const writeDrill = (
  steps: string,
  { cluster = '', topic = '', preset = 'durable', extra = '' } = {},
): string => `name: case
title: Case
cluster: { ${cluster} }
topics: { t: { ${topic} } }
producers: { p: { topic: t, rate: 40, preset: ${preset} } }
groups: { g: { topic: t } }
steps: [wait: { consumed: { by: g, more: 20 } }, ${steps}, wait: { consumed: { by: g, more: 20 } }]
${extra}`;

async function simulate(source: string) {
  const run = await simulateDrill({ plan: planDrill(source, 'case.yaml'), seed: 1 });
  if (run.verdict?.failure !== null) throw new Error(run.verdict?.summary);
  return {
    ...run.verdict,
    wipes: run.events.flatMap(({ entry }) => (entry.kind === 'process.wiped' ? entry : [])),
  };
}

test.each([1, 2, 3, 7])('the witnesses confirm the counts of operator drill %i', async (seed) => {
  const statements: { isTrue: boolean; text: string }[] = [];
  await checkOperatorSeed(seed, (kind, isTrue, text) => statements.push({ isTrue, text: `${kind}: ${text}` }));
  expect(statements.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(statements.length).toBeGreaterThan(4);
});

test('the active controller returns without its metadata log, as one failure, and nothing is lost', async () => {
  const { measures, wipes, episodes } = await simulate(
    writeDrill('wipe: active controller, wait: { inSync: { of: t, size: 3 } }'),
  );
  expect(wipes).toMatchObject([{ wasRunning: true, keptMetadata: false }]);
  expect(episodes?.flatMap(({ failures }) => failures.map(({ kind }) => kind))).toEqual(['wiped']);
  expect(measures).toMatchObject({ lost: 0, skipped: 0, violations: 0 });
});

test('a voter keeps its metadata log if the other voters are not a majority', async () => {
  const { wipes } = await simulate(writeDrill('kill: broker 2, wipe: broker 1, start: broker 2'));
  expect(wipes).toMatchObject([{ brokerId: 1, keptMetadata: true }]);
});

test('the only replica of a partition leads again with an empty log, as on Apache Kafka', async () => {
  const options = { cluster: 'brokers: 2, controllers: 1', topic: 'replicationFactor: 1' };
  const { measures } = await simulate(writeDrill('wipe: leader of t-0', options));
  expect(measures).toMatchObject({ uncleanElections: 1, violations: 0 });
  expect(measures['lost']).toBeGreaterThanOrEqual(20);
});

test('a shift makes a group read exactly that many records again', async () => {
  const { measures } = await simulate(writeDrill('resetOffsets: { of: g, shiftBy: -7 }', { cluster: 'brokers: 1' }));
  expect(measures).toMatchObject({ deliveredAgain: 7, skipped: 0, violations: 0 });
});

test('an acks=0 producer finds a recreated topic, and its earlier records are unverified', async () => {
  const { measures } = await simulate(
    writeDrill('recreateTopic: t', { cluster: 'brokers: 1', preset: 'fire-and-forget' }),
  );
  expect(measures).toMatchObject({ deliveredAgain: 0 });
  expect(measures['lost.p']).not.toBe(0);
});

test('records that an empty disk lost count as lost, although their topic is deleted next', async () => {
  const { measures } = await simulate(
    writeDrill('stopProducer: p, wait: 500ms, wipe: broker 1, recreateTopic: t, startProducer: p', {
      cluster: 'brokers: 1',
    }),
  );
  expect(measures['lost']).toBeGreaterThanOrEqual(20);
  expect(measures['deleted']).toBe(0);
});

test('the records of a topic that is offline when it is recreated are unknown, and not lost', async () => {
  const steps = 'stopProducer: p, wait: 500ms, stop: leader of t-0, recreateTopic: t, startProducer: p';
  const { measures, producers, summary } = await simulate(
    writeDrill(steps, { cluster: 'brokers: 4, controllers: 1', topic: 'replicationFactor: 1' }),
  );
  expect(measures).toMatchObject({ 'lost.p': null, 'deleted.p': null, 'skipped.g': null });
  expect(producers[0]?.unverified).toBeGreaterThanOrEqual(20);
  expect(summary).toMatch(/acknowledged, losses unknown, .* unverified/);
});

test('an episode reports an optional step that failed as a failed step', async () => {
  const reset = '{ resetOffsets: { of: g, to: earliest }, optional: true }';
  const { episodes = [] } = await simulate(
    writeDrill(`kill: leader of t-0, wait: { offline: t-0 }, ${reset}, start: stopped broker`, {
      topic: 'replicationFactor: 1',
    }),
  );
  expect(describeEpisodes(episodes)[0]?.cluster).toContainEqual(expect.stringMatching(/“Reset .*” did not succeed/));
});

test('a group that is rebalancing while its topic is recreated finds the new topic', async () => {
  const { measures } = await simulate(
    writeDrill('crashMember: g, addMember: g, recreateTopic: t', { cluster: 'brokers: 1' }),
  );
  expect(measures['consumed']).toBeGreaterThanOrEqual(40);
});

test('the feature versions can be raised right after a rolling restart', async () => {
  const { wipes } = await simulate(writeDrill('rollingRestart: {}, upgradeFeatures: true, wipe: broker 1'));
  // The quorum is dynamic now, and would not accept an empty voter.
  expect(wipes).toMatchObject([{ keptMetadata: true }]);
});

test.each([
  ['resetOffsets: { of: g }', '', 'a reset needs either `to` or `shiftBy`'],
  ['reassign: { of: other, to: [broker 1] }', '', `"other" is not one of the drill's topics`],
  ['reassign: { of: t, to: [broker 1, broker 2, broker 1] }', '', 'broker 1 is listed twice'],
  ['reassign: { of: t-3, to: [broker 1] }', '', 't has 1 partition'],
  [
    'recreateTopic: t',
    'copiers: { c: { from: t, to: t, mode: at-least-once } }',
    'c uses t, and only producers and groups',
  ],
  ['wait: 1s', 'remedy: { say: more, change: { programs: {} }, expect: {} }', 'remedy.change'],
  ['wait: 1s', 'outage: { source: "javascript:alert(1)", leavesOut: all }', 'outage.source'],
])('the file is refused for %s %s', (steps, extra, problem) => {
  let problems: readonly string[] = [];
  try {
    planDrill(writeDrill(steps, { extra }), 'case.yaml');
  } catch (error) {
    problems = (error as DrillFileError).problems;
  }
  expect(problems).toContainEqual(expect.stringContaining(problem));
});

test('each published outage names its source, and offers its remedy before a change of preset', () => {
  const outages = library.drills().filter(({ tags }) => tags[0] === 'outage');
  expect(outages).toHaveLength(6);
  for (const { outage, source } of outages) {
    expect(outage?.source).toMatch(/^https:/);
    expect(
      listDrillSettings(source)
        .slice(0, 2)
        .map(({ kind }) => kind),
    ).toEqual(['remedy', 'preset']);
  }
});

test('the remedy of an outage removes its harm, and the comparison names both', async () => {
  const { source } = library.find('outage-stale-offsets');
  const setting = assertDefined(listDrillSettings(source)[0], 'the remedy');
  const changed = changeDrillSetting(source, setting, setting.of);
  const [before, after] = [await simulate(source), await simulate(changed)];
  expect([before.passed, after.passed]).toEqual([true, true]);
  const whatIf = writeWhatIf(source, [], {
    kind: 'setting',
    setting,
    value: setting.of,
    definition: undefined,
  });
  expect(planDrill(whatIf.source, 'the what-if').steps).toEqual(planDrill(changed, 'the remedy').steps);
  expect(buildDrillResultHeadline(before).sentence).toMatch(/“mailer” read 2\d\d records again/);
  const opening = describeSettingChange(assertDefined(findSingleChange(source, changed), 'the change'));
  expect(describeRunDifference(before, after, opening)).toMatch(
    /^With a reset to the latest position, records read again fell from 2\d\d to 0/,
  );
});

test('a throttled move does not hold back the follower of a partition that stays', async () => {
  const { passed } = await simulate(`name: throttle-all-replicas
title: A throttled move of one partition keeps another out of sync
cluster: { brokers: 4, controllers: 1, configs: { replication.quota.window.num: 2, replica.fetch.max.bytes: 20000 } }
topics:
  clicks: { partitions: 2, leadBy: broker 1, without: broker 4, configs: { min.insync.replicas: 2 } }
producers:
  site: { topic: clicks, rate: 20, valueBytes: 9000, settings: { compression.type: none } }
steps:
  - wait: 3s
  - reassign: { of: clicks-0, to: [broker 1, broker 2, broker 4], bytesPerSecond: 120000 }
  - stop: broker 3
  - wait: 3s
  - start: broker 3
  # clicks-1 is not moving, so it should catch up at once.
  - wait: { inSync: { of: clicks-1, size: 3 }, within: 2s }
expect: { lost: 0 }
`);
  expect(passed).toBe(true);
});

test('a reassignment to bare numbers suggests how to name a broker', () => {
  expect(() => planDrill(writeDrill('reassign: { of: t, to: [1, 2] }'), 'case.yaml')).toThrow('like "broker 1"');
});
