// Remembers the differences between a cluster and its project file that the user has dismissed.

import * as v from 'valibot';
import { ClusterError } from '../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';

const fileName = 'dismissed-changes.json';

/** A damaged file dismisses nothing. */
export function readDismissed(directory: ClusterDirectory): ReadonlySet<string> {
  try {
    return new Set(directory.readDocument(fileName, v.array(v.string())));
  } catch (error) {
    if (error instanceof ClusterError) return new Set();
    throw error;
  }
}

export function dismissChanges(directory: ClusterDirectory, ids: readonly string[]): void {
  if (ids.length > 0) directory.writeDocument(fileName, [...new Set([...readDismissed(directory), ...ids])]);
}

/** Forgets the differences that no longer exist, so that the bar appears if one of them returns. */
export function forgetSettledChanges(directory: ClusterDirectory, presentIds: readonly string[]): void {
  const dismissed = readDismissed(directory);
  const kept = [...dismissed].filter((id) => presentIds.includes(id));
  if (kept.length < dismissed.size) directory.writeDocument(fileName, kept);
}
