// Checks that each broker's advertised address is reachable, and suggests a fix if it is not. A wrong
// `advertised.listeners` is the usual reason why a client connects and then hangs.

import { isIP } from 'node:net';
import type { ConnectionFix, ConnectionStep, SecurityProtocol } from '../../contract/connection-views.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import type { RpcClient } from '../../wire/net/rpc-client.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import type { MetadataResponse } from '../../wire/protocol/messages/metadata.ts';
import { configResourceType } from '../admin/config-views.ts';
import { formatHostAndPort } from './connection-settings.ts';
import type { FailureExplanation } from './failure-explanations.ts';

type Broker = MetadataResponse['brokers'][number];

export type AddressChecker = {
  /** Resolves a host name. Rejects with a {@link FailureExplanation} on failure. */
  resolve(host: string): Promise<readonly string[]>;
  /** Opens a TCP connection and, if TLS is configured, performs the handshake. Returns null on success. */
  tryConnect(endpoint: NodeEndpoint): Promise<FailureExplanation | null>;
};

export type AdvertisedAddressCheckResult = {
  readonly step: ConnectionStep;
  readonly broker: Broker;
};

const hostsFile = '/etc/hosts of this machine';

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
      const cause = await checkBrokerAddress(broker, checker);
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
      const isSelf = isLoopback(broker.host) && !isLoopback(reached.address);
      const advice = isSelf
        ? 'this address points to this machine, not to the broker: advertised.listeners must name an address that clients can reach'
        : `advertised.listeners of ${brokerName} must name an address that clients can reach; ${cause.advice}`;
      const fixes = await suggestFixes(client, broker, reached, checker);
      return { broker, step: { stage: 'advertised', target, outcome: 'failed', tookMs, message, advice, fixes } };
    }),
  );
}

async function checkBrokerAddress({ host, port }: Broker, checker: AddressChecker): Promise<FailureExplanation | null> {
  try {
    await checker.resolve(host);
  } catch (error) {
    return error as FailureExplanation;
  }
  return checker.tryConnect({ host, port });
}

async function suggestFixes(
  client: RpcClient,
  broker: Broker,
  reached: { readonly where: NodeEndpoint; readonly address: string; readonly protocol: SecurityProtocol },
  checker: AddressChecker,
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
  // The advertised host name may just not resolve correctly on this machine. If the broker's port is open on the
  // bootstrap host, suggest a hosts-file entry that maps the name to that host.
  const isOpenOnBootstrapHost = (await checker.tryConnect({ host: where.host, port: broker.port })) === null;
  if (isIP(broker.host) === 0 && broker.host !== 'localhost' && isOpenOnBootstrapHost) {
    fixes.push({ where: hostsFile, line: `${address} ${broker.host}` });
  }
  return fixes;
}

/**
 * Fetches a broker's `advertised.listeners`. Returns null if that fails, for example because the user may not describe
 * configs or because `client` is connected to a different broker.
 */
async function advertisedListeners(client: RpcClient, brokerId: number): Promise<string | null> {
  try {
    const resourceType = configResourceType.broker;
    const response = await client.send(describeConfigsApi, {
      resources: [{ resourceType, resourceName: String(brokerId), configurationKeys: ['advertised.listeners'] }],
    });
    const result = response.results[0];
    if (result?.errorCode !== ErrorCode.NONE) return null;
    return result.configs.find(({ name }) => name === 'advertised.listeners')?.value ?? null;
  } catch {
    return null;
  }
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || host.startsWith('127.');
}
