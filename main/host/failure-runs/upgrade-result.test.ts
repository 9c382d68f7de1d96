import { expect, test } from 'vitest';
import type { StoredResult } from '../../contract/episode-views.ts';
import { exactly, upTo } from '../../core/interval.ts';
import { upgradeResult } from './upgrade-result.ts';

const subject = { kind: 'producer', name: 'pay' };
const pause = { subject, measure: 'writesUnavailableMs', bounds: upTo(4900), coverage: 'complete', cause: null };
const wait = { ...pause, measure: 'writesWaitedMs', bounds: exactly(3700) };
const upgrade = (row: object, claims: object[]) => upgradeResult({ clients: [row], claims } as unknown as StoredResult);

test('a result of 0.12.0 keeps the wait that its screens showed, and loses the wider pause', () => {
  expect(upgrade({ name: 'pay', pauseMs: pause.bounds, writesWaitedMs: wait.bounds }, [pause, wait])).toEqual({
    clients: [{ name: 'pay', pauseMs: wait.bounds }],
    claims: [wait],
  });
});

test('the pause of an earlier result becomes its wait', () => {
  expect(upgrade({ name: 'pay', pauseMs: pause.bounds }, [pause])).toEqual({
    clients: [{ name: 'pay', pauseMs: pause.bounds }],
    claims: [{ ...pause, measure: 'writesWaitedMs' }],
  });
});
