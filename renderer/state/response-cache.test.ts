import { expect, test } from 'vitest';
import type { EngineTransport } from '../../main/contract/contract.ts';
import { ResponseCache } from './response-cache.ts';

/** Creates a cache on top of a fake backend, which responds with the request's sequence number. */
function createCache(): ResponseCache {
  let requestCount = 0;
  const bridge = {
    request: () => Promise.resolve({ configs: [], asked: ++requestCount }),
  } as unknown as EngineTransport;
  return new ResponseCache(bridge);
}

test('returns the latest response for the same endpoint and input', async () => {
  const cache = createCache();
  expect(cache.last('topic.configs', { topic: 'orders' })).toBeNull();
  await cache.request('topic.configs', { topic: 'orders' });
  await cache.request('topic.configs', { topic: 'orders' });
  expect(cache.last('topic.configs', { topic: 'orders' })).toMatchObject({ asked: 2 });
  expect(cache.last('topic.configs', { topic: 'payments' })).toBeNull();
});

test('evicts the oldest responses', async () => {
  const cache = createCache();
  for (let number = 0; number < 100; number++) await cache.request('topic.configs', { topic: `t-${number}` });
  expect(cache.last('topic.configs', { topic: 't-0' })).toBeNull();
  expect(cache.last('topic.configs', { topic: 't-99' })).not.toBeNull();
});

test('keeps the previous response when a request fails', async () => {
  const requests = [Promise.resolve({ configs: [] }), Promise.reject(new Error('no broker answers'))];
  const cache = new ResponseCache({ request: () => requests.shift() } as unknown as EngineTransport);
  await cache.request('topic.configs', { topic: 'orders' });
  await expect(cache.request('topic.configs', { topic: 'orders' })).rejects.toThrow('no broker answers');
  expect(cache.last('topic.configs', { topic: 'orders' })).toEqual({ configs: [] });
});
