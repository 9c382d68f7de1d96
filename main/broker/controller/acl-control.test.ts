// Tests CreateAcls and DeleteAcls: the records written, validation errors and their messages, and filter matching.

import { describe, expect, it } from 'vitest';
import { AclOperation, PatternType, PermissionType, ResourceType } from '../access/acl.ts';
import { standardAuthorizerClassName } from '../access/access.ts';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { bootstrapRecords } from '../metadata/features.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { emptyMetadataImage, imageToRecords, type MetadataImage } from '../metadata/metadata-image.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { CreateAclsRequest } from '../../wire/protocol/messages/create-acls.ts';
import type { DeleteAclsRequest } from '../../wire/protocol/messages/delete-acls.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { createAcls, deleteAcls } from './acl-control.ts';
import { controllerView } from './decision.test-kit.ts';
import type { ControllerDecisionContext, ControllerResult } from './decision.ts';

type Creation = CreateAclsRequest['creations'][number];
type Filter = DeleteAclsRequest['filters'][number];

const provenance = { lastContainedOffset: 1, lastContainedEpoch: 1, lastContainedLogTimeMs: 0 };

class Controller {
  image: MetadataImage = new MetadataDelta(emptyMetadataImage).replayAll(bootstrapRecords()).apply(provenance);
  readonly #settings: Record<string, string>;
  readonly #random = seededRandom(1, 'acls');

  constructor(authorizer = standardAuthorizerClassName) {
    this.#settings = { 'node.id': '1', 'authorizer.class.name': authorizer };
  }

  create(...creations: Partial<Creation>[]) {
    const full = creations.map((each) => ({ ...readFoo, ...each }));
    return this.#run((view) => createAcls(view, { creations: full })).results;
  }

  delete(...filters: Partial<Filter>[]) {
    const full = filters.map((each) => ({ ...matchAllFilter, ...each }));
    return this.#run((view) => deleteAcls(view, { filters: full })).filterResults;
  }

