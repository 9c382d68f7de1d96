import { describe, expect, it } from 'vitest';
import { describeClusterApi } from '../../../wire/protocol/messages/describe-cluster.ts';
import { describeConfigsApi } from '../../../wire/protocol/messages/describe-configs.ts';
import { describeTopicPartitionsApi } from '../../../wire/protocol/messages/describe-topic-partitions.ts';
import { incrementalAlterConfigsApi } from '../../../wire/protocol/messages/incremental-alter-configs.ts';
import { metadataApi } from '../../../wire/protocol/messages/metadata.ts';
import { zeroUuid } from '../../../wire/protocol/uuid.ts';
import { type TestAccessControlOptions, topicIdOf } from '../access.test-kit.ts';
import { sendAsAlice, operationBitsOf, clusterDenied, groupDenied, topicDenied } from './guards.test-kit.ts';

describe('Metadata guard', () => {
  const topics = ['mine', 'other'];
  const acls = ['ALLOW User:alice READ on TOPIC mine'];
  const all = (names: readonly string[]) => ({ topics: names.map((name) => ({ name, topicId: topicIdOf(name) })) });

  it('a request for all topics returns only the topics that the client can describe', async () => {
    const { response } = await sendAsAlice({ acls, topics }, metadataApi, 12, { topics: null }, () => all(topics));
    expect(response.topics.map(({ name }) => name)).toEqual(['mine']);
  });

  it('a v0 request whose topics are all denied is not treated as a request for all topics', async () => {
    const everything = await sendAsAlice({ acls, topics }, metadataApi, 0, { topics: [] }, () => all(topics));
    expect(everything.response.topics.map(({ name }) => name)).toEqual(['mine']);
    const other = await sendAsAlice({ acls, topics }, metadataApi, 0, { topics: [{ name: 'other' }] }, () =>
      all(topics),
    );
    expect(other.response.topics).toMatchObject([{ name: 'other', errorCode: topicDenied }]);
  });

  it('does not reveal whether an unauthorized topic exists', async () => {
    const requested = [{ name: 'other' }, { name: 'nowhere' }, { name: 'mine' }];
    const { served, response } = await sendAsAlice({ acls, topics }, metadataApi, 12, { topics: requested }, () =>
      all(['mine']),
    );
    expect(served?.topics?.map(({ name }) => name)).toEqual(['mine']);
    expect(response.topics.slice(1)).toMatchObject([
      { name: 'other', topicId: zeroUuid, errorCode: topicDenied, partitions: [] },
      { name: 'nowhere', topicId: zeroUuid, errorCode: topicDenied, partitions: [] },
    ]);
  });

  it('does not reveal the name of an unauthorized topic requested by id', async () => {
    const requested = [{ name: null, topicId: topicIdOf('other') }];
    const { response } = await sendAsAlice({ acls, topics }, metadataApi, 12, { topics: requested });
    expect(response.topics).toMatchObject([{ name: null, topicId: topicIdOf('other'), errorCode: topicDenied }]);
  });

  it.each([
    [[], false],
    [['ALLOW User:alice CREATE on TOPIC new'], true],
    [['ALLOW User:alice CREATE on CLUSTER kafka-cluster'], true],
  ])('auto-creating a missing topic requires CREATE permission (ACLs: %j)', async (rights, mayCreate) => {
    const given = { acls: ['ALLOW User:alice DESCRIBE on TOPIC *', ...rights], topics };
    const request = { topics: [{ name: 'new' }], allowAutoTopicCreation: true };
    const { served, response } = await sendAsAlice(given, metadataApi, 12, request, () => all(['new']));
    expect(served?.topics?.length).toBe(mayCreate ? 1 : 0);
    if (!mayCreate) expect(response.topics.at(-1)).toMatchObject({ name: 'new', errorCode: topicDenied });
  });

  it('reports only the operations that the client is authorized for', async () => {
    const request = { topics: null, includeTopicAuthorizedOperations: true, includeClusterAuthorizedOperations: true };
    const handler = () => ({ ...all(['mine']), clusterAuthorizedOperations: operationBitsOf('ALTER') });
    const withoutPermission = await sendAsAlice({ acls, topics }, metadataApi, 9, request, handler);
    expect(withoutPermission.response.topics[0]?.topicAuthorizedOperations).toBe(operationBitsOf('READ', 'DESCRIBE'));
    expect(withoutPermission.response.clusterAuthorizedOperations).toBe(0);
    const describes = [...acls, 'ALLOW User:alice DESCRIBE on CLUSTER kafka-cluster'];
    const withPermission = await sendAsAlice({ acls: describes, topics }, metadataApi, 9, request, handler);
    expect(withPermission.response.clusterAuthorizedOperations).toBe(operationBitsOf('DESCRIBE'));
  });
});

