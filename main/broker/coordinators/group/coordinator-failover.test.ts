import { describe, expect, it } from 'vitest';
import { toLeaderEpoch } from '../../../core/ids.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { GroupHarness } from '../coordinators.test-kit.ts';

describe('coordinator failover', () => {
  it('preserves members, assignments and offsets', async () => {
    const harness = await GroupHarness.create();
    const { a, b, generationId } = await harness.stableGroup();
    await harness.settle(harness.commit(7, { memberId: a, generationIdOrMemberEpoch: generationId }));
    await harness.failOver();
    expect(await harness.state()).toBe('Stable');
    expect(await harness.settle(harness.heartbeat(a, generationId))).toBe(ErrorCode.NONE);
    const synced = await harness.settle(harness.sync({ memberId: b, generationId }));
    expect(synced.assignment).toEqual(Buffer.from('for b'));
    expect(await harness.committedOffset()).toBe(7);
    expect(harness.eventKinds()).toContain('coordinator.loaded');
  });

  it('removes members that do not contact the new coordinator within their session timeout', async () => {
    const harness = await GroupHarness.create();
    await harness.stableGroup();
    await harness.failOver();
    await harness.world.runFor(30_000);
    expect(await harness.state()).toBe('Empty');
  });

  it('fails pending requests with NOT_COORDINATOR, and rejects offset fetches during the reload', async () => {
    const harness = await GroupHarness.create({ 'group.initial.rebalance.delay.ms': '3000' });
    const { joined } = await harness.joinAsNew();
    harness.log.commitsAtOnce = false;
    const commit = harness.commit(1, { groupId: 'other' });
    await harness.world.runFor(1);
    harness.resign();
    expect((await harness.settle(joined)).errorCode).toBe(ErrorCode.NOT_COORDINATOR);
    expect(await harness.settle(commit)).toBe(ErrorCode.NOT_COORDINATOR);
    expect(await harness.settle(harness.commit(2))).toBe(ErrorCode.NOT_COORDINATOR);
    harness.elect();
    expect((await harness.fetch()).errorCode).toBe(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    expect(await harness.heartbeat('anyone', 1)).toBe(ErrorCode.NONE);
  });

  it('delays OffsetFetch while the new leader’s high watermark is behind an acknowledged commit', async () => {
    const harness = await GroupHarness.create();
    await harness.settle(harness.commit(5));
    await harness.settle(harness.commit(7));
    // Lower the high watermark, so that the new leader has both offset commits in its log but does not know that the
    // second one is replicated.
    harness.log.highWatermark = 1;
    harness.log.commitsAtOnce = false;
    await harness.failOver();
    let shown: number | undefined;
    void harness.fetch().then(({ topics }) => {
      shown = topics[0]?.partitions[0]?.committedOffset;
    });
    await harness.world.runFor(100);
    expect(shown).toBeUndefined();
    harness.log.commit();
    await harness.world.runFor(1);
    expect(shown).toBe(7);
  });

  it('returns NOT_COORDINATOR if a read times out waiting for the high watermark', async () => {
    const harness = await GroupHarness.create();
    await harness.settle(harness.commit(5));
    harness.log.highWatermark = 0;
    harness.log.commitsAtOnce = false;
    await harness.failOver();
    expect((await harness.settle(harness.fetch())).errorCode).toBe(ErrorCode.NOT_COORDINATOR);
  });

  it('drops an unacknowledged commit that the new leader does not have', async () => {
    const harness = await GroupHarness.create();
    await harness.settle(harness.commit(5));
    harness.log.commitsAtOnce = false;
    const lost = harness.commit(9);
    await harness.world.runFor(1);
    harness.resign(1);
    harness.log.commitsAtOnce = true;
    harness.elect();
    await harness.world.runFor(1);
    expect(await harness.settle(lost)).toBe(ErrorCode.NOT_COORDINATOR);
    expect(await harness.committedOffset()).toBe(5);
    expect(await harness.settle(harness.commit(6))).toBe(ErrorCode.NONE);
  });

  it('a coordinator that may have lost leadership replicates a no-op record before serving OffsetFetch', async () => {
    const harness = await GroupHarness.create();
    await harness.settle(harness.commit(5));
    harness.isLeadershipCertain = false;
    expect(await harness.committedOffset()).toBe(5);
    expect(harness.log.records().at(-1)).toMatchObject({ key: { topic: '' }, value: null });
    // Simulate followers that no longer replicate from this broker.
    harness.log.commitsAtOnce = false;
    expect((await harness.settle(harness.fetch())).errorCode).toBe(ErrorCode.NOT_COORDINATOR);
    expect((await harness.settle(harness.fetch(true))).errorCode).toBe(ErrorCode.NOT_COORDINATOR);
    harness.isLeadershipCertain = true;
    expect(await harness.committedOffset()).toBe(5);
    harness.log.commitsAtOnce = true;
    harness.log.commit();
    await harness.failOver();
    expect(await harness.committedOffset()).toBe(5);
  });

  it('keeps all state if the same broker stays leader in a later epoch', async () => {
    const harness = await GroupHarness.create();
    const { a, generationId } = await harness.stableGroup();
    harness.elect();
    expect(await harness.settle(harness.heartbeat(a, generationId))).toBe(ErrorCode.NONE);
    expect(await harness.settle(harness.commit(1, { memberId: a, generationIdOrMemberEpoch: generationId }))).toBe(0);
  });

  it('reloads the offsets partition after another writer has appended to it', async () => {
    const harness = await GroupHarness.create();
    expect(await harness.settle(harness.commit(7))).toBe(ErrorCode.NONE);
    const [written = Buffer.alloc(0)] = harness.log.batches;
    expect(await harness.settle(harness.commit(8))).toBe(ErrorCode.NONE);
    harness.log.append(written);
    expect(await harness.settle(harness.commit(9))).toBe(ErrorCode.NOT_COORDINATOR);
    await harness.world.runFor(1);
    expect(await harness.committedOffset()).toBe(9);
    expect(await harness.settle(harness.commit(10))).toBe(ErrorCode.NONE);
  });

  it('recovers when the offsets topic is deleted and recreated in one metadata update', async () => {
    const harness = new GroupHarness();
    harness.log.leaderEpoch = toLeaderEpoch(0);
    harness.createTopics({ __consumer_offsets: 1 });
    await harness.world.runFor(1);
    expect(await harness.settle(harness.commit(7))).toBe(ErrorCode.NONE);
    harness.deleteAndCreateTopic('__consumer_offsets');
    await harness.world.runFor(1);
    expect(await harness.settle(harness.commit(8))).toBe(ErrorCode.NONE);
  });

  it('loads a large partition in chunks', async () => {
    const harness = await GroupHarness.create({ 'offsets.load.buffer.size': '200' });
    for (let offset = 0; offset < 50; offset++) await harness.settle(harness.commit(offset));
    await harness.failOver();
    await harness.world.runFor(100);
    expect(await harness.committedOffset()).toBe(49);
  });

  it('loads the partition again if its oldest records are deleted during the load', async () => {
    const harness = await GroupHarness.create({ 'offsets.load.buffer.size': '200' });
    await harness.settle(harness.commit(1, { groupId: 'deleted' }));
    for (let offset = 0; offset < 50; offset++) await harness.settle(harness.commit(offset));
    const { log } = harness;
    const read = log.read.bind(log);
    log.read = (fromOffset, bytesMax) => {
      const batches = read(fromOffset, bytesMax);
      if (fromOffset === 0) log.logStartOffset = 40;
      return batches;
    };
    await harness.failOver();
    await harness.world.runFor(100);
    expect(await harness.committedOffset()).toBe(49);
    expect(await harness.state('deleted')).toBe('Dead');
    expect(harness.loadErrors).toEqual([]);
  });

  it('fails the load and reports the error if a batch is corrupted', async () => {
    const harness = new GroupHarness();
    harness.elect();
    await harness.world.runFor(1);
    await harness.settle(harness.commit(1));
    harness.log.batches[0]?.fill(0xff, 61);
    await harness.failOver();
    expect(harness.loadErrors).toHaveLength(1);
    expect(await harness.settle(harness.commit(2))).toBe(ErrorCode.NOT_COORDINATOR);
  });
});

describe('when an append fails', () => {
  it('a newly created group is rolled back', async () => {
    const harness = await GroupHarness.create({ 'group.initial.rebalance.delay.ms': '3000' });
    harness.log.appendError = ErrorCode.NOT_ENOUGH_REPLICAS;
    const refused = await harness.settle(harness.join({ groupInstanceId: 'till-1' }));
    expect(refused.errorCode).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    expect(await harness.state()).toBe('Dead');
  });

  it('SyncGroup fails and the group rebalances again', async () => {
    const harness = await GroupHarness.create();
    const { memberId, joined } = await harness.joinAsNew();
    await harness.settle(joined);
    harness.log.appendError = ErrorCode.NOT_ENOUGH_REPLICAS;
    const synced = await harness.settle(harness.sync({ memberId }));
    expect(synced.errorCode).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    expect(await harness.state()).toBe('PreparingRebalance');
  });

  it('a rejoining static member keeps its old member id', async () => {
    const harness = await GroupHarness.create();
    const { memberId = '' } = await harness.settle(harness.join({ groupInstanceId: 'till-1' }));
    await harness.settle(harness.sync({ memberId, groupInstanceId: 'till-1' }));
    harness.log.appendError = ErrorCode.NOT_ENOUGH_REPLICAS;
    const rejoined = await harness.settle(harness.join({ groupInstanceId: 'till-1' }));
    expect(rejoined.errorCode).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    expect(await harness.settle(harness.heartbeat(memberId, 1, 'till-1'))).toBe(ErrorCode.NONE);
  });
});

describe('group administration', () => {
  it('lists groups by state and type, describes them, and deletes only empty ones', async () => {
    const harness = await GroupHarness.create();
    const { a, b } = await harness.stableGroup();
    await harness.settle(harness.commit(1, { groupId: 'simple' }));
    const list = (statesFilter: string[], typesFilter: string[] = []) =>
      (harness.coordinator.listGroups({ statesFilter, typesFilter }).groups ?? []).map(({ groupId }) => groupId);
    expect(list([])).toEqual(['group', 'simple']);
    expect(list(['stable'])).toEqual(['group']);
    expect(list(['Empty', 'Dead'], ['Classic'])).toEqual(['simple']);
    expect(list([], ['consumer'])).toEqual([]);
    const described = await harness.settle(harness.coordinator.describeGroup('group', 5));
    expect(described).toMatchObject({ groupState: 'Stable', protocolType: 'consumer', protocolData: 'range' });
    expect(described.members?.map(({ memberId }) => memberId)).toEqual([a, b]);
    const missing = await harness.settle(harness.coordinator.describeGroup('none', 6));
    expect(missing).toMatchObject({ errorCode: ErrorCode.GROUP_ID_NOT_FOUND, errorMessage: 'Group none not found.' });
    const deleted = await harness.settle(harness.coordinator.deleteGroups(['group', 'simple', 'none']));
    expect(deleted.results).toEqual([
      { groupId: 'group', errorCode: ErrorCode.NON_EMPTY_GROUP },
      { groupId: 'simple', errorCode: ErrorCode.NONE },
      { groupId: 'none', errorCode: ErrorCode.GROUP_ID_NOT_FOUND },
    ]);
    await harness.failOver();
    expect(list([])).toEqual(['group']);
  });

  it('reports each changed group once, and reports unloaded groups as removed', async () => {
    const harness = await GroupHarness.create();
    await harness.settle(harness.commit(7));
    const { changed } = harness.coordinator.takeReports();
    expect(changed).toMatchObject([{ groupId: 'group', state: 'Empty', offsets: [{ committedOffset: 7 }] }]);
    expect(harness.coordinator.takeReports()).toEqual({ changed: [], removed: [] });
    harness.resign();
    expect(harness.coordinator.takeReports()).toEqual({ changed: [], removed: ['group'] });
  });
});
