import { expect, test } from 'vitest';
import { RefusalRecorder } from '../../broker/reporting/refusal-recorder.ts';
import type { RefusalSignal } from '../../core/clients/consumer-signals.ts';
import { finalRefusalReasons, retriedRefusalReasons } from '../../core/clients/refusals.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { initProducerIdApi } from '../../wire/protocol/messages/init-producer-id.ts';
import { joinGroupApi } from '../../wire/protocol/messages/join-group.ts';
import { findLibrarySettings, librarySettings } from '../common/client-settings.ts';
import { judgeClients } from './judge-clients.ts';
import type { RefusingCluster } from './refusal-words.ts';

const healthy = { topic: 'orders', partition: 0, leader: 1, inSyncReplicas: [1, 2], inSyncMin: 2 };
const replicas = [{ brokerId: 1 }, { brokerId: 2 }];

function judge(changes: Partial<RefusalSignal>, cluster: Partial<RefusingCluster> = {}, nowMs = 5000): string[] {
  const refusal: RefusalSignal = {
    kind: 'refused',
    api: 'JoinGroup',
    error: 'INCONSISTENT_GROUP_PROTOCOL',
    reason: 'assignors',
    subject: { kind: 'group', name: 'billing' },
    settings: { 'protocol.type': 'consumer', 'partition.assignment.strategy': 'cooperative-sticky' },
    clientId: 'new',
    address: '127.0.0.1',
    principal: 'User:alice',
    connectionId: '1',
    sinceMs: 0,
    lastMs: 4000,
    closedMs: null,
    ...changes,
  };
  const evidence = {
    ownership: { owned: [{ kind: 'group', name: 'incident', owner: 'drill' }] } as const,
    brokerIds: [1],
    missingIds: [],
    hasController: true,
    partitionsOf: () => [],
    likelyTopic: () => null,
    findActiveGroup: () => ({ protocolType: 'consumer', assignor: 'range' }),
    isEmptyGroup: () => false,
    ...cluster,
  };
  return judgeClients([refusal, { ...refusal, connectionId: '2' }], evidence, nowMs).map(({ sentence }) => sentence);
}

test('a refusal names the service on its connection instead of the client id', () => {
  const findService = ({ connectionId }: RefusalSignal) => (connectionId === '2' ? 'validator' : undefined);
  expect(judge({}, { findService })).toEqual([expect.stringMatching(/^validator could not join group billing/)]);
});

test('a refused member is reported once, with its client, its group and its assignors', () => {
  expect(judge({})).toEqual([
    'Client “new” could not join group billing (INCONSISTENT_GROUP_PROTOCOL). The group uses the assignor range, but the consumer offers only cooperative-sticky. Add range to its list of assignors. If its library lacks it, stop the group’s members before you start this consumer.',
  ]);
  const ofConnect = { findActiveGroup: () => ({ protocolType: 'connect' }) };
  expect(judge({}, ofConnect)).toEqual([expect.stringContaining('a connect group')]);
});

test.for([
  ['librdkafka', 'range', 'cooperative-sticky', 'Set its partition.assignment.strategy to cooperative-sticky.'],
  ['librdkafka', 'range', 'sticky', 'librdkafka has no built-in assignor of that name, so stop the group’s members'],
  ['librdkafka', 'roundrobin', 'RoundRobinAssigner', 'Only KafkaJS has an assignor of that name, so stop'],
  ['kgo', 'cooperative-sticky', 'range', 'Set its kgo.Balancers to kgo.RangeBalancer().'],
  [
    'sarama',
    'range',
    'sticky',
    'Set its Consumer.Group.Rebalance.GroupStrategies to sarama.NewBalanceStrategySticky().',
  ],
  [undefined, 'RoundRobinAssigner', 'roundrobin', 'add your own assignor of that name to partitionAssigners.'],
  ['apache-kafka-java', 'range', 'constructor', 'Java has no built-in assignor of that name'],
] as const)('a %s consumer that offers %s to a group with %s gets advice that it can follow', (each) => {
  const [software, offered, assignor, advice] = each;
  const settings = { 'protocol.type': 'consumer', 'partition.assignment.strategy': offered };
  const [sentence] = judge({ software, settings }, { findActiveGroup: () => ({ protocolType: 'consumer', assignor }) });
  expect(sentence).toContain(`The group uses the assignor ${assignor}, but the consumer offers only ${offered}.`);
  expect(sentence).toContain(advice);
});

