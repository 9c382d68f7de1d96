import * as v from 'valibot';
import { expect, test } from 'vitest';
import { accessEndpointInputs, type AclView } from './access.ts';
import { schemaEndpointInputs } from './schemas.ts';

test('user, resource and subject names keep their surrounding spaces', () => {
  expect(v.parse(accessEndpointInputs['access.deleteUser'], { user: ' alice' })).toEqual({ user: ' alice' });
  const quota = { entity: { user: 'alice ', clientId: null }, values: { request_percentage: null } };
  expect(v.parse(accessEndpointInputs['access.setQuota'], quota)).toEqual(quota);
  const acl: AclView = {
    resourceType: 'group',
    resourceName: 'reports ',
    patternType: 'literal',
    principal: 'User:alice ',
    host: '*',
    operation: 'Read',
    permission: 'allow',
  };
  expect(v.parse(accessEndpointInputs['access.deleteAcl'], acl)).toEqual(acl);
  expect(v.parse(schemaEndpointInputs['schemas.delete'], { subject: 'orders-value ' })).toEqual({
    subject: 'orders-value ',
  });
});
