import { expect, test } from 'vitest';
import type { DrillCriteria, ServiceDrill } from '../../contract/service-drill.ts';
import { atLeast, between, exactly, unknown, upTo } from '../../core/interval.ts';
import { listDrillChanges, nameServices } from './changes.ts';
import { buildDrill, type ServiceSketch } from './drills.test-kit.ts';
import { describeTimeLeft } from './failure-words.ts';
import { describeDrill } from './headline.ts';
import { planRepetition } from './repetition.ts';
import { formatCell, formatCiCommand, renderReport, summarizeDrill } from './reports.ts';
import { buildDrillTable } from './result-table.ts';
import { interruptDrill, judgeDrill } from './service-verdict.ts';

const withCriteria = (criteria: Partial<DrillCriteria>) => ({
  criteria: { names: [], maxWaitMs: null, isStrict: false, unchecked: [], ...criteria },
});
/** A service that reads and writes, with this outcome of its comparison in the network cut. */
const relay = (inCut: object = {}, facts: Partial<ServiceSketch> = {}) => ({
  readTopics: ['orders'],
  writtenTopics: ['payments'],
  evidence: 'byKey' as const,
  inputs: {
    isCertain: facts.doubt === undefined,
    failures: [0, 1, 2, 3].map((failure) => ({
      failure,
      places: [],
      count: 0,
      awaited: 0,
      ...(failure === 2 && inCut),
    })),
  },
  ...facts,
});
const aggregation = { readTopics: ['orders'], writtenTopics: ['totals'] };
const committingAhead = {
  ...aggregation,
  obstacle: 'noIds',
  doubt: 'commitsAhead',
  effects: { cut: { committedAhead: 50 } },
} as const;
const chargedTwice = { effects: { cut: { repeatedResults: exactly(3), repeatedEffects: { count: 3, places: [] } } } };
const sink = { readTopics: ['payments'], writtenTopics: [], obstacle: 'noResults' } as const;
const inCut = (effect: object) => ({ effects: { cut: effect } });
const accepted = { unchecked: ['shop'] };
const longPause = { waitedMs: between(41_400, 42_200), isPauseLong: true } as const;

function readCut(drill: ServiceDrill, previous: ServiceDrill | null = null) {
  const { rows, columns } = buildDrillTable({ drill, previous });
  const cell = rows[0]?.cells[columns.findIndex(({ kind }) => kind === 'cut')] ?? expect.fail('no cell');
  return [rows[0]?.verdict, cell.tone, formatCell(cell)];
}

test('a short pause does not pass for the longest one while another has no upper bound', () => {
  const short = buildDrill([{ name: 'shop', ...inCut({ waitedMs: upTo(4000) }) }]);
  const open = buildDrill([{ name: 'shop', ...inCut({ waitedMs: atLeast(300) }) }]);
  const failures = [...short.failures, ...open.failures.filter(({ kind }) => kind === 'cut')];
  expect(readCut({ ...short, failures })[2]).toBe('paused up to 4 s, another pause unknown');
});

