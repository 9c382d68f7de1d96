// Passes on the output of another process. Waiting for a reader that lags could keep that process from ever exiting.

import type { Writable } from 'node:stream';

/** Output beyond this is left out while its reader lags, so that it cannot fill the memory. */
export const unreadBytesMax = 4_000_000;

export function createForwarder(target: Writable): (chunk: Buffer) => void {
  let skippedBytes = 0;
  const reportGap = (): void => {
    target.write(`\nhighwater: left out ${skippedBytes} bytes that came faster than they were read\n`);
    skippedBytes = 0;
  };
  return (chunk) => {
    if (skippedBytes === 0 && target.writableLength <= unreadBytesMax) return void target.write(chunk);
    if (skippedBytes === 0) target.once('drain', reportGap);
    skippedBytes += chunk.length;
  };
}
