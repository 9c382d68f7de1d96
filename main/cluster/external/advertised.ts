// Checks that each broker's advertised address is reachable, and suggests a fix if it is not. A wrong
// `advertised.listeners` is the usual reason why a client connects and then hangs.

import type { RouteSettings } from '../../contract/connection-route.ts';
import type {
  ConnectionFix,
  ConnectionReport,
  ConnectionStep,
  SecurityProtocol,
} from '../../contract/connection-views.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import type { RpcClient } from '../../wire/net/rpc-client.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { describeConfigsApi, type DescribeConfigsResponse } from '../../wire/protocol/messages/describe-configs.ts';
import type { MetadataResponse } from '../../wire/protocol/messages/metadata.ts';
import { configResourceType } from '../admin/config-views.ts';
import { formatHostAndPort } from './connection-settings.ts';
import type { FailureExplanation } from './failure-explanations.ts';

type Broker = MetadataResponse['brokers'][number];

export type AddressChecker = {
  isRouted(endpoint: NodeEndpoint): boolean;
  /** Connects as a client would, with the TLS handshake if TLS is configured. Returns null on success. */
  tryConnect(endpoint: NodeEndpoint, brokerId: number): Promise<FailureExplanation | null>;
  /** Whether the address accepts a direct TCP connection. */
  isOpen(endpoint: NodeEndpoint): Promise<boolean>;
};

export type AdvertisedAddressCheckResult = {
  readonly step: ConnectionStep;
  readonly broker: Broker;
};

/** The first of the local ports that a suggested map expects to be forwarded. Local clusters start at 19092. */
const firstForwardedPort = 29092;

export async function checkAdvertisedAddresses(
  client: RpcClient,
  brokers: readonly Broker[],
  reached: { readonly where: NodeEndpoint; readonly address: string; readonly protocol: SecurityProtocol },
  checker: AddressChecker,
  nowMs: () => number,
): Promise<readonly AdvertisedAddressCheckResult[]> {
  return Promise.all(
    brokers.map(async (broker): Promise<AdvertisedAddressCheckResult> => {
      const startedMs = nowMs();
      const target = formatHostAndPort(broker);
      const cause = await checker.tryConnect({ host: broker.host, port: broker.port }, broker.nodeId);
      const tookMs = nowMs() - startedMs;
      const brokerName = `broker ${broker.nodeId}`;
      if (cause === null) {
        const message = `${brokerName}: advertised address reachable`;
        return {
          broker,
          step: { stage: 'advertised', target, outcome: 'ok', tookMs, message, advice: null, fixes: [] },
        };
      }
      const message = `${brokerName} advertises ${target}: ${cause.message}`;
      const failed = { stage: 'advertised', target, outcome: 'failed', tookMs, message } as const;
      if (checker.isRouted(broker)) return { broker, step: { ...failed, advice: cause.advice, fixes: [] } };
      const isSelf = isLoopback(broker.host) && !isLoopback(reached.address);
      const advice = isSelf
        ? 'this address points to this machine, not to the broker: advertised.listeners must name an address that clients can reach'
        : `advertised.listeners of ${brokerName} must name an address that clients can reach; ${cause.advice}`;
      const fixes = await suggestFixes(client, broker, reached);
      return { broker, step: { ...failed, advice, fixes } };
    }),
  );
}

/**
 * Suggests a map for the unreachable brokers that are not mapped yet, or returns null if there are none. It uses the
 * bootstrap host where the broker's port is open there, and otherwise local ports that the user must forward.
 */
export async function suggestAddressMap(
  brokers: ConnectionReport['brokers'],
  bootstrap: NodeEndpoint,
  route: RouteSettings | undefined,
  checker: AddressChecker,
): Promise<string | null> {
  const unmapped = brokers.filter((broker) => !broker.reachable && !checker.isRouted(broker));
  if (unmapped.length === 0) return null;
  const isBootstrapDirect = !checker.isRouted(bootstrap);
  let nextPort = firstForwardedPort;
  const chooseTarget = async ({ host, port }: NodeEndpoint): Promise<NodeEndpoint | null> => {
    if (!isBootstrapDirect) return null;
    if (brokers.length === 1) return bootstrap;
    const isOwnPort = brokers.filter((each) => each.port === port).length === 1 && host !== bootstrap.host;
    const sameHost = { host: bootstrap.host, port };
    return isOwnPort && (await checker.isOpen(sameHost)) ? sameHost : null;
  };
  const targets = await Promise.all(unmapped.map(chooseTarget));
  const pairs = unmapped.map((broker, index) => {
    while (route?.value.includes(`:${nextPort}`) === true) nextPort++;
    return `${formatHostAndPort(broker)}=${formatHostAndPort(targets[index] ?? { host: 'localhost', port: nextPort++ })}`;
  });
  return [...(route === undefined ? [] : route.value.split(/\s*[\n,;]\s*/)), ...pairs].join(',');
}

async function suggestFixes(
  client: RpcClient,
  broker: Broker,
  reached: { readonly where: NodeEndpoint; readonly address: string; readonly protocol: SecurityProtocol },
): Promise<readonly ConnectionFix[]> {
  const { where, address, protocol } = reached;
  const configuredListeners = await advertisedListeners(client, broker.nodeId);
  // If the broker's `advertised.listeners` could not be read, assume a single listener that is named after the security
  // protocol.
  const listeners = configuredListeners ?? `${protocol}://${formatHostAndPort(broker)}`;
  const reachableAddress = formatHostAndPort({
    host: where.host,
    port: configuredListeners === null ? broker.port : where.port,
  });
  const line = `advertised.listeners=${listeners.replace(formatHostAndPort(broker), reachableAddress)}`;
  const fixes: ConnectionFix[] = [{ where: `server.properties of broker ${broker.nodeId}`, line }];
  // Highwater's own brokers advertise a loopback address unless the cluster is started with --advertise. If a remote
  // broker advertises loopback, suggest that flag.
  if (isLoopback(broker.host) && !isLoopback(address)) {
    fixes.push({
      where: 'the command line, if Highwater runs the cluster',
      line: `highwater up --advertise ${where.host}`,
    });
  }
  return fixes;
}

/**
 * Fetches a broker's `advertised.listeners`. Returns null if that fails, for example because the user may not describe
 * configs or because `client` is connected to a different broker.
 */
async function advertisedListeners(client: RpcClient, brokerId: number): Promise<string | null> {
  const result = await describeListeners(client, brokerId);
  if (result?.errorCode !== ErrorCode.NONE) return null;
  return result.configs.find(({ name }) => name === 'advertised.listeners')?.value ?? null;
}

/**
 * Returns the id of the broker that `client` is connected to, if that is not `expectedId`. A broker reports its id when
 * it rejects a request for another broker's configs. Returns null if the broker is the expected one or is unknown.
 */
export async function findUnexpectedBroker(client: RpcClient, expectedId: number): Promise<number | null> {
  const result = await describeListeners(client, expectedId);
  const id = /Unexpected broker id, expected (\d+)/.exec(result?.errorMessage ?? '')?.[1];
  return id === undefined ? null : Number(id);
}

async function describeListeners(
  client: RpcClient,
  brokerId: number,
): Promise<DescribeConfigsResponse['results'][number] | null> {
  try {
    const resourceType = configResourceType.broker;
    const response = await client.send(describeConfigsApi, {
      resources: [{ resourceType, resourceName: String(brokerId), configurationKeys: ['advertised.listeners'] }],
    });
    return response.results[0] ?? null;
  } catch {
    return null;
  }
}

export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || host.startsWith('127.');
}
