// Opens data directories that a real Kafka cluster left behind, after a crash and after a clean stop. Every partition
// must contain what Kafka itself reads from the same files.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toOffset, toPartitionId } from '../../../../main/core/ids.ts';
import { LogDirectory } from '../../../../main/broker/log/log-directory.ts';
import { logConfigFromSettings } from '../../../../main/broker/log/log-config.ts';
import { PartitionLog } from '../../../../main/broker/log/partition-log.ts';
import type { Disk } from '../../../../main/runtime/runtime.ts';
import { forEachBatch } from '../../../../main/wire/records/record-batch.ts';
import {
  parseJson,
  isSameJson,
  formatJsonForFailure,
  type Json,
  type JsonObject,
  type CaseReporter,
  type ConformanceSuite,
} from '../suite.ts';
import { createFixedClock, type TestDisk } from './partition-files.ts';
import { createSimulatedTestDisk } from './suite.ts';
import { readTarGz } from './tar.ts';

/** A time shortly after Kafka wrote the archived data directories, so that no producer state in them has expired. */
const nowMs = 1_795_360_000_000;
const config = logConfigFromSettings({ 'segment.index.bytes': '65536' });

export const createDataDirectorySuite = (makeDisk: () => TestDisk = createSimulatedTestDisk): ConformanceSuite => ({
  name: 'data directories of a live cluster',
  run(directory, report) {
    const path = join(directory, 'datadir', 'expected.json');
    if (!existsSync(path)) return;
    for (const [name, expected] of Object.entries(parseJson(readFileSync(path, 'utf8')) as JsonObject)) {
      const testDisk = makeDisk();
      try {
        checkNode(join(directory, 'datadir', `${name}.tar.gz`), name, expected as JsonObject, testDisk, report);
      } catch (error) {
        report(false, `datadir/${name}`, error instanceof Error ? error.stack : String(error));
      } finally {
        testDisk.dispose();
      }
    }
  },
});

function checkNode(
  archive: string,
  name: string,
  expected: JsonObject,
  testDisk: TestDisk,
  report: CaseReporter,
): void {
  const nodeId = Number(name.at(-1));
  unpack(archive, testDisk);
  const directory = openDirectory(testDisk, nodeId);
  report(directory.hadCleanShutdown === expected['cleanShutdown'], `datadir/${name} clean shutdown`);
  const metadata = PartitionLog.open({
    environment: directory.environment,
    directory: `${directory.path}/__cluster_metadata-0`,
    topic: '__cluster_metadata',
    partition: toPartitionId(0),
    topicId: null,
    config,
    recoveryPoint: toOffset(0),
    logStartOffset: toOffset(0),
    hadCleanShutdown: false,
  });
  const partitions = Object.entries(expected['partitions'] as JsonObject);
  const findAll = (phase: string, logs: ReadonlyMap<string, PartitionLog>): void => {
    for (const [partition, facts] of partitions) {
      const log = partition === '__cluster_metadata-0' ? metadata : logs.get(partition);
      const problem = log === undefined ? 'is missing' : compare(describeLog(testDisk.disk, log), facts as JsonObject);
      report(problem === null, `datadir/${name}/${partition}${phase}`, problem ?? undefined);
    }
  };
  findAll('', directory.logs);
  directory.close(7);
  const reopened = openDirectory(testDisk, nodeId);
  report(reopened.previousBrokerEpoch === 7, `datadir/${name} broker epoch of our clean stop`);
  for (const [partition, facts] of partitions) {
    const log = reopened.logs.get(partition);
    if (log === undefined) continue;
    const problem = compare(describeLog(testDisk.disk, log), facts as JsonObject);
    report(problem === null, `datadir/${name}/${partition} after our clean stop`, problem ?? undefined);
  }
  reopened.abandon();
  metadata.close();
}

