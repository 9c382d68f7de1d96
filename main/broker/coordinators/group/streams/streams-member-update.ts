// The state that is passed between the steps of a streams group heartbeat (KIP-1071).

import type { GroupCoordinatorRecord } from '../../../../wire/protocol/messages/group-coordinator-records.ts';
import type { StreamsGroupMember } from './streams-group-member.ts';
import type { StreamsGroup } from './streams-group.ts';
import type { StreamsHeartbeatStatus } from './topology.ts';

/** A member before and after applying a request, with the records and response statuses generated so far. */
export type StreamsMemberUpdate = {
  readonly group: StreamsGroup;
  readonly before: StreamsGroupMember;
  readonly after: StreamsGroupMember;
  readonly records: GroupCoordinatorRecord[];
  readonly status: StreamsHeartbeatStatus[];
};
