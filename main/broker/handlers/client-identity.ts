// Builds the client identity, such as the client id and host, that the group coordinator receives with a member's
// request.

import type { AccessControl } from '../access/access.ts';
import { AclOperation } from '../access/acl.ts';
import type { ClientIdentity } from '../coordinators/group/group-context.ts';
import type { RequestContext } from '../../wire/net/handler.ts';

export function getClientIdentity(context: RequestContext, access: AccessControl | null = null): ClientIdentity {
  return {
    clientId: context.clientId ?? '',
    // Kafka reports the host in Java's InetAddress format, which has a leading slash, such as `/127.0.0.1`.
    clientHost: `/${context.clientAddress}`,
    apiVersion: context.apiVersion,
    mayDescribe: access === null ? null : (topic) => access.topic(context, AclOperation.DESCRIBE, topic),
  };
}
