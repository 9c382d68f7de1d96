import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import type { GroupView } from '../../../main/contract/views.ts';
import { renderOnPage } from '../../testing/render-on-page.ts';
import GroupLagSummary from './GroupLagSummary.svelte';

const caughtUp: GroupView = {
  groupId: 'billing',
  protocolType: 'consumer',
  state: 'Stable',
  generation: 1,
  coordinator: 1,
  members: [{ memberId: 'a', clientId: 'shop', host: '', partitionCount: 1 }],
  partitions: [{ topic: 'orders', partition: 0, committedOffset: 9, logEndOffset: 9, lag: 0, memberId: 'a' }],
  totalLag: 0,
  status: 'caught-up',
  judgment: { coverage: 'complete', cause: 'all-read' },
};
const subject = { memberId: 'a', partitions: ['orders-0'], partitionCount: 1, otherPartitionCount: 0 };

test.each<[string, string, Partial<GroupView>]>([
  ['The group is caught up.', 'No record is waiting for the group.', {}],
  [
    'The group is caught up.',
    'skipped 5 offsets',
    { judgment: { coverage: 'complete', cause: 'all-read', skippedOffsets: 5 } },
  ],
  [
    'A consumer was refused.',
    'It could not join.',
    { diagnosis: { cause: 'refused', sentence: 'It could not join.' } },
  ],
  [
    'The group has missed records.',
    'No record is waiting',
    { trouble: { kind: 'missedRecords', count: 7, isObserved: true, sinceMs: 0 } },
  ],
  [
    'One member is not committing on partition 0.',
    'its handler may be hung',
    { status: 'falling-behind', judgment: { coverage: 'complete', cause: 'no-commit', subject } },
  ],
  ...(['growing', 'restarted'] as const).map((cause): [string, string, Partial<GroupView>] => [
    'The group has not committed in orders-2 for 40 s.',
    cause === 'growing' ? 'Records have waited unusually long' : 'nothing has been committed there since',
    {
      status: 'falling-behind',
      judgment: { coverage: 'complete', cause, subject },
      trouble: { kind: cause === 'growing' ? 'lateCommit' : 'noCommit', partition: 'orders-2', sinceMs: -40_000 },
    },
  ]),
])('has the headline “%s”, and the text “%s”', (headline, text, changes) => {
  renderOnPage(
    GroupLagSummary,
    {
      group: { ...caughtUp, ...changes },
      rates: undefined,
      times: undefined,
      failure: null,
    },
    { handlers: { 'messages.read': () => Promise.reject(new Error('The test has no records')) } },
  );
  expect(screen.getByRole('heading').textContent.trim()).toBe(headline);
  expect(screen.getByRole('region', { name: 'Group status' }).textContent).toContain(text);
});
