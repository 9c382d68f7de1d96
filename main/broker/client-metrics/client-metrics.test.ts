// Tests client telemetry against complete brokers. Subscriptions are created with the config APIs, clients fetch them
// and push metrics over the wire, and the results are read from the metrics endpoint.

import { describe, expect, it } from 'vitest';
import { parsePrometheusText } from '../../../tests/support/prometheus-text.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { getTelemetrySubscriptionsApi } from '../../wire/protocol/messages/get-telemetry-subscriptions.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import { listConfigResourcesApi } from '../../wire/protocol/messages/list-config-resources.ts';
import { pushTelemetryApi } from '../../wire/protocol/messages/push-telemetry.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import { compress } from '../../wire/records/compression/compression.ts';
import { compressionIdOf, type CompressionType } from '../../wire/records/compression-type.ts';
import { SimulatedCluster } from '../simulated/simulated-cluster.test-kit.ts';
import { telemetryReceiverName } from './client-metrics.ts';

const clientMetricsResourceType = 16;

/** Encodes one length-delimited protobuf field, following the wire format specification. */
const field = (number: number, bytes: Buffer | string): Buffer => {
  const content = Buffer.from(bytes as string);
  return Buffer.concat([Buffer.from([number * 8 + 2, ...lengthOf(content.length)]), content]);
};
const lengthOf = (length: number): number[] => (length < 128 ? [length] : [(length & 127) | 128, length >> 7]);
const fixed64 = (number: number, write: (bytes: Buffer) => void): Buffer => {
  const bytes = Buffer.alloc(8);
  write(bytes);
  return Buffer.concat([Buffer.from([number * 8 + 1]), bytes]);
};
const attribute = (key: string, value: string): Buffer => Buffer.concat([field(1, key), field(2, field(1, value))]);

/** Builds a payload with a delta counter and a gauge, as a producer would send them. */
function metricsData(sent: number, latency: number): Buffer {
  const point = (value: Buffer): Buffer => field(1, Buffer.concat([field(7, attribute('topic', 'a"b')), value]));
  const sum = Buffer.concat([
    point(fixed64(6, (bytes) => bytes.writeBigInt64LE(BigInt(sent)))),
    Buffer.from([16, 1, 24, 1]),
  ]);
  const gauge = point(fixed64(4, (bytes) => bytes.writeDoubleLE(latency)));
  const metrics = [
    field(2, Buffer.concat([field(1, 'org.apache.kafka.producer.record.send.total'), field(7, sum)])),
    field(2, Buffer.concat([field(1, 'org.apache.kafka.producer.request.latency.avg'), field(5, gauge)])),
  ];
  const resource = field(1, field(1, attribute('client.rack', 'r1')));
  return field(1, Buffer.concat([resource, field(2, Buffer.concat(metrics))]));
}

async function start(properties: Readonly<Record<string, string>> = { 'metric.reporters': telemetryReceiverName }) {
  const cluster = new SimulatedCluster(3, 1, properties);
  await cluster.startAll();
  return cluster;
}

async function subscribe(cluster: SimulatedCluster, name: string, configs: Readonly<Record<string, string | null>>) {
  const { responses } = await cluster.send(1, incrementalAlterConfigsApi, {
    resources: [
      {
        resourceType: clientMetricsResourceType,
        resourceName: name,
        configs: Object.entries(configs).map(([key, value]) => ({
          name: key,
          configOperation: value === null ? 1 : 0,
          value,
        })),
      },
    ],
    validateOnly: false,
  });
  await cluster.world.runFor(100);
  return responses[0];
}

const getSubscriptions = (cluster: SimulatedCluster, clientInstanceId = zeroUuid) =>
  cluster.send(1, getTelemetrySubscriptionsApi, { clientInstanceId });

function push(
  cluster: SimulatedCluster,
  subscription: { readonly clientInstanceId: string; readonly subscriptionId: number },
  metrics: Buffer,
  { compression = 'none' as CompressionType, terminating = false } = {},
) {
  const { clientInstanceId, subscriptionId } = subscription;
  const compressionType = compressionIdOf(compression);
  const bytes = compress(compression, metrics);
  return cluster.send(1, pushTelemetryApi, {
    clientInstanceId,
    subscriptionId,
    terminating,
    compressionType,
    metrics: bytes,
  });
}

