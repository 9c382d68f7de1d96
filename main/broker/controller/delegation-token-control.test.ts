// Tests delegation tokens at the controller: who may create, renew and expire them, the error codes, and the records
// written.

import { describe, expect, it } from 'vitest';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { bootstrapRecords } from '../metadata/features.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { emptyMetadataImage, type MetadataImage } from '../metadata/metadata-image.ts';
import { featureRecord } from '../metadata/settings-image.ts';
import type { Requester } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { controllerView } from './decision.test-kit.ts';
import type { ControllerDecisionContext, ControllerResult } from './decision.ts';
import {
  createDelegationToken,
  expireDelegationToken,
  removeExpiredTokens,
  renewDelegationToken,
} from './delegation-token-control.ts';

const provenance = { lastContainedOffset: 1, lastContainedEpoch: 1, lastContainedLogTimeMs: 0 };
const hourMs = 3_600_000;
const requester = (name: string): Requester => ({ principal: `User:${name}`, clientAddress: '127.0.0.1' });
const [alice, bob, carol] = [requester('alice'), requester('bob'), requester('carol')];
const renewedBy = (name: string) => [{ principalType: 'User', principalName: name }];
const defaultOwner = { ownerPrincipalType: null, ownerPrincipalName: null };

class Controller {
  image: MetadataImage;
  wallMs = 1_000_000;
  readonly #random = seededRandom(1, 'tokens');
  readonly #settings: BrokerSettings;

  constructor(properties: Record<string, string> = { 'delegation.token.secret.key': 'secret' }, metadataVersion = 30) {
    this.#settings = new BrokerSettings({
      'node.id': '1',
      'delegation.token.max.lifetime.ms': String(10 * hourMs),
      'delegation.token.expiry.time.ms': String(2 * hourMs),
      ...properties,
    });
    const records = [...bootstrapRecords(), featureRecord('metadata.version', metadataVersion)];
    this.image = new MetadataDelta(emptyMetadataImage).replayAll(records).apply(provenance);
  }

  get #view(): ControllerDecisionContext {
    return controllerView({ image: this.image, settings: this.#settings, random: this.#random, wallMs: this.wallMs });
  }

  create(client: Requester, request: Partial<Parameters<typeof createDelegationToken>[1]> = {}, apiVersion = 3) {
    const fullRequest = { ...defaultOwner, renewers: [], maxLifetimeMs: -1, ...request };
    return this.#replayed(createDelegationToken(this.#view, fullRequest, client, apiVersion));
  }

  renew(client: Requester, hmac: Buffer, renewPeriodMs = -1) {
    return this.#replayed(renewDelegationToken(this.#view, { hmac, renewPeriodMs }, client));
  }

  expire(client: Requester, hmac: Buffer, expiryTimePeriodMs = -1) {
    return this.#replayed(expireDelegationToken(this.#view, { hmac, expiryTimePeriodMs }, client));
  }

  sweep(): void {
    this.#replay(removeExpiredTokens(this.#view));
  }

  #replayed<Response>({ records, response }: ControllerResult<Response>): Response {
    this.#replay(records);
    return response;
  }

  #replay(records: readonly MetadataRecord[]): void {
    this.image = new MetadataDelta(this.image).replayAll(records).apply(provenance);
  }
}

describe('CreateDelegationToken', () => {
  it("makes the requester the owner, and caps the token's lifetime", () => {
    const controller = new Controller();
    const { tokenId, hmac, ...made } = controller.create(alice, { renewers: renewedBy('bob'), maxLifetimeMs: hourMs });
    expect(made).toMatchObject({
      errorCode: ErrorCode.NONE,
      principalType: 'User',
      principalName: 'alice',
      tokenRequesterPrincipalName: 'alice',
      issueTimestampMs: controller.wallMs,
      expiryTimestampMs: controller.wallMs + hourMs,
      maxTimestampMs: controller.wallMs + hourMs,
    });
    expect(hmac).toHaveLength(64);
    // The metadata log stores the token id but not the HMAC.
    expect(controller.image.delegationTokens.get(tokenId)).toEqual({
      owner: 'User:alice',
      requester: 'User:alice',
      renewers: ['User:bob'],
      issueTimestamp: controller.wallMs,
      maxTimestamp: controller.wallMs + hourMs,
      expirationTimestamp: controller.wallMs + hourMs,
      tokenId,
    });
    expect(controller.create(alice)).toMatchObject({
      expiryTimestampMs: controller.wallMs + 2 * hourMs,
      maxTimestampMs: controller.wallMs + 10 * hourMs,
    });
  });

  it('reports the requester separately from the owner in version 3, but not in version 2', () => {
    const forBob = { ownerPrincipalType: 'User', ownerPrincipalName: 'bob' };
    const controller = new Controller();
    expect(controller.create(alice, forBob)).toMatchObject({
      principalName: 'bob',
      tokenRequesterPrincipalName: 'alice',
    });
    expect(controller.create(alice, {}, 2)).toMatchObject({ principalName: 'alice', tokenRequesterPrincipalName: '' });
  });
});

