// Schema lookups during and after a registry outage.

import { expect, test } from 'vitest';
import type { Bridge } from '../../../main/contract/contract.ts';
import { RegistrySchemas } from './registry-schemas.svelte.ts';

/** A fake registry that knows every id and can be made unavailable. */
function registry() {
  const state = { isGone: true, asked: [] as (readonly number[])[] };
  const request = (_: string, { ids }: { readonly ids: readonly number[] }): Promise<unknown> => {
    state.asked.push(ids);
    if (state.isGone) return Promise.reject(new Error('nothing listens there'));
    return Promise.resolve(
      ids.map((id) => ({ id, kind: 'AVRO', text: '"string"', subject: 'orders-value', version: 1 })),
    );
  };
  return { state, schemas: new RegistrySchemas({ request } as unknown as Bridge) };
}

const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 0));

test('retries failed lookups on request and after the next successful response', async () => {
  const { state, schemas } = registry();
  expect(schemas.find(1)).toBeNull();
  await settled();
  expect(schemas.problem).toMatchObject({ message: 'nothing listens there' });

  schemas.retry();
  await settled();
  expect(state.asked).toEqual([[1], [1]]);
  expect(schemas.problem).not.toBeNull();

  state.isGone = false;
  expect(schemas.find(2)).toBeNull();
  await settled();
  await settled();
  expect(schemas.problem).toBeNull();
  expect(schemas.known.map(({ id }) => id).toSorted()).toEqual([1, 2]);
});
