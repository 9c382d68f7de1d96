// Heartbeat, versions 0 to 4, including static membership (KIP-345).

import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import type { HeartbeatRequest, HeartbeatResponse } from '../../wire/protocol/messages/heartbeat.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

export function createHeartbeatHandler({
  groups,
}: {
  readonly groups: GroupCoordinator;
}): Handler<HeartbeatRequest, Encodable<HeartbeatResponse>> {
  return (_context, request) => groups.heartbeat(request);
}
