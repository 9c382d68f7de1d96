// The file from which `produce --resume` continues. It holds positions and a checksum, but no records.

import { mkdtempSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { errorMessage } from '../../../main/core/error-message.ts';
import { writeAccountSchema } from '../../../main/contract/write-account.ts';
import { retryWhileInUse } from '../../../main/runtime/node/files-in-use.ts';
import { partitioners } from '../../../main/serde/records/key-placement.ts';
import { UsageError } from '../usage.ts';

const progressSchema = v.object({
  target: v.object({ topic: v.string(), topicId: v.string() }),
  partitioner: v.picklist(partitioners),
  account: writeAccountSchema,
  /** The CRC-32 of the packed records before `account.next`. */
  checksum: v.number(),
});
export type ProduceProgress = v.InferOutput<typeof progressSchema>;

/**
 * Throws UsageError unless the file belongs to a write like the one that `fresh` describes. An empty file starts a
 * new write. A missing one does not, because a misspelled path would then write every record again. The saved
 * partitioner is kept unless the user has named one, because the keys that the topic has by now may prove another.
 */
export function readResumeFile(path: string, fresh: ProduceProgress, namesPartitioner = true): ProduceProgress {
  let saved: ProduceProgress;
  try {
    const text = readFileSync(path, 'utf8');
    saved = text === '' ? fresh : v.parse(progressSchema, JSON.parse(text));
  } catch (error) {
    throw new UsageError(`--resume: ${path} is not a file that produce saved: ${errorMessage(error)}`);
  }
  if (saved.target.topic !== fresh.target.topic || saved.target.topicId !== fresh.target.topicId)
    throw new UsageError(`--resume: the file belongs to another topic, or ${saved.target.topic} was created again`);
  if (namesPartitioner && saved.partitioner !== fresh.partitioner)
    throw new UsageError(`--resume: the earlier records were written with --partitioner ${saved.partitioner}`);
  return saved;
}

/** Saves the progress, by default in a new temporary file, and returns the path. */
export function saveResumeFile(
  progress: ProduceProgress,
  path = join(mkdtempSync(join(tmpdir(), 'highwater-produce-')), 'resume.json'),
): string {
  const draft = `${path}.${process.pid}`;
  writeFileSync(draft, JSON.stringify(progress));
  retryWhileInUse(() => renameSync(draft, path));
  return path;
}
