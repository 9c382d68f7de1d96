import { expect, test } from 'vitest';
import { between, exactly } from '../../core/interval.ts';
import { countHarm, type Copies } from './count-harm.ts';

function copiesOf(state: Copies['state'], ids: readonly number[], isInLog: boolean): Copies {
  return { clientId: 'shop', suspects: [], state, records: ids.length, ids, isIdempotent: false, isInLog, isNew: true };
}

test('a late acknowledgement proves a loss only if its client has ignored no other', () => {
  const removed = [copiesOf('acknowledged', [1, 2], false), copiesOf('late', [3, 4, 5], false)];
  expect(countHarm(removed).clients.get('shop')).toMatchObject({ lost: exactly(5), hasIgnoredAcknowledgements: false });
  const retried = countHarm([...removed, copiesOf('acknowledged', [5], true)]);
  expect(retried.clients.get('shop')).toMatchObject({ lost: between(2, 4), hasIgnoredAcknowledgements: true });
});
