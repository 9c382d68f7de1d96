// Opens this node's log directories and formats new ones. The first directory holds the metadata log and must be
// usable. Any other directory that cannot be read or written is marked offline.

import type { Journal } from '../core/journal.ts';
import type { CleanerSettings } from './log/log-cleaner.ts';
import { LogDirectories } from './log/log-directories.ts';
import { bootstrapCheckpointName, formatLogDirectory, LogDirectory, readMetaProperties } from './log/log-directory.ts';
import type { SharedLogResources } from './log/log-environment.ts';
import { LogDirectoryError } from './log/log-error.ts';
import type { BrokerSettings } from './metadata/configs/broker-settings.ts';
import { bootstrapRecords } from './metadata/features.ts';
import type { MetadataImage } from './metadata/metadata-image.ts';
import { decodeMetadataRecord, encodeMetadataRecord } from '../wire/protocol/metadata-record-frame.ts';
import type { MetadataRecord } from '../wire/protocol/messages/metadata-records.ts';
import { randomUuid } from '../wire/protocol/uuid.ts';
import { encodeSnapshot, readBootstrapCheckpoint } from './raft/snapshots.ts';
import { DiskError, type Disk, type Runtime } from '../runtime/runtime.ts';
import { StartupError } from './startup-error.ts';
import type { TopicLogConfigs } from './topic-log-configs.ts';

export type LogDirectoriesOptions = {
  readonly runtime: Runtime;
  readonly settings: BrokerSettings;
  readonly clusterId: string;
  readonly lockFile: string | null;
  readonly image: () => MetadataImage;
  readonly topicConfigs: TopicLogConfigs;
  readonly journal: Journal;
  readonly log: (text: string) => void;
};

export function openLogDirectories(options: LogDirectoriesOptions): LogDirectories {
  const [mainPath = '', ...otherPaths] = logDirectoryPaths(options.settings);
  const main = openDirectory(options, mainPath, null);
  const directories = [main];
  const offlinePaths: string[] = [];
  for (const path of otherPaths) {
    try {
      directories.push(openDirectory(options, path, main.environment));
    } catch (error) {
      if (!(error instanceof StartupError) || !(rootCause(error) instanceof DiskError)) throw error;
      options.log(`${error.message}: continuing without it`);
      offlinePaths.push(path);
    }
  }
  try {
    return new LogDirectories(directories, offlinePaths);
  } catch (error) {
    if (error instanceof LogDirectoryError) throw toStartupError(error);
    throw error;
  }
}

/** Returns the paths in `log.dirs`, preceded by `metadata.log.dir` if that is set. */
function logDirectoryPaths(settings: BrokerSettings): string[] {
  const paths = [...new Set(settings.list('log.dirs'))];
  const metadata = settings.text('metadata.log.dir');
  return metadata === null || metadata === '' ? paths : [metadata, ...paths.filter((path) => path !== metadata)];
}

/** Opens one directory, formatting it first if necessary. Throws StartupError. */
function openDirectory(
  options: LogDirectoriesOptions,
  path: string,
  environment: SharedLogResources | null,
): LogDirectory {
  const { runtime, settings, clusterId, lockFile, image, topicConfigs, journal, log } = options;
  const { disk, clock, random } = runtime;
  const { nodeId } = settings;
  try {
    if (readMetaProperties(disk, path) === null) {
      const isMain = environment === null;
      formatLogDirectory({
        disk,
        clock,
        path,
        clusterId,
        nodeId,
        directoryId: randomUuid(random),
        ...(isMain ? { bootstrapCheckpoint: bootstrapCheckpoint(clock.wallMs()) } : {}),
      });
      log(`formatted ${path} for node ${nodeId} of cluster ${clusterId}`);
    }
    return LogDirectory.open({
      disk,
      clock,
      random,
      path,
      nodeId,
      clusterId,
      configFor: (topic) => topicConfigs.of(topic),
      retentionCheckIntervalMs: settings.number('log.retention.check.interval.ms'),
      cleanerSettings: () => cleanerSettings(settings, image()),
      journal,
      // `lockFile` locks only the first directory. Every other directory is locked with a file inside that directory.
      ...(lockFile === null || environment !== null ? {} : { lockFile }),
      ...(environment === null ? {} : { environment }),
    });
  } catch (error) {
    if (error instanceof LogDirectoryError) throw toStartupError(error);
    if (!(error instanceof DiskError)) throw error;
    const advice = 'pass a writable directory to --data';
    throw new StartupError(`log directory ${path}: ${error.message}`, advice, error);
  }
}

function cleanerSettings(settings: BrokerSettings, image: MetadataImage): CleanerSettings {
  return {
    isEnabled: settings.boolean('log.cleaner.enable', image),
    backoffMs: settings.number('log.cleaner.backoff.ms', image),
    bytesPerSecondMax: settings.number('log.cleaner.io.max.bytes.per.second', image),
  };
}

function toStartupError(error: LogDirectoryError): StartupError {
  const advice = 'pass this cluster’s directory, or a new one, to --data';
  return new StartupError(error.message, advice, error);
}

function rootCause(error: unknown): unknown {
  return error instanceof Error && error.cause !== undefined ? rootCause(error.cause) : error;
}

/**
 * Reads the bootstrap checkpoint, whose records initialize a new cluster's metadata: the feature levels, and any users
 * from `kafka-storage format --add-scram`. Returns the default records if there is no checkpoint. Throws
 * LogDirectoryError if it is corrupt.
 */
export function readBootstrapRecords(disk: Disk, directory: string): readonly MetadataRecord[] {
  const path = `${directory}/${bootstrapCheckpointName}`;
  return disk.exists(path) ? readBootstrapCheckpoint(disk, path, { decode: decodeMetadataRecord }) : bootstrapRecords();
}

/** Encodes the feature levels of a new cluster as `kafka-storage format` does. */
function bootstrapCheckpoint(wallMs: number): Buffer {
  return encodeSnapshot(
    0,
    {
      timestampMs: wallMs,
      lastContainedLogTimestampMs: 0,
      records: bootstrapRecords(),
      dynamicVoters: null,
      batchBytesMax: 8 * 1024 * 1024,
    },
    {
      encode: encodeMetadataRecord,
      decode: () => {
        throw new Error('this codec only encodes the bootstrap checkpoint');
      },
    },
  );
}
