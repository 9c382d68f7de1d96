import { expect, test } from 'vitest';
import { endpointInputSchemas } from '../../../main/contract/contract.ts';
import { classifyRequestImpact } from '../../../main/contract/changes.ts';
import { describeChange } from './change-words.ts';

test('describeChange has a specific description for every endpoint that can lose data', () => {
  const losses = Object.keys(endpointInputSchemas).filter((endpoint) => classifyRequestImpact(endpoint, {}) === 'loss');
  expect(losses.length).toBeGreaterThan(10);
  expect(losses.filter((endpoint) => describeChange(endpoint, {}) === 'changes the cluster')).toEqual([]);
});
