// Formats samples in the Prometheus text exposition format, version 0.0.4.

import type { MetricLabels, PrometheusMetricFamily } from './mbean-readings.ts';

export const prometheusContentType = 'text/plain; version=0.0.4; charset=utf-8';
const samplesPerStep = 256;

/**
 * Appends the formatted samples to `output`. The generator yields after each chunk, so that the caller can let other
 * work run.
 */
export function* formatPrometheusText(families: Iterable<PrometheusMetricFamily>, output: string[]): Generator<void> {
  for (const { name, help, type, samples } of families) {
    output.push(`# HELP ${name} ${help.replace(/\\/g, '\\\\').replace(/\n/g, '\\n')}\n# TYPE ${name} ${type}\n`);
    for (let start = 0; start < samples.length; start += samplesPerStep) {
      let text = '';
      for (const { labels, value } of samples.slice(start, start + samplesPerStep)) {
        text += `${name}${labelsText(labels)} ${valueText(value)}\n`;
      }
      output.push(text);
      yield;
    }
  }
}

function labelsText(labels: MetricLabels): string {
  const pairs = Object.entries(labels);
  if (pairs.length === 0) return '';
  return `{${pairs.map(([name, value]) => `${name}="${escapeLabel(value)}"`).join(',')}}`;
}

function escapeLabel(value: string): string {
  return value.replace(/\\/g, '\\\\').replace(/"/g, '\\"').replace(/\n/g, '\\n');
}

function valueText(value: number): string {
  if (value === Infinity) return '+Inf';
  return value === -Infinity ? '-Inf' : String(value);
}
