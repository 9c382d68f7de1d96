import { expect, test } from 'vitest';
import { describeRunningJobs, type WorkspaceView } from '../main/contract/workspace-views.ts';
import { describeRemainingThrottles } from './remaining-throttles.ts';

test('names each connected cluster on which a throttle would remain, with its topics', () => {
  const workspaces = [
    { name: 'staging', figures: { throttledTopics: ['orders', 'payments'] } },
    { name: 'idle', figures: {} },
    { name: 'stopped', figures: null },
  ] as unknown as WorkspaceView[];
  expect(describeRemainingThrottles({ list: () => ({ workspaces }) })).toEqual([
    expect.stringMatching(/^staging: the moves of orders and payments are throttled.*the throttle remains/),
  ]);
});

test('a move that the warning about its throttle describes is not described again as a job', () => {
  const openJobs = [
    { text: 'Moving replicas of orders.', isRunning: true, textWithoutMoves: '' },
    { text: 'Applying the fix, with its move.', isRunning: true, textWithoutMoves: 'Applying the fix.' },
    { text: 'Importing.', isRunning: true },
  ];
  const throttled = { openJobs, figures: { throttledTopics: ['orders'] } } as unknown as WorkspaceView;
  expect(describeRunningJobs(throttled)).toEqual(['Applying the fix.', 'Importing.']);
  expect(describeRunningJobs({ openJobs, figures: null })).toEqual(openJobs.map(({ text }) => text));
});
