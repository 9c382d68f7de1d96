import { expect, test } from 'vitest';
import { describeLoss, findLatestLoss, labelLoss } from './producer-losses.ts';

test('a loss keeps its bounds, and is not attributed to one of several producers that share a client id', () => {
  expect(describeLoss({ least: 319, most: 319 }, false)).toBe('It lost 319');
  expect(describeLoss({ least: 318, most: 319 }, true)).toBe('This client id lost at least 318');
  expect(describeLoss({ least: 0, most: 4 }, false)).toBe('It may have lost up to 4');
  expect(describeLoss({ least: 0, most: null }, false)).toBe('It may have lost records');
});

test('a loss is not attributed to the current settings of a safe producer', () => {
  const loss = { startWallMs: 0, lost: { least: 26, most: 26 } };
  expect(labelLoss(loss, 'loses', false)).toMatch(/^It lost 26 at [^,]+$/);
  expect(labelLoss(loss, 'keeps', false)).toMatch(/^This client id lost 26 at .*, possibly with other settings$/);
});

test('the loss of a producer with acks=0 stays a lower bound', () => {
  const others = { pauseMs: { least: 0, most: 0 }, failed: 0, retried: 0, rejected: null, duplicated: null };
  const lostByTopic = [{ topic: 'orders', lost: { least: 26, most: 26 } }];
  const client = { name: 'shop', role: 'producer', lost: { least: 26, most: null }, lostByTopic, ...others } as const;
  const loss = findLatestLoss({ clientId: 'shop', topic: 'orders' }, [{ startWallMs: 1, clients: [client] }]);
  expect(loss?.lost).toEqual({ least: 26, most: null });
});
