// Tests the authorization rules that all APIs share. The guards of individual APIs are tested in guards/.

import { describe, expect, it } from 'vitest';
import type { ListenerKind } from '../../wire/net/handler.ts';
import { apis } from '../../wire/protocol/api-keys.ts';
import { listGroupsApi } from '../../wire/protocol/messages/list-groups.ts';
import { voteApi } from '../../wire/protocol/messages/vote.ts';
import { createTestAccessControl } from './access.test-kit.ts';
import { getApiAuthorizationMode, authorizeAndServeRequest } from './guarded-routes.ts';
import { aliceRequester, sendAsAlice, clusterDenied } from './guards/guards.test-kit.ts';

describe('getApiAuthorizationMode', () => {
  const listeners: readonly (readonly [ListenerKind, 'broker' | 'controller'])[] = [
    ['client', 'broker'],
    ['controller', 'controller'],
  ];
  it.each(
    listeners.flatMap(([listener, kafka]) =>
      apis.filter((api) => api.listeners.includes(kafka)).map((api) => [api.name, listener, api] as const),
    ),
  )('%s has an access rule on the %s listener', (_name, listener, api) => {
    expect(getApiAuthorizationMode(listener, api)).not.toBeNull();
  });
});

it('a request waits until the ACLs are loaded, unless it comes from a super user', async () => {
  let ready = (): void => undefined;
  const whenReady = new Promise<void>((resolve) => (ready = resolve));
  const access = await createTestAccessControl({
    acls: ['ALLOW User:alice DESCRIBE on CLUSTER kafka-cluster'],
    whenReady,
  });
  const call = (principal: string) =>
    authorizeAndServeRequest(
      access,
      'client',
      listGroupsApi.key,
      { ...aliceRequester, principal, apiVersion: 4 },
      {},
      () => ({
        groups: [],
      }),
    );
  expect(call('User:root')).toEqual({ groups: [] });
  const waiting = call('User:alice');
  expect(waiting).toBeInstanceOf(Promise);
  ready();
  expect(await waiting).toEqual({ groups: [] });
});

it('requests between nodes require CLUSTER_ACTION', async () => {
  const { served, response } = await sendAsAlice({}, voteApi, 1, {}, undefined, 'controller');
  expect(served).toBeNull();
  expect(response.errorCode).toBe(clusterDenied);
  const acls = ['ALLOW User:alice CLUSTER_ACTION on CLUSTER kafka-cluster'];
  expect((await sendAsAlice({ acls }, voteApi, 1, {}, undefined, 'controller')).served).not.toBeNull();
});
