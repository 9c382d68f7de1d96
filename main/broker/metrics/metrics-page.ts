// A broker's `/metrics` endpoint. Values are collected only during a scrape. With thousands of partitions, the page is
// built over several event-loop iterations, so its values are not all from the same instant.

import { runInTimeSlices } from '../../runtime/time-slices.ts';
import { NetworkError, type Clock, type Runtime } from '../../runtime/runtime.ts';
import { HttpServer, type HttpPage } from '../../wire/net/http-server.ts';
import { collectMetadataMetrics, type MetadataMetricSources } from './metadata-readings.ts';
import { MBeanSampleCollector } from './mbean-readings.ts';
import { prometheusContentType, formatPrometheusText } from './prometheus-text.ts';
import { collectServerMetrics, type ServerMetricSources } from './server-readings.ts';

export type BrokerMetricSources = {
  readonly servers: () => ServerMetricSources;
  readonly metadata: () => MetadataMetricSources;
  /**
   * Adds the replica and group metrics, and the metrics that clients have pushed, to `readings`. The iterator yields
   * after each partition, so that the caller can let other work run.
   */
  readonly services: (readings: MBeanSampleCollector) => Iterable<unknown>;
};

/**
 * Starts the metrics server. If the port cannot be opened, logs the error and returns null, so that the broker still
 * starts.
 */
export async function startMetricsServer(
  { clock, network }: Pick<Runtime, 'clock' | 'network'>,
  port: number,
  sources: BrokerMetricSources,
  log: (text: string) => void,
): Promise<HttpServer | null> {
  const server = new HttpServer({ clock, network, port, pages: { '/metrics': () => metricsPage(sources, clock) } });
  try {
    await server.listen();
    return server;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    log(`can't serve /metrics on port ${port}: ${error.message}`);
    return null;
  }
}

async function metricsPage(sources: BrokerMetricSources, clock: Clock): Promise<HttpPage> {
  const readings = new MBeanSampleCollector();
  await runInTimeSlices(clock, sources.services(readings));
  collectMetadataMetrics(readings, sources.metadata());
  collectServerMetrics(readings, sources.servers());
  const text: string[] = [];
  await runInTimeSlices(clock, formatPrometheusText(readings.families, text));
  return { contentType: prometheusContentType, body: text.join('') };
}
