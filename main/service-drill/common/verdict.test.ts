import { expect, test } from 'vitest';
import type { DrillCriteria, ServiceDrill } from '../../contract/service-drill.ts';
import { atLeast, between, exactly, unknown, upTo } from '../../core/interval.ts';
import { formatCiCommand, listChanges } from './changes.ts';
import { buildDrill, type ServiceSketch } from './drills.test-kit.ts';
import { describeDrill } from './headline.ts';
import { formatCell, renderReport, summarizeDrill } from './reports.ts';
import { buildDrillTable } from './table.ts';
import { interruptDrill, judgeDrill } from './verdict.ts';

const withCriteria = (criteria: Partial<DrillCriteria>) => ({
  criteria: { names: [], maxWaitMs: null, isStrict: false, ...criteria },
});
const inputs = (isCertain: boolean, count: number, awaited = 0) => ({
  isCertain,
  inputTopics: ['orders'],
  outputTopics: ['payments'],
  failures: [0, 1, 2, 3].map((failure) => ({
    failure,
    places: [],
    ...(failure === 2 ? { count, awaited } : { count: 0, awaited: 0 }),
  })),
});
const inCut = (effect: object) => ({ effects: { cut: effect } });

function readCut(drill: ServiceDrill, previous: ServiceDrill | null = null) {
  const [row] = buildDrillTable({ drill, previous }).rows;
  const cell = row?.cells[2] ?? expect.fail('no cell');
  return [row?.verdict, cell.tone, formatCell(cell)];
}

test.each<[Omit<ServiceSketch, 'name'>, Partial<DrillCriteria>, ...string[]]>([
  [{}, {}, 'passed', 'unharmed', 'Unharmed'],
  [inCut({ waitedMs: exactly(1600) }), {}, 'passed', 'plain', 'Waited 1.6 s'],
  [inCut({ waitedMs: unknown }), {}, 'passed', 'plain', 'Came back, its wait is unknown'],
  [inCut({ waitedMs: between(5700, 19_000) }), {}, 'passed', 'degraded', 'Waited 5.7 s to 19.0 s'],
  [inCut({ waitedMs: upTo(19_000) }), { maxWaitMs: 10_000 }, 'passed', 'plain', 'Waited ≤ 19.0 s'],
  [inCut({ waitedMs: atLeast(11_000) }), { maxWaitMs: 10_000 }, 'failed', 'lost', 'Waited ≥ 11.0 s'],
  [inCut({ lost: exactly(99), waitedMs: exactly(15_500) }), {}, 'failed', 'lost', '99 lost, waited 15.5 s'],
  [inCut({ lost: upTo(3) }), {}, 'undecided', 'degraded', 'May have lost up to 3'],
  [inCut({ lost: unknown }), {}, 'undecided', 'degraded', 'Losses unknown'],
  [inCut({ duplicated: exactly(2) }), {}, 'passed', 'degraded', '2 duplicated'],
  [inCut({ duplicated: exactly(2) }), { isStrict: true }, 'failed', 'lost', '2 duplicated'],
  [
    inCut({ duplicated: upTo(2), fetchedAgain: exactly(17) }),
    { isStrict: true },
    'passed',
    'unharmed',
    'Unharmed, fetched 17 again',
  ],
  [{ inputs: inputs(false, 0, 6) }, {}, 'passed', 'degraded', '6 without a result so far'],
  [{ inputs: inputs(true, 10, 6) }, {}, 'failed', 'lost', 'At least 10 without a result'],
  [{ repeatedResults: [0, 0, 78, 0] }, {}, 'passed', 'degraded', 'At least 78 duplicated'],
  [{ repeatedResults: [0, 0, 78, 0] }, { isStrict: true }, 'failed', 'lost', 'At least 78 duplicated'],
  [inCut({ exitCount: 1 }), {}, 'passed', 'degraded', 'Exited once'],
  [inCut({ exitCount: 1, absence: 'ended' }), {}, 'failed', 'lost', 'Exited, did not come back'],
  [{ inputs: inputs(true, 7) }, {}, 'failed', 'lost', '7 without a result'],
  [{ inputs: inputs(false, 1) }, {}, 'passed', 'degraded', '1 without a result'],
  [{ metKinds: ['restart'], ...inCut({ wasMet: false }) }, {}, 'undecided', 'muted', 'Undecided, too little traffic'],
  [{ hadTraffic: false }, {}, 'notTested', 'muted', 'Not tested, no traffic'],
  [{ presence: 'ended' }, {}, 'notTested', 'muted', 'Not tested, ended while the cluster was healthy'],
  [{ presence: 'ended', ...inCut({ lost: exactly(1) }) }, {}, 'failed', 'lost', '1 lost'],
])('a service with %j and the criteria %j is %s, and its cell is %s: %s', (sketch, criteria, ...expected) => {
  expect(readCut(buildDrill([{ name: 'shop', ...sketch }], withCriteria(criteria)))).toEqual(expected);
});

