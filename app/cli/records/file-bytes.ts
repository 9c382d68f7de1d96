// Reads a file for the importer. `fs.openAsBlob` offers the same interface, but needs three times as much CPU time.

import { open, type FileHandle } from 'node:fs/promises';
import type { FileBytes } from '../../../main/serde/import/file-contents.ts';
import { UnreadableFile } from '../../../main/serde/import/unreadable-file.ts';

/**
 * Opens the file while `use` runs. A read throws UnreadableFile once the file has changed, because the checks that were
 * made before the first write would not apply to the new contents.
 */
export async function withFileBytes(path: string, use: (file: FileBytes) => Promise<void>): Promise<void> {
  const handle = await open(path);
  try {
    const { size, mtimeMs } = await handle.stat();
    const read = async (start: number, end: number): Promise<ArrayBuffer> => {
      const bytes = await readRange(handle, start, end);
      const now = await handle.stat();
      if (bytes !== null && now.size === size && now.mtimeMs === mtimeMs) return bytes;
      throw new UnreadableFile('This file changed while it was being read.');
    };
    await use({ size, slice: (start, end) => ({ arrayBuffer: () => read(start, end) }) });
  } finally {
    await handle.close();
  }
}

/** Returns null if the file ends before `end`. */
async function readRange(handle: FileHandle, start: number, end: number): Promise<ArrayBuffer | null> {
  const bytes = Buffer.allocUnsafeSlow(end - start);
  for (let length = 0; length < bytes.length;) {
    const { bytesRead } = await handle.read(bytes, length, bytes.length - length, start + length);
    if (bytesRead === 0) return null;
    length += bytesRead;
  }
  return bytes.buffer;
}
