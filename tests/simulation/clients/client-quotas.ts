// Sets quotas that throttle some clients (KIP-13, KIP-219). Their requests are delayed but must still be served.

import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { alterClientQuotasApi } from '../../../main/wire/protocol/messages/alter-client-quotas.ts';
import type { SimulatedClient } from './simulated-client.ts';

/** The limits are meant to be below each client's unthrottled rate. */
const limits = [
  { client: 'safe-0', key: 'producer_byte_rate', value: 700 },
  { client: 'tail-1', key: 'consumer_byte_rate', value: 1000 },
  { client: 'member-0', key: 'request_percentage', value: 1 },
] as const;
const retryMs = 50;

export async function applyClientQuotas(admin: SimulatedClient): Promise<void> {
  const entries = limits.map(({ client, key, value }) => {
    return { entity: [{ entityType: 'client-id', entityName: client }], ops: [{ key, value, remove: false }] };
  });
  for (;;) {
    const response = await admin.request(admin.anyBroker(), alterClientQuotasApi, { entries, validateOnly: false });
    if (response?.entries.every(({ errorCode }) => errorCode === ErrorCode.NONE) === true) return;
    await admin.sleep(retryMs);
  }
}
