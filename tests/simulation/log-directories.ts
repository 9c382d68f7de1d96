// The log directories of simulated brokers, and helpers to inspect their contents.

import type { SimulatedDisk } from '../../main/runtime/simulated/simulated-disk.ts';
import { iterateBatches, type RecordBatch } from '../../main/wire/records/record-batch.ts';

/** The first log directory. It also holds the metadata log, so a broker cannot run without it. */
export const primaryLogDirectory = '/data';
/** The second log directory, which can fail while the broker keeps running (KIP-112, KIP-858). */
export const secondaryLogDirectory = '/data-b';
const allDirectories = [primaryLogDirectory, secondaryLogDirectory];
const cleanShutdownName = '.kafka_cleanshutdown';

type Directory = SimulatedDisk['root'];

/** Yields the replica directories by name, excluding future replicas and those marked for deletion. */
export function* listPartitionDirectories(disk: SimulatedDisk): Generator<[name: string, Directory]> {
  for (const path of allDirectories) {
    const data = disk.find(path);
    if (data?.kind !== 'directory') continue;
    for (const [name, entry] of data.names) {
      if (entry.kind === 'directory' && /-\d+$/.test(name)) yield [name, entry];
    }
  }
}

/** Yields the batches of a replica directory in log order. */
export function* listBatches(directory: Directory): Generator<RecordBatch> {
  const segments = [...directory.names].filter(([name]) => /^\d{20}\.log$/.test(name));
  for (const [, file] of segments.sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (file.kind === 'file') yield* iterateBatches(file.contents());
  }
}

/** Yields the batches of the metadata log in log order, or none if the disk has no metadata log. */
export function* listMetadataBatches(disk: SimulatedDisk): Generator<RecordBatch> {
  const directory = disk.find(`${primaryLogDirectory}/__cluster_metadata-0`);
  if (directory?.kind === 'directory') yield* listBatches(directory);
}

/** Whether the replica is in a failed log directory and has no copy in the broker's other log directory. */
export function isReplicaOffline(disk: SimulatedDisk, name: string): boolean {
  const { fault, faultUnder } = disk;
  if (fault === null || faultUnder === null || disk.find(`${faultUnder}/${name}`) === null) return false;
  return allDirectories.every((path) => path === faultUnder || disk.find(`${path}/${name}`) === null);
}

/** The `directory.id` of the directory that holds the metadata log, or an empty string if there is none. */
export function readDirectoryId(disk: SimulatedDisk): string {
  const file = disk.find(`${primaryLogDirectory}/meta.properties`);
  return /^directory\.id=(.*)$/m.exec(file?.kind === 'file' ? file.contents().toString() : '')?.[1]?.trim() ?? '';
}

export function hasCleanShutdownMarker(disk: SimulatedDisk): boolean {
  return disk.find(`${primaryLogDirectory}/${cleanShutdownName}`) !== null;
}

/**
 * Whether every log directory has a clean shutdown marker file (`.kafka_cleanshutdown`). Only then does a shutdown
 * count as clean.
 */
export function areAllLogDirsMarkedClean(disk: SimulatedDisk): boolean {
  const present = allDirectories.filter((path) => disk.find(path) !== null);
  return present.length > 0 && present.every((path) => disk.find(`${path}/${cleanShutdownName}`) !== null);
}
