import { expect, test } from 'vitest';
import { KafkaLogReader } from './kafka-log-reader.ts';

function read(...messages: string[]): unknown[] {
  const seen: unknown[] = [];
  const reader = new KafkaLogReader({
    record: (entry) => seen.push(entry),
    onQuorumRole: () => undefined,
    onSessionExpired: (brokerId) => seen.push({ expired: brokerId }),
    onRebalance: (...rebalance) => seen.push(rebalance),
  });
  for (const message of messages) reader.read(`[2026-01-01 00:00:00,000] INFO ${message}`);
  return seen;
}

test('a truncation starts from the log end at which the replica became a follower', () => {
  const truncation = (partition: string, offset: number) =>
    `[UnifiedLog partition=${partition}, dir=/data/node-1] Truncating to offset ${offset}`;
  const replica = { topic: 'pay-eu', partition: 0, leaderEpoch: 2 };
  expect(
    read(
      '[Broker id=1] Follower pay-eu-0 starts at leader epoch 2 from offset 500 with partition epoch 3 and high watermark 300. Current leader is 3. Previous leader Some(3) and previous leader epoch was 2.',
      truncation('__cluster_metadata-0', 1),
      truncation('pay-eu-0', 400),
      truncation('pay-eu-0', 300),
    ),
  ).toEqual([
    { kind: 'replica.following', ...replica, leader: 3 },
    { kind: 'replica.truncated', ...replica, from: 500, to: 400 },
    { kind: 'replica.truncated', ...replica, from: 400, to: 300 },
  ]);
});

test('a repeated quorum state is recorded once, and a leader that steps down becomes inactive', () => {
  const transition = (state: string) => `[RaftManager id=2] Completed transition to ${state} from null`;
  const prospective = transition('ProspectiveState(epoch=4, leaderId=OptionalInt.empty)');
  expect(read(transition('Leader(localId=2, epoch=4)'), prospective, prospective)).toMatchObject([
    { kind: 'controller.inactive', epoch: 4 },
    { kind: 'quorum.prospective', epoch: 4 },
  ]);
});

test('expired sessions and the rebalances of both group protocols are recognized', () => {
  expect(
    read(
      '[QuorumController id=3] Fencing broker 1 at epoch 9 because its session has timed out.',
      '[GroupCoordinator 1]: Preparing to rebalance group billing in state PreparingRebalance with old generation 1 (__consumer_offsets-7) (reason: removing member a) (kafka.coordinator.group.GroupCoordinator)',
      '[GroupCoordinator id=1] [GroupId audit] Bumped group epoch to 5 with metadata hash 7.',
    ),
  ).toEqual([{ expired: 1 }, ['billing', 2, 'removing member a', true], ['audit', 5, expect.any(String), false]]);
});

test('if the JVM rejects its options, the problem is the line that names the option', () => {
  const ignore = () => undefined;
  const listener = { record: ignore, onQuorumRole: ignore, onSessionExpired: ignore, onRebalance: ignore };
  const reader = new KafkaLogReader(listener);
  reader.read('Unrecognized option: -Xbogus');
  reader.read('Error: Could not create the Java Virtual Machine.');
  reader.read('Error: A fatal exception has occurred. Program will exit.');
  expect(reader.problem).toBe('Unrecognized option: -Xbogus');
});