test('the advice for a KafkaJS consumer with its own client id names sessionTimeout', () => {
  const settings = { 'partition.assignment.strategy': 'RoundRobinAssigner', 'session.timeout.ms': '100' };
  expect(judge({ reason: 'session-timeout', settings })).toEqual([
    expect.stringContaining('Its sessionTimeout is 100 ms, outside'),
  ]);
});

test.for([
  ['kafkajs', { clientId: 'kafkajs' }],
  ['kafka-python', { clientId: 'kafka-python-2.3.3' }],
  ['aiokafka', { clientId: 'aiokafka-0.15.0' }],
  ['sarama', { software: 'sarama' }],
  ['franz-go', { software: 'kgo' }],
  ['kafka-go', { clientId: 'billing@laptop (github.com/segmentio/kafka-go)' }],
  ['platformatic', { software: 'platformatic-kafka' }],
  ['confluent-dotnet', { software: 'confluent-kafka-dotnet' }],
  ['unknown', { software: 'brod' }],
] as const)('no refusal of the %s library names a setting that only Java and librdkafka have', ([name, client]) => {
  expect(findLibrarySettings({ clientId: 'new', ...client })).toBe(librarySettings[name]);
  const words = Object.keys(ErrorCode).flatMap((error) =>
    [...finalRefusalReasons, ...retriedRefusalReasons].flatMap((reason) =>
      judge({ ...client, error, reason }).flatMap((sentence) => sentence.match(/\w+(\.\w+)+/g) ?? []),
    ),
  );
  expect(words).toContain('group.min.session.timeout.ms');
  const properties: readonly string[] = Object.values(librarySettings.java.names);
  expect(words.filter((word) => properties.includes(word))).toEqual([]);
});

test('a refused member is reported while it is connected, and for two minutes if it has exited', () => {
  expect(judge({}, {}, 600_000)).toHaveLength(1);
  expect(judge({ closedMs: 4000 }, {}, 100_000)).toHaveLength(1);
  expect(judge({ closedMs: 4000 }, {}, 130_000)).toEqual([]);
});

test('the clients of a drill get no diagnosis', () => {
  expect(judge({ subject: { kind: 'group', name: 'incident' } })).toEqual([]);
});

test('an unavailable coordinator is reported only if the refusals last and the cluster shows a cause', () => {
  const settings = { 'offsets.topic.replication.factor': '3' };
  const refusal = { api: 'FindCoordinator', reason: 'no-coordinator', settings } as const;
  expect(judge(refusal)).toEqual([expect.stringContaining('offsets.topic.replication.factor is 3')]);
  expect(judge({ ...refusal, lastMs: 1000 })).toEqual([]);
  expect(judge(refusal, { brokerIds: [1, 2, 3] })).toEqual([]);
  expect(judge(refusal, { partitionsOf: () => [{ ...healthy, replicas }] })).toEqual([]);
  expect(judge(refusal, { partitionsOf: () => [{ ...healthy, replicas, leader: -1 }] })).toEqual([
    expect.stringContaining('1 partition without a leader. Start or reconnect brokers 1 and 2.'),
  ]);
});

test('a write that lacks in-sync replicas is reported with the missing broker, until that broker is back', () => {
  const subject = { kind: 'topic', name: 'orders', partition: 0 } as const;
  const refusal = { api: 'Produce', reason: 'too-few-replicas', subject } as const;
  expect(judge(refusal, { partitionsOf: () => [{ ...healthy, replicas, inSyncReplicas: [1] }] })).toEqual([
    expect.stringMatching(/orders-0 has 1 in-sync replica, but acks=all needs 2 .* reconnect broker 2\.$/),
  ]);
  expect(judge(refusal, { partitionsOf: () => [{ ...healthy, replicas }] })).toEqual([]);
});

