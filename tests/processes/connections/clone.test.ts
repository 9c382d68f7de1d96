// Tests `highwater clone` on a real cluster, logged in as a user who has only read and describe permissions.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { withCluster } from '../../../app/cli/open-cluster.ts';
import { run as cloneCommand } from '../../../app/cli/commands/clone.ts';
import { run as clusterCommand } from '../../../app/cli/commands/cluster.ts';
import { runAndCaptureOutput } from '../../../app/cli/console.test-kit.ts';
import { cliPath, createTemporaryDirectory, eventually, runHighwaterCli, TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';
import { registerSchema } from '../../support/schema-registry.ts';
import { createCommandRunner } from '../../support/terminal-commands.ts';

const project = `
cluster:
  brokerIds: [4, 9]
  racks: [east, west]
  schemaRegistry: true
  configs: { offsets.topic.num.partitions: 3, min.insync.replicas: 1, transaction.state.log.num.partitions: 1 }
topics:
  people: { replicaAssignment: [[9]], configs: { max.message.bytes: 2000000 } }
  wide: { replicaAssignment: [[9, 4], [9, 4]], generate: { count: 3000 } }
users: { reader: reader-password }
acls:
  - { principal: 'User:reader', topic: '*', operations: [Read, Describe, DescribeConfigs] }
  - { principal: 'User:reader', group: '*', operations: [Describe] }
  - { principal: 'User:reader', cluster: true, operations: [Describe] }
`;
const secret = 'a-secret-for-the-masks';
const scratch = createTemporaryDirectory();
const inScratch = (name: string): string => join(scratch.path, name);
const started: TestCluster[] = [];
let source: TestCluster;
let asReader: string[];

async function up(...args: string[]): Promise<TestCluster> {
  const cluster = await TestCluster.up(...args);
  started.push(cluster);
  return cluster;
}

async function output(cluster: TestCluster, line: string, stdin = ''): Promise<string> {
  const { code, stdout, stderr } = await createCommandRunner('--data', cluster.ready.dataDir)(line, { stdin });
  expect(code, stderr).toBe(0);
  return stdout;
}

function targetOf({ ready: { dataDir } }: TestCluster) {
  return { kind: 'local', name: dataDir, selector: '', dataDir } as const;
}

function read(cluster: TestCluster) {
  return withCluster(targetOf(cluster), { readOnly: true, needsView: false }, async ({ client }) => {
    const { brokers, topics, groups } = await client.request('check.shape', {});
    return {
      brokers: brokers.map(({ id, rack }) => ({ id, rack })),
      topics: topics.map(({ name, explicitSettings, minInSyncReplicas, partitions }) => {
        return { name, explicitSettings, minInSyncReplicas, replicas: partitions.map(({ replicas }) => replicas) };
      }),
      schemas: await client.request('schemas.export', { except: [] }),
      offsets: groups.map(({ groupId, offsets }) => ({ groupId, offsets })),
    };
  });
}

beforeAll(async () => {
  writeFileSync(inScratch('source.yaml'), project);
  writeFileSync(inScratch('password'), 'reader-password');
  writeFileSync(inScratch('secret'), secret);
  source = await up('--ephemeral', '--file', inScratch('source.yaml'));
  const registry = source.ready.schemaRegistryUrl ?? '';
  const login = ['--user', 'reader', '--password-file', inScratch('password')];
  asReader = ['--bootstrap', source.ready.securedBootstrap ?? '', ...login, '--registry', registry];
  const record = (name: string, fields: object) => JSON.stringify({ type: 'record', name, fields: [fields] });
  await registerSchema(registry, 'retired', { schema: '"string"' });
  await fetch(`${registry}/subjects/retired`, { method: 'DELETE' });
  await registerSchema(registry, 'contact', { schema: record('Contact', { name: 'email', type: 'string' }) });
  const references = [{ name: 'Contact', subject: 'contact', version: 1 }];
  const schema = record('Person', { name: 'contact', type: 'Contact' });
  await registerSchema(registry, 'people-value', { schema, references });
  const people = [1, 2, 3, 4, 5].map((number) =>
    JSON.stringify({ contact: { email: `person${number}@private.test` } }),
  );
  await output(source, 'produce people', people.join('\n'));
  const admin = createKafkaJsClient(source.ready.bootstrap).admin();
  await admin.setOffsets({ groupId: 'mailer', topic: 'people', partitions: [{ partition: 0, offset: '4' }] });
  await admin.disconnect();
});

afterAll(async () => {
  await Promise.all(started.map((cluster) => cluster.down()));
  scratch.remove();
});

test('a clone has the source’s topics, schemas and masked records, but no secrets', async () => {
  const dataDir = inScratch('clone');
  const records = ['--records', '3', '--mask', 'people:value.contact.email', '--secret-file', inScratch('secret')];
  const cloned = await runHighwaterCli('clone', ...asReader, '--to', dataDir, '--port', '0', ...records, '--yes');
  expect(cloned.code, cloned.stderr).toBe(0);
  const files = readdirSync(dataDir, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const stored = files.map((file) => readFileSync(join(file.parentPath, file.name), 'latin1')).join('');
  for (const text of ['reader-password', secret, '@private.test']) expect(stored.includes(text), text).toBe(false);

  const clone = await up('--data', dataDir);
  const offsets = [{ groupId: 'mailer', offsets: [{ topic: 'people', partition: 0, offset: 2 }] }];
  expect(await read(clone)).toEqual({ ...(await read(source)), offsets });
  expect((await output(clone, 'consume people')).match(/"email"/g)).toHaveLength(3);

  const compare = () => runAndCaptureOutput(clusterCommand, ['compare', dataDir, ...asReader]);
  expect(await compare()).toMatchObject({ code: 0, stdout: expect.stringContaining('No differences in 2 topics') });
  await output(clone, 'topic create extra');
  expect(await compare()).toMatchObject({ code: 1, stdout: expect.stringMatching(/topic extra +exists +no +yes/) });
  await clone.down();
});

test('a clone that lacks records because they could not be masked exits with 1', async () => {
  await output(source, 'topic create notes --partitions 1');
  await output(source, 'produce notes --format lines', '{"email":"ann@private.test"}\nann@private.test wrote');
  const options = ['--topics', 'notes', '--records', 'all', '--mask', 'value.email', '--yes', '--json'];
  const { code, stdout } = await runHighwaterCli('clone', ...asReader, '--to', inScratch('partial'), ...options);
  expect([code, JSON.parse(stdout).records]).toMatchObject([1, { copied: 1, unmaskable: 1 }]);
  await output(source, 'topic delete notes --yes');
});

test('a dry run refuses a misspelled mask path, and lists what stays readable', async () => {
  const args = [...asReader, '--to', inScratch('dry'), '--topics', 'people', '--records', 'all', '--dry-run'];
  const dryRun = (...masks: string[]) => runAndCaptureOutput(cloneCommand, [...args, ...masks]);
  expect(await dryRun('--mask', 'contact.emial')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('emial matches no'),
  });
  const { stdout } = await dryRun('--mask-all-except', 'contact');
  expect(stdout).toContain('people: value.contact.email\n');
  expect(stdout).toContain('people:value.contact.email contains what looks like an email address');
  expect((await dryRun('--mask-all')).stdout).not.toMatch(/every field|value\.contact/);
});

test('clone never overwrites an existing directory or file, and requires confirmation', async () => {
  mkdirSync(inScratch('taken'));
  writeFileSync(inScratch('taken/notes.txt'), 'mine');
  const clone = (...args: string[]) => runAndCaptureOutput(cloneCommand, [...asReader, ...args]);
  expect((await clone('--to', inScratch('taken'), '--yes')).stderr).toContain('is not empty');
  expect((await clone('--to', source.ready.dataDir, '--yes')).stderr).toContain('is not empty');
  expect((await clone('--save', inScratch('taken/notes.txt'))).stderr).toContain('already exists');
  expect(readFileSync(inScratch('taken/notes.txt'), 'utf8')).toBe('mine');
  expect((await clone('--to', inScratch('new'))).stderr).toContain('add --yes');
  expect((await clone('--to', inScratch('new'), '--topics', 'typo', '--yes')).stderr).toContain('no topic');
  expect(existsSync(inScratch('new'))).toBe(false);
});

test('an interrupted clone cannot be started until the clone command is run again to complete it', async () => {
  const dataDir = inScratch('killed');
  const args = ['clone', ...asReader, '--to', dataDir, '--topics', 'wide', '--records', 'all', '--yes'];
  const child = spawn(process.execPath, [cliPath, ...args, '--rate', '0.005'], { stdio: 'ignore' });
  const exited = once(child, 'exit');
  try {
    await eventually('the copy has begun', async () => existsSync(join(dataDir, 'highwater/clone-checkpoint.json')));
  } finally {
    child.kill('SIGKILL');
    await exited;
  }
  await expect(TestCluster.up('--data', dataDir)).rejects.toThrow('incomplete clone');
  const resumed = await runHighwaterCli(...args);
  expect(resumed.stderr).toContain('Resume the clone');
  expect(resumed.stdout).toContain('3,000 records copied');
  const lines = async (cluster: TestCluster) => (await output(cluster, 'consume wide')).split('\n').toSorted();
  expect(await lines(await up('--data', dataDir))).toEqual(await lines(source));
});
