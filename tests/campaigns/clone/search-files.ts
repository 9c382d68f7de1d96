// Searches every file below a directory for the given texts. In log segments, the decoded record keys, values and
// header values are searched too, because compression would hide them from a plain search.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { iterateBatches } from '../../../main/wire/records/record-batch.ts';
import { readBatchRecords } from '../../../main/wire/records/record.ts';

export async function searchFiles(
  directory: string,
  texts: readonly string[],
): Promise<{ readonly files: number; readonly found: readonly string[] }> {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const found = new Set<string>();
  for (const { parentPath, name } of entries) {
    const bytes = readFileSync(join(parentPath, name));
    const records = /^\d{20}\.log$/.test(name)
      ? [...iterateBatches(bytes)].flatMap((batch) => [...readBatchRecords(batch)])
      : [];
    const parts = records.flatMap(({ key, value, headers }) => [key, value, ...headers.map((each) => each.value)]);
    const contents = Buffer.concat([bytes, ...parts.filter((part) => part !== null)]);
    for (const text of texts) if (contents.includes(text)) found.add(text);
  }
  return { files: entries.length, found: [...found] };
}
