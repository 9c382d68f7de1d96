// Creates kafkajs clients. The library is loaded on first use, to save memory.

import type { ICustomPartitioner, ISocketFactory, Kafka, LogEntry, Message } from 'kafkajs';
import { errorMessage } from '../../core/error-message.ts';
import { findUnixSocketPath } from '../../runtime/node/private-sockets.ts';
import { compress, decompress } from '../../wire/records/compression/compression.ts';
import type { AddressResolver } from './broker-sockets.ts';

/**
 * Returns a resolver that connects through a broker's local socket in `socketDirectory` if it has one, and over TCP
 * otherwise. Local sockets restrict access to the current user account.
 */
export function socketAddressResolver(socketDirectory: string): AddressResolver {
  return ({ host, port }) => {
    const path = findUnixSocketPath(socketDirectory, port);
    return path === null ? { host, port } : { path };
  };
}

export type KafkaJsClientOptions = {
  readonly clientId: string;
  /** Comma-separated `host:port` list. */
  readonly bootstrap: string;
  readonly socketFactory: ISocketFactory;
  /**
   * Receives the errors that kafkajs logs for sends and connection attempts. These include retried errors, which
   * kafkajs reports only in its log.
   */
  readonly onRetriedError: (message: string) => void;
};

export type KafkaJsClient = {
  readonly kafka: Kafka;
  readonly defaultPartitioner: ReturnType<ICustomPartitioner>;
};

const retryingNamespaces: ReadonlySet<string> = new Set(['Producer', 'BrokerPool']);
let patches: Promise<unknown> | undefined;
/** Whether a broker acknowledged each message. The promise is pending while a request with the message is in flight. */
const acknowledgements = new WeakMap<Message, Promise<boolean>>();

export async function createKafkaJsClient(options: KafkaJsClientOptions): Promise<KafkaJsClient> {
  const { default: kafkajs } = await import('kafkajs');
  await (patches ??= Promise.all([stopIdleTimers(), trackAcknowledgements()]));
  // kafkajs implements only gzip. Users write to the demo's topic too, and a batch that the consumer cannot decompress
  // would block its partition permanently.
  const { CompressionCodecs, CompressionTypes } = kafkajs;
  CompressionCodecs[CompressionTypes.Snappy] = () => createCodec('snappy');
  CompressionCodecs[CompressionTypes.LZ4] = () => createCodec('lz4');
  CompressionCodecs[CompressionTypes.ZSTD] = () => createCodec('zstd');
  const kafka = new kafkajs.Kafka({
    clientId: options.clientId,
    brokers: options.bootstrap.split(','),
    socketFactory: options.socketFactory,
    logLevel: kafkajs.logLevel.DEBUG,
    logCreator: () => (entry) => {
      if (entry.level === kafkajs.logLevel.DEBUG) endOrphanedFetcher(entry);
      if (entry.level !== kafkajs.logLevel.ERROR || !retryingNamespaces.has(entry.namespace)) return;
      // kafkajs declares `log.message` as a string, but sometimes passes an Error.
      options.onRetriedError(errorMessage(entry.log.message));
    },
    connectionTimeout: 1000,
    requestTimeout: 5000,
    retry: { retries: 20, initialRetryTime: 50, maxRetryTime: 500 },
  });
  return { kafka, defaultPartitioner: kafkajs.Partitioners.DefaultPartitioner() };
}

/**
 * Works around a kafkajs bug (tulios/kafkajs issue 1556). After its first response, every connection checks its empty
 * request queue once per millisecond, which keeps the process from sleeping. kafkajs schedules a check whenever it
 * queues a request, so an empty queue needs none.
 */
export async function stopIdleTimers(): Promise<void> {
  const { prototype } = (await import('kafkajs/src/network/requestQueue/index.js')).default;
  const schedule = prototype.scheduleCheckPendingRequests;
  prototype.scheduleCheckPendingRequests = function () {
    if (this.pending.length > 0) schedule.call(this);
  };
}

/**
 * kafkajs rejects a whole `send` as soon as one broker returns an error, and discards the responses of the others. This
 * keeps the outcome of each Produce request, so that the messages that were written are not counted as failed.
 */
async function trackAcknowledgements(): Promise<void> {
  const { prototype } = (await import('kafkajs/src/broker/index.js')).default;
  const produce = prototype.produce;
  prototype.produce = function (request) {
    const response = produce.call(this, request);
    const isAcknowledged = response.then(
      () => true,
      () => false,
    );
    for (const { messages } of request.topicData.flatMap(({ partitions }) => partitions))
      for (const message of messages) acknowledgements.set(message, isAcknowledged);
    return response;
  };
}

/** Waits for the requests that are still in flight after a failed `send`, and counts the acknowledged messages. */
export async function countAcknowledged(messages: readonly Message[]): Promise<number> {
  const outcomes = await Promise.all(messages.flatMap((message) => acknowledgements.get(message) ?? []));
  return outcomes.filter(Boolean).length;
}

/** Adapts one of the broker's codecs. kafkajs's codec table is global, so the codec must work in both directions. */
function createCodec(type: 'snappy' | 'lz4' | 'zstd') {
  return {
    compress: (encoder: { readonly buffer: Buffer }): Buffer => compress(type, encoder.buffer),
    decompress: (source: Buffer): Buffer => decompress(type, source),
  };
}

/**
 * Works around a kafkajs bug. If a consumer is stopped while kafkajs is replacing its fetchers, the new fetchers spin
 * without any I/O and block the event loop forever. A spinning fetcher logs on every iteration, so throwing from the
 * logger stops it.
 */
function endOrphanedFetcher({ namespace, log }: LogEntry): void {
  if (namespace === 'Runner' && log.message === 'consumer not running, exiting') {
    throw new Error('the consumer was stopped');
  }
}
