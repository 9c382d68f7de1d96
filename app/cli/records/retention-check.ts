// Asks or warns when `produce` writes records whose timestamps are already past the topic's retention.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import { findExceededRetentionMs } from '../../../main/contract/retention-configs.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { formatPeriod } from '../../../main/core/text/format.ts';
import { ClusterDirectory } from '../../../main/cluster/supervisor/cluster-directory.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import type { CommandConsole } from '../console.ts';
import type { CliClusterConnection } from '../open-cluster.ts';
import { readEnvironmentVariable } from '../options.ts';
import { UsageError } from '../usage.ts';

type Destination = CliClusterConnection & { readonly topic: string };

/** Under `highwater run`, a command can also reach the temporary cluster of $HIGHWATER_DATA by its address. */
function isTemporary({ target, cluster }: CliClusterConnection): boolean {
  const dataDir = target.kind === 'local' ? target.dataDir : readEnvironmentVariable('HIGHWATER_DATA');
  if (dataDir === undefined) return false;
  const directory = new ClusterDirectory(dataDir, nodeRuntime().disk);
  return directory.isEphemeral && directory.readTopology()?.clusterId === cluster.clusterId;
}

/**
 * Returns whether the records of a file get the current time. If retention has passed its oldest timestamp, the user
 * must choose, and a script gets a UsageError.
 */
export async function choosesNewTimestamps(
  destination: Destination,
  oldestTimestamp: number,
  io: Pick<CommandConsole, 'ask'>,
): Promise<boolean> {
  const { client, topic } = destination;
  if (isTemporary(destination)) return false;
  // `checkForExpiredTimestamps` reports a retention that cannot be read.
  const described = await client.request('topic.configs', { topic }).catch(() => null);
  const retentionMs = described && findExceededRetentionMs(described.configs, oldestTimestamp, Date.now());
  if (retentionMs === null) return false;
  const problem = `some timestamps are older than the retention of ${topic} (${formatPeriod(retentionMs)}), so the next retention check may delete those records`;
  const question = 'Give all records the current time (now), or keep their timestamps (keep)? [now/keep]';
  const answer = (await io.ask(`In this file, ${problem}.\n${question} `))?.trim().toLowerCase();
  if (answer === 'now' || answer === 'keep') return answer === 'now';
  throw new UsageError(
    `nothing was written: ${problem}; add --new-timestamps or --keep-timestamps, or raise retention.ms`,
  );
}

/**
 * Returns a warning if the oldest timestamp that was produced is already past the topic's retention, or if the
 * retention is unknown. Returns null otherwise.
 */
export async function checkForExpiredTimestamps(
  client: EngineTransport,
  topic: string,
  oldestTimestamp: number,
): Promise<string | null> {
  try {
    const { configs } = await client.request('topic.configs', { topic });
    const retentionMs = findExceededRetentionMs(configs, oldestTimestamp, Date.now());
    if (retentionMs === null) return null;
    return (
      `some timestamps are older than the retention of ${topic} (${formatPeriod(retentionMs)}), so the next ` +
      'retention check may delete those records. To keep them, raise retention.ms or use --new-timestamps.'
    );
  } catch (error) {
    return `the retention of ${topic} is unknown, so records with old timestamps may be deleted: ${errorMessage(error)}`;
  }
}
