// Finds the subjects that a topic may use under RecordNameStrategy, which names a subject after its record type.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import { visitNewestRecords } from './newest-records.ts';

const sampledRecords = 20;
const qualifiedTypeName = /^[A-Za-z_]\w*(?:\.\w+)*\.[A-Z]\w*$/;

/**
 * Returns those of `subjects` with which the topic's newest values were written. If the topic has no values or cannot
 * be read, returns those that are named like a record type.
 */
export async function findRecordNameSubjects(
  request: EngineTransport['request'],
  topic: string,
  subjects: readonly string[],
): Promise<readonly string[]> {
  if (subjects.length === 0) return [];
  const used = new Set<string | undefined>();
  const isRead = await visitNewestRecords(
    request,
    { topic, count: sampledRecords, previewBytes: 64 },
    ({ decoded }) => {
      if (decoded.value !== null) used.add(decoded.value.subject);
    },
  ).then(
    () => true,
    // A user who may write to a topic need not have the right to read it.
    () => false,
  );
  if (!isRead || used.size === 0) return subjects.filter((name) => qualifiedTypeName.test(name));
  return subjects.filter((name) => used.has(name));
}
