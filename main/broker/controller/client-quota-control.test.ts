// Tests the validation of values, keys and entities in AlterClientQuotas, including Kafka's error messages.

import { expect, test } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { AlterClientQuotasRequest } from '../../wire/protocol/messages/alter-client-quotas.ts';
import { alterClientQuotas } from './client-quota-control.ts';
import type { ControllerDecisionContext } from './decision.ts';

const view = { image: { clientQuotas: new Map() } } as unknown as ControllerDecisionContext;
const alice = [{ entityType: 'user', entityName: 'alice' }];

type Op = { readonly key: string; readonly value: number; readonly remove: boolean };

function alter(op: Op, entity: AlterClientQuotasRequest['entries'][number]['entity'] = alice): unknown[] {
  const { records, response } = alterClientQuotas(view, { entries: [{ entity, ops: [op] }], validateOnly: false });
  const [entry] = response.entries;
  return [entry?.errorCode ?? 0, entry?.errorMessage ?? null, records.length];
}

test('accepts an integer byte rate and rejects a fractional one', () => {
  expect(alter({ key: 'producer_byte_rate', value: 1024, remove: false })).toEqual([0, null, 1]);
  const refused = [ErrorCode.INVALID_REQUEST, 'producer_byte_rate cannot be a fractional value.', 0];
  expect(alter({ key: 'producer_byte_rate', value: 0.5, remove: false })).toEqual(refused);
  expect(alter({ key: 'producer_byte_rate', value: 5.9999999, remove: false })).toEqual(refused);
});

test('rejects setting an unknown key but allows removing it', () => {
  const refused = [ErrorCode.INVALID_REQUEST, 'Invalid configuration key speed', 0];
  expect(alter({ key: 'speed', value: 1, remove: false })).toEqual(refused);
  expect(alter({ key: 'speed', value: 0, remove: true })).toEqual([0, null, 0]);
});

test.each(['constructor', 'toString', '__proto__'])('rejects the key %s like any other unknown key', (key) => {
  const refused = [ErrorCode.INVALID_REQUEST, `Invalid configuration key ${key}`, 0];
  expect(alter({ key, value: 1, remove: false })).toEqual(refused);
});

test('rejects an entity that lists the same type twice', () => {
  const refused = [ErrorCode.INVALID_REQUEST, 'Invalid client quota entity, duplicate entity entry user', 0];
  expect(alter({ key: 'producer_byte_rate', value: 1, remove: false }, [...alice, ...alice])).toEqual(refused);
});

test('rejects an entry that sets the same quota key twice', () => {
  const ops = [200, 100].map((value) => ({ key: 'producer_byte_rate', value, remove: false }));
  const { records, response } = alterClientQuotas(view, { entries: [{ entity: alice, ops }], validateOnly: false });
  expect([response.entries[0]?.errorCode, records]).toEqual([ErrorCode.INVALID_REQUEST, []]);
});
