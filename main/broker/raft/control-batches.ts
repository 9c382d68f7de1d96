// Builds and reads raft's control batches in Kafka's binary format: leader change, kraft.version, voters, and snapshot
// header and footer. No I/O.

import {
  controlRecordTypeSchema,
  ControlRecordType,
  kraftVersionRecord,
  leaderChangeMessage,
  snapshotFooterRecord,
  snapshotHeaderRecord,
  votersRecord,
  type VotersRecord,
} from '../../wire/protocol/messages/control-records.ts';
import { buildBatch, type NewRecord } from '../../wire/records/batch-builder.ts';
import type { RecordBatch } from '../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../wire/records/record.ts';

export type ControlBatchHeaderFields = {
  readonly baseOffset: number;
  readonly epoch: number;
  readonly timestampMs: number;
};

/**
 * The kraft.version and the voter set, as written to control batches. They are written only if kraft.version is at
 * least 1.
 */
export type KraftVersionAndVoters = { readonly kraftVersion: number; readonly voters: VotersRecord };

function keyOf(type: ControlRecordType): Buffer {
  const version = Buffer.from([0, 0]);
  return Buffer.concat([version, controlRecordTypeSchema.encodeToBuffer(0, { type })]);
}

function controlBatch(headerFields: ControlBatchHeaderFields, records: readonly ControlRecord[]): Buffer {
  const { baseOffset, epoch: partitionLeaderEpoch, timestampMs: timestamp } = headerFields;
  const rows: NewRecord[] = records.map(({ type, value }) => ({ key: keyOf(type), value, timestamp }));
  return buildBatch({ baseOffset, partitionLeaderEpoch, isControl: true }, rows);
}

type ControlRecord = { readonly type: ControlRecordType; readonly value: Buffer };

export type LeaderChange = {
  readonly leader: number;
  readonly voters: readonly number[];
  readonly grantingVoters: readonly number[];
};

/**
 * Builds the first batch of a leader's epoch. If `dynamicVoters` is set, the batch also records kraft.version and the
 * voters.
 */
export function buildLeaderChangeBatch(
  headerFields: ControlBatchHeaderFields,
  change: LeaderChange,
  dynamicVoters: KraftVersionAndVoters | null,
): Buffer {
  // Write the LeaderChangeMessage at version 0, as Kafka does, although version 1 is defined.
  const value = leaderChangeMessage.encodeToBuffer(0, {
    version: 0,
    leaderId: change.leader,
    voters: change.voters.map((voterId) => ({ voterId })),
    grantingVoters: change.grantingVoters.map((voterId) => ({ voterId })),
  });
  return controlBatch(headerFields, [
    { type: ControlRecordType.LEADER_CHANGE, value },
    ...voterControlRecords(dynamicVoters),
  ]);
}

/** Builds the batch that records a new voter set. */
export function buildVotersBatch(headerFields: ControlBatchHeaderFields, voters: VotersRecord): Buffer {
  return controlBatch(headerFields, [votersControlRecord(voters)]);
}

/** Builds the batch that records a kraft.version upgrade together with the voter set. */
export function buildKraftUpgradeBatch(
  headerFields: ControlBatchHeaderFields,
  dynamicVoters: KraftVersionAndVoters,
): Buffer {
  return controlBatch(headerFields, voterControlRecords(dynamicVoters));
}

function voterControlRecords(dynamicVoters: KraftVersionAndVoters | null): ControlRecord[] {
  if (dynamicVoters === null) return [];
  const { kraftVersion, voters } = dynamicVoters;
  const value = kraftVersionRecord.encodeToBuffer(0, { version: 0, kRaftVersion: kraftVersion });
  return [{ type: ControlRecordType.KRAFT_VERSION, value }, votersControlRecord(voters)];
}

function votersControlRecord(voters: VotersRecord): ControlRecord {
  return { type: ControlRecordType.KRAFT_VOTERS, value: votersRecord.encodeToBuffer(0, voters) };
}

export function buildSnapshotHeaderBatch(
  headerFields: ControlBatchHeaderFields,
  lastContainedLogTimestamp: number,
  dynamicVoters: KraftVersionAndVoters | null,
): Buffer {
  const header = snapshotHeaderRecord.encodeToBuffer(0, { version: 0, lastContainedLogTimestamp });
  return controlBatch(headerFields, [
    { type: ControlRecordType.SNAPSHOT_HEADER, value: header },
    ...voterControlRecords(dynamicVoters),
  ]);
}

export function buildSnapshotFooterBatch(headerFields: ControlBatchHeaderFields): Buffer {
  const value = snapshotFooterRecord.encodeToBuffer(0, { version: 0 });
  return controlBatch(headerFields, [{ type: ControlRecordType.SNAPSHOT_FOOTER, value }]);
}

type ValueAtOffset<T> = { readonly offset: number; readonly value: T };

export type ControlBatchContents = {
  /**
   * The last contained log timestamp from a snapshot header record, or null if the control batch has no such record.
   */
  readonly lastContainedLogTimestampMs: number | null;
  readonly kraftVersion: ValueAtOffset<number> | null;
  readonly voters: ValueAtOffset<VotersRecord> | null;
};

/**
 * Extracts the snapshot timestamp, kraft.version and voters from a control batch. Other record types are skipped, as in
 * Kafka.
 */
export function readControlBatch(batch: RecordBatch): ControlBatchContents {
  let lastContainedLogTimestampMs: number | null = null;
  let kraftVersion: ValueAtOffset<number> | null = null;
  let voters: ValueAtOffset<VotersRecord> | null = null;
  for (const { key, value, offset } of readBatchRecords(batch)) {
    if (key === null || value === null || key.length < 4) continue;
    switch (key.readInt16BE(2)) {
      case ControlRecordType.SNAPSHOT_HEADER:
        lastContainedLogTimestampMs = snapshotHeaderRecord.decodeFrom(value, 0).lastContainedLogTimestamp;
        break;
      case ControlRecordType.KRAFT_VERSION:
        kraftVersion = { offset, value: kraftVersionRecord.decodeFrom(value, 0).kRaftVersion };
        break;
      case ControlRecordType.KRAFT_VOTERS:
        voters = { offset, value: votersRecord.decodeFrom(value, 0) };
        break;
    }
  }
  return { lastContainedLogTimestampMs, kraftVersion, voters };
}