// prettier-ignore
test.each<[Omit<ServiceSketch, 'name'>, Partial<DrillCriteria>, ...string[]]>([
  [{}, {}, 'passed', 'unharmed', 'Unharmed'],
  [inCut({ waitedMs: exactly(11_600) }), {}, 'passed', 'unharmed', 'paused 12 s'],
  [inCut({ waitedMs: unknown }), {}, 'passed', 'unharmed', 'Unharmed, pause unknown'],
  [inCut({ waitedMs: between(5700, 18_500), isPauseLong: true }), {}, 'passed', 'degraded', 'Paused 5 to 19 s'],
  [inCut(longPause), {}, 'passed', 'degraded', 'Paused 42 s'],
  [inCut({ waitedMs: upTo(19_000) }), { maxWaitMs: 10_000 }, 'passed', 'unharmed', 'paused up to 19 s'],
  [inCut({ waitedMs: atLeast(11_900) }), { maxWaitMs: 10_000 }, 'failed', 'lost', 'Paused at least 11 s'],
  [inCut({ lost: exactly(99), waitedMs: exactly(15_400) }), {}, 'failed', 'lost', '99 lost, paused 15 s'],
  [inCut({ lost: upTo(3) }), {}, 'undecided', 'undecided', 'May have lost up to 3'],
  [inCut({ lost: unknown }), {}, 'undecided', 'undecided', 'Losses unknown'],
  [inCut({ duplicated: exactly(2) }), {}, 'passed', 'degraded', '2 duplicated'],
  [inCut({ duplicated: exactly(2) }), { isStrict: true }, 'failed', 'lost', '2 duplicated'],
  [inCut({ duplicated: upTo(2), fetchedAgain: exactly(6) }), { isStrict: true }, 'passed', 'unharmed', '6 fetched again'],
  [inCut({ ...longPause, fetchedAgain: exactly(272) }), { isStrict: true }, 'passed', 'degraded', '272 fetched again, paused 42 s'],
  [inCut({ repeatedResults: exactly(0), fetchedAgain: exactly(272) }), {}, 'passed', 'unharmed', 'Unharmed'],
  [inCut({ repeatedResults: exactly(78) }), {}, 'passed', 'unharmed', '78 duplicated'],
  [inCut({ repeatedResults: exactly(78) }), { isStrict: true }, 'failed', 'lost', '78 duplicated'],
  [{ expect: 'exactly-once', ...inCut({ repeatedResults: exactly(78) }) }, {}, 'failed', 'lost', '78 duplicated'],
  [{ ...relay(), ...chargedTwice }, accepted, 'failed', 'lost', '3 handled twice'],
  [{ ...relay({}, { expect: 'at-least-once' }), ...chargedTwice }, {}, 'passed', 'unharmed', '3 duplicated'],
  [inCut({ exitCode: 1 }), {}, 'passed', 'degraded', 'Exit code 1'],
  [inCut({ exitCount: 1 }), {}, 'passed', 'degraded', 'Exited once'],
  [inCut({ exitCount: 1, absence: 'ended' }), {}, 'failed', 'lost', 'Exited, did not come back'],
  [inCut({ absence: 'reads', abandonedPartitions: ['entries-0'] }), {}, 'failed', 'lost', 'Stopped reading entries-0, did not come back'],
  [{ metKinds: [], effects: { restart: { absence: 'ended' } } }, {}, 'failed', 'muted', 'Not tested, it had exited'],

  [relay(), {}, 'passed', 'unharmed', 'Unharmed'],
  [relay({ count: 7 }), {}, 'failed', 'lost', '7 without a result'],
  [relay({ count: 7 }), accepted, 'failed', 'lost', '7 without a result'],
  [relay({ count: 7 }, { expect: 'at-most-once' }), {}, 'passed', 'unharmed', '7 without a result'],
  [relay({ count: 10, awaited: null }), {}, 'failed', 'lost', 'At least 10 without a result'],
  [relay({ count: 1 }, { doubt: 'once' }), {}, 'undecided', 'undecided', '1 without a result'],
  [relay({ count: 1 }, { doubt: 'once' }), accepted, 'undecided', 'undecided', '1 without a result'],
  [relay({ count: 9 }, { doubt: 'late' }), accepted, 'undecided', 'undecided', '9 without a result'],
  [relay({ count: 9 }, { doubt: 'late', expect: 'at-most-once' }), {}, 'passed', 'unharmed', '9 without a result'],
  [relay({}, { doubt: 'behind' }), accepted, 'undecided', 'unharmed', 'Unharmed'],
  [relay({}, { obstacle: 'noIds' }), {}, 'undecided', 'unchecked', 'Not checked'],
  [{ ...aggregation, evidence: 'byHold' }, {}, 'passed', 'unharmed', 'Unharmed'],
  [committingAhead, {}, 'undecided', 'undecided', '50 committed ahead'],
  [committingAhead, accepted, 'undecided', 'undecided', '50 committed ahead'],
  [{ ...aggregation, evidence: 'byVerify', ...inCut({ hasWrongResults: true }) }, accepted, 'failed', 'lost', 'Verify failed'],
  [{ obstacle: 'writer' }, {}, 'undecided', 'unharmed', 'Unharmed'],
  [{ obstacle: 'writer' }, accepted, 'passed', 'unharmed', 'Unharmed'],

  [inCut({ rejected: upTo(16) }), {}, 'undecided', 'undecided', 'Up to 16 writes rejected'],
  [inCut({ mayHaveExpired: true }), {}, 'undecided', 'undecided', 'Sends may have expired'],
  [{ ...relay(), ...inCut({ rejected: upTo(16), mayHaveExpired: true }) }, {}, 'passed', 'unharmed', 'Unharmed'],
  [{ ...aggregation, evidence: 'byHold', ...inCut({ rejected: upTo(16) }) }, {}, 'undecided', 'undecided', 'Up to 16 writes rejected'],

  [{ ...sink, ...inCut({ waitedMs: exactly(2000) }) }, {}, 'undecided', 'unchecked', 'Not checked, paused 2 s'],
  [sink, accepted, 'passed', 'unchecked', 'Not checked'],
  [{ ...sink, ...inCut(longPause) }, accepted, 'passed', 'degraded', 'Paused 42 s, not checked'],
  [{ ...sink, ...inCut({ absence: 'reads' }) }, accepted, 'failed', 'lost', 'Stopped reading, did not come back'],
  [{ ...sink, ...inCut({ mayHaveExpired: true }) }, accepted, 'undecided', 'undecided', 'Sends may have expired'],

  [{ knownOnlyBy: 'ownId' }, {}, 'passed', 'unharmed', 'Unharmed'],
  [{ knownOnlyBy: 'defaultId' }, {}, 'undecided', 'unchecked', 'Not identified'],
  [{ metKinds: ['restart'], ...inCut({ wasMet: false }) }, {}, 'undecided', 'undecided', 'Undecided, too little traffic'],
  [{ hadTraffic: false }, {}, 'notTested', 'muted', 'Not tested, no traffic'],
  [{ presence: 'ended', ending: { kind: 'early' } }, {}, 'notTested', 'muted', 'Not tested, ended before the first failure'],
  [{ presence: 'ended', ending: { kind: 'after', failure: 1 }, metKinds: [] }, {}, 'undecided', 'undecided', 'Undecided, it ended'],
  [{ presence: 'ended', ...inCut({ lost: exactly(1) }) }, {}, 'failed', 'lost', '1 lost'],
])('case %#: a service with its criteria has the expected verdict and cell', (sketch, criteria, ...expected) => {
  const drill = buildDrill([{ name: 'shop', ...sketch }], withCriteria(criteria));
  expect(readCut(drill)).toEqual(expected);
  expect(summarizeDrill(drill).services[0]?.nextStep !== null).toBe(expected[0] === 'undecided');
});

