import { expect, test } from 'vitest';
import type { WorkspaceView } from '../main/contract/workspace-views.ts';
import { describeRemainingThrottles } from './remaining-throttles.ts';

test('names each connected cluster on which a throttle would remain, with its topics', () => {
  const workspaces = [
    { name: 'staging', figures: { throttledTopics: ['orders', 'payments'] } },
    { name: 'idle', figures: {} },
    { name: 'stopped', figures: null },
  ] as unknown as WorkspaceView[];
  expect(describeRemainingThrottles({ list: () => ({ workspaces }) })).toEqual([
    expect.stringMatching(/^staging: the move of orders and payments is throttled.*the throttle remains/),
  ]);
});
