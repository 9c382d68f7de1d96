// Stores named messages in a cluster's preferences, and sends them again with the same bytes.

import * as v from 'valibot';
import { toDisplayableError } from '../../../engine/engine-link.ts';
import type { ClusterPageState } from '../../../state/context.ts';
import { withErrorNotices } from '../../../state/notices.svelte.ts';
import type { PreferenceStore } from '../../../state/preference-store.svelte.ts';
import { formatCount } from '../../../text/format.ts';
import { showRelatedRecords } from '../search/show-related.ts';
import { findSchemaProblem, fingerprintsSchema } from './saved-schemas.ts';

const entryPrefix = 'messages.saved:';
/** All preferences of a cluster share 8 MB, so one message must not take much of it. */
export const savedRecordBytesMax = 256 * 1024;

/** Keys and values are Base64. A null partition is chosen by key. */
const contentSchema = v.object({
  topic: v.string(),
  partition: v.nullable(v.number()),
  key: v.nullable(v.string()),
  value: v.nullable(v.string()),
  headers: v.array(v.object({ key: v.string(), value: v.nullable(v.string()) })),
  /** Absent if an earlier release saved the message, or if the registry was unavailable then. */
  schemas: v.optional(fingerprintsSchema),
});
export type RecordContent = v.InferOutput<typeof contentSchema>;
export type SavedRecord = { readonly name: string; readonly content: RecordContent };

export function listSavedRecords(store: PreferenceStore): readonly SavedRecord[] {
  return store
    .namesStartingWith(entryPrefix)
    .sort()
    .flatMap((entry) => {
      const content = store.get<RecordContent | null>(entry, contentSchema, null);
      return content === null ? [] : [{ name: entry.slice(entryPrefix.length), content }];
    });
}

export function saveRecord(store: PreferenceStore, { name, content }: SavedRecord): void {
  store.set(entryPrefix + name, content);
}

export function deleteSavedRecord({ clusterPreferences, notices }: ClusterPageState, saved: SavedRecord): void {
  clusterPreferences.set(entryPrefix + saved.name, null);
  const undo = { label: 'Undo', run: () => saveRecord(clusterPreferences, saved) };
  notices.done(`Deleted the saved record “${saved.name}”`, undo);
}

/** Sends the message with the current time, and then shows the records that follow it. Errors appear as notices. */
export async function sendSavedRecord(page: ClusterPageState, { name, content }: SavedRecord): Promise<void> {
  const { schemas, ...message } = content;
  const { topic } = message;
  const { bridge } = page.cluster;
  const notSent = `“${name}” was not sent`;
  try {
    const problem = await findSchemaProblem(bridge.request.bind(bridge), message, schemas);
    const advice = 'Produce the record with a current schema, and save it again.';
    if (problem !== null) return page.notices.refused(notSent, { code: 'SCHEMA_CHANGED', message: problem, advice });
  } catch (error) {
    return page.notices.refused(notSent, toDisplayableError(error));
  }
  // A saved record addresses its topic by name, and its schemas were checked above.
  const previewed = { topics: [], schemas: [] };
  const input = { ...message, compression: 'none', acks: -1, count: 1, previewed } as const;
  const sent = await withErrorNotices(bridge, page.notices)('messages.produce', input, notSent);
  if (sent === undefined || sent.baseOffset === null) return;
  const { partition, baseOffset: offset } = sent;
  const hashing =
    (sent.detected ?? 'murmur2') === 'murmur2' ? '' : `, hashed with ${sent.detected} like its other keys`;
  page.notices.done(`Sent “${name}” to ${topic}-${partition} at offset ${formatCount(offset)}${hashing}`);
  await showRelatedRecords(page, { topic, partition, offset }, 'following-if-possible');
}
