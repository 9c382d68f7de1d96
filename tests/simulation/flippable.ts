// Decides where a flipped bit in unsynced data can be detected. Kafka's batch checksum does not cover the base offset
// or the leader epoch, and text files such as checkpoints have no checksum, so neither Kafka nor Highwater could detect
// flips there.

import { logOverheadBytes } from '../../main/wire/records/record-batch.ts';

const offsetBytes = 8;
const epochBytes = 4;

export function isBitFlipDetectable(name: string, bytes: Buffer, at: number): boolean {
  if (/\.(index|timeindex|txnindex)$/.test(name)) return true;
  if (!name.endsWith('.log')) return false;
  // Walk through the batches by their length fields. If an earlier flip corrupted a length, the broker reads nothing
  // after that batch.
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
