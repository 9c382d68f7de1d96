import { expect, test } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { UnauthorizedTopicDetector } from './hidden-topics.ts';

test('a topic that leaves the topic list is reported as unauthorized only if a Metadata request for it is denied', async () => {
  const refused = new Set(['payments']);
  const requested: string[] = [];
  const client = {
    sendToAny: (_api: unknown, { topics }: { topics: readonly { name: string }[] }) => {
      requested.push(...topics.map(({ name }) => name));
      const { TOPIC_AUTHORIZATION_FAILED, UNKNOWN_TOPIC_OR_PARTITION } = ErrorCode;
      return Promise.resolve({
        topics: topics.map(({ name }) => {
          return { name, errorCode: refused.has(name) ? TOPIC_AUTHORIZATION_FAILED : UNKNOWN_TOPIC_OR_PARTITION };
        }),
      });
    },
  } as unknown as ClusterClient;
  const hidden = new UnauthorizedTopicDetector(client);
  const pollHidden = async (...listed: readonly string[]) => [...(await hidden.poll(new Set(listed)))];
  expect(await pollHidden('orders', 'payments', 'ledger')).toEqual([]);
  expect(await pollHidden('orders')).toEqual(['payments']);
  expect(await pollHidden('orders')).toEqual(['payments']);
  expect(requested).toEqual(['payments', 'ledger']);
  expect(await pollHidden('orders', 'payments')).toEqual([]);
});
