// Deletes groups in batches, with one DeleteGroups request for each coordinator, and saves their offsets for an undo.

import { errorMessage } from '../../core/error-message.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { deleteGroupsApi } from '../../wire/protocol/messages/delete-groups.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError, isAuthorizationError, isTransientCoordinatorError } from '../cluster-error.ts';
import { requireGroupOk, type CommittedOffsets, type GroupCoordinatorClient } from './group-coordinator.ts';
import { changesMax } from './offset-changes.ts';
import type { OffsetUndoHistory } from './offset-undo-history.ts';

export const groupsPerDeletionBatch = changesMax;

type DeletionContext = {
  readonly client: ClusterClient;
  readonly coordinator: GroupCoordinatorClient;
  readonly undo: OffsetUndoHistory;
  readonly mayHideTopics: boolean;
};

/** `isRefused` is false if no coordinator responded, so that the group may have been deleted. */
export type DeletionFailure = { readonly groupId: string; readonly error: unknown; readonly isRefused: boolean };

/** Returns the groups that are not known to be deleted. */
export async function deleteGroups(
  context: DeletionContext,
  groupIds: readonly string[],
): Promise<readonly DeletionFailure[]> {
  // A deletion that does not fit into the undo history would only evict everything else from it.
  const changes = groupIds.length <= changesMax ? await saveOffsets(context, groupIds) : new Map<string, number>();
  const failures: DeletionFailure[] = [];
  for (let from = 0; from < groupIds.length; from += groupsPerDeletionBatch) {
    const batch = groupIds.slice(from, from + groupsPerDeletionBatch);
    const failed = await deleteBatch(context, batch, changes);
    failures.push(...failed);
    if (failed.filter(({ isRefused }) => !isRefused).length < batch.length) continue;
    // Each further batch would wait for the same timeouts.
    const error = new ClusterError(
      'CLUSTER_UNREACHABLE',
      `it was not attempted, because ${errorMessage(failed[0]?.error)}`,
    );
    for (const groupId of groupIds.slice(from + batch.length)) failures.push({ groupId, error, isRefused: true });
    break;
  }
  context.undo.batch(() => {
    for (const { groupId, isRefused } of failures) {
      const change = changes.get(groupId);
      if (isRefused && change !== undefined) context.undo.removeChange(change);
    }
  });
  return failures;
}

/** Returns the number of the saved change for each group that has offsets. */
async function saveOffsets(
  { coordinator, undo, mayHideTopics }: DeletionContext,
  groupIds: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  // A deletion must also work for a user who may not read the offsets.
  const orEmpty = (error: unknown): CommittedOffsets => {
    if (error instanceof ClusterError) return new Map();
    throw error;
  };
  const offsets = await Promise.all(coordinator.fetchOffsetsOfEach(groupIds).map((each) => each.catch(orEmpty)));
  return undo.batch(() => {
    const changes = new Map<string, number>();
    for (const [index, groupId] of groupIds.entries()) {
      const committed = offsets[index];
      if (committed === undefined || committed.size === 0) continue;
      const change = undo.recordChange(groupId, 'deletion', committed);
      if (mayHideTopics) undo.markAsPartial(change);
      changes.set(groupId, change);
    }
    return changes;
  });
}

async function deleteBatch(
  { client, coordinator }: DeletionContext,
  groupIds: readonly string[],
  changes: ReadonlyMap<string, number>,
): Promise<readonly DeletionFailure[]> {
  const firstResults = await sendToCoordinators(client, groupIds);
  const outcomes = groupIds.map(async (groupId): Promise<DeletionFailure[]> => {
    const first = firstResults.get(groupId);
    let errorCode = typeof first === 'number' && !isTransientCoordinatorError(first) ? first : undefined;
    try {
      const body = { groupsNames: [groupId] };
      errorCode ??= (await coordinator.send(groupId, deleteGroupsApi, body, (each) => each.results[0])).results[0]
        ?.errorCode;
      // If the response to a successful deletion is lost, the retry gets GROUP_ID_NOT_FOUND. A group with saved offsets
      // existed just before the request, so its undo entry must stay too.
      const mayBeRepeated = first === 'no-response' || changes.has(groupId);
      if (errorCode !== ErrorCode.GROUP_ID_NOT_FOUND || !mayBeRepeated) requireGroupOk(errorCode);
      client.forgetCoordinator(groupId);
      return [];
    } catch (error) {
      const isDenied = error instanceof ClusterError && isAuthorizationError(error.code);
      return [{ groupId, error, isRefused: errorCode !== undefined || isDenied }];
    }
  });
  return (await Promise.all(outcomes)).flat();
}

/** Makes one attempt, and returns the error codes. The caller retries the other groups singly, and reports their errors. */
async function sendToCoordinators(
  client: ClusterClient,
  groupIds: readonly string[],
): Promise<ReadonlyMap<string, number | 'no-response'>> {
  const located = await Promise.all(
    groupIds.map(async (groupId) => ({ groupId, nodeId: await client.coordinatorOf(groupId).catch(() => null) })),
  );
  const results = new Map<string, number | 'no-response'>();
  await Promise.all(
    [...Map.groupBy(located, ({ nodeId }) => nodeId)].map(async ([nodeId, groups]) => {
      if (nodeId === null) return;
      const groupsNames = groups.map(({ groupId }) => groupId);
      const response = await client.send(nodeId, deleteGroupsApi, { groupsNames }).catch(() => null);
      if (response === null) for (const groupId of groupsNames) results.set(groupId, 'no-response');
      else for (const { groupId, errorCode } of response.results) results.set(groupId, errorCode);
    }),
  );
  return results;
}
