// The interface that the classic and KIP-848 protocols both implement. It keeps a consumer in its group and keeps the
// consumer's assignment up to date.

import type { ClusterClient } from '../../../cluster/client/cluster-client.ts';
import type { AssignmentState } from './assignment.ts';
import type { GroupMemberOptions } from './group-member-options.ts';
import { RejoinRequired, type GroupSession } from './group-session.ts';
import type { TimelineEventCallback } from './member-marks.ts';

export type GroupMembership = {
  /**
   * Sends any join or heartbeat request that is due. Call it in a loop. Throws RejoinRequired, or the error of a failed
   * request.
   */
  step(): Promise<void>;
  leave(): Promise<void>;
};

export type GroupMembershipOptions = Pick<
  GroupMemberOptions,
  'runtime' | 'random' | 'topic' | 'groupId' | 'plan' | 'instanceId' | 'sharesInstanceId'
> & {
  readonly client: ClusterClient;
  readonly metadata: ClusterClient;
  readonly session: GroupSession;
  readonly assignment: AssignmentState;
  readonly addMark: TimelineEventCallback;
};

/**
 * Refreshes the topic's metadata. Throws if the broker does not know the topic yet, because a member that joined
 * without that metadata could end up with no partitions.
 */
export async function refreshTopicMetadata({ metadata, topic }: GroupMembershipOptions): Promise<void> {
  await metadata.refresh([topic]);
  if (metadata.topic(topic) === null) throw new RejoinRequired();
}
