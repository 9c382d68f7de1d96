// Tests client quotas: which limit applies, the throttle time that Kafka would compute, and throttled responses.

import { describe, expect, it } from 'vitest';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { emptyMetadataImage, type MetadataImage } from '../metadata/metadata-image.ts';
import { quotaEntityKey, type QuotaEntity } from '../metadata/settings-image.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { defineRoute } from '../../wire/net/route.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ClientQuotas } from './client-quotas.ts';
import { wrapRoutesWithQuotas } from './throttled-routes.ts';

type Quota = readonly [entity: QuotaEntity, key: string, value: number];

const user = (entityName: string | null) => ({ entityType: 'user', entityName });
const client = (entityName: string | null) => ({ entityType: 'client-id', entityName });
const testClient = { principal: 'User:ANONYMOUS', clientId: 'app' };

function withQuotas(...quotas: Quota[]) {
  const world = new SimulatedWorld({ seed: 1 });
  const { clock } = world.runtimeFor(1);
  const image: MetadataImage = {
    ...emptyMetadataImage,
    clientQuotas: new Map(
      quotas.map(([entity, key, value]) => [quotaEntityKey(entity), { entity, quotas: new Map([[key, value]]) }]),
    ),
  };
  const settings = new BrokerSettings({ 'node.id': '1' });
  return { world, clock, quotas: new ClientQuotas({ clock, settings, image: () => image }) };
}

describe('ClientQuotas', () => {
  it("allows a burst of ten seconds' worth of quota and throttles anything beyond it", () => {
    const { quotas } = withQuotas([[client('app')], 'producer_byte_rate', 1000]);
    expect(quotas.recordAndGetThrottleMs('producer_byte_rate', testClient, 10_000)).toBe(0);
    // The client has now sent 15,000 bytes in a ten-second window, which is 50% over its quota of 1,000 per second. The
    // throttle time is therefore 50% of the window.
    expect(quotas.recordAndGetThrottleMs('producer_byte_rate', testClient, 5000)).toBe(5000);
    expect(quotas.recordAndGetThrottleMs('consumer_byte_rate', testClient, 1e9)).toBe(0);
    expect(quotas.recordAndGetThrottleMs('producer_byte_rate', { ...testClient, clientId: 'other' }, 1e9)).toBe(0);
  });

  it('caps the throttle time of a request quota at quota.window.size.seconds', () => {
    const { quotas } = withQuotas([[client('app')], 'request_percentage', 1]);
    expect(quotas.recordAndGetThrottleMs('request_percentage', testClient, 1e6)).toBe(1000);
  });

  it('forgets usage that is older than the window', async () => {
    const { world, quotas } = withQuotas([[client('app')], 'producer_byte_rate', 1000]);
    expect(quotas.recordAndGetThrottleMs('producer_byte_rate', testClient, 20_000)).toBeGreaterThan(0);
    await world.runFor(12_000);
    expect(quotas.recordAndGetThrottleMs('producer_byte_rate', testClient, 1000)).toBe(0);
  });

  it("applies the most specific matching quota, and a user quota is shared by all of that user's clients", () => {
    const { quotas } = withQuotas(
      [[client(null)], 'producer_byte_rate', 1],
      [[user(null)], 'producer_byte_rate', 2000],
      [[user('ANONYMOUS'), client('app')], 'producer_byte_rate', 3000],
    );
    expect(quotas.maxInWindow('producer_byte_rate', testClient)).toBe(30_000);
    const other = { ...testClient, clientId: 'other' };
    expect(quotas.maxInWindow('producer_byte_rate', other)).toBe(20_000);
    quotas.recordAndGetThrottleMs('producer_byte_rate', other, 20_000);
    expect(quotas.recordAndGetThrottleMs('producer_byte_rate', { ...testClient, clientId: 'third' }, 20_000)).toBe(
      10_000,
    );
  });
});

describe('wrapRoutesWithQuotas', () => {
  const context = { ...testClient, connectionId: 'c-1', requestFrame: Buffer.alloc(15_000) } as RequestContext;

  it('returns the throttle time to a producer and mutes its connection for that long', async () => {
    const { world, clock, quotas } = withQuotas([[client('app')], 'producer_byte_rate', 1000]);
    const [produce] = wrapRoutesWithQuotas([defineRoute(produceApi, {}, () => ({ responses: [] }))], quotas, clock);
    expect(await produce?.handler(context, {})).toEqual({ responses: [], throttleTimeMs: 5000 });
    expect(quotas.mutedUntilMs('c-1')).toBe(clock.monotonicMs() + 5000);
    await world.runFor(5000);
    expect(quotas.mutedUntilMs('c-1')).toBe(0);
  });

  it('returns an empty response to a throttled consumer, and never throttles followers', async () => {
    const { clock, quotas } = withQuotas([[client('app')], 'consumer_byte_rate', 1000]);
    const partitions = [{ partitionIndex: 0, records: Buffer.alloc(20_000) }];
    const response = { responses: [{ topic: 't', partitions }], sessionId: 7 };
    const [fetch] = wrapRoutesWithQuotas([defineRoute(fetchApi, {}, () => response)], quotas, clock);
    const request = { replicaId: -1, replicaState: { replicaId: -1 }, maxBytes: 1e6, minBytes: 1, sessionEpoch: 3 };
    const throttled = { errorCode: 0, sessionId: 7, responses: [], throttleTimeMs: 10_000 };
    expect(await fetch?.handler(context, request)).toEqual(throttled);
    expect(await fetch?.handler(context, request)).toEqual(throttled);
    const follower = { ...request, replicaState: { replicaId: 2 } };
    expect(await fetch?.handler(context, follower)).toEqual(response);
  });
});
