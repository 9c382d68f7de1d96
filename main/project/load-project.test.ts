import { expect, test } from 'vitest';
import { decodeTextFile } from '../serde/file-text.ts';
import { loadProject } from './load-project.ts';
import { openSeedRecordSource } from './seed-records.ts';
import { assertDefined } from '../core/assert.ts';

const orderSchema = JSON.stringify({
  type: 'record',
  name: 'Order',
  fields: [
    { name: 'id', type: 'string' },
    { name: 'paid', type: 'boolean' },
  ],
});

function load(text: string, files: Readonly<Record<string, string | Buffer>> = {}) {
  const read = (path: string) => Buffer.from(assertDefined({ 'order.avsc': orderSchema, ...files }[path], 'the file'));
  return loadProject({ where: 'highwater.yaml', text, read });
}

const project = `# Zürich
cluster: { brokerIds: [0, 7], racks: [a, 2] }
topics:
  007:
  orders:
    replicaAssignment: [[7, 0]]
    configs:
      retention.ms: 9223372036854775807
    schema: order.avsc
users: { alice: Zürich }
acls:
  - { principal: 'User:alice', topic: orders, operations: [Read, Write] }
`;

test.each([
  ['UTF-8', Buffer.from(project)],
  ['UTF-8 with a byte-order mark and CRLF', Buffer.from(`\ufeff${project.replaceAll('\n', '\r\n')}`)],
  ['UTF-16', Buffer.from(`\ufeff${project}`, 'utf16le')],
  ['Windows-1252', Buffer.from(project, 'latin1')],
])('reads a project file encoded as %s', (_, bytes) => {
  expect(load(decodeTextFile(bytes))).toMatchObject({
    cluster: {
      brokers: 2,
      racks: ['a', '2'],
      schemaRegistry: true,
      configs: { 'authorizer.class.name': expect.stringContaining('StandardAuthorizer') },
    },
    topics: [
      { name: '007' },
      { name: 'orders', configs: { 'retention.ms': '9223372036854775807' }, schema: { subject: 'orders-value' } },
    ],
    users: { alice: 'Zürich' },
    acls: [{ operation: 'Read', resourceType: 'topic' }, { operation: 'Write' }],
  });
});