test('a drill passes only if a service passed, none is undecided, every named one was tested, and it ran to its end', () => {
  const [busy, idle] = [{ name: 'shop' }, { name: 'audit', hadTraffic: false }];
  expect(describeDrill(buildDrill([busy, idle]))).toEqual({
    tone: 'ok',
    title: 'shop survived 4 failures, and no acknowledged record was lost.',
    detail: 'audit was not tested (no traffic).',
  });
  expect(describeDrill(buildDrill([{ name: 'filter', readTopics: ['clicks'] }])).detail).toBe(
    'The inputs of filter could not be matched with results.',
  );
  const undecided = [
    buildDrill([]),
    buildDrill([idle]),
    buildDrill([busy, idle], withCriteria({ names: ['shop', 'audit'] })),
    buildDrill([busy, { name: 'rare', metKinds: [] }]),
    buildDrill([busy], { phase: 'recovering' }),
    interruptDrill(buildDrill([busy]), 'The drill was stopped.'),
  ];
  for (const drill of undecided) {
    expect(judgeDrill(drill)).toBe('undecided');
    expect(describeDrill(drill).tone).not.toBe('ok');
    expect(renderReport({ drill, previous: null }, 'junit').text).toContain('name="reaches a verdict"><error');
  }
});

test('the JSON sums the counts, takes the longest wait, and has null for a figure that does not apply', () => {
  const effects = {
    cut: { lost: exactly(99), waitedMs: exactly(2000) },
    freeze: { lost: between(1, 2), waitedMs: { least: 1000, most: 16_000, estimate: 15_000 } },
  };
  expect(summarizeDrill(buildDrill([{ name: 'shop', effects }])).services).toMatchObject([
    { lost: between(100, 101), duplicated: exactly(0), withoutResult: null, waitedMs: between(2000, 16_000) },
  ]);
});

test('the headline has the figure of the longest wait, although a shorter one has the higher lower bound', () => {
  const effects = {
    cut: { waitedMs: between(9752, 11_965) },
    freeze: { waitedMs: { least: 0, most: 11_789, estimate: 11_265 } },
  };
  expect(summarizeDrill(buildDrill([{ name: 'fraud', effects }])).services[0]?.reason).toBe('fraud waited ≈ 11.5 s.');
});

test('an unharmed service has a reason, and a long wait has the same figure in its cell and in the headline', () => {
  const effects = { restart: { waitedMs: unknown }, cut: { waitedMs: between(41_400, 42_200) } };
  const drill = buildDrill([{ name: 'fraud', effects }, { name: 'shop' }]);
  expect(readCut(drill)[2]).toBe('Waited ≈ 41.8 s');
  expect(summarizeDrill(drill).services.map(({ reason }) => reason)).toEqual([
    'fraud waited ≈ 41.8 s.',
    'shop came back after every failure.',
  ]);
});

test('an improvement is green only with evidence against the earlier loss', () => {
  const previous = buildDrill([{ name: 'shop', ...inCut({ lost: exactly(99) }) }]);
  const readNext = (sketch: object) => readCut(buildDrill([{ name: 'shop', ...sketch }]), previous).slice(1);
  expect(readNext(inCut({ waitedMs: exactly(15_600) }))).toEqual(['improved', 'Nothing lost, was 99, waited 15.6 s']);
  for (const sketch of [{ hadTraffic: false }, { metKinds: [] }, inCut({ lost: unknown })])
    expect(readNext(sketch)[0]).not.toBe('improved');
  const dropping = buildDrill([{ name: 'shop', inputs: inputs(true, 7) }]);
  expect(readCut(buildDrill([{ name: 'shop', inputs: inputs(false, 0) }]), dropping)[2]).toBe(
    'Every input has a result',
  );
  expect(readCut(buildDrill([{ name: 'shop' }]), dropping)[1]).toBe('unharmed');
});

test('the changes begin with the worst, and a wait without a measured fix gets no advice', () => {
  const drill = buildDrill([
    { name: 'notifier', effects: { crash: { waitedMs: exactly(29_000), hasLostCoordinator: true } } },
    { name: 'payments', inputs: inputs(true, 7) },
  ]);
  expect(listChanges(drill)).toMatchObject([
    { service: { name: 'payments' }, tone: 'lost', action: { kind: 'inputs', count: 7 } },
    {
      observation: 'It waited 29.0 s after a crash of broker 2, in which its coordinator crashed.',
      advice: null,
      action: { kind: 'run', runId: 'failure.1001' },
    },
  ]);
});

test('the name of a service stays text in the reports and in the command for CI', () => {
  const drill = buildDrill([
    { name: '<b>$(x)', ...inCut({ lost: exactly(1) }) },
    { name: 'idle', hadTraffic: false },
  ]);
  for (const form of ['html', 'junit'] as const) {
    const { text } = renderReport({ drill, previous: null }, form);
    expect(text).toContain('&lt;b&gt;$(x)');
    expect(text).not.toContain('<b>');
  }
  expect(renderReport({ drill, previous: null }, 'junit').text).toContain(
    'tests="9" failures="1" errors="0" skipped="4"',
  );
  expect(formatCiCommand(drill, 'highwater.yaml')).toBe(
    "highwater drill services --file highwater.yaml --service '<b>$(x)' --junit drill.xml -- ./start.sh",
  );
});
