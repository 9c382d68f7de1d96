// Opens this node's log directories and formats new ones. The first directory holds the metadata log and must be
// usable. Any other directory that cannot be read or written is marked offline.

import { metadataTopicName } from '../core/ids.ts';
import type { Journal } from '../core/journal.ts';
import { parseVoters } from './broker-config.ts';
import { parsePartitionDirectory } from './log/directory-names.ts';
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

const batchMagicOffset = 16;
const metadataLogIn = (mainPath: string): string => `${mainPath}/${metadataTopicName}-0`;

export function openLogDirectories(options: LogDirectoriesOptions): LogDirectories {
  const [mainPath = '', ...otherPaths] = logDirectoryPaths(options.settings);
  rejectMissingMetadataLog(options, mainPath, otherPaths);
  const main = openDirectory(options, mainPath, null);
  const directories = [main];
  const offlinePaths: string[] = [];
  for (const path of otherPaths) {
    try {
      directories.push(openDirectory(options, path, main.environment));
    } catch (error) {
      if (!(error instanceof StartupError) || !isCausedByDisk(error)) throw error;
      options.log(`${error.message}: continuing without it`);
      offlinePaths.push(path);
    }
  }
  const isMainDedicated = otherPaths.length > 0 && !options.settings.list('log.dirs').includes(mainPath);
  try {
    return new LogDirectories(directories, offlinePaths, isMainDedicated);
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

/**
 * Throws StartupError if the node would start a new metadata log in place of an existing one. The new log would list no
 * topics, so the broker would set every partition log aside as a stray. A node that has lost its metadata log may start if
 * there are other voters, because it fetches the log from them.
 */
function rejectMissingMetadataLog(
  { runtime: { disk }, settings }: LogDirectoriesOptions,
  mainPath: string,
  otherPaths: readonly string[],
): void {
  const mainTopics = listStoredTopics(disk, mainPath);
  // Skip the check if the main directory is unreadable. The disk error is reported when the directory is opened.
  if (mainTopics === null || (mainTopics.includes(metadataTopicName) && hasMetadataRecords(disk, mainPath))) return;
  const previousPath = otherPaths.find((path) => listStoredTopics(disk, path)?.includes(metadataTopicName) === true);
  if (previousPath !== undefined) {
    throw new StartupError(
      `the metadata log is in ${previousPath}, but the settings place it in ${mainPath}`,
      'restore the previous metadata.log.dir; an empty value selects the first log directory',
    );
  }
  const voters = parseVoters(settings);
  if (voters.length !== 1 || voters[0]?.id !== settings.nodeId) return;
  const usedPath = [mainPath, ...otherPaths].find((path) =>
    listStoredTopics(disk, path)?.some((topic) => topic !== metadataTopicName),
  );
  // A dedicated controller has no partitions. A producer snapshot shows that its metadata log once held records.
  const wasUsed =
    mainTopics.includes(metadataTopicName) &&
    disk.list(metadataLogIn(mainPath)).some((name) => name.endsWith('.snapshot'));
  if (usedPath === undefined && !wasUsed) return;
  throw new StartupError(
    `${mainPath} has no metadata log, so starting would abandon the partitions in ${usedPath ?? 'the cluster'}`,
    `restore ${mainPath} or the previous metadata.log.dir, or pass a new directory to --data`,
  );
}

/** Whether the metadata log has a snapshot or a segment that starts with a batch. Recovery empties any other segment. */
function hasMetadataRecords(disk: Disk, mainPath: string): boolean {
  const directory = metadataLogIn(mainPath);
  const startsWithBatch = (name: string): boolean => {
    const [file, header] = [disk.open(`${directory}/${name}`, 'read'), new Uint8Array(batchMagicOffset + 1)];
    file.read(header, 0, header.length, 0);
    file.close();
    return header[batchMagicOffset] === 2;
  };
  try {
    return disk
      .list(directory)
      .some((name) => name.endsWith('.checkpoint') || (name.endsWith('.log') && startsWithBatch(name)));
  } catch (error) {
    // The disk error is reported when the directory is opened.
    if (error instanceof DiskError) return true;
    throw error;
  }
}

/** Returns the topic of each live partition log in a directory, or null if the directory cannot be read. */
function listStoredTopics(disk: Disk, path: string): string[] | null {
  try {
    if (!disk.isDirectory(path)) return [];
    return disk.list(path).flatMap((name) => {
      const parsed = parsePartitionDirectory(name);
      return parsed?.state === 'live' ? [parsed.topic] : [];
    });
  } catch (error) {
    if (error instanceof DiskError) return null;
    throw error;
  }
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
      // `lockFile` applies only to the first log directory. Each of the other directories contains its own lock file.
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
    mapLimits: {
      bytesMax: settings.number('log.cleaner.dedupe.buffer.size', image),
      loadFactor: settings.number('log.cleaner.io.buffer.load.factor', image),
    },
  };
}

function toStartupError(error: LogDirectoryError): StartupError {
  const advice = error.advice ?? 'pass this cluster’s directory, or a new one, to --data';
  return new StartupError(error.message, advice, error);
}

function isCausedByDisk(error: unknown): boolean {
  return error instanceof DiskError || (error instanceof Error && isCausedByDisk(error.cause));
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