test('a drill passes only if a service passed, none is undecided, every named one was tested, and it ran to its end', () => {
  const [busy, idle] = [{ name: 'shop' }, { name: 'audit', hadTraffic: false }];
  expect(describeDrill(buildDrill([busy, idle]))).toEqual({
    tone: 'ok',
    title: 'shop survived 4 broker failures, and lost no acknowledged record.',
    detail:
      'audit was not tested (no traffic). Deploys and crashes of the services were not tested, because Highwater does not run them. To add those, declare the services in highwater.yaml.',
  });
  const undecided = [
    buildDrill([]),
    buildDrill([idle]),
    buildDrill([busy, idle], withCriteria({ names: ['shop', 'audit'] })),
    buildDrill([busy, { name: 'rare', metKinds: [] }]),
    buildDrill([busy, { name: 'notifier', ...sink }]),
    buildDrill([busy, { ...idle, presence: 'absent', isInCrashLoop: true }]),
    buildDrill([busy], { phase: 'recovering' }),
    buildDrill([busy], { repetition: { drillId: 'services.1', failures: [] } }),
    interruptDrill(buildDrill([busy]), 'The drill was stopped.'),
  ];
  for (const drill of undecided) {
    expect(judgeDrill(drill)).toBe('undecided');
    expect(describeDrill(drill).tone).not.toBe('ok');
    expect(renderReport({ drill, previous: null }, 'junit').text).toContain('name="reaches a verdict"><error');
  }
});

