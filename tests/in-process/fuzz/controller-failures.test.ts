// Tests the responses that the controller builds when a whole request fails, for example with NOT_CONTROLLER. Each must
// be valid in the request's version, whatever the request contained.

import { expect, it } from 'vitest';
import { controllerApis } from '../../../main/broker/controller/controller-apis.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { generateRandomStruct } from './schema-values.ts';

const requestsPerVersion = 10;
const error = { errorCode: ErrorCode.NOT_CONTROLLER, errorMessage: 'No controller appears to be active.' };

it.each(controllerApis.map((served) => [served.api.name, served] as const))(
  'the error response of %s is encodable in every version',
  (name, { api, failed }) => {
    const random = seededRandom(3, name);
    for (let version = api.versions.min; version <= api.versions.max; version++) {
      for (let count = 0; count < requestsPerVersion; count++) {
        const request = generateRandomStruct(api.request.fields, version, random) as never;
        const decoded = api.request.decodeFrom(api.request.encodeToBuffer(version, request), version);
        const response = failed(decoded, error, version) as never;
        expect(api.response.encodeToBuffer(version, response).length, `version ${version}`).toBeGreaterThan(0);
      }
    }
  },
);
