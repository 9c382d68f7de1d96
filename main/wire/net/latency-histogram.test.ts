import { describe, expect, it } from 'vitest';
import { LatencyHistogram, computeLatencyQuantiles } from './latency-histogram.ts';

const minuteMs = 60_000;

describe('LatencyHistogram', () => {
  it('reports quantiles within 6 percent, from microseconds to minutes', () => {
    const histogram = new LatencyHistogram();
    for (let each = 1; each <= 1000; each++) histogram.record(each);
    const [half = 0, p999 = 0] = computeLatencyQuantiles([histogram.counts(0)], [0.5, 0.999]);
    expect(Math.abs(half / 500 - 1)).toBeLessThan(0.06);
    expect(Math.abs(p999 / 999 - 1)).toBeLessThan(0.06);
    const small = new LatencyHistogram();
    small.record(0.02);
    expect(computeLatencyQuantiles([small.counts(0)], [0.5])[0]).toBeCloseTo(0.02, 2);
    small.record(1e12);
    expect(computeLatencyQuantiles([small.counts(0)], [1])[0]).toBeGreaterThan(1_000_000);
  });

  it('reports zero for empty histograms, and computes quantiles across several histograms', () => {
    const [one, other] = [new LatencyHistogram(), new LatencyHistogram()];
    expect(computeLatencyQuantiles([one.counts(0), other.counts(0)], [0.5, 0.99])).toEqual([0, 0]);
    for (let each = 0; each < 9; each++) one.record(1);
    other.record(100);
    const [half = 0, p99 = 0] = computeLatencyQuantiles([one.counts(0), other.counts(0)], [0.5, 0.99]);
    expect([Math.round(half), Math.round(p99 / 10)]).toEqual([1, 10]);
  });

  it('drops samples from expired time windows when the histogram is read', () => {
    const histogram = new LatencyHistogram();
    histogram.record(1000);
    const worst = (nowMs: number): number =>
      Math.round((computeLatencyQuantiles([histogram.counts(nowMs)], [1])[0] ?? 0) / 100);
    expect(worst(0)).toBe(10);
    histogram.record(1);
    expect(worst(4 * minuteMs)).toBe(10);
    expect(worst(6 * minuteMs)).toBe(0);
    expect(worst(12 * minuteMs)).toBe(0);
  });
});
