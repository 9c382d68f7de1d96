// ShareAcknowledge, versions 1 to 2 (KIP-932, KIP-1222). A share group member acknowledges records that it acquired.

import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  ShareAcknowledgeRequest,
  ShareAcknowledgeResponse,
} from '../../wire/protocol/messages/share-acknowledge.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { servesShareGroups } from './group-protocols.ts';
import { createShareAccessCheck, addCurrentLeadersToResponse, type ShareFetchDependencies } from './share-fetch.ts';

export function createShareAcknowledgeHandler({
  shares,
  replicas,
  image,
  access,
}: ShareFetchDependencies): Handler<ShareAcknowledgeRequest, Encodable<ShareAcknowledgeResponse>> {
  return async (context, request) => {
    if (!servesShareGroups(image())) return { errorCode: ErrorCode.UNSUPPORTED_VERSION };
    const response = await shares.requests.acknowledge(request, context, createShareAccessCheck(access, context));
    return addCurrentLeadersToResponse(replicas, context.listenerName, response);
  };
}
