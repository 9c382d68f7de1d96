// What a member of a drill's group is given, and what it asks and tells its group.

import type { ClientMark } from '../../../contract/drill-views.ts';
import type { Random, Runtime } from '../../../runtime/runtime.ts';
import type { NodeEndpoint } from '../../../wire/net/node-connections.ts';
import type { HistoryEvent } from '../../delivery-checks/history.ts';
import type { GroupPlan } from '../client-plans.ts';

export type GroupMemberOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'network'>;
  readonly random: Random;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly plan: GroupPlan;
  readonly groupId: string;
  readonly topic: string;
  /** `billing-1`: its lane. */
  readonly name: string;
  readonly history: HistoryEvent[];
  tell(mark: Omit<ClientMark, 'count' | 'untilMs'>): void;
  /** Ownership changed: what it has now. */
  owns(partitions: readonly number[], generation: number): void;
  /** `position`: where it goes on, also behind what is nobody's record. */
  read(partition: number, offsets: readonly number[], position: number, highWatermark: number): void;
  /** What one record costs it now. */
  workPerRecordMs(): number;
  /** The first of these records that the program can't handle; null: none. */
  firstUnhandled(partition: number, offsets: readonly number[]): number | null;
  /** Where such records go; null: the program dies of them. */
  deadLetterTopic(): string | null;
  /** It died of a record, and leaves its group. */
  died(): void;
};
