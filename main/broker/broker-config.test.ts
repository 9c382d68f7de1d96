// Tests which settings a broker rejects at startup, and how it derives the Raft configuration.

import { describe, expect, it } from 'vitest';
import { errorMessage } from '../core/error-message.ts';
import { parseBrokerSettings, readRaftConfig } from './broker-config.ts';

const configErrorOf = (properties: Readonly<Record<string, string>>): string => {
  try {
    parseBrokerSettings({ 'node.id': '1', ...properties });
    return 'none';
  } catch (error) {
    return errorMessage(error);
  }
};

describe('parseBrokerSettings', () => {
  it('rejects disabling the classic group protocol', () => {
    const name = 'group.coordinator.rebalance.protocols';
    expect(configErrorOf({ [name]: 'consumer' })).toBe("Disabling the 'classic' protocol is not supported.");
    expect(configErrorOf({ [name]: 'classic' })).toBe('none');
  });

  it('rejects a consumer assignor class other than Kafka’s built-in ones', () => {
    const name = 'group.consumer.assignors';
    expect(configErrorOf({ [name]: 'org.example.RackAwareAssignor' })).toMatch(
      /^group\.consumer\.assignors: Class org\.example\.RackAwareAssignor cannot be found\./,
    );
    expect(configErrorOf({ [name]: 'range,org.apache.kafka.coordinator.group.assignor.UniformAssignor' })).toBe('none');
  });

  it('rejects a custom share group assignor class', () => {
    const name = 'group.share.assignors';
    expect(configErrorOf({ [name]: 'org.example.RackAwareAssignor' })).toMatch(
      /^group\.share\.assignors: Class org\.example\.RackAwareAssignor cannot be found\./,
    );
    expect(configErrorOf({ [name]: 'simple' })).toBe('none');
    expect(configErrorOf({ [name]: 'org.apache.kafka.coordinator.group.assignor.SimpleAssignor' })).toBe('none');
  });

  it.each(['create.topic.policy.class.name', 'alter.config.policy.class.name', 'client.quota.callback.class'])(
    'rejects a plugin class in %s, because Java classes cannot be loaded',
    (name) => {
      expect(configErrorOf({ [name]: 'org.example.Policy' })).toMatch(
        `Invalid value org.example.Policy for configuration ${name}: Class org.example.Policy could not be found.`,
      );
      expect(configErrorOf({ [name]: '' })).toBe('none');
    },
  );

  it('rejects inconsistent combinations of settings', () => {
    expect(configErrorOf({ 'replica.fetch.wait.max.ms': '40000' })).toBe(
      'requirement failed: replica.socket.timeout.ms should always be at least replica.fetch.wait.max.ms to prevent unnecessary socket timeouts',
    );
    expect(configErrorOf({ 'log.cleaner.dedupe.buffer.size': '2097152', 'log.cleaner.threads': '2' })).toBe(
      'requirement failed: log.cleaner.dedupe.buffer.size must be at least 1MB per cleaner thread.',
    );
    expect(configErrorOf({ 'queued.max.request.bytes': '1000' })).toContain(
      'must be larger or equal to socket.request.max',
    );
  });
});

describe('readRaftConfig', () => {
  it('limits metadata batches to internal.metadata.max.batch.size.in.bytes, which defaults to 8 MiB', () => {
    const limitOf = (properties: Readonly<Record<string, string>>): number =>
      readRaftConfig(parseBrokerSettings({ 'node.id': '1', ...properties })).batchBytesMax;
    expect(limitOf({})).toBe(8 * 1024 * 1024);
    expect(limitOf({ 'internal.metadata.max.batch.size.in.bytes': '65536' })).toBe(65_536);
  });
});
