// Loads `__consumer_offsets` partitions written by Apache Kafka, with classic, consumer and share groups and
// transactional offsets.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readTarGz } from '../../../../tests/in-process/conformance/log/tar.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { coordinatorPartition } from '../../../core/partitions/partitioning.ts';
import { zeroUuid } from '../../../wire/protocol/uuid.ts';
import { GroupHarness } from '../coordinators.test-kit.ts';
import type { GroupOffsetFetchResult } from './group-coordinator.ts';

async function load(groupId: string): Promise<GroupHarness> {
  const archive = 'tests/in-process/conformance/vectors/datadir/clean-node-1.tar.gz';
  const directory = `__consumer_offsets-${coordinatorPartition(groupId, 50)}/`;
  const harness = new GroupHarness();
  for (const { name, bytes } of readTarGz(readFileSync(archive))) {
    if (name.includes(directory) && name.endsWith('.log')) harness.log.restore(bytes);
  }
  expect(harness.log.batches.length).toBeGreaterThan(0);
  harness.elect();
  await harness.world.runFor(1);
  expect(harness.loadErrors).toEqual([]);
  return harness;
}

function fetchAll(harness: GroupHarness, groupId: string): Promise<GroupOffsetFetchResult> {
  const query = { groupId, memberId: null, memberEpoch: -1, topics: null };
  return harness.settle(harness.coordinator.fetchOffsets(query, true));
}

function offsetsOf({ topics }: GroupOffsetFetchResult): string[] {
  return topics
    .flatMap(({ name, partitions }) =>
      partitions.map(
        ({ partitionIndex, committedOffset, metadata }) => `${name}-${partitionIndex} ${committedOffset} ${metadata}`,
      ),
    )
    .sort();
}

const noFilters = { statesFilter: [], typesFilter: [] };

describe('loading a log written by Kafka', () => {
  it('restores a classic group with its latest offsets', async () => {
    const harness = await load('billing');
    expect(harness.coordinator.listGroups(noFilters).groups).toEqual([
      { groupId: 'billing', protocolType: 'consumer', groupState: 'Empty', groupType: 'classic' },
    ]);
    expect(offsetsOf(await fetchAll(harness, 'billing'))).toEqual([
      'plain-0 290 ',
      'plain-1 411 ',
      'plain-2 135 ',
      'stamped-0 60 noted by hand',
      'stamped-1 0 noted by hand',
    ]);
  });

  it('restores offsets of committed transactions but not of aborted ones', async () => {
    const harness = await load('till-group');
    expect(offsetsOf(await fetchAll(harness, 'till-group'))).toEqual(['plain-0 11 from a transaction']);
  });

  it('restores an empty consumer group, which becomes a classic group when a classic member joins', async () => {
    const harness = await load('analytics');
    expect(harness.coordinator.listGroups(noFilters).groups).toEqual([
      { groupId: 'analytics', protocolType: 'consumer', groupState: 'Empty', groupType: 'consumer' },
    ]);
    const described = await harness.settle(harness.coordinator.describeGroup('analytics', 6));
    expect(described).toMatchObject({
      errorCode: ErrorCode.GROUP_ID_NOT_FOUND,
      errorMessage: 'Group analytics is not a classic group.',
    });
    expect(offsetsOf(await fetchAll(harness, 'analytics'))).toEqual(['codecs-0 150 ', 'txn-0 62 ', 'txn-1 66 ']);
    const before = harness.log.records().length;
    const joined = await harness.settle(harness.join({ groupId: 'analytics', groupInstanceId: 'till-1' }));
    expect(joined.errorCode).toBe(ErrorCode.NONE);
    await harness.world.runFor(1);
    const written = harness.log.records().slice(before);
    expect(written.map(({ name, value }) => `${name}${value === null ? ' gone' : ''}`)).toEqual([
      'ConsumerGroupTargetAssignmentMetadata gone',
      'ConsumerGroupMetadata gone',
      'GroupMetadata',
    ]);
    await harness.failOver();
    expect(harness.coordinator.listGroups(noFilters).groups).toMatchObject([
      { groupId: 'analytics', groupType: 'classic' },
    ]);
    expect(offsetsOf(await fetchAll(harness, 'analytics'))).toHaveLength(3);
  });

  it('restores a share group, which rejects classic members', async () => {
    const harness = await load('workers');
    expect(harness.coordinator.listGroups(noFilters).groups).toEqual([
      { groupId: 'workers', protocolType: 'share', groupState: 'Empty', groupType: 'share' },
    ]);
    const refused = await harness.settle(harness.join({ groupId: 'workers' }));
    expect(refused.errorCode).toBe(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    expect(await harness.settle(harness.commit(1, { groupId: 'workers' }))).toBe(ErrorCode.GROUP_ID_NOT_FOUND);
    const deleted = await harness.settle(harness.coordinator.deleteGroups(['workers']));
    expect(deleted.results?.[0]?.errorCode).toBe(ErrorCode.NONE);
    await harness.failOver();
    expect(harness.coordinator.listGroups(noFilters).groups).toEqual([]);
  });

  it('restores the topic id of each offset, and returns no offset to a fetch with another topic id', async () => {
    const harness = await load('billing');
    const send = async (topicId: string): Promise<number | undefined> => {
      const topics = [{ name: 'plain', topicId, partitionIndexes: [0] }];
      const query = { groupId: 'billing', memberId: null, memberEpoch: -1, topics };
      const { topics: fetchedTopics } = await harness.settle(harness.coordinator.fetchOffsets(query, false));
      return fetchedTopics[0]?.partitions[0]?.committedOffset;
    };
    expect(await send('9s2TR477Rue951-uql9d_g')).toBe(290);
    expect(await send(zeroUuid)).toBe(290);
    expect(await send('w4rW4epcRP-l5PpXeeaNhA')).toBe(-1);
  });
});

describe('members of a consumer group written by Kafka', () => {
  it('are removed after the session timeout, leaving the group Empty', async () => {
    const harness = await load('analytics');
    const log = harness.log;
    const stored = log.records();
    const memberRecords = stored.filter(({ name }) => name.startsWith('ConsumerGroup')).slice(0, 5);
    expect(memberRecords.map(({ name }) => name)).toContain('ConsumerGroupCurrentMemberAssignment');
    // Restore only the first batch of the log. At that point, the group still has a member.
    const fresh = new GroupHarness({ 'group.consumer.session.timeout.ms': '45000' });
    fresh.log.restore(Buffer.concat(log.batches.slice(0, 1)));
    fresh.elect();
    await fresh.world.runFor(1);
    expect(fresh.coordinator.listGroups(noFilters).groups).toMatchObject([
      { groupState: 'Stable', groupType: 'consumer' },
    ]);
    // A classic member may join the restored consumer group, through online migration.
    expect((await fresh.settle(fresh.join({ groupId: 'analytics' }))).errorCode).toBe(ErrorCode.MEMBER_ID_REQUIRED);
    await fresh.world.runFor(46_000);
    expect(fresh.coordinator.listGroups(noFilters).groups).toMatchObject([
      { groupState: 'Empty', groupType: 'consumer' },
    ]);
    expect(fresh.log.records().at(-1)).toMatchObject({ name: 'ConsumerGroupMetadata', value: { epoch: 3 } });
  });
});
