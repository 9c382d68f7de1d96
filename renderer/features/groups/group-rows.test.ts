import { expect, it } from 'vitest';
import { formatLogEnd, formatTimeToDrain, groupStatusStyle, groupTypeBadge, lagText } from './group-rows.ts';

it('groupTypeBadge labels share and connect groups, but not plain consumer groups', () => {
  expect(groupTypeBadge('consumer')).toBeNull();
  expect(groupTypeBadge('share')).toMatchObject({ word: 'share' });
  expect(groupTypeBadge('connect')?.meaning).toContain('connect');
});

it.each([
  ['running', 'Stable'],
  ['killed', 'Unknown'],
  ['starting', 'Unknown'],
] as const)('a group that was last reported as stable, with a %s coordinator, is %s', (process, word) => {
  expect(groupStatusStyle({ state: 'Stable', coordinator: 2 }, [{ id: 2, process }]).word).toBe(word);
});

it('lagText shows a lower bound when the lag of some partitions is unknown', () => {
  const partition = (lag: number | null) => {
    return { topic: 'orders', partition: 0, committedOffset: 5, logEndOffset: null, lag, memberId: null };
  };
  expect(lagText({ totalLag: 1200, partitions: [partition(1200)] })).toBe('1,200');
  expect(lagText({ totalLag: null, partitions: [partition(1200), partition(null)] })).toBe('≥ 1,200');
  expect(lagText({ totalLag: null, partitions: [partition(0), partition(null)] })).toBe('—');
  expect(lagText({ totalLag: null, partitions: [partition(null)] })).toBe('—');
});

it('formatTimeToDrain estimates a time only if the group is catching up', () => {
  const sample = { lag: 900, consumedPerSecond: 200, producedPerSecond: 100, timeToDrainMs: 9_000, partitionLags: {} };
  expect(formatTimeToDrain(sample, 1)).toBe('≈ 9.0 s');
  expect(formatTimeToDrain({ ...sample, producedPerSecond: 200, timeToDrainMs: null }, 1)).toBe('not draining');
  expect(formatTimeToDrain({ ...sample, timeToDrainMs: 0 }, 1)).toBe('< 1 s');
  // A group can have lag but no consumers, for example after an offset reset.
  expect(formatTimeToDrain({ ...sample, consumedPerSecond: 0, timeToDrainMs: null }, 0)).toBe('no consumers');
  expect(formatTimeToDrain({ ...sample, lag: 0, consumedPerSecond: 0, timeToDrainMs: 0 }, 0)).toBe('—');
  expect(formatTimeToDrain({ ...sample, lag: null }, 1)).toBe('—');
});

it('formatLogEnd shows a log end below the committed offset only if the leader has confirmed it', () => {
  const partition = { topic: 'orders', partition: 0, committedOffset: 12, logEndOffset: 10, memberId: null };
  expect(formatLogEnd({ ...partition, lag: 0 })).toBe('≥ 12');
  expect(formatLogEnd({ ...partition, lag: null })).toBe('—');
  expect(formatLogEnd({ ...partition, lag: null, isBeyondEnd: true })).toBe('10');
  expect(formatLogEnd({ ...partition, logEndOffset: 12, lag: 0 })).toBe('12');
});
