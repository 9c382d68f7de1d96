// The shared secret and the access rules of delegation tokens (KIP-48). The metadata log holds no token secrets: a
// token's HMAC is derived from its id and a secret that all nodes share.

import { anonymousPrincipal, type Requester } from '../../wire/net/handler.ts';
import type { DelegationTokenRecord } from '../../wire/protocol/messages/metadata-records.ts';
import type { BrokerSettings } from './configs/broker-settings.ts';

/** Returns `delegation.token.secret.key`, or null if tokens are disabled. */
export function readDelegationTokenSecret(settings: BrokerSettings): string | null {
  const secret = settings.text('delegation.token.secret.key');
  return secret === null || secret === '' ? null : secret;
}

/**
 * Whether the client may use the delegation token APIs. It must be authenticated, and not with a token. A connection
 * that uses neither SASL nor a TLS client certificate is anonymous, so it does not qualify.
 */
export function mayUseTokenApis({ principal, isByToken }: Requester): boolean {
  return isByToken !== true && principal !== anonymousPrincipal;
}

/** Whether the principal, in the form `User:name`, owns the token or is one of its renewers. */
export function isOwnerOrRenewer({ owner, renewers }: DelegationTokenRecord, principal: string): boolean {
  return owner === principal || renewers.includes(principal);
}

export function principalType(principal: string): string {
  return principal.slice(0, principal.indexOf(':'));
}

export function principalName(principal: string): string {
  return principal.slice(principal.indexOf(':') + 1);
}
