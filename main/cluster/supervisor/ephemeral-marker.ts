// `DIR/highwater/ephemeral.json` marks a cluster that is deleted when it stops, and lists what was in the directory
// before. Those files are kept, even if a later run cleans up after a crash.

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { nodeDisk } from '../../runtime/node/node-disk.ts';
import type { Disk } from '../../runtime/runtime.ts';
import {
  highwaterFiles,
  isFormatted,
  logDirectories,
  namedAsLogDirectories,
  removeHighwaterFolder,
  removeIfEmpty,
} from './own-files.ts';

const markerSchema = v.object({
  formatVersion: v.literal(1),
  /** The directory was made for the run, and goes with it when nothing else is in it. */
  isDirectoryOwn: v.boolean(),
  /** What was in directories that have the name of a log directory, but were none. */
  found: v.record(v.string(), v.array(v.string())),
  /** Highwater's own that were there without a cluster: certificates that somebody has made for it, a connection. */
  files: v.optional(v.array(v.string())),
});
export type EphemeralMarker = Readonly<v.InferOutput<typeof markerSchema>>;

const markerPath = (path: string) => `${path}/highwater/ephemeral.json`;
const ownDirectory: EphemeralMarker = { formatVersion: 1, isDirectoryOwn: true, found: {} };

/** A new directory for one run, already marked. */
export function makeTemporaryDirectory(prefix: string): string {
  const path = mkdtempSync(join(tmpdir(), prefix));
  writeMarker(nodeDisk(), path, ownDirectory);
  return path;
}

/** Null when there is none, or one that can't be read: then nothing is removed. */
export function readMarker(disk: Disk, path: string): EphemeralMarker | null {
  if (!disk.exists(markerPath(path))) return null;
  try {
    const parsed = v.safeParse(markerSchema, JSON.parse(Buffer.from(disk.readFile(markerPath(path))).toString('utf8')));
    return parsed.success ? parsed.output : null;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

/** What a run finds before it makes anything. Null: the directory holds a cluster, Highwater's or Kafka's, that stays. */
export function planEphemeralMarker(disk: Disk, path: string): EphemeralMarker | null {
  const marker = readMarker(disk, path);
  if (marker !== null) return marker;
  if (!disk.isDirectory(path)) return ownDirectory;
  const named = namedAsLogDirectories(disk, path);
  const isCluster = named.some((name) => isFormatted(disk, `${path}/${name}`));
  if (isCluster || disk.exists(`${path}/highwater/cluster.json`)) return null;
  const found = Object.fromEntries(named.map((name) => [name, disk.list(`${path}/${name}`)]));
  return { formatVersion: 1, isDirectoryOwn: false, found, files: highwaterFiles(disk, path) };
}

export function writeMarker(disk: Disk, path: string, marker: EphemeralMarker): void {
  disk.makeDirectory(`${path}/highwater`);
  disk.writeFileAtomic(markerPath(path), Buffer.from(`${JSON.stringify(marker, null, 2)}\n`));
}

/** From now on the cluster is kept. */
export function removeMarker(disk: Disk, path: string): void {
  disk.remove(markerPath(path));
}

/** Removes a marked cluster; what was there before, and what others put beside it, stays. */
export function removeEphemeral(disk: Disk, path: string, { isDirectoryOwn, found, files }: EphemeralMarker): void {
  for (const name of logDirectories(disk, path)) {
    const before = found[name];
    if (before === undefined) disk.removeTree(`${path}/${name}`);
    else {
      const made = disk.list(`${path}/${name}`).filter((entry) => !before.includes(entry));
      for (const entry of made) disk.removeTree(`${path}/${name}/${entry}`);
    }
  }
  removeHighwaterFolder(disk, path, files);
  if (isDirectoryOwn) removeIfEmpty(disk, path);
}
