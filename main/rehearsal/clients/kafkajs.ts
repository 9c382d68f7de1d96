// Creates kafkajs clients. The library is loaded on first use, because it takes 20 MB.

import type { ICustomPartitioner, ISocketFactory, Kafka, LogEntry } from 'kafkajs';
import { errorMessage } from '../../core/error-message.ts';
import { connectSocketPath } from '../../runtime/node/private-sockets.ts';
import type { AddressResolver } from './broker-sockets.ts';

/**
 * `socketDirectory` holds the local sockets that are used instead of TCP ports to restrict access to this user account.
 */
export function socketAddressResolver(socketDirectory: string): AddressResolver {
  return ({ host, port }) => {
    const path = connectSocketPath(socketDirectory, port);
    return path === null ? { host, port } : { path };
  };
}

export type KafkaJsClientOptions = {
  readonly clientId: string;
  /** Comma-separated `host:port` list. */
  readonly bootstrap: string;
  readonly socketFactory: ISocketFactory;
  /** Receives the errors of sends and connection attempts that kafkajs retries, which it reports only in its log. */
  readonly onRetriedError: (message: string) => void;
};

export type KafkaJsClient = {
  readonly kafka: Kafka;
  readonly defaultPartitioner: ReturnType<ICustomPartitioner>;
};

const retryingNamespaces: ReadonlySet<string> = new Set(['Producer', 'BrokerPool']);

export async function createKafkaJsClient(options: KafkaJsClientOptions): Promise<KafkaJsClient> {
  const { default: kafkajs } = await import('kafkajs');
  const kafka = new kafkajs.Kafka({
    clientId: options.clientId,
    brokers: options.bootstrap.split(','),
    socketFactory: options.socketFactory,
    logLevel: kafkajs.logLevel.DEBUG,
    logCreator: () => (entry) => {
      if (entry.level === kafkajs.logLevel.DEBUG) endOrphanedFetcher(entry);
      if (entry.level !== kafkajs.logLevel.ERROR || !retryingNamespaces.has(entry.namespace)) return;
      // Despite its type, the message is sometimes an Error.
      options.onRetriedError(errorMessage(entry.log.message));
    },
    connectionTimeout: 1000,
    requestTimeout: 5000,
    retry: { retries: 20, initialRetryTime: 50, maxRetryTime: 500 },
  });
  return { kafka, defaultPartitioner: kafkajs.Partitioners.DefaultPartitioner() };
}

/**
 * If a consumer is stopped while kafkajs replaces its fetchers after a change of brokers, the new fetchers start
 * anyway. They then loop on resolved promises, which blocks the event loop of the whole app permanently. The logger is
 * the only code of ours that this loop calls, so this function throws from the logger to end the loop.
 */
function endOrphanedFetcher({ namespace, log }: LogEntry): void {
  if (namespace === 'Runner' && log.message === 'consumer not running, exiting') {
    throw new Error('the consumer was stopped');
  }
}