test.each([
  ['topics:', 'Topics:', 'line 3: Topics: there is no such setting here; did you mean "topics"?'],
  ['  orders:', '\torders:', /line [456]: there is a tab/],
  ['retention.ms', 'retention.mss', /line 8: .* did you mean retention\.ms\?/],
  ['[[7, 0]]', '[[7, 1]]', 'line 6: topics.orders.replicaAssignment.0: there is no broker 1'],
  ['replicaAssignment: [[7, 0]]', 'replicationFactor: 3', /line 6: .* at most 2/],
  ['order.avsc', 'missing.avsc', /line 9: .* missing\.avsc can't be read/],
  ['007:', 'prototype:', 'line 4: topics.prototype: this name is reserved'],
  ['007:', '_schemas:', /line 4: .* internal/],
  ['[0, 7]', '[7, 7]', /line 2: .* an id appears twice/],
  ['racks: [a, 2]', 'configs: { listeners: x }', /line 2: .* listeners can’t be set/],
  ['racks: [a, 2]', 'schemaRegistry: false', /line 2: .* a topic has a schema/],
  ['topic: orders,', 'topic: orders, group: g,', /line 12: .* exactly one of/],
  ['{ alice: Zürich }', '[alice:secret]', /line 10: users: must be a map .* not a list/],
  ['racks: [a, 2]', 'configs: [num.partitions=3]', 'line 2: cluster.configs: must be a map'],
  ['retention.ms: ', '- retention.ms=', 'line 7: topics.orders.configs: must be a map'],
  ['topics:', 'services: { kafka: { image: apache/kafka } }\ntopics:', /line 3: .* compose file; .* init --from/],
  ['topics:', 'services: [npm start]\ntopics:', 'line 3: services: must be a map'],
  ['topics:', 'services: { a: { command: x, env: A=1 } }\ntopics:', 'line 3: services.a.env: must be a map'],
  ['topics:', 'services: { a: { command: " " } }\ntopics:', 'line 3: services.a.command: must name a program'],
  ['topics:', 'services: { a: { command: x, stopTimeout: 30 } }\ntopics:', /line 3: .* needs a unit, as in 30s/],
  ['topics:', 'services: { a: { instances: 2 } }\ntopics:', 'line 3: services.a: needs either command or compose'],
  ['topics:', 'services: { a: { compose: a } }\ntopics:', 'line 3: services.a.compose: needs the Compose file'],
  ['topics:', 'compose: c.yml\nservices: { a: { compose: a, command: x } }\ntopics:', /line 4: .* not both/],
  ['topics:', 'compose: c.yml\nservices: { a: { compose: --all } }\ntopics:', /line 4: .* of a Compose service has/],
  ['topics:', 'compose: c.yml\nservices: { a: { compose: x }, b: { compose: x } }\ntopics:', 'a already runs x'],
  ['topics:', 'services: { a b: { command: x } }\ntopics:', /line 3: .* a service name has letters/],
  ['alice: Zürich', 'alice: 0123', /line 10: users.alice: must be a string(?!.*123)/],
])('replacing %s with %s in a valid project file gives an error with the line number', (before, after, message) => {
  expect(() => load(project.replace(before, after))).toThrow(message);
});

async function seedOf(settings: string, file: string, content: string | Buffer): Promise<string[]> {
  const loaded = load(`topics:\n  orders: { ${settings} }`, { [file]: content });
  const topic = assertDefined(loaded.topics[0], 'the topic');
  const records = await openSeedRecordSource(loaded, topic, {
    key: null,
    value: topic.schema && { ...topic.schema, id: 9 },
  });
  const texts: string[] = [];
  for await (const { key, value } of records()) {
    texts.push(`${Buffer.from(key ?? []).toString()} ${Buffer.from(value ?? []).toString('hex')}`);
  }
  return texts;
}

const lines = '{"id":"1","paid":true}\n{"id":"ü","paid":false}\n';

test.each([
  ['orders.jsonl', lines],
  ['ORDERS.JSONL', Buffer.from(`\ufeff${lines.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['orders.csv', Buffer.from('ID;Paid\r\n1;TRUE\r\nü;FALSE\r\n', 'latin1')],
])('the records of the seed file %s are encoded with the topic’s schema', async (file, content) => {
  expect(await seedOf(`schema: order.avsc, seed: ${file}`, file, content)).toEqual([
    '1 0000000009023101',
    'ü 000000000904c3bc00',
  ]);
});

test.each([
  ['schema: order.avsc, seed: s.jsonl', `${lines}{"id":"3"}`, /line 2: .* line 3 of s\.jsonl does not fit .*paid/],
  ['seed: s.jsonl', `${lines}{"id":`, 'line 3 of s.jsonl'],
  ['seed: s.jsonl', '', 'has no records'],
  ['seed: { file: s.jsonl, key: orderId }', lines, 'has the field "orderId"'],
  ['seed: s.jsonl, configs: { cleanup.policy: compact }', '{"a":1}', 'line 1 of s.jsonl has no key'],
  ['seed: s.csv', 'red,green\nblue,black\n', 'may be a header'],
])('rejects an invalid seed file for a topic with the settings { %s }', async (settings, content, message) => {
  await expect(seedOf(settings, /s\.(jsonl|csv)/.exec(settings)?.[0] ?? '', content)).rejects.toThrow(message);
});

test('a project with 8,000 topics that share their settings is read', () => {
  const topics = Array.from({ length: 7999 }, (_, index) => `  t${index}: *shared\n`).join('');
  const loaded = load(`topics:\n  first: &shared { partitions: 2 }\n${topics}`).topics;
  expect(loaded.filter(({ partitions }) => partitions === 2)).toHaveLength(8000);
});

test('a quoted number is reported with advice', () => {
  expect(() => load('topics: { a: { partitions: "3" } }')).toThrow('must be a number, not "3"; remove the quotes');
});

test('cluster.ports implies the number of brokers, and must fit the other settings', () => {
  expect(load('cluster: { ports: [19092, 29092] }').cluster).toMatchObject({ brokers: 2, ports: [19_092, 29_092] });
  expect(() => load('cluster: { ports: [9092], port: 9092 }')).toThrow('either port or ports');
  expect(() => load('cluster: { ports: [9092], brokers: 2 }')).toThrow('one port for each of the 2 brokers');
  expect(() => load('cluster: { ports: [9092, 9092] }')).toThrow('a port is used twice');
});
