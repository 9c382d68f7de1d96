// On a virtual machine, the host may reclaim memory that has been unused for a while. The first touch of each such page
// then costs several times more than writing to it (measured for 1 GB of page cache: 2.7 CPU seconds on fresh pages,
// 0.3 otherwise). Replicas write three times the produced volume, so this effect would dominate the results of both
// Highwater and Kafka.

import { spawn } from 'node:child_process';

const touchPages = `
const blockBytes = 256 * 1024 * 1024;
const blocks = [];
for (let left = Number(process.argv[1]); left > 0; left -= blockBytes) blocks.push(Buffer.alloc(blockBytes, 1));
`;

/**
 * Touches `bytes` of memory in a child process, whose exit leaves the pages free but backed by the host. Call it just
 * before measuring.
 */
export function pretouchMemoryPages(bytes: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, ['-e', touchPages, String(bytes)], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    child.on('error', reject);
    child.on('exit', (code) => (code === 0 ? resolve() : reject(new Error(`touching memory ended with ${code}`))));
  });
}