  #run<Response>(decide: (view: ControllerDecisionContext) => ControllerResult<Response>): Response {
    const settings = new BrokerSettings(this.#settings);
    const { records, response } = decide(controllerView({ image: this.image, settings, random: this.#random }));
    this.image = new MetadataDelta(this.image).replayAll(records).apply(provenance);
    return response;
  }
}

const readFoo: Creation = {
  resourceType: ResourceType.TOPIC,
  resourceName: 'foo',
  resourcePatternType: PatternType.LITERAL,
  principal: 'User:alice',
  host: '*',
  operation: AclOperation.READ,
  permissionType: PermissionType.ALLOW,
};

const matchAllFilter: Filter = {
  resourceTypeFilter: ResourceType.ANY,
  resourceNameFilter: null,
  patternTypeFilter: PatternType.ANY,
  principalFilter: null,
  hostFilter: null,
  operation: AclOperation.ANY,
  permissionType: PermissionType.ANY,
};

const success = { errorCode: ErrorCode.NONE, errorMessage: null };
/** Kafka's CreateAcls response has an empty error message, not null, for a successful creation. */
const creationSuccess = { errorCode: ErrorCode.NONE, errorMessage: '' };

describe('CreateAcls', () => {
  it('stores a duplicate ACL only once', () => {
    const controller = new Controller();
    expect(controller.create({}, {}, { host: '10.0.0.1' })).toEqual([
      creationSuccess,
      creationSuccess,
      creationSuccess,
    ]);
    expect(controller.create({})).toEqual([creationSuccess]);
    expect([...controller.image.acls.values()].map(({ host }) => host)).toEqual(['*', '10.0.0.1']);
  });

  it('created ACLs survive a snapshot round trip', () => {
    const controller = new Controller();
    controller.create({}, { operation: AclOperation.WRITE });
    const loaded = new MetadataDelta(emptyMetadataImage, { isSnapshot: true })
      .replayAll(imageToRecords(controller.image))
      .apply(provenance);
    expect(loaded.acls).toEqual(controller.image.acls);
  });

  it.each<[Partial<Creation>, string]>([
    [{ resourceType: ResourceType.ANY }, 'Invalid resourceType ANY'],
    [{ resourceType: 77 }, 'Invalid resourceType UNKNOWN'],
    [{ resourcePatternType: PatternType.MATCH }, 'Invalid patternType MATCH'],
    [{ resourcePatternType: PatternType.ANY }, 'Invalid patternType ANY'],
    [{ operation: AclOperation.ANY }, 'Invalid operation ANY'],
    [{ operation: -3 }, 'Invalid operation UNKNOWN'],
    [{ permissionType: PermissionType.ANY }, 'Invalid permissionType ANY'],
    [{ resourceName: '' }, 'Invalid empty resource name'],
    [{ resourceType: ResourceType.CLUSTER }, 'The only valid name for the CLUSTER resource is kafka-cluster'],
    [
      { principal: 'alice' },
      'Could not parse principal from `alice` (no colon is present separating the principal type from the principal name)',
    ],
  ])('rejects %j but creates the valid ACL in the same request', (creation, errorMessage) => {
    const controller = new Controller();
    const refused = { errorCode: ErrorCode.INVALID_REQUEST, errorMessage };
    expect(controller.create(creation, {})).toEqual([refused, creationSuccess]);
    expect(controller.image.acls.size).toBe(1);
  });
});

describe('DeleteAcls', () => {
  const created: readonly (readonly [string, Partial<Creation>])[] = [
    ['foo', {}],
    ['foo write', { operation: AclOperation.WRITE }],
    ['foo of bob', { principal: 'User:bob' }],
    ['foo denied', { permissionType: PermissionType.DENY }],
    ['foo from 10.0.0.1', { host: '10.0.0.1' }],
    ['fo*', { resourceName: 'fo', resourcePatternType: PatternType.PREFIXED }],
    ['foo*', { resourceName: 'foo', resourcePatternType: PatternType.PREFIXED }],
    ['*', { resourceName: '*' }],
    ['bar', { resourceName: 'bar' }],
    ['group foo', { resourceType: ResourceType.GROUP }],
  ];
  const topicFoo = { resourceTypeFilter: ResourceType.TOPIC, resourceNameFilter: 'foo' };
  const ofFoo = ['foo', 'foo write', 'foo of bob', 'foo denied', 'foo from 10.0.0.1'];

  it.each<[string, Partial<Filter>, readonly string[]]>([
    ['ANY in every field', {}, created.map(([name]) => name)],
    ['a type', { resourceTypeFilter: ResourceType.GROUP }, ['group foo']],
    ['a name, literal', { ...topicFoo, patternTypeFilter: PatternType.LITERAL }, ofFoo],
    ['a name, prefixed', { ...topicFoo, patternTypeFilter: PatternType.PREFIXED }, ['foo*']],
    ['a name, any pattern', topicFoo, [...ofFoo, 'foo*']],
    [
      'MATCH on a name with literal ACLs',
      { ...topicFoo, patternTypeFilter: PatternType.MATCH },
      [...ofFoo, 'fo*', 'foo*', '*'],
    ],
    [
      'MATCH on a name without literal ACLs',
      { ...topicFoo, resourceNameFilter: 'fog', patternTypeFilter: PatternType.MATCH },
      ['fo*', '*'],
    ],
    ['all prefixes', { patternTypeFilter: PatternType.PREFIXED }, ['fo*', 'foo*']],
    ['the literal wildcard', { resourceNameFilter: '*', patternTypeFilter: PatternType.LITERAL }, ['*']],
    ['a principal', { principalFilter: 'User:bob' }, ['foo of bob']],
    ['a host', { hostFilter: '10.0.0.1' }, ['foo from 10.0.0.1']],
    ['an operation', { operation: AclOperation.WRITE }, ['foo write']],
    ['a permission', { permissionType: PermissionType.DENY }, ['foo denied']],
    ['a principal without ACLs', { principalFilter: 'User:carol' }, []],
  ])('filters by %s', (_name, filter, expected) => {
    const controller = new Controller();
    controller.create(...created.map(([, creation]) => creation));
    const nameById = new Map([...controller.image.acls.keys()].map((id, index) => [id, created[index]?.[0]]));
    const [result] = controller.delete(filter);
    expect(result).toMatchObject({ ...success, matchingAcls: expected.map(() => success) });
    const left = [...controller.image.acls.keys()].map((id) => nameById.get(id));
    expect(created.map(([name]) => name).filter((name) => !left.includes(name))).toEqual(expected);
  });

  it('reports a deleted ACL under every filter that matches it', () => {
    const controller = new Controller();
    controller.create({});
    const { resourcePatternType: patternType, ...rest } = readFoo;
    const expected = { ...success, matchingAcls: [{ ...success, ...rest, patternType }] };
    expect(controller.delete({}, { principalFilter: 'User:alice' })).toEqual([expected, expected]);
    expect(controller.image.acls.size).toBe(0);
  });

  it.each<[Partial<Filter>, string]>([
    [{ resourceTypeFilter: 99 }, 'Unknown patternFilter.'],
    [{ patternTypeFilter: 99 }, 'Unknown patternFilter.'],
    [{ operation: 99 }, 'Unknown entryFilter.'],
    [{ permissionType: 99 }, 'Unknown entryFilter.'],
  ])('rejects the filter %j', (filter, errorMessage) => {
    const controller = new Controller();
    controller.create({});
    const refused = { errorCode: ErrorCode.INVALID_REQUEST, errorMessage, matchingAcls: [] };
    expect(controller.delete(filter)).toEqual([refused]);
    expect(controller.image.acls.size).toBe(1);
  });
});

it('returns SECURITY_DISABLED when no authorizer is configured', () => {
  const controller = new Controller('');
  const refused = { errorCode: ErrorCode.SECURITY_DISABLED, errorMessage: 'No Authorizer is configured.' };
  expect(controller.create({})).toEqual([refused]);
  expect(controller.delete({})).toEqual([{ ...refused, matchingAcls: [] }]);
  expect(controller.image.acls.size).toBe(0);
});
