// Test helpers that send a request through its API's ACL checks as User:alice, using the real codecs for the given
// version.

import type { ListenerKind } from '../../../wire/net/handler.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { Api, Encodable } from '../../../wire/protocol/schema.ts';
import { createTestAccessControl, type TestAccessControlOptions } from '../access.test-kit.ts';
import { AclOperation } from '../acl.ts';
import { authorizeAndServeRequest } from '../guarded-routes.ts';

export const aliceRequester = { principal: 'User:alice', clientAddress: '127.0.0.1' };

export const operationBitsOf = (...operations: (keyof typeof AclOperation)[]): number =>
  operations.reduce((sum, operation) => sum | (1 << AclOperation[operation]), 0);

/** `served` is the request that reached the handler, or null if the handler was not called. */
type Outcome<Q, P> = { readonly served: Q | null; readonly response: P };

export async function sendAsAlice<Q, P>(
  given: TestAccessControlOptions,
  api: Api<Q, P>,
  apiVersion: number,
  request: Encodable<Q>,
  handler: (request: Q) => Encodable<P> = () => ({}) as Encodable<P>,
  listener: ListenerKind = 'client',
): Promise<Outcome<Q, P>> {
  const access = await createTestAccessControl(given);
  let served: Q | null = null;
  const decoded = api.request.decodeFrom(api.request.encodeToBuffer(apiVersion, request), apiVersion);
  const response = await authorizeAndServeRequest(
    access,
    listener,
    api.key,
    { ...aliceRequester, apiVersion },
    decoded,
    (allowed) => {
      served = allowed as Q;
      return handler(allowed as Q);
    },
  );
  const encoded = api.response.encodeToBuffer(apiVersion, response as Encodable<P>);
  return { served, response: api.response.decodeFrom(encoded, apiVersion) };
}

export const topicDenied = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
export const groupDenied = ErrorCode.GROUP_AUTHORIZATION_FAILED;
export const clusterDenied = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
export const transactionalIdDenied = ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