test('a pass states what was left unchecked or not seen, and the command for CI keeps the acceptance', () => {
  const services = [
    { name: 'shop', ...sink },
    { name: 'billing', ...relay({}, { reorderedCount: 2 }), ...inCut({ fetchedAgain: exactly(4) }) },
  ];
  const drill = buildDrill(services, withCriteria(accepted));
  const { verdict, summary } = summarizeDrill(drill);
  expect(verdict).toBe('passed');
  expect(summary).not.toContain('survived');
  expect(summary).toContain(
    'The results of shop were left unchecked. Inputs were delivered again to billing, and without a check, effects outside Kafka were not seen. 2 results of billing arrived out of order within a key.',
  );
  expect(buildDrillTable({ drill, previous: null }).rows.map(({ note }) => note)).toEqual([
    'other effects not seen',
    null,
  ]);
  expect(formatCiCommand(drill, null, [])).toContain('--service billing --unchecked shop');
});

test('a writer without a process may be half of a reader without one, unless that reader is left unchecked', () => {
  const services = [{ name: 'writer' }, { name: 'shop', ...sink }].map((each) => ({
    ...each,
    knownOnlyBy: 'ownId' as const,
  }));
  expect(summarizeDrill(buildDrill(services)).services[0]?.reason).toMatch(
    /^writer .* half of a program .* as shop\.$/,
  );
  expect(judgeDrill(buildDrill(services, withCriteria(accepted)))).toBe('passed');
});

test('a certain loss fails the drill although its service is unknown', () => {
  const whole = buildDrill([{ name: 'shop', ...inCut({ lost: upTo(56) }) }]);
  const drill = {
    ...whole,
    failures: whole.failures.map((each) => (each.kind === 'cut' ? { ...each, unattributedLost: 56 } : each)),
  };
  expect(summarizeDrill(drill)).toMatchObject({
    verdict: 'failed',
    unattributedLost: 56,
    services: [{ verdict: 'undecided' }],
  });
  expect(describeDrill(drill).detail).toContain('The brokers lost 56 acknowledged records whose service is unknown.');
  expect(renderReport({ drill, previous: null }, 'junit').text).toContain('name="loses no record"><failure');
});

test('the JSON sums the counts, takes the longest wait, and has null for a figure that does not apply', () => {
  const effects = {
    cut: { lost: exactly(99), waitedMs: exactly(2000), fetchedAgain: exactly(6) },
    freeze: {
      lost: between(1, 2),
      waitedMs: { least: 1000, most: 16_000, estimate: 15_000 },
      fetchedAgain: exactly(272),
    },
  };
  expect(summarizeDrill(buildDrill([{ name: 'shop', effects }])).services).toMatchObject([
    {
      lost: between(100, 101),
      duplicated: exactly(0),
      fetchedAgain: exactly(278),
      withoutResult: null,
      waitedMs: between(2000, 16_000),
    },
  ]);
});

test('a reason has the figure of the longest pause, although a shorter one has the higher lower bound', () => {
  const effects = {
    cut: { waitedMs: between(9752, 10_065), isPauseLong: true },
    freeze: { waitedMs: { least: 0, most: 11_989, estimate: 11_565 }, isPauseLong: true },
  } as const;
  expect(summarizeDrill(buildDrill([{ name: 'fraud', effects }])).services[0]?.reason).toBe('fraud paused for 12 s.');
});

