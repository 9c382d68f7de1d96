import * as v from 'valibot';
import { expect, test } from 'vitest';
import { schemaEndpointInputs } from './schemas.ts';

test.each([
  { guid: 'b79fbde4-2cb6-3f5f-5530-2adbd99a19fa', isValid: true },
  { guid: '../subjects', isValid: false },
])('the validity of the schema GUID $guid is $isValid', ({ guid, isValid }) => {
  expect(v.is(schemaEndpointInputs['schemas.resolve'], { subject: 'orders-value', reference: guid })).toBe(isValid);
  expect(v.is(schemaEndpointInputs['schemas.byGuids'], { guids: [guid] })).toBe(isValid);
});
