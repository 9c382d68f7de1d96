// Helpers for the log conformance suites. They open a partition with a fixed clock, and read, write and compare its
// files as hex strings.

import { toOffset, toPartitionId, toTopicId } from '../../../../main/core/ids.ts';
import { FilePool } from '../../../../main/broker/log/file-pool.ts';
import { logConfigFromSettings } from '../../../../main/broker/log/log-config.ts';
import type { SharedLogResources } from '../../../../main/broker/log/log-environment.ts';
import { PartitionLog } from '../../../../main/broker/log/partition-log.ts';
import { DeferredWriteQueue } from '../../../../main/broker/log/deferred-writes.ts';
import { TailCache } from '../../../../main/broker/log/tail-cache.ts';
import type { Clock, Disk } from '../../../../main/runtime/runtime.ts';
import type { JsonObject } from '../suite.ts';

/** A fresh disk for one case. `root` exists and is empty. */
export type TestDisk = { readonly disk: Disk; readonly root: string; dispose(): void };

export function createFixedClock(nowMs: number): Clock {
  const never = { cancel: () => undefined };
  return { wallMs: () => nowMs, monotonicMs: () => nowMs, at: () => never, soon: () => never };
}

/**
 * Creates a log's environment with a fixed clock. Deferred writes are appended to `later` instead of being scheduled,
 * so that the test decides when they run.
 */
export function createLogEnvironment(disk: Disk, nowMs: number, later: (() => void)[] = []): SharedLogResources {
  const clock = createFixedClock(nowMs);
  const never = clock.at(0, () => undefined);
  return {
    pool: new FilePool(disk, 8),
    clock,
    jitter: () => 0,
    preallocateIndexes: true,
    tailCache: new TailCache(),
    deferredWrites: new DeferredWriteQueue({ ...clock, at: (_, write) => (later.push(write), never) }),
  };
}

export type OpenLogOptions = {
  readonly disk: Disk;
  readonly root: string;
  readonly nowMs: number;
  readonly topicConfig: Readonly<Record<string, string>>;
  readonly startOffset?: number;
  readonly recoveryPoint?: number;
  readonly hadCleanShutdown?: boolean;
  readonly later?: (() => void)[];
};

/** Opens the log of partition `t-0` with a fixed topic id. */
export function openLog(options: OpenLogOptions): PartitionLog {
  return PartitionLog.open({
    environment: createLogEnvironment(options.disk, options.nowMs, options.later),
    directory: `${options.root}/t-0`,
    topic: 't',
    partition: toPartitionId(0),
    topicId: toTopicId('AAAAAAAAAAAAAAAAAAAAAQ'),
    config: logConfigFromSettings(options.topicConfig),
    recoveryPoint: toOffset(options.recoveryPoint ?? 0),
    logStartOffset: toOffset(options.startOffset ?? 0),
    hadCleanShutdown: options.hadCleanShutdown ?? true,
  });
}

export function readFiles(disk: Disk, directory: string): Record<string, string> {
  return Object.fromEntries(
    disk.list(directory).map((name) => [name, Buffer.from(disk.readFile(`${directory}/${name}`)).toString('hex')]),
  );
}

export function writeFiles(disk: Disk, directory: string, files: JsonObject): void {
  disk.makeDirectory(directory);
  for (const [name, hex] of Object.entries(files)) {
    const file = disk.open(`${directory}/${name}`, 'create');
    file.write(Buffer.from(hex as string, 'hex'), 0);
    file.close();
  }
}

/** Returns null if both sets of files are identical. Otherwise describes up to five files that differ. */
export function compareFiles(actual: Readonly<Record<string, string>>, expected: JsonObject): string | null {
  const names = [...new Set([...Object.keys(actual), ...Object.keys(expected)])].sort();
  const differing = names.filter((name) => actual[name] !== expected[name]);
  if (differing.length === 0) return null;
  const show = (hex: unknown): string =>
    typeof hex === 'string' ? `${hex.length / 2} bytes ${hex.slice(0, 240)}` : 'missing';
  return differing
    .slice(0, 5)
    .map((name) => `${name}\n    ours:  ${show(actual[name])}\n    Kafka: ${show(expected[name])}`)
    .join('\n  ');
}