test('a long pause has the same figure in its cell and in its reason, and a stall names its failure', () => {
  const drill = buildDrill([
    { name: 'fraud', effects: { restart: { waitedMs: unknown }, cut: longPause } },
    { name: 'shop' },
    { name: 'ledger', effects: { freeze: { absence: 'reads', abandonedPartitions: ['entries-0'] } } },
  ]);
  expect(summarizeDrill(drill).services.map(({ reason }) => reason)).toEqual([
    'ledger stopped reading entries-0 after a freeze of broker 1, and did not come back within two minutes.',
    'fraud paused for 42 s.',
    'shop came back after every failure.',
  ]);
});

test('an improvement is green only with evidence against the earlier loss', () => {
  const previous = buildDrill([{ name: 'shop', ...inCut({ lost: exactly(99) }) }]);
  const readNext = (sketch: object) => readCut(buildDrill([{ name: 'shop', ...sketch }]), previous).slice(1);
  expect(readNext(inCut({ waitedMs: exactly(15_600) }))).toEqual(['improved', 'Nothing lost, was 99, paused 16 s']);
  for (const sketch of [
    { hadTraffic: false },
    { metKinds: [] },
    sink,
    inCut({ lost: unknown }),
    inCut({ rejected: upTo(1) }),
  ])
    expect(readNext(sketch)[0]).not.toBe('improved');
  const dropping = buildDrill([{ name: 'shop', ...relay({ count: 7 }) }]);
  expect(readCut(buildDrill([{ name: 'shop', ...relay() }]), dropping)[2]).toBe('No result missing, was 7');
  expect(readCut(buildDrill([{ name: 'shop' }]), dropping)[1]).toBe('unharmed');
});

test('a repetition has the failures of the red and undecided cells, and leaves out amber and unchecked ones', () => {
  const drill = buildDrill([
    { name: 'shop', ...inCut({ lost: exactly(108) }) },
    { name: 'audit', effects: { freeze: { mayHaveExpired: true } } },
    { name: 'notifier', ...sink, effects: { crash: longPause } },
  ]);
  expect(planRepetition(drill)?.failures).toEqual([
    { kind: 'cut', brokerIds: [3], names: ['shop'] },
    { kind: 'freeze', brokerIds: [1], names: ['audit'] },
  ]);
  expect(planRepetition(buildDrill([{ name: 'notifier', ...sink }]))).toBeNull();
});

test('a repetition leads with a service that shows signs of harm, which cannot be left unchecked', () => {
  const billing = { name: 'billing', ...relay({ count: 21 }, { doubt: 'once' }), ...inCut({ rejected: upTo(21) }) };
  const drill = buildDrill([{ name: 'orders' }, billing], { repetition: { drillId: 'services.1', failures: [] } });
  expect(describeDrill(drill).title).toBe('billing is undecided after the 4 repeated failures.');
  expect(buildDrillTable({ drill, previous: null }).rows.map(({ label }) => label)).toEqual([
    'Undecided',
    'Partly tested',
  ]);
  expect(listDrillChanges(drill)).toMatchObject([
    { advice: expect.stringContaining('did not recur'), unchecking: null },
  ]);
});

