// Fuzzes the broker's authorization layer, which can reject parts of a request and rewrite the response. A user with no
// ACLs or with partial access sends random requests, and a stub handler returns random responses. The final response
// must still be encodable.

import { expect, it } from 'vitest';
import { getApiAuthorizationMode, authorizeAndServeRequest } from '../../../main/broker/access/guarded-routes.ts';
import { createTestAccessControl } from '../../../main/broker/access/access.test-kit.ts';
import { CloseConnectionSignal } from '../../../main/wire/net/router.ts';
import { apis } from '../../../main/wire/protocol/api-keys.ts';
import type { Api } from '../../../main/wire/protocol/schema.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { generateRandomStruct } from './schema-values.ts';

const rights: readonly (readonly string[])[] = [
  [],
  ['TOPIC', 'GROUP', 'TRANSACTIONAL_ID'].map((type) => `ALLOW User:alice ALL on ${type} a`),
  ['TOPIC', 'GROUP', 'TRANSACTIONAL_ID'].map((type) => `ALLOW User:alice DESCRIBE on ${type} *`),
  ['ALLOW User:alice ALL on GROUP *', 'ALLOW User:alice ALL on TRANSACTIONAL_ID *'],
];
const knownValues = { texts: ['a', 'b'], uuids: [`a${'0'.repeat(20)}A`], blobs: [] };
const requestsPerVersion = 12;

const cases = (['client', 'controller'] as const).flatMap((listener) =>
  (apis as readonly Api[])
    .filter((api) => getApiAuthorizationMode(listener, api) === 'guarded')
    .map((api) => [api.name, listener, api] as const),
);

it.each(cases)(
  'responses to random %s requests on the %s listener can still be encoded after ACLs are applied',
  async (name, listener, api) => {
    const random = seededRandom(7, `access ${name} ${listener}`);
    const make = (side: 'request' | 'response', version: number): unknown => {
      const message = api[side];
      const value = generateRandomStruct(message.fields, version, random, knownValues) as never;
      return message.decodeFrom(message.encodeToBuffer(version, value), version);
    };
    for (const acls of rights) {
      const access = await createTestAccessControl({ acls, topics: ['a'] });
      for (let apiVersion = api.versions.min; apiVersion <= api.versions.max; apiVersion++) {
        for (let count = 0; count < requestsPerVersion; count++) {
          const requestContext = { principal: 'User:alice', clientAddress: '127.0.0.1', apiVersion };
          const request = make('request', apiVersion);
          const serve = (): never => make('response', apiVersion) as never;
          try {
            const response = await authorizeAndServeRequest(access, listener, api.key, requestContext, request, serve);
            expect(api.response.encodeToBuffer(apiVersion, response as never).length).toBeGreaterThan(0);
          } catch (error) {
            // Produce with acks=0 can only report an error by closing the connection.
            if (!(error instanceof CloseConnectionSignal && name === 'Produce')) throw error;
          }
        }
      }
    }
  },
);