test('a missing topic is reported with the reason why the brokers do not create it', () => {
  const refusal = { api: 'Metadata', reason: 'missing-topic', subject: { kind: 'topic', name: 'orders' } } as const;
  const explain = (creates: string) => {
    const settings = { 'allow.auto.create.topics': 'true', 'default.replication.factor': '3' };
    return judge({ ...refusal, settings: { ...settings, 'auto.create.topics.enable': creates } })[0];
  };
  expect(explain('false')).toContain('auto.create.topics.enable=false');
  expect(explain('true')).toContain('default.replication.factor is 3');
  expect(judge(refusal, { partitionsOf: () => [{ ...healthy, replicas }] })).toEqual([]);
});

test('a topic without a leader is reported with its brokers, until it has a leader again', () => {
  const subject = { kind: 'topic', name: 'orders' } as const;
  const refusal = { api: 'Metadata', error: 'LEADER_NOT_AVAILABLE', reason: 'no-leader', subject } as const;
  expect(judge(refusal, { partitionsOf: () => [{ ...healthy, replicas, leader: -1 }] })).toEqual([
    'Client “new” could not use all of topic orders (LEADER_NOT_AVAILABLE). orders has 1 partition without a leader. Start or reconnect brokers 1 and 2.',
  ]);
  expect(judge(refusal, { partitionsOf: () => [{ ...healthy, replicas }] })).toEqual([]);
});

test('a wrong security protocol is reported only while a client keeps reconnecting', () => {
  const count = (firstAttemptMs: number, nowMs: number): number => {
    const source = { clientId: '', address: '', principal: '', connectionId: '1', sinceMs: 5000, closedMs: 5000 };
    const signal = { kind: 'authenticationFailed', message: '', firstAttemptMs, ...source } as const;
    return judgeClients([signal], {} as Parameters<typeof judgeClients>[1], nowMs).length;
  };
  expect([count(0, 6000), count(5000, 6000), count(0, 40_000)]).toEqual([1, 0, 0]);
});

test.each([
  { api: joinGroupApi, errorCode: ErrorCode.INVALID_SESSION_TIMEOUT },
  { api: initProducerIdApi, errorCode: ErrorCode.INVALID_TRANSACTION_TIMEOUT },
])('a refusal of $api.name ends when the client’s next run succeeds on another coordinator', ({ api, errorCode }) => {
  let nowMs = 0;
  const sources = { nowMs: () => nowMs, nameOf: () => '', settingOf: () => null, closedMsOf: () => null };
  const createBroker = () => new RefusalRecorder({ ...sources, isAllowed: () => true, onChange: () => undefined });
  const [former, current] = [createBroker(), createBroker()];
  const send = (broker: RefusalRecorder, clientId: string, code: number): number => {
    nowMs += 1000;
    const request = { groupId: 'billing', transactionalId: 'billing', protocols: [] };
    broker.observe({ connectionId: '1', clientId } as RequestContext, api, request, { errorCode: code });
    const cluster = { ownership: {} } as Parameters<typeof judgeClients>[1];
    return judgeClients([...former.signals(), ...current.signals()], cluster, nowMs).length;
  };
  expect(send(former, 'rdkafka', errorCode)).toBe(1);
  // While the refused client is connected, a success belongs to another process with the same client id.
  expect(send(current, 'rdkafka', ErrorCode.NONE)).toBe(1);
  nowMs += 1000;
  former.connectionClosed('1');
  expect(send(current, 'other', ErrorCode.NONE)).toBe(1);
  expect(send(current, 'rdkafka', ErrorCode.NONE)).toBe(0);
});

test.for(['assignors', 'group-full', 'instance-taken'] as const)(
  'a refusal for the reason %s states that the members have left an empty group',
  (reason) => {
    expect(judge({ reason }, { findActiveGroup: () => undefined, isEmptyGroup: () => true })).toEqual([
      expect.stringMatching(
        /\)\. The members that caused this refusal have since left the group\. Start the client again\.$/,
      ),
    ]);
  },
);
