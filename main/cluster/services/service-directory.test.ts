import { expect, test } from 'vitest';
import type { ClientConnectionChange } from '../../broker/contract.ts';
import { assertDefined } from '../../core/assert.ts';
import { findProcessClient } from './senders.ts';
import { ServiceDirectory } from './service-directory.ts';

const java = { name: 'apache-kafka-java', version: '4.3.1' };
const writesOrders = { writtenTopics: ['orders'] };

function setUp() {
  const directory = new ServiceDirectory();
  const state = { nowMs: 0, sockets: 0 };
  /** A `path` identifies a program, whose name is the last part. Null is a process that cannot be named. */
  const connect = (
    pid: number | 'hidden' | 'missing',
    path: string | null,
    clientId: string,
    usage: Partial<ClientConnectionChange>,
  ) => {
    const socketId = String(state.sockets++);
    const connection = directory.open(1, socketId, clientId, state.nowMs);
    const name = path?.split('/').at(-1) ?? '';
    const program =
      path === null ? null : { name, file: `${name}.py`, identity: path, folder: path.split('/').at(-2) ?? 'code' };
    directory.setOwner(
      connection,
      typeof pid === 'number' ? { kind: 'process', pid, startTime: '', program } : { kind: pid },
      state.nowMs,
    );
    const lists = { groupIds: [], transactionalIds: [], writtenTopics: [], readTopics: [], acks: [], memberId: null };
    directory.apply(1, [{ socketId, isOpen: true, software: null, ...lists, ...usage }], state.nowMs);
    directory.updateNames();
    return connection;
  };
  const exit = (connection: ReturnType<typeof connect>) => {
    directory.markExited(assertDefined(findProcessClient(connection), 'a client').process, state.nowMs);
    state.nowMs += 10_000;
  };
  const list = () =>
    Object.fromEntries(directory.takeViews(state.nowMs)?.map((each) => [each.name, each.processIds]) ?? []);
  return { directory, state, connect, exit, list };
}

test.for([
  ['rdkafka', null, 'shop'],
  ['', null, 'shop'],
  ['kafka-python-2.3.3', null, 'shop'],
  ['aiokafka-producer-1', null, 'shop'],
  ['shop@laptop (github.com/segmentio/kafka-go)', null, 'shop'],
  ['producer-1', java, 'shop'],
  ['producer-transfers', java, 'shop'],
  ['consumer-billing-1', java, 'shop'],
  ['consumer-of-orders', java, 'consumer-of-orders'],
  ['checkout', null, 'checkout'],
  ['worker-2', java, 'worker-2'],
  ['orders-producer-1', null, 'orders-producer-1'],
  ['payments-producer-1', java, 'payments'],
  ['counts-0f8fad5b-d9cb-469f-a165-70867728950e-StreamThread-1-restore-consumer', java, 'counts'],
] as const)(
  'the client “%s” of the program shop belongs to the service that its author expects',
  ([clientId, software, name]) => {
    const { connect, list } = setUp();
    connect(7, 'shop', clientId, { software, groupIds: ['billing'], transactionalIds: ['transfers'] });
    expect(list()).toEqual({ [name]: [7] });
  },
);

test('chosen ids in one process stay apart, and Spring’s consumers join its producers', () => {
  const { connect, list } = setUp();
  connect(1, 'shop', 'checkout', writesOrders);
  connect(1, 'shop', 'audit', writesOrders);
  connect(2, 'DemoApplication', 'payments-producer-1', { software: java, ...writesOrders });
  connect(2, 'DemoApplication', 'consumer-billing-1', { software: java, groupIds: ['billing'] });
  expect(list()).toEqual({ checkout: [1], audit: [1], payments: [2] });
});

test('processes are instances of one service only if they run the same program and do the same work', () => {
  const { connect, list } = setUp();
  connect(1, 'a/worker', 'rdkafka', { groupIds: ['billing'], readTopics: ['orders'] });
  connect(2, 'a/worker', 'rdkafka', { groupIds: ['billing'], readTopics: ['refunds'] });
  connect(3, 'a/worker', 'rdkafka', { groupIds: ['mail'] });
  connect(4, 'b/worker', 'rdkafka', { groupIds: ['billing'] });
  connect(5, null, 'rdkafka', writesOrders);
  connect(6, null, 'rdkafka', writesOrders);
  expect(list()).toEqual({
    worker: [1, 2],
    'worker (mail)': [3],
    'worker (b)': [4],
    rdkafka: [5],
    'rdkafka (orders)': [6],
  });
});

test('a service keeps its name through a restart, before it has resumed all its work', () => {
  const { connect, exit, list } = setUp();
  connect(1, 'worker', 'rdkafka', { groupIds: ['mail'] });
  exit(connect(2, 'worker', 'rdkafka', { groupIds: ['billing'], ...writesOrders }));
  expect(list()).toEqual({ worker: [1], 'worker (billing)': [] });
  connect(3, 'worker', 'rdkafka', { groupIds: ['billing'] });
  expect(list()).toEqual({ worker: [1], 'worker (billing)': [3] });
});

test('a service gives up a name that a client without a process has as its id', () => {
  const { connect, list } = setUp();
  connect(1, 'checkout', 'rdkafka', writesOrders);
  connect('hidden', null, 'checkout', writesOrders);
  expect(list()).toEqual({ 'checkout (orders)': [1] });
});