function unpack(archive: string, { disk, root }: TestDisk): void {
  for (const entry of readTarGz(readFileSync(archive))) {
    const path = `${root}/${entry.name}`.replace(/\/$/, '');
    if (entry.isDirectory) {
      if (!disk.isDirectory(path)) disk.makeDirectory(path);
      continue;
    }
    const parent = path.slice(0, path.lastIndexOf('/'));
    if (!disk.isDirectory(parent)) disk.makeDirectory(parent);
    const file = disk.open(path, 'create');
    file.write(entry.bytes, 0);
    file.close();
    disk.setModifiedMs(path, entry.modifiedMs);
  }
}

function openDirectory({ disk, root }: TestDisk, nodeId: number): LogDirectory {
  return LogDirectory.open({
    disk,
    clock: createFixedClock(nowMs),
    random: { next: () => 0, below: () => 0, bytes: (count) => new Uint8Array(count) },
    path: `${root}/node-${nodeId}`,
    nodeId,
    clusterId: null,
    configFor: () => config,
  });
}

function describeLog(disk: Disk, log: PartitionLog): JsonObject {
  log.updateHighWatermark(log.logEndOffset);
  const hash = createHash('sha256');
  const counts = { batches: 0, controlBatches: 0, records: 0, readable: 0 };
  // Read the segment files directly. The expected values describe whole files, including batches before the log start
  // offset.
  for (const { baseOffset } of log.segments) {
    const bytes = Buffer.from(disk.readFile(`${log.directory}/${String(baseOffset).padStart(20, '0')}.log`));
    hash.update(bytes);
    forEachBatch(bytes, (batch) => {
      counts.batches++;
      if (batch.isControl) counts.controlBatches++;
      counts.records += batch.recordCount ?? 1;
    });
  }
  counts.readable = readAll(log);
  return {
    logStartOffset: log.logStartOffset,
    logEndOffset: log.logEndOffset,
    lastStableOffset: log.lastStableOffset,
    topicId: log.topicId,
    leaderEpochs: log.epochEntries.map(({ epoch, startOffset }) => ({ epoch, startOffset })),
    segments: log.segments.map((segment) => ({
      baseOffset: segment.baseOffset,
      size: segment.sizeBytes,
      largestTimestamp: segment.largestTimestamp,
    })),
    ...counts,
    logSha256: hash.digest('hex'),
    producers: log
      .activeProducers()
      .map(({ producerId, producerEpoch, lastSequence, coordinatorEpoch, currentTxnStartOffset }) => ({
        producerId,
        producerEpoch,
        lastSequence,
        coordinatorEpoch,
        currentTxnStartOffset,
      }))
      .sort((a, b) => a.producerId - b.producerId),
    abortedTransactions: log.abortedTransactions(0, log.logEndOffset),
  } as unknown as JsonObject;
}

/** Reads the log from start to end through `PartitionLog.read`, and returns the offset reached. */
function readAll(log: PartitionLog): number {
  let offset: number = log.logStartOffset;
  while (offset < log.logEndOffset) {
    const { records } = log.read(offset, 64 * 1024, 'log-end', true);
    if (records.length === 0) break;
    for (const chunk of records) {
      forEachBatch(chunk, (batch) => {
        offset = batch.nextOffset;
      });
    }
  }
  return offset;
}

/**
 * Rounds the timestamps of empty segments down to seconds. An empty segment's timestamp is its file's modification
 * time, which the tar archive stores in whole seconds.
 */
function wholeSeconds(facts: Json | undefined): Json | undefined {
  if (!Array.isArray(facts)) return facts;
  return (facts as readonly JsonObject[]).map((fact) =>
    fact['size'] === 0 ? { ...fact, largestTimestamp: Math.floor((fact['largestTimestamp'] as number) / 1000) } : fact,
  );
}

function compare(found: JsonObject, expected: JsonObject): string | null {
  if (found['readable'] !== expected['logEndOffset'])
    return `reading ended at ${formatJsonForFailure(found['readable'])}`;
  const differing = Object.keys(expected).filter(
    (name) => !isSameJson(wholeSeconds(found[name]), wholeSeconds(expected[name])),
  );
  const line = (name: string): string =>
    `${name}: ours ${formatJsonForFailure(found[name])}, Kafka ${formatJsonForFailure(expected[name] as Json)}`;
  return differing.length === 0 ? null : differing.map(line).join('; ');
}
