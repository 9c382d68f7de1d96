// Client telemetry (KIP-714), modeled on Kafka's ClientMetricsManager. The broker sends each client its subscription
// and accepts the metrics that the client pushes.
//
// As in Kafka, ApiVersions lists the two telemetry APIs only if `metric.reporters` names a telemetry receiver. Kafka
// ships no receiver, but Highwater has one built in: `highwater.ClientTelemetryReceiver`. The APIs are served even when
// they are not listed.

import { crc32c } from '../../wire/records/crc32c.ts';
import { decompress } from '../../wire/records/compression/compression.ts';
import { compressionTypeFromId, type CompressionType } from '../../wire/records/compression-type.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  GetTelemetrySubscriptionsRequest,
  GetTelemetrySubscriptionsResponse,
} from '../../wire/protocol/messages/get-telemetry-subscriptions.ts';
import type { PushTelemetryRequest, PushTelemetryResponse } from '../../wire/protocol/messages/push-telemetry.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { randomUuid, uuidHash, zeroUuid } from '../../wire/protocol/uuid.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import type { Clock, Random, Timer } from '../../runtime/runtime.ts';
import type { MBeanDomainAndType, MBeanSampleCollector } from '../metrics/mbean-readings.ts';
import { decodeMetricsData } from './otlp-metrics.ts';
import { MalformedProtobufError } from './protobuf-reader.ts';
import { PushedMetrics } from './pushed-metrics.ts';
import {
  mergeSubscriptions,
  readMetricsSubscriptions,
  type ClientAttributes,
  type ClientMetricsSubscription,
} from './subscriptions.ts';

/** The UUIDs 0 and 1, which Kafka does not accept as client instance ids in PushTelemetry. */
const reservedInstanceIds: ReadonlySet<string> = new Set([zeroUuid, 'AAAAAAAAAAAAAAAAAAAAAQ']);

export const telemetryReceiverName = 'highwater.ClientTelemetryReceiver';

/** The compression type ids of zstd, lz4, gzip and snappy, in Kafka's order of preference. */
const acceptedCompressionTypes = [4, 3, 1, 2];
const instancesMax = 16_384;
/** An inactive client instance expires after this long or after three push intervals, whichever is longer. */
const inactivityTimeoutMsMin = 60_000;
const expiryCheckIntervalMs = 10_000;

type Instance = {
  readonly id: string;
  readonly attributes: ClientAttributes;
  readonly connectionId: string;
  readonly subscriptionId: number;
  /**
   * The version of the subscriptions that this client instance was matched against. After the subscriptions change, the
   * instance is recreated at its next request.
   */
  readonly subscriptionsVersion: number;
  readonly metrics: readonly string[];
  readonly intervalMs: number;
  lastGetMs: number;
  lastPushMs: number;
  lastActiveMs: number;
  isTerminating: boolean;
  lastErrorCode: number;
  throttleCount: number;
  exportCount: number;
  exportErrorCount: number;
};

const bean: MBeanDomainAndType = ['kafka.server', 'client-metrics'];

export type ClientMetricsOptions = {
  readonly clock: Clock;
  readonly random: Random;
  readonly settings: BrokerSettings;
  readonly image: () => MetadataImage;
};

export class ClientMetrics {
  readonly #options: ClientMetricsOptions;
  /** The known client instances, keyed by client instance id, least recently active first. */
  readonly #instances = new Map<string, Instance>();
  readonly #instanceOfConnection = new Map<string, string>();
  readonly #pushed = new PushedMetrics();
  #subscriptions: readonly ClientMetricsSubscription[] = [];
  #version = 0;
  #unknownSubscriptionCount = 0;
  #expiryTimer: Timer | null = null;

  constructor(options: ClientMetricsOptions) {
    this.#options = options;
  }

  /** Whether ApiVersions lists the two telemetry APIs. */
  get isAdvertised(): boolean {
    const { settings, image } = this.#options;
    return settings.list('metric.reporters', image()).includes(telemetryReceiverName);
  }

  /** Reloads the subscriptions after a CLIENT_METRICS config resource has changed. */
  subscriptionsChanged(): void {
    this.#subscriptions = readMetricsSubscriptions(this.#options.image());
    this.#version++;
  }

