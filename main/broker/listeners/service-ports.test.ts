import { expect, test } from 'vitest';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import { advertisePorts } from './service-ports.ts';

const address = { ports: { 1: 21_001 } };

test.each([ApiKey.Produce, ApiKey.Fetch, ApiKey.ShareFetch, ApiKey.ShareAcknowledge])(
  'a leader hint of API %i names the port of the service',
  (apiKey) => {
    const nodeEndpoints = [1, 2].map((nodeId) => ({ nodeId, port: 9091 + nodeId }));
    expect(advertisePorts(address, apiKey, { nodeEndpoints })).toEqual({
      nodeEndpoints: [
        { nodeId: 1, port: 21_001 },
        { nodeId: 2, port: 9093 },
      ],
    });
  },
);

test('DescribeCluster names the port of the service, and a coordinator that was not found has none', () => {
  const described = advertisePorts(address, ApiKey.DescribeCluster, { brokers: [{ brokerId: 1, port: 9092 }] });
  expect(described).toEqual({ brokers: [{ brokerId: 1, port: 21_001 }] });
  expect(advertisePorts(address, ApiKey.FindCoordinator, { nodeId: -1, port: -1 })).toEqual({ nodeId: -1, port: -1 });
});
