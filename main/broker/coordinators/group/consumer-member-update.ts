// The state that is passed between the steps of a consumer group heartbeat, or of a classic member's JoinGroup.

import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import type { ConsumerGroupMember } from './consumer-group-member.ts';

/** A member before and after applying a request, with the records generated so far. */
export type ConsumerMemberUpdate = {
  readonly group: ConsumerGroup;
  readonly before: ConsumerGroupMember;
  readonly after: ConsumerGroupMember;
  readonly records: GroupCoordinatorRecord[];
};