  connectionClosed(connectionId: string): void {
    const id = this.#instanceOfConnection.get(connectionId);
    if (id !== undefined) this.#removeInstance(id, connectionId);
  }

  close(): void {
    this.#expiryTimer?.cancel();
    this.#expiryTimer = null;
  }

  getSubscriptions(
    context: RequestContext,
    request: GetTelemetrySubscriptionsRequest,
  ): Encodable<GetTelemetrySubscriptionsResponse> {
    const { random, settings } = this.#options;
    const id = request.clientInstanceId === zeroUuid ? randomUuid(random) : request.clientInstanceId;
    const instance = this.#getOrCreateInstance(id, context);
    const nowMs = this.#options.clock.monotonicMs();
    const isDue = nowMs - Math.max(instance.lastGetMs, instance.lastPushMs) >= instance.intervalMs;
    if (isDue) instance.lastGetMs = nowMs;
    const mayRetryEarly =
      instance.lastErrorCode === ErrorCode.UNKNOWN_SUBSCRIPTION_ID ||
      instance.lastErrorCode === ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;
    if (!isDue && !mayRetryEarly) {
      instance.throttleCount++;
      return { errorCode: ErrorCode.THROTTLING_QUOTA_EXCEEDED };
    }
    instance.lastErrorCode = ErrorCode.NONE;
    return {
      errorCode: ErrorCode.NONE,
      clientInstanceId: id,
      subscriptionId: instance.subscriptionId,
      acceptedCompressionTypes,
      pushIntervalMs: instance.intervalMs,
      telemetryMaxBytes: settings.number('telemetry.max.bytes'),
      deltaTemporality: true,
      requestedMetrics: instance.metrics,
    };
  }

  push(context: RequestContext, request: PushTelemetryRequest): Encodable<PushTelemetryResponse> {
    if (reservedInstanceIds.has(request.clientInstanceId)) return { errorCode: ErrorCode.INVALID_REQUEST };
    const instance = this.#getOrCreateInstance(request.clientInstanceId, context);
    const refusal = this.#validatePush(instance, request);
    instance.isTerminating = request.terminating;
    if (refusal !== ErrorCode.NONE) {
      instance.lastErrorCode = refusal;
      return { errorCode: refusal };
    }
    if (request.metrics.length === 0) return this.#completePush(instance, ErrorCode.NONE);
    return this.#export(instance, compressionTypeFromId(request.compressionType), request.metrics);
  }

