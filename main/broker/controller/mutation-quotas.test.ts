// Tests the controller mutation quota. Over the quota, newer clients are rejected with THROTTLING_QUOTA_EXCEEDED, and
// older clients only receive a throttle time.

import { expect, it } from 'vitest';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { quotaEntityKey } from '../metadata/settings-image.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ApiError } from './decision.ts';
import { MutationQuotas } from './mutation-quotas.ts';

const client = { principal: 'User:ANONYMOUS', clientId: 'app' };
const entity = [{ entityType: 'user', entityName: 'ANONYMOUS' }];
const image = new Map([[quotaEntityKey(entity), { entity, quotas: new Map([['controller_mutation_rate', 2]]) }]]);

it('allows a burst, then throws THROTTLING_QUOTA_EXCEEDED until the token bucket has refilled', async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const quotas = new MutationQuotas(world.runtimeFor(1).clock, new BrokerSettings({ 'node.id': '1' }));
  const strict = quotas.begin(image, client, true);
  // The token bucket holds 22 tokens: 11 seconds of quota at 2 partitions per second.
  strict.use(22);
  expect(strict.throttleMs()).toBe(0);
  strict.use(10);
  expect(strict.throttleMs()).toBe(5000);
  expect(() => strict.use(1)).toThrow(ApiError);
  try {
    strict.use(1);
  } catch (error) {
    expect(error).toMatchObject({ code: ErrorCode.THROTTLING_QUOTA_EXCEEDED });
  }
  const permissive = quotas.begin(image, client, false);
  permissive.use(2);
  expect(permissive.throttleMs()).toBe(6000);
  await world.runFor(6000);
  strict.use(1);
  const other = quotas.begin(new Map(), client, true);
  other.use(1_000_000);
  expect(other.throttleMs()).toBe(0);
});
