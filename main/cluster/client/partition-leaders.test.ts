import { expect, test } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { ClusterClient } from './cluster-client.ts';
import { fetchPartitionNumbers } from './partition-leaders.ts';

test.each([
  ['TOPIC_AUTHORIZATION_FAILED', 'this login has no permission to describe topic orders'],
  ['UNKNOWN_TOPIC_OR_PARTITION', 'there is no topic orders'],
] as const)('a topic whose metadata fails with %s is reported as "%s"', async (code, message) => {
  const client = {
    refresh: () => Promise.resolve(false),
    topic: () => null,
    sendToAny: () => Promise.resolve({ topics: [{ name: 'orders', errorCode: ErrorCode[code] }] }),
  } as unknown as ClusterClient;
  await expect(fetchPartitionNumbers(client, 'orders')).rejects.toMatchObject({ code, message });
});
