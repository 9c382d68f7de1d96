// Computes the metadata records and responses for CreateDelegationToken, RenewDelegationToken and ExpireDelegationToken
// (KIP-48, KIP-373), and the records that remove expired tokens. Modeled on Kafka's DelegationTokenControlManager.

import {
  isOwnerOrRenewer,
  mayUseTokenApis,
  principalName,
  principalType,
  readDelegationTokenSecret,
} from '../metadata/delegation-tokens.ts';
import type { Requester } from '../../wire/net/handler.ts';
import { computeDelegationTokenHmac } from '../../wire/net/sasl/scram-keys.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  CreateDelegationTokenRequest,
  CreateDelegationTokenResponse,
} from '../../wire/protocol/messages/create-delegation-token.ts';
import type {
  ExpireDelegationTokenRequest,
  ExpireDelegationTokenResponse,
} from '../../wire/protocol/messages/expire-delegation-token.ts';
import type { DelegationTokenRecord, MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import type {
  RenewDelegationTokenRequest,
  RenewDelegationTokenResponse,
} from '../../wire/protocol/messages/renew-delegation-token.ts';
import { randomUuid } from '../../wire/protocol/uuid.ts';
import { recordsPerPeriodicTaskMax, type ControllerDecisionContext, type ControllerResult } from './decision.ts';

/** metadata.version 3.6-IV2, the first that supports delegation token records. */
const metadataVersionMin = 14;
const userType = 'User';
/** From this API version on, a token can be created for another owner, and the response includes the requester. */
const requesterVersionMin = 3;
export const unsetTokenTimestamp = -1;

export const emptyTokenCreationResponse: Omit<CreateDelegationTokenResponse, 'errorCode'> = {
  principalType: '',
  principalName: '',
  tokenRequesterPrincipalType: '',
  tokenRequesterPrincipalName: '',
  issueTimestampMs: unsetTokenTimestamp,
  expiryTimestampMs: unsetTokenTimestamp,
  maxTimestampMs: unsetTokenTimestamp,
  tokenId: '',
  hmac: Buffer.alloc(0),
  throttleTimeMs: 0,
};

export function createDelegationToken(
  view: ControllerDecisionContext,
  request: CreateDelegationTokenRequest,
  client: Requester,
  apiVersion: number,
): ControllerResult<CreateDelegationTokenResponse> {
  const { settings, wallMs, random } = view;
  const owner = requestedTokenOwner(request, client);
  const baseResponse = {
    ...emptyTokenCreationResponse,
    principalType: principalType(owner),
    principalName: principalName(owner),
    ...(apiVersion >= requesterVersionMin
      ? {
          tokenRequesterPrincipalType: principalType(client.principal),
          tokenRequesterPrincipalName: principalName(client.principal),
        }
      : {}),
  };
  const refused = (errorCode: number) => ({ records: [], response: { ...baseResponse, errorCode } });
  if (!mayUseTokenApis(client)) return refused(ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
  if (request.renewers.some((renewer) => renewer.principalType !== userType)) {
    return refused(ErrorCode.INVALID_PRINCIPAL_TYPE);
  }
  const access = tokenSecretOrError(view);
  if (typeof access === 'number') return refused(access);
  const longestMs = settings.number('delegation.token.max.lifetime.ms');
  const lifetimeMs = request.maxLifetimeMs > 0 ? Math.min(longestMs, request.maxLifetimeMs) : longestMs;
  const maxTimestamp = wallMs + lifetimeMs;
  const record: DelegationTokenRecord = {
    owner,
    requester: client.principal,
    renewers: request.renewers.map((renewer) => `${renewer.principalType}:${renewer.principalName}`),
    issueTimestamp: wallMs,
    maxTimestamp,
    expirationTimestamp: Math.min(maxTimestamp, wallMs + settings.number('delegation.token.expiry.time.ms')),
    tokenId: randomUuid(random),
  };
  const response = {
    ...baseResponse,
    errorCode: ErrorCode.NONE,
    issueTimestampMs: record.issueTimestamp,
    expiryTimestampMs: record.expirationTimestamp,
    maxTimestampMs: record.maxTimestamp,
    tokenId: record.tokenId,
    hmac: computeDelegationTokenHmac(access.secret, record.tokenId),
  };
  return { records: [tokenRecord(record)], response };
}

/** Returns the owner of the requested token: the principal named in the request, or else the requester. */
export function requestedTokenOwner(request: CreateDelegationTokenRequest, { principal }: Requester): string {
  const { ownerPrincipalType, ownerPrincipalName } = request;
  return ownerPrincipalName ? `${ownerPrincipalType ?? ''}:${ownerPrincipalName}` : principal;
}

export function renewDelegationToken(
  view: ControllerDecisionContext,
  { hmac, renewPeriodMs }: RenewDelegationTokenRequest,
  client: Requester,
): ControllerResult<RenewDelegationTokenResponse> {
  const token = tokenToChange(view, hmac, client);
  if (typeof token === 'number') return tokenErrorResult(token);
  const { settings, wallMs } = view;
  if (isExpired(token, wallMs)) return tokenErrorResult(ErrorCode.DELEGATION_TOKEN_EXPIRED);
  if (!isOwnerOrRenewer(token, client.principal)) return tokenErrorResult(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
  const longestMs = settings.number('delegation.token.expiry.time.ms');
  return expiryChangeResult(token, wallMs + (renewPeriodMs > 0 ? Math.min(longestMs, renewPeriodMs) : longestMs));
}

export function expireDelegationToken(
  view: ControllerDecisionContext,
  { hmac, expiryTimePeriodMs }: ExpireDelegationTokenRequest,
  client: Requester,
): ControllerResult<ExpireDelegationTokenResponse> {
  const token = tokenToChange(view, hmac, client);
  if (typeof token === 'number') return tokenErrorResult(token);
  const { wallMs } = view;
  if (!isOwnerOrRenewer(token, client.principal)) return tokenErrorResult(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
  if (expiryTimePeriodMs < 0) {
    const response = { errorCode: ErrorCode.NONE, expiryTimestampMs: wallMs, throttleTimeMs: 0 };
    return { records: [removalRecord(token)], response };
  }
  if (isExpired(token, wallMs)) return tokenErrorResult(ErrorCode.DELEGATION_TOKEN_EXPIRED);
  return expiryChangeResult(token, wallMs + expiryTimePeriodMs);
}

/** Returns removal records for expired tokens, at most `recordsPerPeriodicTaskMax` per call. */
export function removeExpiredTokens({ image, wallMs }: ControllerDecisionContext): MetadataRecord[] {
  const expired = [...image.delegationTokens.values()].filter((token) => isExpired(token, wallMs));
  return expired.slice(0, recordsPerPeriodicTaskMax).map(removalRecord);
}

/**
 * Finds the token to renew or expire by its HMAC. Returns an error code instead if the request cannot proceed, for
 * example because tokens are disabled or no token matches.
 */
function tokenToChange(
  view: ControllerDecisionContext,
  hmac: Buffer,
  client: Requester,
): DelegationTokenRecord | number {
  if (!mayUseTokenApis(client)) return ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
  const access = tokenSecretOrError(view);
  if (typeof access === 'number') return access;
  const tokens = view.image.delegationTokens.values();
  const found = [...tokens].find(({ tokenId }) => computeDelegationTokenHmac(access.secret, tokenId).equals(hmac));
  return found ?? ErrorCode.DELEGATION_TOKEN_NOT_FOUND;
}

function tokenSecretOrError({ settings, image }: ControllerDecisionContext): { readonly secret: string } | number {
  const secret = readDelegationTokenSecret(settings);
  if (secret === null) return ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED;
  return (image.features.metadataVersion ?? 0) < metadataVersionMin ? ErrorCode.UNSUPPORTED_VERSION : { secret };
}

function isExpired({ maxTimestamp, expirationTimestamp }: DelegationTokenRecord, wallMs: number): boolean {
  return maxTimestamp < wallMs || expirationTimestamp < wallMs;
}

type ExpiryResponse = {
  readonly errorCode: number;
  readonly expiryTimestampMs: number;
  readonly throttleTimeMs: number;
};

function tokenErrorResult(errorCode: number): ControllerResult<ExpiryResponse> {
  const isRequestAllowed = errorCode !== ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
  // Match the expiry timestamp in Kafka's error responses: -1 for DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, and 0 for every
  // other error.
  return {
    records: [],
    response: { errorCode, expiryTimestampMs: isRequestAllowed ? 0 : unsetTokenTimestamp, throttleTimeMs: 0 },
  };
}

function expiryChangeResult(token: DelegationTokenRecord, wantedMs: number): ControllerResult<ExpiryResponse> {
  const expirationTimestamp = Math.min(token.maxTimestamp, wantedMs);
  const response = { errorCode: ErrorCode.NONE, expiryTimestampMs: expirationTimestamp, throttleTimeMs: 0 };
  return { records: [tokenRecord({ ...token, expirationTimestamp })], response };
}

function tokenRecord(value: DelegationTokenRecord): MetadataRecord {
  return { name: 'DelegationTokenRecord', version: 0, value };
}

function removalRecord({ tokenId }: DelegationTokenRecord): MetadataRecord {
  return { name: 'RemoveDelegationTokenRecord', version: 0, value: { tokenId } };
}