test('a connection that the system did not list is unresolved until it proves to be still open', () => {
  const { directory, connect } = setUp();
  const connection = connect('missing', null, 'rdkafka', writesOrders);
  directory.apply(2, [], 5000);
  expect(connection.origin).toBe('unresolved');
  directory.apply(1, [], 5000);
  expect(connection.origin).toBe('hidden');
});

test('a group’s members are known to have exited only if each had a process', () => {
  const { directory, connect, exit } = setUp();
  const member = connect(1, 'mailer', 'rdkafka', { groupIds: ['mail'] });
  expect(directory.haveMembersExited('mail', 'rdkafka')).toBe(false);
  exit(member);
  expect(directory.haveMembersExited('mail', 'rdkafka')).toBe(true);
  connect('hidden', null, 'rdkafka', { groupIds: ['mail'] });
  expect(directory.haveMembersExited('mail', 'rdkafka')).toBeNull();
});

test('two instances that start together get the plain name, whichever is seen working first', () => {
  const { connect, list } = setUp();
  connect(1, 'payments', 'rdkafka', {});
  connect(2, 'payments', 'rdkafka', { groupIds: ['payments'], ...writesOrders });
  connect(1, 'payments', 'rdkafka', { groupIds: ['payments'] });
  connect(1, 'payments', 'rdkafka', writesOrders);
  expect(list()).toEqual({ payments: [1, 2] });
});

test('processes of one script that run at the same time are separate if their acks differ, but a restart may change them', () => {
  const { connect, exit, list } = setUp();
  exit(connect(1, 'manage', 'rdkafka', { ...writesOrders, acks: [1] }));
  connect(2, 'manage', 'rdkafka', { ...writesOrders, acks: [-1] });
  expect(list()).toEqual({ manage: [2] });
  connect(3, 'manage', 'rdkafka', { ...writesOrders, acks: [1] });
  expect(list()).toEqual({ manage: [2], 'manage (orders)': [3] });
});

test('two programs that one launcher has started by exec are different services', () => {
  const { connect, list } = setUp();
  for (const pid of [1, 2]) connect(pid, 'wait_for_kafka', 'rdkafka', {});
  connect(1, 'tracker', 'rdkafka', writesOrders);
  connect(2, 'payments', 'rdkafka', writesOrders);
  expect(list()).toEqual({ tracker: [1], payments: [2] });
});

test('the numbered ids of one Spring application form one service', () => {
  const { connect, list } = setUp();
  for (const id of ['billing-0', 'billing-1']) connect(1, 'Shop', id, { software: java, groupIds: ['billing'] });
  expect(list()).toEqual({ billing: [1] });
});

test('a process that invents client ids keeps only its latest ones', () => {
  const { connect, list } = setUp();
  for (let index = 0; index < 150; index++) connect(1, 'api', `api-${index}`, { ...writesOrders, isOpen: false });
  expect(Object.keys(list())).toEqual(Array.from({ length: 100 }, (_, index) => `api-${index + 50}`));
});

test('members with one client id get the service and the exit of their own process', () => {
  const { directory, connect, exit } = setUp();
  exit(connect(1, 'mailer', 'rdkafka', { groupIds: ['mail'], memberId: 'a' }));
  connect(2, 'pager', 'rdkafka', { groupIds: ['mail'], memberId: 'b' });
  expect(directory.takeChangedGroups()).toEqual(['mail']);
  const members = ['a', 'b', 'c'].map((memberId) => directory.identifyMember(memberId));
  expect(members).toEqual([{ service: 'mailer', exitedMs: 0 }, { service: 'pager' }, {}]);
});

test('running services come first, and a finished command comes last', () => {
  const { directory, state, connect, exit } = setUp();
  exit(connect(1, 'kcat', 'rdkafka', writesOrders));
  exit(connect(2, 'mailer', 'rdkafka', { groupIds: ['mail'] }));
  connect(3, 'checkout', 'rdkafka', writesOrders);
  expect(directory.takeViews(state.nowMs)?.map((each) => [each.name, each.isFinishedCommand])).toEqual([
    ['checkout', undefined],
    ['mailer', undefined],
    ['kcat', true],
  ]);
});

test('a member is gone only once its process has exited and its connections are closed', () => {
  const { directory, connect, exit } = setUp();
  const connection = connect(1, 'shop/payments', 'rdkafka', { groupIds: ['payments'], memberId: 'known' });
  connect('hidden', null, 'rdkafka', { groupIds: ['payments'], memberId: 'hidden' });
  exit(connection);
  expect(directory.isMemberGone('known')).toBe(false);
  directory.closeConnectionsOf(1);
  expect(['known', 'hidden', 'unseen'].map((id) => directory.isMemberGone(id))).toEqual([true, false, false]);
});

test('a declared name is kept from other programs, and its service keeps its topics through a crash loop', () => {
  const { directory, state, connect } = setUp();
  connect(1, 'shop/checkout', 'rdkafka', { writtenTopics: ['carts'] });
  directory.setDeclaredNames(['checkout']);
  const first = directory.addLaunch('checkout', 2, 0);
  directory.setLaunch(connect('missing', null, 'any-id', writesOrders), first);
  directory.markExited(first, 0);
  for (const pid of [3, 4]) directory.markExited(directory.addLaunch('checkout', pid, 0), 0);
  directory.addLaunch('checkout', 5, 0);
  expect(directory.takeViews(state.nowMs)).toMatchObject([
    { name: 'checkout', isDeclared: true, processIds: [5], writtenTopics: ['orders'] },
    { name: 'checkout (carts)', processIds: [1] },
  ]);
});
