// Computes a digest of a program's content, to which the user's acceptance of that program is bound.

import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';

/** A file can name any folder, such as the root directory. Kafka's distribution has about 250 entries. */
const entriesMax = 20_000;
const bytesMax = 4 * 1024 ** 3;

/**
 * Hashes a file, or the Java code in a folder. The folder's other files are left out, because a distribution also holds
 * its logs. Returns null if the content is too large or cannot be read.
 */
export async function digestProgram(root: string): Promise<string | null> {
  const hash = createHash('sha256');
  const paths = [root];
  let bytes = 0;
  for (const path of paths) {
    try {
      const entry = await stat(path);
      if (entry.isDirectory()) for (const name of (await readdir(path)).sort()) paths.push(join(path, name));
      const isCode = entry.isFile() && (path === root || /\.(?:jar|zip|class)$/i.test(path));
      if (isCode) bytes += entry.size;
      if (paths.length > entriesMax || bytes > bytesMax) return null;
      if (!isCode) continue;
      hash.update(JSON.stringify([path, entry.size]));
      for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer);
    } catch (error) {
      // A missing file holds no code, and the digest changes when it appears.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') return null;
    }
  }
  return hash.digest('hex');
}
