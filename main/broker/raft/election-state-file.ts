// Reads and writes the `quorum-state` file, which holds the epoch, leader and vote in Kafka's JSON format (data_version
// 0 at kraft.version 0, otherwise 1).
//
// A node that forgot its vote in a crash could vote twice in one epoch and help elect two leaders. The file is
// therefore replaced atomically and synced before a vote is sent, and an unreadable file is an error rather than being
// treated as missing.

import { errorMessage } from '../../core/error-message.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { LogDirectoryError } from '../log/log-error.ts';
import type { ElectionState } from './quorum-types.ts';
import { nodeIdOrNull } from './wire-messages.ts';

export function electionFilePath(directory: string): string {
  return `${directory}/quorum-state`;
}

/**
 * Reads the `quorum-state` file, or returns null if it does not exist. Throws an Error that names the file if it cannot
 * be parsed.
 */
export function readElectionFile(disk: Disk, directory: string): ElectionState | null {
  const path = electionFilePath(directory);
  if (!disk.exists(path)) return null;
  try {
    return parseElectionState(Buffer.from(disk.readFile(path)).toString('utf8'));
  } catch (error) {
    const reason = errorMessage(error);
    const message = `${path} can't be read (${reason}): this node cannot start without knowing its last vote`;
    // Once every node has stopped, no election is in progress in which the forgotten vote could count twice.
    const advice = 'restore it, or delete it while the whole cluster is stopped: it holds no records';
    throw new LogDirectoryError(message, { cause: error, ...(!(error instanceof DiskError) && { advice }) });
  }
}

export function writeElectionFile(
  disk: Disk,
  directory: string,
  election: ElectionState,
  dataVersion: 0 | 1,
  voters: readonly number[],
): void {
  disk.writeFileAtomic(electionFilePath(directory), Buffer.from(formatElectionState(election, dataVersion, voters)));
}

export function formatElectionState(election: ElectionState, dataVersion: 0 | 1, voters: readonly number[]): string {
  const leaderId = election.leader ?? -1;
  const votedId = election.votedFor ?? -1;
  const { epoch: leaderEpoch, votedDirectory } = election;
  const votedDirectoryId = votedDirectory ?? zeroUuid;
  if (dataVersion === 1) return JSON.stringify({ leaderId, leaderEpoch, votedId, votedDirectoryId, data_version: 1 });
  const currentVoters = voters.map((voterId) => ({ voterId }));
  // `clusterId` and `appliedOffset` are constants here, as in the file that Kafka writes.
  return JSON.stringify({
    clusterId: '',
    leaderId,
    leaderEpoch,
    votedId,
    appliedOffset: 0,
    currentVoters,
    data_version: 0,
  });
}

export function parseElectionState(text: string): ElectionState {
  const json: unknown = JSON.parse(text);
  if (typeof json !== 'object' || json === null) throw new Error('not a JSON object');
  const fields: Readonly<Record<string, unknown>> = { ...json };
  const version = fields['data_version'];
  if (version !== 0 && version !== 1) throw new Error(`data_version ${String(version)} is not supported`);
  const epoch = integerField(fields, 'leaderEpoch');
  if (epoch < 0) throw new Error(`leaderEpoch ${epoch} is negative`);
  const directoryId = fields['votedDirectoryId'];
  return {
    epoch,
    leader: nodeIdOrNull(integerField(fields, 'leaderId')),
    votedFor: nodeIdOrNull(integerField(fields, 'votedId')),
    votedDirectory: typeof directoryId === 'string' && directoryId !== zeroUuid ? directoryId : null,
  };
}

function integerField(fields: Readonly<Record<string, unknown>>, name: string): number {
  const value = fields[name];
  if (typeof value !== 'number' || !Number.isSafeInteger(value)) throw new Error(`${name} is not a whole number`);
  return value;
}
