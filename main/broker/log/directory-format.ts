// Formats a log directory, and checks at each start that it belongs to this node and cluster.

import type { Clock, Disk } from '../../runtime/runtime.ts';
import { LogDirectoryError } from './log-error.ts';
import { metaPropertiesName, readMetaProperties, writeMetaProperties, type MetaProperties } from './meta-properties.ts';
import { joinPath } from './segment-names.ts';

/** The file in which `kafka-storage format` stores the initial metadata records for the first active controller. */
export const bootstrapCheckpointName = 'bootstrap.checkpoint';

export type FormatLogDirectoryOptions = MetaProperties & {
  readonly disk: Disk;
  /** The clock for the date comment in meta.properties. */
  readonly clock?: Clock;
  readonly path: string;
  /** The initial records of a new cluster, encoded as a metadata snapshot. */
  readonly bootstrapCheckpoint?: Uint8Array;
};

/** Writes meta.properties (and bootstrap.checkpoint) into a new directory, as `kafka-storage format` does. */
export function formatLogDirectory(options: FormatLogDirectoryOptions): void {
  const { disk, path } = options;
  if (!disk.isDirectory(path)) disk.makeDirectory(path);
  const existing = readMetaProperties(disk, path);
  if (existing !== null) {
    throw new LogDirectoryError(
      `${path} is already formatted for node ${existing.nodeId} of cluster ${existing.clusterId}. Use it without formatting it again, or choose another directory.`,
    );
  }
  if (options.bootstrapCheckpoint !== undefined) {
    disk.writeFileAtomic(joinPath(path, bootstrapCheckpointName), options.bootstrapCheckpoint);
  }
  writeMetaProperties(disk, path, options, options.clock?.wallMs() ?? null);
}

/**
 * Reads meta.properties and throws LogDirectoryError unless it matches the node and cluster. A null `clusterId` accepts
 * any cluster.
 */
export function verifyDirectoryIdentity(options: {
  readonly disk: Disk;
  readonly path: string;
  readonly nodeId: number;
  readonly clusterId: string | null;
}): MetaProperties {
  const { disk, path, nodeId, clusterId } = options;
  const meta = readMetaProperties(disk, path);
  if (meta === null) {
    throw new LogDirectoryError(
      `${path} has no ${metaPropertiesName}: it was not formatted as a log directory. Use an empty data directory, or restore the file.`,
    );
  }
  if (meta.nodeId !== nodeId) {
    throw new LogDirectoryError(
      `${path} belongs to node ${meta.nodeId}, not to node ${nodeId}. Start that node on it, or use another directory.`,
    );
  }
  if (clusterId !== null && meta.clusterId !== clusterId) {
    throw new LogDirectoryError(
      `${path} belongs to cluster ${meta.clusterId}, not to ${clusterId}. Use the data directory of one cluster for all nodes.`,
    );
  }
  return meta;
}
