import { expect, test } from 'vitest';
import type { ClusterView, GroupView } from '../../../main/contract/views.ts';
import { explainFailedWait } from './group-statuses.ts';

test('a failed wait gives the cause of a stall, even if the group has no diagnosis', () => {
  const subject = { memberId: null, partitions: ['jobs-0'], partitionCount: 1, otherPartitionCount: 0 };
  const explain = (assessment: Pick<GroupView, 'status' | 'judgment'>) => {
    const groups = [{ groupId: 'runner', members: [], partitions: [], ...assessment }];
    return explainFailedWait({ groups, faults: [] } as unknown as ClusterView, 'runner');
  };
  expect(explain({ status: 'stalled', judgment: { coverage: 'complete', cause: 'left-group', subject } })).toContain(
    'is stalled on jobs-0. It left the group',
  );
  expect(
    explain({ status: 'stalled', judgment: { coverage: 'complete', cause: 'commits-refused', subject } }),
  ).toContain('The commits for jobs-0 are refused.');
  expect(explain({ status: 'stopped', judgment: { coverage: 'complete', cause: 'no-members' } })).toBeUndefined();
});

test('a failed wait names the injected faults that have failed requests of consumers', () => {
  const fail = (api: string, failedRequests: number) => ({
    fault: { kind: 'error', brokerId: 2, api, code: 'REQUEST_TIMED_OUT' },
    failedRequests,
  });
  const faults = [fail('OffsetCommit', 8), fail('JoinGroup', 0), fail('Produce', 3)];
  expect(explainFailedWait({ groups: [], faults } as unknown as ClusterView, 'runner')).toBe(
    'An injected fault is active: broker 2 fails OffsetCommit requests with REQUEST_TIMED_OUT (8 so far).',
  );
});