test('the changes begin with certain harm, share a cause, and leave out an ordinary pause', () => {
  const drill = buildDrill([
    { name: 'shipping', ...inCut({ waitedMs: exactly(12_000), waitAdvice: 'Set something.' }) },
    { name: 'fraud', effects: { crash: { ...longPause, hasLostCoordinator: true } } },
    { name: 'mailer', ...sink, ...inCut({ fetchedAgain: exactly(272) }) },
    { name: 'notifier', ...sink },
    { name: 'payments', ...relay({ count: 7, places: [{ topic: 'orders', partition: 0, offset: 5 }] }) },
  ]);
  const changes = listDrillChanges(drill);
  expect(changes.map((each) => [each.tone, nameServices(each)])).toEqual([
    ['lost', 'payments'],
    ['undecided', 'mailer and notifier'],
    ['degraded', 'fraud'],
    ['degraded', 'mailer'],
  ]);
  expect(changes).toMatchObject([
    { subjects: [{ action: { kind: 'inputs', count: 7 } }] },
    { unchecking: 'offered' },
    { observation: 'It paused for 42 s after a crash of broker 2, in which its coordinator crashed.', advice: null },
    { observation: 'It fetched 272 records again, and may have handled them twice.' },
  ]);
});

test('the time that is left follows the measured failures, including their recovery', () => {
  const { failures, ...drill } = buildDrill([{ name: 'shop' }]);
  const estimate = (durationMs: number) =>
    describeTimeLeft({ ...drill, upcoming: failures, failures: failures.map((each) => ({ ...each, durationMs })) });
  expect([estimate(25_000), estimate(80_000)]).toEqual(['about 2 minutes', 'about 4 minutes']);
});

test('the reports have each verdict and reason, and the name of a service stays text', () => {
  const drill = buildDrill([
    { name: '<b>$(x)', ...inCut({ lost: exactly(1) }) },
    { name: 'idle', hadTraffic: false },
  ]);
  const [html, junit] = (['html', 'junit'] as const).map((form) => renderReport({ drill, previous: null }, form).text);
  for (const text of [html, junit]) {
    expect(text).toContain('&lt;b&gt;$(x)');
    expect(text).not.toContain('<b>');
  }
  expect(html).toMatch(/>Failed<.*>Not tested</s);
  expect(junit).toContain('tests="9" failures="1" errors="0" skipped="4"');
  expect(junit).toContain('>Network cut: 1 lost. &lt;b&gt;$(x) lost 1 acknowledged record.</failure>');
  expect(formatCiCommand(drill, 'highwater.yaml', [])).toBe(
    "highwater drill services --file highwater.yaml --service '<b>$(x)' --junit drill.xml -- ./start.sh",
  );
});

test('a writer whose sends may have expired passes only once the user has left it unchecked', () => {
  const writer = { name: 'orders', effects: { crash: { mayHaveExpired: true } } } as const;
  const drill = buildDrill([writer]);
  expect(listDrillChanges(drill)).toMatchObject([{ tone: 'undecided', unchecking: 'offered' }]);
  const unchecked = { ...drill, criteria: { ...drill.criteria, unchecked: ['orders'] } };
  expect(summarizeDrill(unchecked).services).toMatchObject([{ verdict: 'passed', comparison: 'leftUnchecked' }]);
});

test('a repetition kills an undecided writer again, and asks nothing of a service that it did not mean to test', () => {
  const whole = buildDrill([{ name: 'outbox', obstacle: 'writer' }]);
  const kills = whole.failures
    .slice(0, 1)
    .map((each) => ({ ...each, kind: 'kill' as const, serviceNames: ['outbox'] }));
  const repetition =
    planRepetition({ ...whole, failures: [...whole.failures, ...kills] }) ?? expect.fail('no repetition');
  expect(repetition.failures).toMatchObject([{ kind: 'kill', names: ['outbox'] }]);
  const drill = buildDrill([{ name: 'totals', ...aggregation, obstacle: 'noIds' }], { repetition });
  expect(buildDrillTable({ drill, previous: null }).rows[0]?.label).toBe('Partly tested');
});

test('a verify command that failed in the calm period is the reason, instead of the advice to add one', () => {
  const drill = buildDrill([{ name: 'totals', ...committingAhead, doubt: 'verifyFails' }]);
  expect(summarizeDrill(drill).services).toMatchObject([
    { reason: expect.stringContaining('verify command that failed'), nextStep: expect.stringContaining('Start clean') },
  ]);
});
