// ConsumerGroupHeartbeat, versions 0 to 1 (KIP-848). Version 1 adds regular expression subscriptions and
// client-generated member ids (KIP-1082).

import type { AccessControl } from '../access/access.ts';
import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponse,
} from '../../wire/protocol/messages/consumer-group-heartbeat.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { getClientIdentity } from './client-identity.ts';
import { servesConsumerGroups, type GroupProtocolSettings } from './group-protocols.ts';

export function createConsumerGroupHeartbeatHandler({
  access,
  groups,
  ...offered
}: GroupProtocolSettings & {
  /** The broker's access control, or null if no authorizer is configured. */
  readonly access: AccessControl | null;
  readonly groups: GroupCoordinator;
}): Handler<ConsumerGroupHeartbeatRequest, Encodable<ConsumerGroupHeartbeatResponse>> {
  return (context, request) =>
    servesConsumerGroups(offered)
      ? groups.consumerGroupHeartbeat(getClientIdentity(context, access), request)
      : { errorCode: ErrorCode.UNSUPPORTED_VERSION };
}
