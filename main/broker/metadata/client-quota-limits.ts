// Finds the quota that applies to a client (KIP-55). The most specific matching quota entity wins. No I/O.

import { quotaEntityKey, type ClientQuotasImage, type QuotaEntity } from './settings-image.ts';

export type QuotaClientIdentity = { readonly principal: string; readonly clientId: string | null };

/** A quota limit. Clients with the same `sharedBy` key share the limit. */
export type QuotaLimit = { readonly bound: number; readonly sharedBy: string };

const principalPrefix = 'User:';

/** Returns the most specific quota for a key such as `producer_byte_rate`, or null if none applies. */
export function resolveQuota(image: ClientQuotasImage, key: string, client: QuotaClientIdentity): QuotaLimit | null {
  if (image.size === 0) return null;
  const { principal } = client;
  const user = principal.startsWith(principalPrefix) ? principal.slice(principalPrefix.length) : principal;
  const clientId = client.clientId ?? '';
  // In a quota entity, a null name means the default user or the default client id.
  const userAndClient = (userName: string | null, clientName: string | null): QuotaEntity => [
    { entityType: 'user', entityName: userName },
    { entityType: 'client-id', entityName: clientName },
  ];
  const one = (entityType: string, entityName: string | null): QuotaEntity => [{ entityType, entityName }];
  const order: readonly (readonly [entity: QuotaEntity, sharedBy: readonly string[]])[] = [
    [userAndClient(user, clientId), [user, clientId]],
    [userAndClient(user, null), [user, clientId]],
    [one('user', user), [user, '']],
    [userAndClient(null, clientId), [user, clientId]],
    [userAndClient(null, null), [user, clientId]],
    [one('user', null), [user, '']],
    [one('client-id', clientId), ['', clientId]],
    [one('client-id', null), ['', clientId]],
  ];
  for (const [entity, sharedBy] of order) {
    const bound = image.get(quotaEntityKey(entity))?.quotas.get(key);
    if (bound !== undefined) return { bound, sharedBy: JSON.stringify(sharedBy) };
  }
  return null;
}