  #validatePush(instance: Instance, request: PushTelemetryRequest): number {
    if (instance.isTerminating) return ErrorCode.INVALID_REQUEST;
    const nowMs = this.#options.clock.monotonicMs();
    // Do not throttle the first push after the client fetched its subscription. Clients send that push after a random
    // delay, which can be as short as half the push interval.
    const isDue = instance.lastGetMs > instance.lastPushMs || nowMs - instance.lastPushMs >= instance.intervalMs;
    if (isDue) instance.lastPushMs = nowMs;
    if (!isDue && !request.terminating) {
      instance.throttleCount++;
      return ErrorCode.THROTTLING_QUOTA_EXCEEDED;
    }
    if (request.subscriptionId !== instance.subscriptionId) {
      this.#unknownSubscriptionCount++;
      return ErrorCode.UNKNOWN_SUBSCRIPTION_ID;
    }
    if (request.compressionType < 0 || request.compressionType > 4) return ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;
    const isTooLarge = request.metrics.length > this.#options.settings.number('telemetry.max.bytes');
    return isTooLarge ? ErrorCode.TELEMETRY_TOO_LARGE : ErrorCode.NONE;
  }

  #export(instance: Instance, type: CompressionType, metrics: Buffer): Encodable<PushTelemetryResponse> {
    try {
      const outputBytesMax = this.#options.settings.number('telemetry.max.bytes');
      const points = decodeMetricsData(decompress(type, metrics, { outputBytesMax }));
      this.#pushed.add(instance.id, instance.attributes.get('client_id') ?? '', points);
      instance.exportCount++;
      return this.#completePush(instance, ErrorCode.NONE);
    } catch (error) {
      if (!(error instanceof RecordsError) && !(error instanceof MalformedProtobufError)) throw error;
      instance.exportErrorCount++;
      return this.#completePush(instance, ErrorCode.INVALID_RECORD);
    }
  }

  #completePush(instance: Instance, errorCode: number): Encodable<PushTelemetryResponse> {
    instance.lastErrorCode = errorCode;
    return { errorCode };
  }

  #getOrCreateInstance(id: string, context: RequestContext): Instance {
    const known = this.#instances.get(id);
    // If the broker's client metrics subscriptions (KIP-714) have changed, rebuild this client's state. That also
    // resets throttling, so the client can immediately ask which metrics to push.
    const isCurrent = known?.subscriptionsVersion === this.#version;
    const instance = isCurrent ? known : this.#create(id, known?.attributes ?? attributesOf(id, context), context);
    instance.lastActiveMs = this.#options.clock.monotonicMs();
    this.#instances.delete(id);
    this.#instances.set(id, instance);
    const [oldest] = this.#instances.values();
    if (this.#instances.size > instancesMax && oldest !== undefined)
      this.#removeInstance(oldest.id, oldest.connectionId);
    if (this.#expiryTimer === null) this.#scheduleExpiryCheck();
    return instance;
  }

  #create(id: string, attributes: ClientAttributes, { connectionId }: RequestContext): Instance {
    const { metrics, intervalMs } = mergeSubscriptions(attributes, this.#subscriptions);
    this.#instanceOfConnection.set(connectionId, id);
    return {
      id,
      attributes,
      connectionId,
      subscriptionId: crc32c(Buffer.from(`[${metrics.join(', ')}]${intervalMs}`)) ^ uuidHash(id),
      subscriptionsVersion: this.#version,
      metrics,
      intervalMs,
      lastGetMs: -Infinity,
      lastPushMs: -Infinity,
      lastActiveMs: 0,
      isTerminating: false,
      lastErrorCode: ErrorCode.NONE,
      throttleCount: 0,
      exportCount: 0,
      exportErrorCount: 0,
    };
  }

  #removeInstance(id: string, connectionId: string): void {
    this.#instances.delete(id);
    this.#instanceOfConnection.delete(connectionId);
    this.#pushed.forget(id);
  }

  /** Periodically expires inactive instances, for as long as any instance exists. */
  #scheduleExpiryCheck(): void {
    const { clock } = this.#options;
    this.#expiryTimer = clock.at(clock.monotonicMs() + expiryCheckIntervalMs, () => {
      this.#expiryTimer = null;
      const nowMs = clock.monotonicMs();
      for (const { id, connectionId, lastActiveMs, intervalMs } of [...this.#instances.values()]) {
        if (nowMs - lastActiveMs > Math.max(inactivityTimeoutMsMin, 3 * intervalMs))
          this.#removeInstance(id, connectionId);
      }
      if (this.#instances.size > 0) this.#scheduleExpiryCheck();
    });
  }

  /**
   * Adds the `kafka.server:type=client-metrics` MBean attributes, and the metrics that clients have pushed, to
   * `readings`.
   */
  read(readings: MBeanSampleCollector): void {
    readings.attribute(bean, 'instance-count', this.#instances.size);
    readings.attribute(bean, 'unknown-subscription-request-count', this.#unknownSubscriptionCount);
    for (const { id, throttleCount, exportCount, exportErrorCount } of this.#instances.values()) {
      const keys = { client_instance_id: id };
      readings.attribute(bean, 'throttle-count', throttleCount, keys);
      readings.attribute(bean, 'plugin-export-count', exportCount, keys);
      readings.attribute(bean, 'plugin-error-count', exportErrorCount, keys);
    }
    this.#pushed.read(readings);
  }
}

function attributesOf(id: string, context: RequestContext): ClientAttributes {
  // Extract the client's port from the connection id, which has the form `<local host>:<port>-<remote
  // host>:<port>-<processor>-<index>`.
  const port = /:(\d+)-\d+-\d+$/.exec(context.connectionId)?.[1];
  const attributes: (readonly [string, string | null | undefined])[] = [
    ['client_instance_id', id],
    ['client_id', context.clientId],
    ['client_software_name', context.clientSoftware?.name],
    ['client_software_version', context.clientSoftware?.version],
    ['client_source_address', context.clientAddress],
    ['client_source_port', port],
  ];
  return new Map(attributes.flatMap(([name, value]) => (value === null || value === undefined ? [] : [[name, value]])));
}
