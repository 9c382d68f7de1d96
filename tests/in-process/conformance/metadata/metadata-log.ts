// Decodes the metadata log and its snapshots from an archived Kafka data directory.

import { readFileSync } from 'node:fs';
import { decodeMetadataRecord, type MetadataRecord } from '../../../../main/wire/protocol/metadata-record-frame.ts';
import { iterateBatches } from '../../../../main/wire/records/record-batch.ts';
import { readBatchRecords } from '../../../../main/wire/records/record.ts';
import { readTarGz } from '../log/tar.ts';

export type DecodedMetadataRecord = { readonly frame: Buffer; readonly record: MetadataRecord };
export type DecodedMetadataBatch = {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly epoch: number;
  readonly appendTimeMs: number;
  readonly records: readonly DecodedMetadataRecord[];
};
export type DecodedMetadataSnapshot = {
  readonly offset: number;
  readonly epoch: number;
  readonly records: readonly DecodedMetadataRecord[];
};
export type DecodedMetadata = {
  readonly batches: readonly DecodedMetadataBatch[];
  readonly snapshots: readonly DecodedMetadataSnapshot[];
  readonly bootstrap: readonly DecodedMetadataRecord[];
};

export function readMetadata(archive: string): DecodedMetadata {
  const entries = readTarGz(readFileSync(archive));
  const batches: DecodedMetadataBatch[] = [];
  const snapshots: DecodedMetadataSnapshot[] = [];
  let bootstrap: readonly DecodedMetadataRecord[] = [];
  for (const { name, bytes } of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    const snapshot = /__cluster_metadata-0\/(\d{20})-(\d{10})\.checkpoint$/.exec(name);
    if (/__cluster_metadata-0\/\d{20}\.log$/.test(name)) batches.push(...decodeBatches(bytes));
    if (name.endsWith('/bootstrap.checkpoint')) bootstrap = decodeBatches(bytes).flatMap((batch) => batch.records);
    if (snapshot === null) continue;
    const records = decodeBatches(bytes).flatMap((batch) => batch.records);
    snapshots.push({ offset: Number(snapshot[1]), epoch: Number(snapshot[2]), records });
  }
  return { batches, snapshots, bootstrap };
}

function decodeBatches(bytes: Buffer): DecodedMetadataBatch[] {
  return [...iterateBatches(bytes)].map((batch) => {
    const records: DecodedMetadataRecord[] = [];
    if (!batch.isControl) {
      for (const { value } of readBatchRecords(batch)) {
        if (value !== null) records.push({ frame: value, record: decodeMetadataRecord(value) });
      }
    }
    return {
      baseOffset: Number(batch.baseOffset),
      lastOffset: Number(batch.lastOffset),
      epoch: batch.partitionLeaderEpoch,
      appendTimeMs: Number(batch.maxTimestamp),
      records,
    };
  });
}
