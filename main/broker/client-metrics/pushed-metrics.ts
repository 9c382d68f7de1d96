// Stores the latest metrics that clients pushed to this broker, for its metrics endpoint. Deltas are accumulated so
// that Prometheus sees counters. The number of clients, the series per client and the size of a series' name and labels
// are all limited.

import type { MBeanSampleCollector } from '../metrics/mbean-readings.ts';
import type { MetricPoint } from './otlp-metrics.ts';

const clientsMax = 100;
const seriesPerClientMax = 1000;
const seriesTextMax = 1000;

type Series = {
  readonly name: string;
  readonly isCounter: boolean;
  readonly labels: Readonly<Record<string, string>>;
  value: number;
};

type Client = { readonly clientId: string; readonly series: Map<string, Series> };

export class PushedMetrics {
  /** The stored metrics of each client, keyed by client instance id and ordered by last push, oldest first. */
  readonly #clients = new Map<string, Client>();

  add(clientInstanceId: string, clientId: string, points: readonly MetricPoint[]): void {
    const client = this.#clients.get(clientInstanceId) ?? { clientId, series: new Map<string, Series>() };
    this.#clients.delete(clientInstanceId);
    this.#clients.set(clientInstanceId, client);
    for (const point of points) addPoint(client.series, point);
    const [oldest] = this.#clients.keys();
    if (this.#clients.size > clientsMax && oldest !== undefined) this.#clients.delete(oldest);
  }

  forget(clientInstanceId: string): void {
    this.#clients.delete(clientInstanceId);
  }

  read(readings: MBeanSampleCollector): void {
    for (const [clientInstanceId, { clientId, series }] of this.#clients) {
      for (const { name, isCounter, labels, value } of series.values()) {
        const type = isCounter ? 'counter' : 'gauge';
        const all = { ...labels, client_instance_id: clientInstanceId, client_id: clientId };
        readings.nonMBeanSample(type, metricName(name), `pushed by clients: ${name}`, value, all);
      }
    }
  }
}

function addPoint(
  known: Map<string, Series>,
  { name, kind, isMonotonic, isDelta, attributes, value }: MetricPoint,
): void {
  const pairs = Object.entries(attributes).sort(([one], [other]) => (one < other ? -1 : 1));
  const key = JSON.stringify([name, ...pairs]);
  if (key.length > seriesTextMax) return;
  const series = known.get(key);
  if (series !== undefined) {
    series.value = kind === 'sum' && isDelta ? series.value + value : value;
  } else if (known.size < seriesPerClientMax) {
    const labels = Object.fromEntries(pairs.map(([label, text]) => [labelName(label), text]));
    known.set(key, { name, isCounter: kind === 'sum' && isMonotonic, labels, value });
  }
}

function metricName(dotted: string): string {
  return dotted.replace(/^(?=\d)/, '_');
}

function labelName(attribute: string): string {
  return attribute.replace(/[^a-zA-Z0-9_]/g, '_').replace(/^(?=\d|$)/, '_');
}
