import { expect, it } from 'vitest';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { GroupHarness } from '../coordinators.test-kit.ts';
import { reconnectGraceMs, recoveryMs } from './quick-rejoin.ts';

const on = { isOn: true, isSuspended: false };

/** Reports a member's request, as the request handlers do. */
function track({ coordinator }: GroupHarness, memberId: string, connectionId: string, isJoin = false): void {
  coordinator.quickRejoinOf('group')?.onRequest({ groupId: 'group', memberId, connectionId, isJoin });
}

function removalReasons({ events }: GroupHarness): string[] {
  return events.flatMap((entry) => (entry.kind === 'group.memberRemoved' ? entry.reason : []));
}

/** Creates a stable classic group whose only member uses the connection `old`. */
async function createGroup(state = on, groupInstanceId: string | null = null) {
  const harness = await GroupHarness.create();
  harness.coordinator.setQuickRejoin(state);
  const joined = groupInstanceId === null ? (await harness.joinAsNew()).joined : harness.join({ groupInstanceId });
  const { memberId = '' } = await harness.settle(joined);
  await harness.settle(harness.sync({ memberId, groupInstanceId }));
  track(harness, memberId, 'old');
  return { harness, memberId };
}

async function joinAndWait(harness: GroupHarness, waitMs = 2 * reconnectGraceMs) {
  const joining = await harness.joinAsNew();
  track(harness, joining.memberId, 'new', true);
  await harness.world.runFor(waitMs);
  return joining;
}

it('removes a disconnected member when another joins, and reports how long Kafka would have waited', async () => {
  const { harness } = await createGroup();
  harness.coordinator.connectionClosed('old', true);
  await harness.world.runFor(4000);
  expect(removalReasons(harness)).toEqual([]);
  const { memberId, joined } = await joinAndWait(harness, 1);
  expect(await joined).toMatchObject({ errorCode: ErrorCode.NONE, leader: memberId, members: [{ memberId }] });
  expect(removalReasons(harness)).toEqual([expect.stringContaining('Kafka would have waited another 6.0 s')]);
});

it('removes a member that is killed just after another has joined', async () => {
  const { harness } = await createGroup();
  await joinAndWait(harness, 100);
  harness.coordinator.connectionClosed('old', true);
  await harness.world.runFor(reconnectGraceMs + 1);
  expect(removalReasons(harness)).toHaveLength(1);
});

it('keeps a member that reconnects within the grace period', async () => {
  const { harness, memberId } = await createGroup();
  harness.coordinator.connectionClosed('old', true);
  await joinAndWait(harness, reconnectGraceMs - 100);
  track(harness, memberId, 'second');
  await joinAndWait(harness);
  expect(removalReasons(harness)).toEqual([]);
});

const survivals: Readonly<Record<string, (harness: GroupHarness, memberId: string) => unknown>> = {
  'is silent but connected, as at a breakpoint': () => undefined,
  'still has one of two connections': (harness, memberId) => {
    track(harness, memberId, 'second');
    harness.coordinator.connectionClosed('old', true);
  },
  'was disconnected by the broker': ({ coordinator }) => coordinator.connectionClosed('old', false),
  'disconnected after a coordinator error': ({ coordinator }, memberId) => {
    coordinator.quickRejoinOf('group')?.forget('group', memberId);
    coordinator.connectionClosed('old', true);
  },
  'has not contacted the coordinator since it loaded the group': async (harness) => {
    harness.resign();
    harness.elect();
    await harness.world.runFor(1);
    harness.coordinator.connectionClosed('old', true);
  },
  'disconnected during a suspension': ({ coordinator }) => {
    coordinator.setQuickRejoin({ isOn: true, isSuspended: true });
    coordinator.connectionClosed('old', true);
  },
  'abandoned a connection whose requests arrive when a fault is cleared': async (harness, memberId) => {
    harness.coordinator.setQuickRejoin({ isOn: true, isSuspended: true });
    harness.coordinator.setQuickRejoin(on);
    track(harness, memberId, 'old');
    harness.coordinator.connectionClosed('old', true);
    await harness.world.runFor(recoveryMs);
  },
};
it.each(Object.entries(survivals))('keeps a member that %s', async (_title, arrange) => {
  const { harness, memberId } = await createGroup();
  await arrange(harness, memberId);
  await joinAndWait(harness);
  expect(removalReasons(harness)).toEqual([]);
  expect(await harness.heartbeat(memberId, 1)).toBe(ErrorCode.REBALANCE_IN_PROGRESS);
});

it('keeps a static member', async () => {
  const { harness } = await createGroup(on, 'instance');
  harness.coordinator.connectionClosed('old', true);
  await joinAndWait(harness);
  expect(removalReasons(harness)).toEqual([]);
});

it('only reports the awaited member while it is off, and removes that member when it is turned on', async () => {
  const { harness } = await createGroup({ isOn: false, isSuspended: false });
  harness.coordinator.connectionClosed('old', true);
  await joinAndWait(harness);
  expect(removalReasons(harness)).toEqual([]);
  expect(harness.coordinator.takeReports().changed).toMatchObject([{ awaitedMembers: [{ clientId: 'client' }] }]);
  harness.coordinator.setQuickRejoin(on);
  expect(removalReasons(harness)).toHaveLength(1);
  expect(harness.coordinator.takeReports().changed[0]?.awaitedMembers).toBeUndefined();
});

it('removes the disconnected dynamic members of a KIP-848 group, and keeps the static ones', async () => {
  const harness = await GroupHarness.create();
  harness.createTopics({ orders: 2 });
  harness.coordinator.setQuickRejoin(on);
  for (const memberId of ['dynamic', 'static', 'restarted']) {
    await harness.joinConsumerGroup(memberId, { instanceId: memberId === 'static' ? 'instance' : null });
    track(harness, memberId, memberId, true);
    if (memberId !== 'restarted') harness.coordinator.connectionClosed(memberId, true);
  }
  await harness.world.runFor(2 * reconnectGraceMs);
  const members = harness.coordinator.takeReports().changed[0]?.members;
  expect(members?.map(({ memberId }) => memberId)).toEqual(['static', 'restarted']);
});

it('reports a disconnected member until it returns, although no other member joins', async () => {
  const { harness, memberId } = await createGroup();
  const takeMember = () => harness.coordinator.takeReports().changed[0]?.members[0];
  harness.coordinator.connectionClosed('old', true);
  expect(takeMember()).not.toHaveProperty('disconnectedMs');
  await harness.world.runFor(reconnectGraceMs + 1);
  expect(takeMember()).toHaveProperty('disconnectedMs');
  track(harness, memberId, 'second');
  expect(takeMember()).not.toHaveProperty('disconnectedMs');
});
