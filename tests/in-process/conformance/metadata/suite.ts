// Checks metadata logs written by Kafka:
// - Every metadata record encodes back to its original bytes, and Kafka's bootstrap records equal Highwater's.
// - Replaying the log up to a snapshot yields that snapshot's records, with the record types in the same order.
// - Loading a snapshot yields the same metadata image as the replay.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { bootstrapRecords } from '../../../../main/broker/metadata/features.ts';
import { MetadataLoader } from '../../../../main/broker/metadata/metadata-loader.ts';
import { imageToRecords, type MetadataImage } from '../../../../main/broker/metadata/metadata-image.ts';
import { encodeMetadataRecord, type MetadataRecord } from '../../../../main/wire/protocol/metadata-record-frame.ts';
import type { CaseReporter, ConformanceSuite } from '../suite.ts';
import { readMetadata, type DecodedMetadata, type DecodedMetadataSnapshot } from './metadata-log.ts';

export const metadataSuite: ConformanceSuite = {
  name: 'metadata logs of a live cluster',
  run(directory, report) {
    const archiveDirectory = join(directory, 'datadir');
    if (!existsSync(archiveDirectory)) return;
    for (const name of readdirSync(archiveDirectory)
      .filter((file) => file.endsWith('.tar.gz'))
      .sort()) {
      try {
        checkMetadata(`metadata/${name}`, readMetadata(join(archiveDirectory, name)), report);
      } catch (error) {
        report(false, `metadata/${name}`, error instanceof Error ? error.stack : String(error));
      }
    }
  },
};

export function checkMetadata(name: string, metadata: DecodedMetadata, report: CaseReporter): void {
  const { batches, snapshots, bootstrap } = metadata;
  const all = [...batches, ...snapshots].flatMap((each) => each.records);
  const differing = all.find(({ frame, record }) => !encodeMetadataRecord(record).equals(frame));
  report(differing === undefined, `${name} encodes as read`, JSON.stringify(differing?.record));
  const bootstrapFrames = bootstrapRecords().map((record) => encodeMetadataRecord(record).toString('hex'));
  report(isDeepStrictEqual(bootstrapFrames, hex(bootstrap)), `${name} bootstrap`);
  const loader = new MetadataLoader();
  const waiting = [...snapshots];
  const checkSnapshotsUpTo = (offset: number): void => {
    while (waiting[0] !== undefined && waiting[0].offset <= offset) {
      const snapshot = waiting.shift();
      if (snapshot !== undefined && snapshot.offset > 0) checkSnapshot(name, loader.image, snapshot, report);
    }
  };
  for (const batch of batches) {
    checkSnapshotsUpTo(batch.baseOffset);
    loader.onCommit({ ...batch, records: batch.records.map(({ record }) => record) });
  }
  checkSnapshotsUpTo(Infinity);
}

function hex(records: DecodedMetadataSnapshot['records']): string[] {
  return records.map(({ frame }) => frame.toString('hex'));
}

/**
 * Serializes a record for comparison. The features in a broker or controller registration are sorted by name, because
 * Kafka writes them in no fixed order.
 */
function canonical(record: MetadataRecord): string {
  const sorts = record.name === 'RegisterBrokerRecord' || record.name === 'RegisterControllerRecord';
  if (!sorts) return JSON.stringify(record);
  const features = [...record.value.features].sort((a, b) => (a.name < b.name ? -1 : 1));
  return JSON.stringify({ ...record, value: { ...record.value, features } });
}

function canonicalImage(image: MetadataImage): string[] {
  return [...imageToRecords(image)].map(canonical).sort();
}

function checkSnapshot(
  name: string,
  image: MetadataImage,
  snapshot: DecodedMetadataSnapshot,
  report: CaseReporter,
): void {
  const replayed = canonicalImage(image);
  const snapshotRecords = snapshot.records.map(({ record }) => canonical(record)).sort();
  const missing = snapshotRecords.find((record) => !replayed.includes(record));
  report(isDeepStrictEqual(replayed, snapshotRecords), `${name} snapshot ${snapshot.offset} from replay`, missing);
  const families = (names: readonly string[]): string[] => names.filter((each, index) => names[index - 1] !== each);
  const kafkaOrder = families(snapshot.records.map(({ record }) => record.name));
  const ownOrder = families([...imageToRecords(image)].map((record) => record.name));
  report(isDeepStrictEqual(ownOrder, kafkaOrder), `${name} snapshot ${snapshot.offset} order of families`);
  const loader = new MetadataLoader();
  loader.onSnapshot({
    snapshotId: snapshot,
    lastContainedLogTimestampMs: 0,
    batches: () => [snapshot.records.map(({ record }) => record)],
  });
  report(
    isDeepStrictEqual(canonicalImage(loader.image), snapshotRecords),
    `${name} snapshot ${snapshot.offset} read back`,
  );
}