describe('DescribeTopicPartitions guard', () => {
  const topics = ['mine', 'other'];
  const handler = (request: { readonly topics: readonly { readonly name: string }[] }) => ({
    topics: request.topics.map(({ name }) => ({ name })),
  });

  it('a request for all topics returns only the topics that the client can describe', async () => {
    const given = { acls: ['ALLOW User:alice READ on TOPIC mine'], topics };
    const { response } = await sendAsAlice(given, describeTopicPartitionsApi, 0, { topics: [] }, handler);
    expect(response.topics).toMatchObject([
      { name: 'mine', topicAuthorizedOperations: operationBitsOf('READ', 'DESCRIBE') },
    ]);
  });

  it('a request for all topics returns nothing if the client can describe none', async () => {
    const { served, response } = await sendAsAlice({ topics }, describeTopicPartitionsApi, 0, { topics: [] }, handler);
    expect(served).toBeNull();
    expect(response).toMatchObject({ topics: [], nextCursor: null });
  });

  it.each([
    ['deleted', 'gone', []],
    ['unauthorized', 'hidden', []],
    ['unauthorized', 'hidden', ['early', 'hidden', 'mine']],
  ])('continues after the %s cursor topic %s in a request for %j', async (_, topicName, names) => {
    const acls = ['early', 'mine'].map((name) => `ALLOW User:alice READ on TOPIC ${name}`);
    const given = { acls, topics: ['early', 'hidden', 'mine'] };
    const request = { topics: names.map((name) => ({ name })), cursor: { topicName, partitionIndex: 1 } };
    const { served } = await sendAsAlice(given, describeTopicPartitionsApi, 0, request, handler);
    expect(served).toMatchObject({ topics: [{ name: 'mine' }], cursor: null });
  });

  it('denies an unauthorized topic requested by name', async () => {
    const { response } = await sendAsAlice(
      { topics },
      describeTopicPartitionsApi,
      0,
      { topics: [{ name: 'other' }] },
      handler,
    );
    expect(response.topics).toMatchObject([{ name: 'other', errorCode: topicDenied, topicId: zeroUuid }]);
  });
});

describe('DescribeCluster guard', () => {
  it.each([
    ['client', [], 0, 0],
    ['controller', ['DESCRIBE'], clusterDenied, -(2 ** 31)],
    ['controller', ['ALTER'], 0, operationBitsOf('ALTER', 'DESCRIBE')],
  ] as const)('on the %s listener, cluster permissions %j give error code %i', async (listener, rights, code, bits) => {
    const acls = rights.map((operation) => `ALLOW User:alice ${operation} on CLUSTER kafka-cluster`);
    const request = { includeClusterAuthorizedOperations: true };
    const { response } = await sendAsAlice({ acls }, describeClusterApi, 2, request, undefined, listener);
    expect(response).toMatchObject({ errorCode: code, clusterAuthorizedOperations: bits });
  });
});

describe('config guards', () => {
  it.each([
    [2, 'foo', topicDenied, 'TOPIC foo'],
    [32, 'g', groupDenied, 'GROUP g'],
    [4, '1', clusterDenied, 'CLUSTER kafka-cluster'],
    [16, 'm', clusterDenied, 'CLUSTER kafka-cluster'],
  ])(
    'resource type %i (%s) requires DESCRIBE_CONFIGS to describe and ALTER_CONFIGS to alter',
    async (resourceType, resourceName, code, aclResource) => {
      const described = { resources: [{ resourceType, resourceName }] };
      const altered = { resources: [{ resourceType, resourceName, configs: [] }] };
      const { response } = await sendAsAlice({}, describeConfigsApi, 4, described);
      expect(response.results).toMatchObject([{ errorCode: code, resourceType, resourceName, configs: [] }]);
      const alterer = { acls: [`ALLOW User:alice ALTER_CONFIGS on ${aclResource}`] };
      const describer = { acls: [`ALLOW User:alice DESCRIBE_CONFIGS on ${aclResource}`] };
      const alter = async (given: TestAccessControlOptions) =>
        (await sendAsAlice(given, incrementalAlterConfigsApi, 1, altered, undefined, 'controller')).response.responses;
      expect((await sendAsAlice(alterer, describeConfigsApi, 4, described)).response.results).toEqual([]);
      expect(await alter(alterer)).toEqual([]);
      expect(await alter(describer)).toMatchObject([{ errorCode: code, resourceType, resourceName }]);
    },
  );
});
