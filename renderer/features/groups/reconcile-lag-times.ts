// A group's offsets are pushed as they change, but its lag in time is measured only every few seconds. This module
// keeps the two from contradicting each other on one screen.

import {
  getGroupPosition,
  hasUnknownLag,
  summarizeLagTimes,
  type GroupLagTimes,
  type PartitionLagTimes,
} from '../../../main/contract/lag-views.ts';
import type { GroupPartitionView, GroupView } from '../../../main/contract/views.ts';

type Measurement = { readonly times: PartitionLagTimes; readonly offsets: GroupPartitionView | undefined };

const keyOf = ({ topic, partition }: Pick<GroupPartitionView, 'topic' | 'partition'>) => `${topic}-${partition}`;

/** Returns the times to show next to the current offsets of `group`, or undefined if there is no measurement. */
export function reconcileLagTimes(group: GroupView, measured: GroupLagTimes | undefined): GroupLagTimes | undefined {
  if (measured === undefined) return undefined;
  const measurements = new Map(
    measured.partitions.map((times, index) => [keyOf(times), { times, offsets: measured.group.partitions[index] }]),
  );
  const partitions = group.partitions.map((current) => reconcilePartition(current, measurements.get(keyOf(current))));
  return summarizeLagTimes(group, partitions);
}

function reconcilePartition(current: GroupPartitionView, measurement: Measurement | undefined): PartitionLagTimes {
  const unknown: PartitionLagTimes = {
    topic: current.topic,
    partition: current.partition,
    oldestUnread: null,
    timeBehindMs: null,
    expiresInMs: null,
    hasSizeLimit: false,
    problem: null,
  };
  if (hasUnknownLag(current)) return unknown;
  if ((current.lag ?? 0) === 0) return { ...unknown, timeBehindMs: 0, expiresInMs: 'never' };
  if (measurement?.offsets === undefined || measurement.offsets.lag === null) return unknown;
  const { times, offsets } = measurement;
  // A measurement that found no unread record is valid only until the offsets change.
  const foundNothingUnread = times.oldestUnread === null && times.problem === null;
  const hasMoved = offsets.lag !== current.lag || getGroupPosition(offsets) !== getGroupPosition(current);
  return foundNothingUnread && hasMoved ? unknown : times;
}
