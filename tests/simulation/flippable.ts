// Decides whether a broker could detect a flipped bit at a given file position. The simulation does not corrupt
// positions where it could not: a batch's base offset and leader epoch, and text files. No checksum covers those, in
// Kafka or in Highwater.

import { logOverheadBytes } from '../../main/wire/records/record-batch.ts';

const offsetBytes = 8;
const epochBytes = 4;

export function isBitFlipDetectable(name: string, bytes: Buffer, at: number): boolean {
  if (/\.(index|timeindex|txnindex)$/.test(name)) return true;
  if (!name.endsWith('.log')) return false;
  // Find the batch that contains byte `at`. If an earlier batch already has a corrupt length, return true: log recovery
  // discards the rest of the file, including the flipped bit.
  for (let start = 0; start + logOverheadBytes + epochBytes <= bytes.length;) {
    const end = start + logOverheadBytes + bytes.readInt32BE(start + offsetBytes);
    if (end <= start + logOverheadBytes) return true;
    if (at < end) {
      const within = at - start;
      const isEpoch = within >= logOverheadBytes && within < logOverheadBytes + epochBytes;
      return within >= offsetBytes && !isEpoch;
    }
    start = end;
  }
  return true;
}
