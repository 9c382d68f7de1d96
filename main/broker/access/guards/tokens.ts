// Guards for delegation tokens (KIP-373). A principal needs no ACL to create its own tokens, or to describe those that
// it owns, requested or may renew. Creating a token for another user requires CREATE_TOKENS on that user. Describing
// any other token requires DESCRIBE_TOKENS on its owner or DESCRIBE on the token.

import { mayUseTokenApis, principalName, principalType } from '../../metadata/delegation-tokens.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { createDelegationTokenApi } from '../../../wire/protocol/messages/create-delegation-token.ts';
import { describeDelegationTokenApi } from '../../../wire/protocol/messages/describe-delegation-token.ts';
import { AclOperation } from '../acl.ts';
import { mapResponse, defineGuard, type ApiWithAuthorizationGuard } from './guard.ts';

/**
 * The ACL check for CreateDelegationToken. It runs on the controller listener, because brokers forward this request
 * there.
 */
export const tokenCreationGuards: readonly ApiWithAuthorizationGuard[] = [
  defineGuard(createDelegationTokenApi, (access, context, request, serve) => {
    const { ownerPrincipalType, ownerPrincipalName } = request;
    const owner = ownerPrincipalName ? `${ownerPrincipalType ?? ''}:${ownerPrincipalName}` : context.principal;
    const isAllowed = owner === context.principal || access.user(context, AclOperation.CREATE_TOKENS, owner);
    // If this connection may not use the delegation token APIs, let the handler return
    // DELEGATION_TOKEN_REQUEST_NOT_ALLOWED instead of an authorization error.
    if (isAllowed || !mayUseTokenApis(context)) return serve(request);
    return {
      errorCode: ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
      principalType: principalType(owner),
      principalName: principalName(owner),
      ...(context.apiVersion >= 3
        ? {
            tokenRequesterPrincipalType: principalType(context.principal),
            tokenRequesterPrincipalName: principalName(context.principal),
          }
        : {}),
      issueTimestampMs: -1,
      expiryTimestampMs: -1,
      maxTimestampMs: -1,
    };
  }),
];

export const delegationTokenGuards: readonly ApiWithAuthorizationGuard[] = [
  defineGuard(describeDelegationTokenApi, (access, context, request, serve) =>
    mapResponse(serve(request), (response) => ({
      ...response,
      tokens: (response.tokens ?? []).filter((token) => {
        const owner = formatPrincipal(token);
        const isOwnerOrRenewer =
          owner === context.principal ||
          (token.renewers ?? []).some((each) => formatPrincipal(each) === context.principal);
        return (
          isOwnerOrRenewer ||
          // The requester is read from the metadata, because responses before version 3 do not include it.
          access.tokenRequester(token.tokenId ?? '') === context.principal ||
          access.delegationToken(context, AclOperation.DESCRIBE, token.tokenId ?? '') ||
          access.user(context, AclOperation.DESCRIBE_TOKENS, owner)
        );
      }),
    })),
  ),
];

type PrincipalFields = { readonly principalType?: string | undefined; readonly principalName?: string | undefined };

function formatPrincipal({ principalType = '', principalName = '' }: PrincipalFields): string {
  return `${principalType}:${principalName}`;
}
