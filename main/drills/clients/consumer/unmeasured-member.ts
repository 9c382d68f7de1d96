// A group's figures describe its own topic. A member that subscribes to another one takes part in the rebalances, but
// must not report its partitions, because they would be mistaken for those with the same numbers in the group's topic.

import { PartitionTraces } from '../partition-trace.ts';
import type { GroupMemberOptions } from './group-member-options.ts';

const ignore = (): void => undefined;

export function withoutMeasurements(options: GroupMemberOptions): GroupMemberOptions {
  return {
    ...options,
    history: [],
    traces: new PartitionTraces(),
    owns: ignore,
    read: ignore,
    sought: ignore,
    sawBounds: ignore,
    observed: ignore,
    awaitsFetch: ignore,
    wasServed: ignore,
    waitedForCoordinator: ignore,
    firstUnhandled: () => null,
  };
}
