import { expect, test, vi } from 'vitest';
import { ClusterError } from '../cluster-error.ts';
import type { AclView } from '../../contract/endpoints/access.ts';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { scramMechanisms } from '../../wire/net/sasl/scram-keys.ts';
import { alterUserScramCredentialsApi } from '../../wire/protocol/messages/alter-user-scram-credentials.ts';
import { AccessAdmin } from './access-admin.ts';
import { buildScramUpsertion } from './scram-upsertion.ts';
import { ClusterClient } from '../client/cluster-client.ts';

const authorizer = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS',
};

async function adminOf(properties: Record<string, string> = {}) {
  const cluster = new SimulatedCluster(3, 3, properties);
  await cluster.startAll();
  const runtime = cluster.world.runtimeFor(101);
  const bootstrap = cluster.ids.map((id) => ({ host: `node-${id}`, port: 19091 + id }));
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'admin' });
  const handlers = new AccessAdmin(client, runtime).handlers();
  return {
    handlers,
    client,
    random: runtime.random,
    clock: runtime.clock,
    settle: <T>(work: Promise<T> | T): Promise<T> => cluster.world.settle(Promise.resolve(work), 30_000),
  };
}

test('setPassword creates credentials for both SCRAM mechanisms, and deleteUser removes them', async () => {
  const { handlers, settle } = await adminOf();
  await settle(handlers['access.setPassword']({ user: 'alice', password: 'secret' }));
  const credentials = ['SCRAM-SHA-256', 'SCRAM-SHA-512'].map((mechanism) => ({ mechanism, iterations: 4096 }));
  expect(await settle(handlers['access.users']({}))).toEqual([{ user: 'alice', credentials }]);
  await settle(handlers['access.deleteUser']({ user: 'alice' }));
  expect(await settle(handlers['access.users']({}))).toEqual([]);
});

test('changing a password keeps the user’s SCRAM mechanisms, and creating an existing user fails', async () => {
  const { handlers, settle, client, random } = await adminOf();
  const [, sha512] = scramMechanisms;
  if (sha512 === undefined) throw new Error('no such mechanism');
  const upsertions = [buildScramUpsertion(sha512, { name: 'alice', password: 'old' }, random, 8192)];
  await settle(client.sendToAny(alterUserScramCredentialsApi, { deletions: [], upsertions }));
  const added = settle(handlers['access.setPassword']({ user: 'alice', password: 'other', isNew: true }));
  await expect(added).rejects.toMatchObject({ code: 'USER_EXISTS' });
  await settle(handlers['access.setPassword']({ user: 'alice', password: 'new' }));
  const credentials = [{ mechanism: 'SCRAM-SHA-512', iterations: 8192 }];
  expect(await settle(handlers['access.users']({}))).toEqual([{ user: 'alice', credentials }]);
});

test('quotas can be set for named and default entities, and removed', async () => {
  const { handlers, settle } = await adminOf();
  const setQuota = handlers['access.setQuota'];
  await settle(setQuota({ entity: { clientId: 'reporting' }, values: { consumer_byte_rate: 2e6 } as never }));
  await settle(setQuota({ entity: { user: null }, values: { request_percentage: 50 } as never }));
  expect(await settle(handlers['access.quotas']({}))).toEqual(
    expect.arrayContaining([
      { entity: { clientId: 'reporting' }, values: { consumer_byte_rate: 2e6 } },
      { entity: { user: null }, values: { request_percentage: 50 } },
    ]),
  );
  await settle(setQuota({ entity: { user: null }, values: { request_percentage: null } as never }));
  expect(await settle(handlers['access.quotas']({}))).toHaveLength(1);
  const invalidChange = setQuota({ entity: { ip: '10.0.0.1' }, values: { producer_byte_rate: 1 } as never });
  await expect(settle(invalidChange)).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
});

test('removing the default client quota returns promptly while a default user quota also exists', async () => {
  const { handlers, settle, clock } = await adminOf();
  const setQuota = handlers['access.setQuota'];
  const set = (entity: Parameters<typeof setQuota>[0]['entity'], percent: number | null) =>
    settle(setQuota({ entity, values: { request_percentage: percent } as never }));
  await set({ clientId: null }, 10);
  await set({ user: null }, 20);
  const startedMs = clock.monotonicMs();
  await set({ clientId: null }, null);
  await set({ user: null }, null);
  expect(clock.monotonicMs() - startedMs).toBeLessThan(1000);
});

test('ACLs are reported as disabled without an authorizer, and can be created and deleted with an authorizer', async () => {
  const open = await adminOf();
  expect(await open.settle(open.handlers['access.acls']({}))).toEqual({ isOff: true, acls: [] });
  const { handlers, settle } = await adminOf(authorizer);
  const acl: AclView = {
    resourceType: 'topic',
    resourceName: 'orders',
    patternType: 'prefixed',
    principal: 'User:alice',
    host: '*',
    operation: 'Write',
    permission: 'allow',
  };
  await settle(handlers['access.createAcls']({ acls: [acl, { ...acl, operation: 'Describe' }] }));
  expect((await settle(handlers['access.acls']({}))).acls).toHaveLength(2);
  await settle(handlers['access.deleteAcl']({ ...acl, operation: 'Describe' }));
  expect(await settle(handlers['access.acls']({}))).toEqual({ isOff: false, acls: [acl] });
  await settle(handlers['access.createAcls']({ acls: [{ ...acl, host: '10.0.0.0/8' }] }));
  expect((await settle(handlers['access.acls']({}))).ignoresAddressRanges).toBe(true);
});

test('an ACL that revokes the caller’s own access is reported as created', async () => {
  const { handlers, settle, client } = await adminOf(authorizer);
  const sendToAny = client.sendToAny.bind(client);
  const denial = new ClusterError('CLUSTER_AUTHORIZATION_FAILED', 'Cluster authorization failed.');
  vi.spyOn(client, 'sendToAny').mockImplementation((api, ...rest) =>
    api.name === 'DescribeAcls' ? Promise.reject(denial) : sendToAny(api, ...rest),
  );
  const acl: AclView = {
    resourceType: 'cluster',
    resourceName: 'kafka-cluster',
    patternType: 'literal',
    principal: 'User:ann',
    host: '*',
    operation: 'Describe',
    permission: 'allow',
  };
  expect(await settle(handlers['access.createAcls']({ acls: [acl] }))).toBeNull();
});

test('without a KRaft quorum, SCRAM changes go to the controller', async () => {
  const { handlers, settle, client } = await adminOf();
  vi.spyOn(client, 'supportsApi').mockImplementation(({ name }) => name !== 'DescribeQuorum');
  const send = vi.spyOn(client, 'send');
  await settle(handlers['access.setPassword']({ user: 'alice', password: 'secret' }));
  expect(send.mock.lastCall?.slice(0, 2)).toEqual([client.controllerId, alterUserScramCredentialsApi]);
});
