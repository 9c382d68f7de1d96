// Finds the dead letters whose copy would replace a newer value of its key on a compacted topic.

import type { SendBackRisk } from '../../contract/planned-return.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { configResourceType } from '../../cluster/admin/config-views.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { type DeadLetter, hashBytes } from './dead-letters.ts';
import type { RecordReader } from './record-reader.ts';

type Dependencies = { readonly client: ClusterClient; readonly reader: RecordReader; readonly clock: Clock };
type LatestRecord = { readonly offset: number; readonly valueHash: string | null };

const recordsScannedPerRead = 100_000;

/**
 * Returns the risk of each letter that has one. All letters must have `topic` as their origin. A letter is `unchecked`
 * if its partition was not read to the end by `deadlineMs`, or if it may replace a value and the cleanup policy is unknown.
 */
export async function findNewerValues(
  dependencies: Dependencies,
  topic: string,
  letters: readonly DeadLetter[],
  deadlineMs: number,
): Promise<ReadonlyMap<DeadLetter, SendBackRisk>> {
  const risks = new Map<DeadLetter, SendBackRisk>();
  if (letters.every(({ key }) => key === null)) return risks;
  const isCompacted = await fetchIsCompacted(dependencies.client, topic);
  if (isCompacted === false) return risks;
  const { latest, unfinished } = await findLatestRecords(dependencies, topic, letters, deadlineMs);
  for (const letter of letters) {
    const { key, valueHash } = letter;
    if (key === null) continue;
    // If the key has no record left, it was deleted, and the copy would bring it back.
    const record = latest.get(`${key.partition} ${key.hash}`);
    const isCurrent =
      record !== undefined && (record.offset === originalOffset(letter) || record.valueHash === valueHash);
    if (unfinished.has(key.partition)) risks.set(letter, 'unchecked');
    else if (!isCurrent) risks.set(letter, isCompacted ? 'newer-value' : 'unchecked');
  }
  return risks;
}

/** Returns the original offset, if it is known and belongs to the partition that the copy is written to. */
const originalOffset = ({ targetPartition, origin }: DeadLetter): number | null =>
  targetPartition === null ? null : origin.offset;

/** Returns null if the broker does not report the cleanup policy, for example because an ACL forbids it. */
async function fetchIsCompacted(client: ClusterClient, topic: string): Promise<boolean | null> {
  const name = 'cleanup.policy';
  const resources = [{ resourceType: configResourceType.topic, resourceName: topic, configurationKeys: [name] }];
  const [result] = (await client.sendToAny(describeConfigsApi, { resources })).results;
  if (result?.errorCode !== ErrorCode.NONE) return null;
  return result.configs.find((config) => config.name === name)?.value?.includes('compact') ?? null;
}

async function findLatestRecords(
  { reader, clock }: Dependencies,
  topic: string,
  letters: readonly DeadLetter[],
  deadlineMs: number,
): Promise<{ readonly latest: ReadonlyMap<string, LatestRecord>; readonly unfinished: ReadonlySet<number> }> {
  const wanted = new Set<string>();
  const open = new Map<number, number>();
  for (const letter of letters) {
    if (letter.key === null) continue;
    const { partition, hash } = letter.key;
    wanted.add(`${partition} ${hash}`);
    open.set(partition, Math.min(open.get(partition) ?? Infinity, originalOffset(letter) ?? 0));
  }
  const latest = new Map<string, LatestRecord>();
  const unreadable: number[] = [];
  // An open transaction may still commit a newer value, so its records count too.
  const options = { topic, isolation: 'read_uncommitted', until: [], waitMs: 0, control: false } as const;
  while (open.size > 0 && clock.monotonicMs() < deadlineMs) {
    const positions = [...open].map(([partition, offset]) => ({ partition, offset }));
    const read = await reader.read(
      { ...options, positions, limit: 1, scanMax: recordsScannedPerRead, previewBytes: 0 },
      {
        isFiltering: true,
        evaluateFilter: () => Promise.resolve(),
        onCollected: () => undefined,
        selects(partition, offset, cursor) {
          const { key, value } = cursor.toRecord();
          const id = key === null ? '' : `${partition} ${hashBytes(key)}`;
          if (wanted.has(id)) latest.set(id, { offset, valueHash: value && hashBytes(value) });
          return false;
        },
      },
    );
    for (const { partition, offset } of read.positions) {
      const end = read.bounds.find((bound) => bound.partition === partition)?.endOffset ?? Infinity;
      const hasProblem = read.problems.some((problem) => problem.partition === partition);
      if (hasProblem) unreadable.push(partition);
      if (hasProblem || read.atEnd || offset >= end) open.delete(partition);
      else open.set(partition, offset);
    }
  }
  return { latest, unfinished: new Set([...open.keys(), ...unreadable]) };
}