describe('client telemetry', () => {
  it('is advertised only when a receiver is configured, as in Kafka', async () => {
    const keysOf = async (cluster: SimulatedCluster): Promise<number[]> => {
      const request = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
      return (await cluster.send(1, apiVersionsApi, request)).apiKeys.map(({ apiKey }) => apiKey);
    };
    expect(await keysOf(await start())).toEqual(expect.arrayContaining([71, 72]));
    const clusterWithoutReporter = await start({});
    expect((await keysOf(clusterWithoutReporter)).filter((key) => key === 71 || key === 72)).toEqual([]);
  });

  it('requests the metrics of all matching subscriptions, at the shortest push interval among them', async () => {
    const cluster = await start();
    expect(await getSubscriptions(cluster)).toMatchObject({
      requestedMetrics: [],
      pushIntervalMs: 300_000,
      deltaTemporality: true,
    });
    await subscribe(cluster, 'all', { metrics: 'org.apache.kafka.producer.', 'interval.ms': '5000' });
    await subscribe(cluster, 'mine', { metrics: 'org.apache.kafka.consumer.', match: 'client_id=cl.*t' });
    await subscribe(cluster, 'other', { metrics: '*', 'interval.ms': '100', match: 'client_id=ient' });
    const subscribed = await getSubscriptions(cluster);
    expect(subscribed).toMatchObject({ errorCode: ErrorCode.NONE, pushIntervalMs: 5000, telemetryMaxBytes: 1_048_576 });
    expect(subscribed.acceptedCompressionTypes).toEqual([4, 3, 1, 2]);
    expect([...subscribed.requestedMetrics].sort()).toEqual([
      'org.apache.kafka.consumer.',
      'org.apache.kafka.producer.',
    ]);
    // An early repeat of GetTelemetrySubscriptions is throttled. Changing the subscriptions lifts the throttle.
    expect((await getSubscriptions(cluster, subscribed.clientInstanceId)).errorCode).toBe(
      ErrorCode.THROTTLING_QUOTA_EXCEEDED,
    );
    await subscribe(cluster, 'other', { metrics: '*', match: null });
    const resubscribed = await getSubscriptions(cluster, subscribed.clientInstanceId);
    expect(resubscribed).toMatchObject({ errorCode: ErrorCode.NONE, requestedMetrics: ['*'], pushIntervalMs: 100 });
    expect(resubscribed.subscriptionId).not.toBe(subscribed.subscriptionId);
    expect((await push(cluster, subscribed, metricsData(1, 1))).errorCode).toBe(ErrorCode.UNKNOWN_SUBSCRIPTION_ID);
    expect((await push(cluster, resubscribed, metricsData(1, 1))).errorCode).toBe(ErrorCode.THROTTLING_QUOTA_EXCEEDED);
    await cluster.world.runFor(200);
    expect((await push(cluster, resubscribed, metricsData(1, 1))).errorCode).toBe(ErrorCode.NONE);
  });

  it.each(['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const)(
    'exposes metrics pushed with compression %s and accumulates deltas',
    async (compression) => {
      const cluster = await start();
      await subscribe(cluster, 'all', { metrics: '*', 'interval.ms': '1000' });
      const subscription = await getSubscriptions(cluster);
      expect((await push(cluster, subscription, metricsData(5, 2.5), { compression })).errorCode).toBe(ErrorCode.NONE);
      expect((await push(cluster, subscription, metricsData(5, 2.5))).errorCode).toBe(
        ErrorCode.THROTTLING_QUOTA_EXCEEDED,
      );
      await cluster.world.runFor(1000);
      expect((await push(cluster, subscription, metricsData(7, 1.5), { compression })).errorCode).toBe(ErrorCode.NONE);
      const page = (await cluster.scrape(1)).split('\r\n\r\n')[1] ?? '';
      const families = parsePrometheusText(page);
      const labels = {
        topic: 'a"b',
        client_rack: 'r1',
        client_instance_id: subscription.clientInstanceId,
        client_id: 'client',
      };
      expect(families.get('org_apache_kafka_producer_record_send_total')).toMatchObject({
        type: 'counter',
        samples: [{ labels, value: 12 }],
      });
      expect(families.get('org_apache_kafka_producer_request_latency_avg')).toMatchObject({
        type: 'gauge',
        samples: [{ labels, value: 1.5 }],
      });
      expect(families.get('kafka_server_client_metrics_instance_count')?.samples[0]?.value).toBe(1);
    },
  );

  it('rejects invalid pushes: no instance id, oversized or malformed data, unknown codec, terminated client', async () => {
    const cluster = await start({ 'metric.reporters': telemetryReceiverName, 'telemetry.max.bytes': '500' });
    await subscribe(cluster, 'all', { metrics: '*', 'interval.ms': '100' });
    const subscription = await getSubscriptions(cluster);
    const next = async <T>(response: Promise<T>): Promise<T> => {
      const settled = await response;
      await cluster.world.runFor(200);
      return settled;
    };
    const codes: number[] = [];
    codes.push(
      (await next(push(cluster, { ...subscription, clientInstanceId: zeroUuid }, metricsData(1, 1)))).errorCode,
    );
    codes.push((await next(push(cluster, subscription, Buffer.alloc(501)))).errorCode);
    // These zeros fit the size limit while compressed, but not after decompression. Like Kafka, the broker checks both
    // sizes.
    codes.push((await next(push(cluster, subscription, Buffer.alloc(5010), { compression: 'gzip' }))).errorCode);
    codes.push((await next(push(cluster, subscription, Buffer.from('no such message')))).errorCode);
    const unknown = { ...subscription, terminating: false, compressionType: 9, metrics: Buffer.alloc(1) };
    const { clientInstanceId, subscriptionId, terminating, compressionType, metrics } = unknown;
    codes.push(
      (
        await next(
          cluster.send(1, pushTelemetryApi, {
            clientInstanceId,
            subscriptionId,
            terminating,
            compressionType,
            metrics,
          }),
        )
      ).errorCode,
    );
    codes.push((await push(cluster, subscription, metricsData(1, 1), { terminating: true })).errorCode);
    codes.push((await push(cluster, subscription, metricsData(1, 1))).errorCode);
    expect(codes).toEqual([
      ErrorCode.INVALID_REQUEST,
      ErrorCode.TELEMETRY_TOO_LARGE,
      ErrorCode.INVALID_RECORD,
      ErrorCode.INVALID_RECORD,
      ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
      ErrorCode.NONE,
      ErrorCode.INVALID_REQUEST,
    ]);
  });

  it.each([
    ['AAAAAAAAAAAAAAAAAAAAAQ', ErrorCode.INVALID_REQUEST],
    ['AAAAAAAAAAAAAAAAAAAAAg', ErrorCode.UNKNOWN_SUBSCRIPTION_ID],
  ])('reserves only the client instance ids 0 and 1: %s gets error %i', async (clientInstanceId, errorCode) => {
    const request = { clientInstanceId, subscriptionId: 1, terminating: false, compressionType: 0 };
    const cluster = await start();
    const response = await cluster.send(1, pushTelemetryApi, { ...request, metrics: Buffer.alloc(0) });
    expect(response.errorCode).toBe(errorCode);
  });

  it('expires a client that has been inactive for a minute', async () => {
    const cluster = await start();
    await subscribe(cluster, 'all', { metrics: '*', 'interval.ms': '1000' });
    await push(cluster, await getSubscriptions(cluster), metricsData(1, 1));
    const count = async () => {
      const families = parsePrometheusText((await cluster.scrape(1)).split('\r\n\r\n')[1] ?? '');
      return [
        families.get('kafka_server_client_metrics_instance_count')?.samples[0]?.value,
        families.has('org_apache_kafka_producer_record_send_total'),
      ];
    };
    expect(await count()).toEqual([1, true]);
    await cluster.world.runFor(75_000);
    expect(await count()).toEqual([0, false]);
  });
});

describe('client metrics subscriptions', () => {
  it('are described with normalized values and synonyms', async () => {
    const cluster = await start();
    await subscribe(cluster, 'latency', { 'interval.ms': '05000', metrics: 'a, b' });
    const configurationKeys = ['interval.ms', 'metrics'];
    const { results } = await cluster.send(1, describeConfigsApi, {
      resources: [{ resourceType: clientMetricsResourceType, resourceName: 'latency', configurationKeys }],
      includeSynonyms: true,
    });
    const values = results[0]?.configs.map(({ name, value, synonyms }) => [name, [value, synonyms[0]?.value]]);
    expect(Object.fromEntries(values ?? [])).toEqual({ 'interval.ms': ['5000', '5000'], metrics: ['a,b', 'a,b'] });
  });

  it('are listed, described with defaults, and removed when all their configs are deleted', async () => {
    const cluster = await start();
    await subscribe(cluster, 'latency', { metrics: 'org.apache.kafka.', match: 'client_software_name=.*java' });
    const list = async () =>
      (await cluster.send(1, listConfigResourcesApi, { resourceTypes: [clientMetricsResourceType] })).configResources;
    expect(await list()).toEqual([{ resourceName: 'latency', resourceType: clientMetricsResourceType }]);
    const described = await cluster.send(1, describeConfigsApi, {
      resources: [{ resourceType: clientMetricsResourceType, resourceName: 'latency', configurationKeys: null }],
      includeSynonyms: false,
      includeDocumentation: false,
    });
    expect(Object.fromEntries(described.results[0]?.configs.map(({ name, value }) => [name, value]) ?? [])).toEqual({
      'interval.ms': '300000',
      match: 'client_software_name=.*java',
      metrics: 'org.apache.kafka.',
    });
    await subscribe(cluster, 'latency', { metrics: null, match: null });
    expect(await list()).toEqual([]);
  });

  it.each([
    [
      { 'interval.ms': '99' },
      ErrorCode.INVALID_REQUEST,
      'Invalid value 99 for interval.ms, interval must be between 100 and 3600000 (1 hour)',
    ],
    [{ metrics: 'a,a' }, ErrorCode.INVALID_CONFIG, "Configuration 'metrics' values must not be duplicated."],
    [{ metrics: 'a,,b' }, ErrorCode.INVALID_CONFIG, "Configuration 'metrics' values must not be empty."],
    [{ match: 'client_id' }, ErrorCode.INVALID_CONFIG, 'Illegal client matching pattern: client_id'],
    [{ match: 'rack=a' }, ErrorCode.INVALID_CONFIG, 'Illegal client matching pattern: rack=a'],
    [{ match: 'client_id=(' }, ErrorCode.INVALID_CONFIG, 'Illegal client matching pattern: client_id=('],
    [{ 'no.such': '1' }, ErrorCode.INVALID_REQUEST, 'Unknown client metrics configuration: no.such'],
  ])('rejects %j with Kafka’s error message', async (configs, errorCode, errorMessage) => {
    expect(await subscribe(await start(), 'wrong', configs)).toMatchObject({ errorCode, errorMessage });
  });
});
