// The file system queries that confirm a program's name. Each of them treats an error or a timeout as an absent file.

import { open, readdir, readFile, realpath, stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import path from 'node:path';

export type ProgramFiles = {
  readonly path: typeof path.posix;
  /** Returns the real path of a regular file, or null if there is none. */
  findFile(file: string): Promise<string | null>;
  listFolder(folder: string): Promise<readonly string[]>;
  readText(file: string): Promise<string | null>;
  jarContains(jar: string, entry: string): Promise<boolean>;
};

/** An unresponsive mount, or a question from macOS about a protected folder, blocks a query indefinitely. */
const queriesMsMax = 15_000;
const textBytesMax = 1024 * 1024;
const jarDirectoryBytesMax = 32 * 1024 * 1024;
/** The record that ends a ZIP file has 22 bytes, and a comment of up to 65,535 bytes can follow it. */
const zipEnd = { signature: Buffer.from('PK\x05\x06', 'latin1'), bytes: 22, searchedBytes: 22 + 65_535 };

/** Pipes and devices are never opened, because reading them would consume another program's input. */
async function regularFileSize(file: string): Promise<number | null> {
  const stats = await stat(file).catch(() => null);
  return stats?.isFile() === true ? stats.size : null;
}

async function jarContains(jar: string, entry: string): Promise<boolean> {
  const size = await regularFileSize(jar);
  if (size === null) return false;
  const file = await open(jar);
  try {
    const readTail = async (bytes: number): Promise<Buffer> => {
      const length = Math.min(bytes, size, jarDirectoryBytesMax);
      return (await file.read(Buffer.alloc(length), 0, length, size - length)).buffer;
    };
    const tail = await readTail(zipEnd.searchedBytes);
    const end = tail.lastIndexOf(zipEnd.signature);
    if (end < 0 || end + zipEnd.bytes > tail.length) return false;
    // The central directory, which lists the entries' names, precedes the end record.
    const directory = await readTail(tail.readUInt32LE(end + 12) + tail.length - end);
    for (let at = directory.indexOf(entry, 46); at >= 0; at = directory.indexOf(entry, at + 1)) {
      // A name begins 46 bytes after the signature of its header. Any other match is the end of a longer name.
      if (directory.readUInt32LE(at - 46) === 0x02014b50) return true;
    }
    return false;
  } finally {
    await file.close();
  }
}

const nodeProgramFiles: ProgramFiles = {
  path,
  findFile: async (file) => ((await regularFileSize(file)) === null ? null : realpath(file).catch(() => null)),
  listFolder: (folder) => readdir(folder).catch(() => []),
  readText: async (file) =>
    ((await regularFileSize(file)) ?? Infinity) > textBytesMax ? null : readFile(file, 'utf8').catch(() => null),
  jarContains: (jar, entry) => jarContains(jar, entry).catch(() => false),
};

/** Returns the queries for one program, which share a deadline. None starts after it, because each can block a thread. */
export function createProgramFiles(files = nodeProgramFiles, timeoutMs = queriesMsMax): ProgramFiles {
  let isLate = false;
  const deadline = sleep(timeoutMs, undefined, { ref: false }).then(() => (isLate = true));
  const limit = <Result>(query: () => Promise<Result>, absent: Result): Promise<Result> =>
    isLate ? Promise.resolve(absent) : Promise.race([query(), deadline.then(() => absent)]);
  return {
    path: files.path,
    findFile: (file) => limit(() => files.findFile(file), null),
    listFolder: (folder) => limit(() => files.listFolder(folder), []),
    readText: (file) => limit(() => files.readText(file), null),
    jarContains: (jar, entry) => limit(() => files.jarContains(jar, entry), false),
  };
}