describe('RenewDelegationToken and ExpireDelegationToken', () => {
  it('only the owner and renewers can renew a token, up to its maximum lifetime', () => {
    const controller = new Controller();
    const { hmac, maxTimestampMs, tokenId } = controller.create(alice, { renewers: renewedBy('bob') });
    controller.wallMs += hourMs;
    expect(controller.renew(bob, hmac)).toMatchObject({
      errorCode: 0,
      expiryTimestampMs: controller.wallMs + 2 * hourMs,
    });
    expect(controller.renew(alice, hmac, 1000)).toMatchObject({ expiryTimestampMs: controller.wallMs + 1000 });
    expect(controller.renew(carol, hmac)).toMatchObject({ errorCode: ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH });
    for (let hours = 0; hours < 8; hours++) {
      controller.renew(bob, hmac);
      controller.wallMs += hourMs;
    }
    expect(controller.renew(bob, hmac)).toMatchObject({ expiryTimestampMs: maxTimestampMs });
    expect(controller.image.delegationTokens.get(tokenId)?.expirationTimestamp).toBe(maxTimestampMs);
  });

  it('expires a token immediately or after the given period', () => {
    const controller = new Controller();
    const { hmac, tokenId } = controller.create(alice);
    expect(controller.expire(carol, hmac)).toMatchObject({ errorCode: ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH });
    expect(controller.expire(alice, hmac, 5000)).toMatchObject({ expiryTimestampMs: controller.wallMs + 5000 });
    expect(controller.expire(alice, hmac)).toMatchObject({ errorCode: 0, expiryTimestampMs: controller.wallMs });
    expect(controller.image.delegationTokens.has(tokenId)).toBe(false);
    expect(controller.renew(alice, hmac)).toMatchObject({ errorCode: ErrorCode.DELEGATION_TOKEN_NOT_FOUND });
    expect(controller.expire(alice, hmac)).toMatchObject({ errorCode: ErrorCode.DELEGATION_TOKEN_NOT_FOUND });
  });

  it('an expired token cannot be renewed or extended, and removeExpiredTokens deletes it', () => {
    const controller = new Controller();
    const expired = controller.create(alice);
    controller.wallMs += 2 * hourMs + 1;
    const fresh = controller.create(alice);
    expect(controller.renew(alice, expired.hmac)).toMatchObject({ errorCode: ErrorCode.DELEGATION_TOKEN_EXPIRED });
    expect(controller.expire(alice, expired.hmac, 5000)).toMatchObject({
      errorCode: ErrorCode.DELEGATION_TOKEN_EXPIRED,
    });
    controller.sweep();
    expect([...controller.image.delegationTokens.keys()]).toEqual([fresh.tokenId]);
  });
});

describe('rejected token requests', () => {
  const codes = (controller: Controller, client: Requester): number[] => [
    controller.create(client).errorCode,
    controller.renew(client, Buffer.alloc(64)).errorCode,
    controller.expire(client, Buffer.alloc(64)).errorCode,
  ];

  it.each<[string, Controller, Requester, number]>([
    ['without a secret key', new Controller({}), alice, ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED],
    ['on an old metadata.version', new Controller(undefined, 13), alice, ErrorCode.UNSUPPORTED_VERSION],
    [
      'for an anonymous client',
      new Controller(),
      requester('ANONYMOUS'),
      ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED,
    ],
    [
      'for a client that authenticated with a token',
      new Controller(),
      { ...alice, isByToken: true },
      ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED,
    ],
  ])('rejects create, renew and expire requests %s', (_condition, controller, client, code) => {
    expect(codes(controller, client)).toEqual([code, code, code]);
    expect(controller.image.delegationTokens.size).toBe(0);
  });

  it('rejects a renewer whose principal type is not User', () => {
    const renewers = [{ principalType: 'Group', principalName: 'x' }];
    expect(new Controller().create(alice, { renewers }).errorCode).toBe(ErrorCode.INVALID_PRINCIPAL_TYPE);
  });
});
