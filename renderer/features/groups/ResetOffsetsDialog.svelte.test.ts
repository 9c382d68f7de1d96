import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import type { GroupView } from '../../../main/contract/views.ts';
import { findStalledGroup, parseSkip, queryForSkip, queryForStall } from '../../state/skip-record.ts';
import { renderOnPage } from '../../testing/render-on-page.ts';
import ResetOffsetsDialog from './ResetOffsetsDialog.svelte';

const record = { topic: 'orders', partition: 1, offset: 13 };
const subject = { memberId: 'a', partitions: ['orders-1'], partitionCount: 1, otherPartitionCount: 0 };
const judgment = { coverage: 'complete', cause: 'no-commit', subject } as const;
const stalled: GroupView = {
  groupId: 'billing',
  protocolType: 'consumer',
  state: 'Stable',
  generation: 1,
  coordinator: 1,
  totalLag: 10,
  members: [{ memberId: 'a', clientId: 'a', host: '', partitionCount: 1 }],
  partitions: [{ topic: 'orders', partition: 1, committedOffset: 10, logEndOffset: 20, lag: 10, memberId: 'a' }],
  status: 'stalled',
  judgment,
};

test.each<[string, Partial<GroupView>, boolean]>([
  ['is stalled', {}, true],
  ['has been stopped since', { status: 'stopped', members: [] }, true],
  [
    'has crashed, and its member’s session has yet to expire',
    {
      judgment: { ...judgment, cause: 'disconnected' },
      members: [{ memberId: 'a', clientId: 'a', host: '', partitionCount: 1, exitedMs: 5 }],
    },
    true,
  ],
  [
    'keeps rebalancing, as in a crash loop',
    { trouble: { kind: 'keepsRebalancing', sinceMs: 0 }, diagnosis: { cause: 'rebalances', sentence: '' } },
    true,
  ],
  ['hangs, and is not stalled yet', { status: 'falling-behind', trouble: { kind: 'noCommit', sinceMs: 0 } }, true],
  ['is late with its commit', { status: null, trouble: { kind: 'lateCommit', sinceMs: 0 } }, true],
  [
    'is slow',
    {
      status: 'falling-behind',
      trouble: { kind: 'noCommit', sinceMs: 0, rates: { readPerSecond: 4, writtenPerSecond: 20 } },
    },
    false,
  ],
  ['has recovered', { status: 'catching-up' }, false],
  ['is held back by a transaction', { judgment: { ...judgment, isHeldBack: true } }, false],
  ['has its commits refused', { judgment: { ...judgment, cause: 'commits-refused' } }, false],
  ['is denied', { diagnosis: { cause: 'denied', sentence: '' } }, false],
])('a record offers the skip only if it may help (the group %s)', (_, change, isOffered) => {
  expect(findStalledGroup([{ ...stalled, ...change }], queryForStall(stalled, record), record) !== null).toBe(
    isOffered,
  );
});

test('neither a committed record nor a partition that is read offers the skip', () => {
  expect(findStalledGroup([stalled], queryForStall(stalled, record), { ...record, offset: 9 })).toBeNull();
  const other = { ...record, partition: 0 };
  expect(findStalledGroup([stalled], queryForStall(stalled, other), other)).toBeNull();
});

test('a record that was opened earlier offers the skip once the consumer is down', () => {
  const query = queryForStall({ ...stalled, status: 'catching-up' }, record);
  expect(findStalledGroup([{ ...stalled, status: 'stopped', members: [] }], query, record)).not.toBeNull();
});

test.each([
  [10, /skips the record at offset 13, and up to 3 earlier records/, false],
  [13, /skips the record at offset 13, and no earlier one/, false],
  [17, /has already committed past the record at offset 13/, true],
])('the skip previews one partition of a group that is at offset %i', async (before, sentence, isDisabled) => {
  const counts = { skipped: Math.max(0, 14 - before), readAgain: Math.max(0, before - 14) };
  const row = { topic: 'orders', partition: 1, before, after: 14, logStartOffset: 0, logEndOffset: 20, ...counts };
  const { engine } = renderOnPage(
    ResetOffsetsDialog,
    { open: true, group: stalled, skip: parseSkip(queryForSkip(record)['skip'] ?? '') },
    { handlers: { 'groups.previewReset': () => ({ rows: [row], blocked: null, ...counts }) } },
  );
  await screen.findByText(sentence);
  expect(engine.inputsOf('groups.previewReset')).toMatchObject([
    { topic: 'orders', partitions: [1], target: { to: 'offset', offset: 14 } },
  ]);
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Skip the record' }).disabled).toBe(isDisabled);
  expect(screen.queryByLabelText('Position')).toBeNull();
});
