// The "ephemeral marker", `DIR/highwater/ephemeral.json`, marks a cluster that is deleted when it stops. The marker
// lists pre-existing files in `highwater/` and `node-N/` that could be mistaken for cluster files. Cleanup keeps the
// listed files, even when a later run cleans up after a crash.

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { nodeDisk } from '../../runtime/node/node-disk.ts';
import type { Disk } from '../../runtime/runtime.ts';
import {
  listHighwaterFiles,
  isFormattedLogDirectory,
  listLogDirectories,
  listCandidateLogDirectories,
  removeHighwaterFolder,
  removeIfEmpty,
} from './own-files.ts';

const markerSchema = v.object({
  formatVersion: v.literal(1),
  /**
   * True if the directory was created for this cluster. Such a directory is deleted with the cluster, unless other
   * files remain in it.
   */
  isDirectoryOwn: v.boolean(),
  /**
   * The files that already existed before the cluster was created, grouped by `node-N` directory. They are kept when
   * the cluster is deleted.
   */
  found: v.record(v.string(), v.array(v.string())),
  /**
   * Highwater's own files that were in the directory before the cluster was created, such as pre-generated certificates
   * or a saved connection. They are kept when the cluster is deleted.
   */
  files: v.optional(v.array(v.string())),
});
export type EphemeralClusterMarker = Readonly<v.InferOutput<typeof markerSchema>>;

const markerPath = (path: string) => `${path}/highwater/ephemeral.json`;
const ownedDirectoryMarker: EphemeralClusterMarker = { formatVersion: 1, isDirectoryOwn: true, found: {} };

/** Creates a temporary directory for a cluster, and marks it to be deleted when that cluster stops. */
export function makeTemporaryDirectory(prefix: string): string {
  const path = mkdtempSync(join(tmpdir(), prefix));
  writeEphemeralClusterMarker(nodeDisk(), path, ownedDirectoryMarker);
  return path;
}

/**
 * Reads `highwater/ephemeral.json`, the file that marks a cluster for deletion when it stops. Returns null if the file
 * is missing or invalid, in which case the cluster is kept.
 */
export function readEphemeralClusterMarker(disk: Disk, path: string): EphemeralClusterMarker | null {
  if (!disk.exists(markerPath(path))) return null;
  try {
    const parsed = v.safeParse(markerSchema, JSON.parse(Buffer.from(disk.readFile(markerPath(path))).toString('utf8')));
    return parsed.success ? parsed.output : null;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

/**
 * Returns the contents for `ephemeral.json`. This file marks a cluster as temporary and lists the pre-existing files
 * that cleanup must keep. If a valid file already exists, its contents are reused.
 *
 * Returns null if the directory holds a persistent cluster, which must not be deleted. A cluster is persistent if it
 * has no valid `ephemeral.json`, but has `highwater/cluster.json` or a formatted `node-N` log directory.
 */
export function buildEphemeralClusterMarker(disk: Disk, path: string): EphemeralClusterMarker | null {
  const marker = readEphemeralClusterMarker(disk, path);
  if (marker !== null) return marker;
  if (!disk.isDirectory(path)) return ownedDirectoryMarker;
  const candidates = listCandidateLogDirectories(disk, path);
  const isCluster = candidates.some((name) => isFormattedLogDirectory(disk, `${path}/${name}`));
  if (isCluster || disk.exists(`${path}/highwater/cluster.json`)) return null;
  const found = Object.fromEntries(candidates.map((name) => [name, disk.list(`${path}/${name}`)]));
  return { formatVersion: 1, isDirectoryOwn: false, found, files: listHighwaterFiles(disk, path) };
}

export function writeEphemeralClusterMarker(disk: Disk, path: string, marker: EphemeralClusterMarker): void {
  disk.makeDirectory(`${path}/highwater`);
  disk.writeFileAtomic(markerPath(path), Buffer.from(`${JSON.stringify(marker, null, 2)}\n`));
}

/** Removes the ephemeral marker, so that the cluster is kept when it stops. */
export function unmarkClusterAsEphemeral(disk: Disk, path: string): void {
  disk.remove(markerPath(path));
}

/**
 * Deletes an ephemeral cluster's log directories and Highwater's own files. Files that were there before the cluster
 * was created are kept.
 */
export function removeEphemeralCluster(
  disk: Disk,
  path: string,
  { isDirectoryOwn, found, files }: EphemeralClusterMarker,
): void {
  for (const name of listLogDirectories(disk, path)) {
    const before = found[name];
    if (before === undefined) disk.removeTree(`${path}/${name}`);
    else {
      const newEntries = disk.list(`${path}/${name}`).filter((entry) => !before.includes(entry));
      for (const entry of newEntries) disk.removeTree(`${path}/${name}/${entry}`);
    }
  }
  removeHighwaterFolder(disk, path, files);
  if (isDirectoryOwn) removeIfEmpty(disk, path);
}
