import { expect, test } from 'vitest';
import { endpointInputSchemas } from '../../../main/contract/contract.ts';
import { classifyImpactOnCluster } from '../../../main/contract/changes.ts';
import { describeRequestEffect } from './change-words.ts';

test('describeRequestEffect has a specific description for every endpoint that can lose data', () => {
  const losses = Object.keys(endpointInputSchemas).filter(
    (endpoint) => classifyImpactOnCluster(endpoint, {}) === 'loss',
  );
  expect(losses.length).toBeGreaterThan(10);
  expect(losses.filter((endpoint) => describeRequestEffect(endpoint, {}) === 'changes the cluster')).toEqual([]);
});
