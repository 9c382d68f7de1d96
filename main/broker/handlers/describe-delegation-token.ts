// DescribeDelegationToken, versions 1 to 3 (KIP-48, KIP-373), served from the metadata image. This handler applies only
// the request's owner filter. If an authorizer is configured, main/broker/access/guards/tokens.ts removes the tokens
// that the requester may not see.

import {
  isOwnerOrRenewer,
  mayUseTokenApis,
  principalName,
  principalType,
  readDelegationTokenSecret,
} from '../metadata/delegation-tokens.ts';
import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { computeDelegationTokenHmac } from '../../wire/net/sasl/scram-keys.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  DescribeDelegationTokenRequest,
  DescribeDelegationTokenResponse,
} from '../../wire/protocol/messages/describe-delegation-token.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

type Dependencies = { readonly settings: BrokerSettings; readonly image: () => MetadataImage };

export function createDescribeDelegationTokenHandler({ settings, image }: Dependencies) {
  return (
    context: RequestContext,
    { owners }: DescribeDelegationTokenRequest,
  ): Encodable<DescribeDelegationTokenResponse> => {
    if (!mayUseTokenApis(context)) return { errorCode: ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED };
    const secret = readDelegationTokenSecret(settings);
    if (secret === null) return { errorCode: ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED };
    // A null `owners` list selects all tokens, and an empty list selects none.
    const requested = owners?.map((owner) => `${owner.principalType}:${owner.principalName}`) ?? null;
    const found = [...image().delegationTokens.values()].filter(
      (token) =>
        requested === null || requested.some((owner) => isOwnerOrRenewer(token, owner) || token.requester === owner),
    );
    const tokens = found.map((token) => ({
      principalType: principalType(token.owner),
      principalName: principalName(token.owner),
      // Versions before 3 have no requester fields.
      ...(context.apiVersion >= 3
        ? {
            tokenRequesterPrincipalType: principalType(token.requester),
            tokenRequesterPrincipalName: principalName(token.requester),
          }
        : {}),
      issueTimestamp: token.issueTimestamp,
      expiryTimestamp: token.expirationTimestamp,
      maxTimestamp: token.maxTimestamp,
      tokenId: token.tokenId,
      hmac: computeDelegationTokenHmac(secret, token.tokenId),
      renewers: token.renewers.map((renewer) => ({
        principalType: principalType(renewer),
        principalName: principalName(renewer),
      })),
    }));
    return { errorCode: ErrorCode.NONE, tokens };
  };
}
