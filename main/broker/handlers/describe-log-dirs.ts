// DescribeLogDirs, versions 1 to 5 (KIP-113, KIP-827, KIP-1066). Lists the replicas in each log directory, including
// future replicas that are being moved there. An offline directory reports only KAFKA_STORAGE_ERROR.

import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { LogDirectory } from '../log/log-directory.ts';
import type {
  DescribeLogDirsRequest,
  DescribeLogDirsResponse,
} from '../../wire/protocol/messages/describe-log-dirs.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { DiskError } from '../../runtime/runtime.ts';
import type { DescribedLog } from '../replication/replica-directories.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';

export type DescribeLogDirsDependencies = { readonly replicas: ReplicaManager };

type Result = Encodable<DescribeLogDirsResponse['results'][number]>;

export function createDescribeLogDirsHandler(
  dependencies: DescribeLogDirsDependencies,
): Handler<DescribeLogDirsRequest, Encodable<DescribeLogDirsResponse>> {
  const { directories } = dependencies.replicas;
  return (_context, request) => {
    const isRequested = filterOf(request);
    const results = directories.logs.paths.map((logDir): Result => {
      const directory = directories.logs.byPath(logDir);
      if (directory === null) return { errorCode: ErrorCode.KAFKA_STORAGE_ERROR, logDir };
      const isCordoned = directories.logs.cordoned.includes(directory);
      return { ...describe(directory, directories.describe(directory).filter(isRequested)), isCordoned };
    });
    return { errorCode: ErrorCode.NONE, results };
  };
}

function describe(directory: LogDirectory, logs: readonly DescribedLog[]): Result {
  const topics = [...Map.groupBy(logs, ({ log }) => log.topic)].map(([name, ofTopic]) => ({
    name,
    partitions: ofTopic.map(({ log, isFuture, offsetLag }) => ({
      partitionIndex: log.partition,
      partitionSize: log.sizeBytes,
      offsetLag,
      isFutureKey: isFuture,
    })),
  }));
  const { path: logDir } = directory;
  try {
    return { errorCode: ErrorCode.NONE, logDir, topics, ...directory.usage() };
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
    return { errorCode: ErrorCode.KAFKA_STORAGE_ERROR, logDir };
  }
}

function filterOf({ topics }: DescribeLogDirsRequest): (described: DescribedLog) => boolean {
  if (topics === null) return () => true;
  const wanted = new Set(topics.flatMap(({ topic, partitions }) => partitions.map((each) => `${topic}:${each}`)));
  return ({ log }) => wanted.has(`${log.topic}:${log.partition}`);
}
