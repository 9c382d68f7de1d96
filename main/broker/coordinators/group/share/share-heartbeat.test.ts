import { expect, it } from 'vitest';
import { assertDefined } from '../../../../core/assert.ts';
import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import { GroupHarness } from '../../coordinators.test-kit.ts';

it('a topic recreated during a coordinator outage does not make the group epoch increase forever', async () => {
  const harness = await GroupHarness.create();
  harness.createTopics({ jobs: 2 });
  let memberEpoch = 0;
  const sendHeartbeat = async (): Promise<number> => {
    const shares = assertDefined(harness.coordinator.shares, 'share groups');
    const response = await harness.settle(
      shares.heartbeat(
        { clientId: 'client', clientHost: '/127.0.0.1', apiVersion: 1, mayDescribe: null },
        { groupId: 'workers', memberId: 'a', memberEpoch, rackId: null, subscribedTopicNames: ['jobs'] },
      ),
    );
    expect(response.errorCode ?? 0).toBe(0);
    // Wait longer than the assignment interval.
    await harness.world.runFor(5000);
    return (memberEpoch = response.memberEpoch ?? -1);
  };
  const rest = async (): Promise<void> => {
    for (let count = 0; count < 4; count++) await sendHeartbeat();
    expect(await sendHeartbeat()).toBe(await sendHeartbeat());
  };
  await rest();
  harness.resign();
  harness.deleteAndCreateTopic('jobs');
  await harness.failOver();
  await rest();
});

it('a share consumer cannot take over an empty classic group', async () => {
  const harness = await GroupHarness.create();
  harness.createTopics({ orders: 1 });
  await harness.settle(harness.commit(7));
  const response = await harness.settle(
    assertDefined(harness.coordinator.shares, 'share groups').heartbeat(
      { clientId: 'client', clientHost: '/127.0.0.1', apiVersion: 1, mayDescribe: null },
      { groupId: 'group', memberId: 'a', memberEpoch: 0, rackId: null, subscribedTopicNames: ['orders'] },
    ),
  );
  expect(await harness.committedOffset()).toBe(7);
  expect(response.errorCode).toBe(ErrorCode.GROUP_ID_NOT_FOUND);
});
