// Converts command-line options into engine options, for `up`, `app` and the desktop app.

import { makeTemporaryDirectory } from '../../main/cluster/supervisor/ephemeral-marker.ts';
import type { UnexpectedBrokerExit } from '../../main/cluster/supervisor/supervisor.ts';
import type { FirstTopic } from '../../main/cluster/topics/first-topic.ts';
import type { EngineOptions } from '../../main/host/engine.ts';
import { configs, hostNames, integer, ownHostName, profile, securedAccess, text, texts } from './options.ts';
import type { Parsed } from './parse-options.ts';
import { UsageError } from './usage.ts';

/**
 * Builds the engine options. `keptDir` is used as the data directory, except that --ephemeral without --data creates a
 * temporary one.
 */
export function engineOptions(parsed: Parsed, keptDir: string): Omit<EngineOptions, 'brokerScript'> {
  const ephemeral = parsed.values['ephemeral'] === true;
  const brokers = integer(parsed, 'brokers');
  const port = integer(parsed, 'port');
  const logDirs = integer(parsed, 'log-dirs');
  const profileName = profile(parsed);
  const secured = securedAccess(parsed);
  const advertise = advertisedHost(parsed);
  const startTimeout = integer(parsed, 'start-timeout');
  const hosts = [...hostNames(texts(parsed, 'tls-host'), '--tls-host'), ...ownHostName()];
  const options = {
    ...(brokers === undefined ? {} : { brokers }),
    ...(port === undefined ? {} : { port }),
    ...(logDirs === undefined ? {} : { logDirs }),
    ...(profileName === undefined ? {} : { profile: profileName }),
    ...(secured === undefined ? {} : { secured }),
    ...(advertise === undefined ? {} : { advertise }),
    ...(parsed.values['schema-registry'] === true ? { schemaRegistry: true } : {}),
    ...(startTimeout === undefined ? {} : { startTimeoutMs: startTimeout * 1000 }),
    certificates: { hosts: advertise === undefined ? hosts : [advertise, ...hosts] },
    configs: configs(parsed),
    firstTopics: { topics: topics(parsed), offsetsTopic: parsed.values['offsets-topic'] === true },
    onBrokerEnd: reportBrokerEnd,
    ephemeral,
  };
  // Create the temporary directory last, so that an invalid option leaves none behind.
  const dataDir = text(parsed, 'data') === undefined && ephemeral ? makeTemporaryDirectory('highwater-') : keptDir;
  return { dataDir, ...options };
}

function reportBrokerEnd({ brokerId, message, advice }: UnexpectedBrokerExit): void {
  console.error(`highwater: ${message}\n  ${advice}; start it again with: highwater broker start ${brokerId}`);
}

function advertisedHost(parsed: Parsed): string | undefined {
  const given = text(parsed, 'advertise');
  if (given === undefined) return undefined;
  if (/^[^:]*:\d+$/.test(given)) {
    throw new UsageError(`--advertise needs a host without a port, not "${given}": the ports follow from --port`);
  }
  const [host] = hostNames([given], '--advertise');
  return host;
}

/** Parses `--topic NAME[:PARTITIONS[:REPLICAS]]`. */
function topics(parsed: Parsed): FirstTopic[] {
  return texts(parsed, 'topic').map((given) => {
    const match = /^([\w.-]+)(?::(\d+)(?::(\d+))?)?$/.exec(given);
    if (match === null)
      throw new UsageError(`--topic needs NAME, NAME:PARTITIONS or NAME:PARTITIONS:REPLICAS, not "${given}"`);
    const [, name = '', partitions, replicas] = match;
    return {
      name,
      ...(partitions === undefined ? {} : { partitions: Number(partitions) }),
      ...(replicas === undefined ? {} : { replicationFactor: Number(replicas) }),
    };
  });
}
