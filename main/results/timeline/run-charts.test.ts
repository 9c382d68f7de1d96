import { expect, test } from 'vitest';
import type { DrillSample, DrillVerdict, Ledger } from '../../contract/drill-views.ts';
import type { IncidentReport } from '../../contract/incident-views.ts';
import { buildDrillCharts, chooseMainChart } from './run-charts.ts';

/**
 * Builds samples 100 ms apart. Each argument describes one period of steady traffic as `[sample count, records per
 * second, age of the oldest pending record]`.
 */
function samplesOf(...periods: (readonly [count: number, perSecond: number, pendingMs?: (index: number) => number])[]) {
  const samples: DrillSample[] = [];
  let acknowledged = 0;
  for (const [count, perSecond, pendingMs = () => 0] of periods) {
    for (let index = 1; index <= count; index++) {
      acknowledged += perSecond / 10;
      const latency = { latencyP50Ms: 2, latencyP99Ms: 5 };
      const checkout = {
        acknowledged,
        acknowledgedPerSecond: perSecond,
        failed: 0,
        unansweredMs: pendingMs(index),
        ...latency,
      };
      const billing = { consumed: acknowledged, consumedPerSecond: perSecond, lag: 0, members: 1 };
      const topics = { payments: { logEndOffset: perSecond === 0 ? 0 : acknowledged, highWatermark: 0 } };
      samples.push({ atMs: (samples.length + 1) * 100, producers: { checkout }, groups: { billing }, topics });
    }
  }
  return samples;
}

/** Simulates 1 s of normal traffic, a 40 s outage, a 2 s catch-up spike and 1 s of normal traffic. */
const samples = samplesOf(
  [10, 300],
  [400, 0, (index) => index * 100],
  [20, 6000, (index) => 40_000 - index * 2000],
  [10, 300],
);
const charts = buildDrillCharts({ samples, gaps: null });

test.each(['writes', 'reads'])('the %s chart is scaled to the steady rate, not to the catch-up spike', (kind) => {
  expect(charts.find((chart) => chart.kind === kind)).toMatchObject({
    ceiling: 450,
    note: 'peak of 6,000 is off the scale',
  });
});

test('the y axis grows to fit a lasting increase in the rate', () => {
  const [writes] = buildDrillCharts({ samples: samplesOf([50, 100], [20, 300]), gaps: null });
  expect(writes).toMatchObject({ ceiling: 450, note: null, bands: [] });
});

test.each(['writes', 'reads'])('the %s chart keeps the healthy rate on the scale during a long slowdown', (kind) => {
  const slowed = buildDrillCharts({ samples: samplesOf([40, 120], [3000, 40]), gaps: null });
  expect(slowed.find((chart) => chart.kind === kind)).toMatchObject({ ceiling: 180, note: null });
});

test('the chart of writes shades an outage both while the drill is running and after it has ended', () => {
  expect(charts[0]?.bands).toEqual([{ fromMs: 1000, toMs: 43_000, label: 'writes paused' }]);
  const gap = { client: 'checkout', kind: 'writes', partition: 'payments-0', fromMs: 1000, toMs: 42_500 } as const;
  const [writes] = buildDrillCharts({
    samples,
    gaps: [gap, { ...gap, partition: 'payments-1', fromMs: 1200, toMs: 42_600 }],
  });
  expect(writes?.bands).toEqual([{ fromMs: 1000, toMs: 42_600, label: 'writes paused 41.5 s on 2 partitions' }]);
});

test('writes that are acknowledged late but steadily are labeled slow, not blocked', () => {
  const slow = samplesOf([10, 300], [140, 200, () => 900], [10, 300]);
  const gaps = [{ client: 'checkout', kind: 'writes', partition: 'payments-0', fromMs: 1000, toMs: 15_100 }] as const;
  expect(buildDrillCharts({ samples: slow, gaps })[0]?.bands[0]?.label).toBe('writes slow 14.1 s on 1 partition');
});

test('the offsets chart treats a log end offset that drops to zero as missing data', () => {
  const logEnd = charts.find(({ kind }) => kind === 'offsets')?.lines[1];
  expect(logEnd?.values.slice(9, 11)).toEqual([300, null]);
});

const ledger: Ledger = {
  client: 'a',
  sent: 9,
  once: 9,
  twice: 0,
  lost: 0,
  lostAcknowledged: 0,
  unknown: 0,
  records: [],
};
const expecting = (measure: string) => ({ expectations: [{ measure, expected: '', actual: 1, passed: true }] });

test.each<[string, Partial<DrillVerdict>]>([
  ['writes', expecting('writesUnavailableMs')],
  ['lag', expecting('maxLag.billing')],
  ['lag', { incident: { cause: 'hot-key' } as IncidentReport }],
  ['offsets', { measures: { lost: 3 }, ledgers: [{ ...ledger, lostAcknowledged: 3 }] }],
  ['records', { ledgers: [ledger, { ...ledger, twice: 1 }] }],
  ['latency', { ...expecting('maxLag'), chart: 'latency' }],
  // Falls back to `writes`, because the requested `records` chart has no data.
  ['writes', { chart: 'records' }],
])('chooseMainChart picks %s for the drill result %j', (kind, verdict) => {
  expect(chooseMainChart({ expectations: [], measures: {}, ...verdict } as DrillVerdict, charts)).toBe(kind);
});

test('a program’s chart shows its results per second, and shades the time in which it produced none', () => {
  const programSamples = [0, 20, 40, 40, 40, 60].map((handled, index) => {
    return { atMs: index * 1000, producers: {}, groups: {}, programs: { invoicer: { handled } } };
  });
  const gaps = [{ client: 'invoicer', kind: 'results', partition: '', fromMs: 2000, toMs: 4200 }] as const;
  expect(buildDrillCharts({ samples: programSamples, gaps })).toMatchObject([
    { kind: 'results', lines: [{ values: [null, 20, 20, 0, 0, 20] }], bands: [{ label: 'no results 2.2 s' }] },
  ]);
});

test.each([2, 7.5, 12, 25])('the chart of %d records per second shows that rate, and zero during a pause', (rate) => {
  const countBy = (index: number): number => Math.floor((index * rate) / 10);
  const steady = Array.from({ length: 100 }, (_, index) => [1, 10 * (countBy(index + 1) - countBy(index))] as const);
  const gap = { client: 'checkout', kind: 'writes', partition: 'payments-0', fromMs: 10_000, toMs: 12_050 } as const;
  const [writes] = buildDrillCharts({ samples: samplesOf(...steady, [20, 0], ...steady), gaps: [gap] });
  const values = writes?.lines[0]?.values ?? [];
  for (const value of [...values.slice(10, 95), ...values.slice(125, 210)])
    expect(Math.abs((value ?? 0) / rate - 1)).toBeLessThan(0.1);
  expect(new Set(values.slice(100, 120))).toEqual(new Set([0]));
});
