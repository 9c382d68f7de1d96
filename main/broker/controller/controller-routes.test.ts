// Tests requests that a client sends directly to the controller listener of a node that has an authorizer.

import { expect, it } from 'vitest';
import type { RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { createPartitionsApi } from '../../wire/protocol/messages/create-partitions.ts';
import { deleteTopicsApi } from '../../wire/protocol/messages/delete-topics.ts';
import type { Api, Encodable } from '../../wire/protocol/schema.ts';
import { createTestAccessControl } from '../access/access.test-kit.ts';
import { createControllerRoutes } from './controller-routes.ts';
import { ControllerHarness } from './controller.test-kit.ts';

/** Sends the request as a user who has every permission on the topic `mine`, and may only describe `seen`. */
async function send<Q, P>(harness: ControllerHarness, api: Api<Q, P>, apiVersion: number, request: Encodable<Q>) {
  const acls = ['ALLOW User:alice ALL on TOPIC mine', 'ALLOW User:alice DESCRIBE on TOPIC seen'];
  const routes = createControllerRoutes(harness.controller, await createTestAccessControl({ acls, topics: ['mine'] }));
  const context = { principal: 'User:alice', clientAddress: '127.0.0.1', apiVersion } as RequestContext;
  const decoded = api.request.decodeFrom(api.request.encodeToBuffer(apiVersion, request), apiVersion);
  const route = routes.find((each) => each.api.key === api.key);
  return harness.settle(Promise.resolve(route?.handler(context, decoded)));
}

const topicNames = ['mine', 'seen', 'hidden'];
const allFailedWith = (errorCode: number) => topicNames.map((name) => ({ name, errorCode }));

it('an inactive controller returns NOT_CONTROLLER for every topic, including those that the ACL check refuses', async () => {
  const expected = allFailedWith(ErrorCode.NOT_CONTROLLER);
  const harness = new ControllerHarness(1);
  await harness.start();
  harness.controller.onShutdown();
  expect(await send(harness, deleteTopicsApi, 5, { topicNames })).toMatchObject({ responses: expected });
  const topics = topicNames.map((name) => ({ name, count: 2, assignments: null }));
  expect(await send(harness, createPartitionsApi, 3, { topics })).toMatchObject({ results: expected });
});

it('DeleteTopics returns TOPIC_DELETION_DISABLED for every topic, including those that the ACL check refuses', async () => {
  const harness = new ControllerHarness(1, { 'delete.topic.enable': 'false' });
  await harness.start();
  const responses = allFailedWith(ErrorCode.TOPIC_DELETION_DISABLED);
  expect(await send(harness, deleteTopicsApi, 5, { topicNames })).toMatchObject({ responses });
});
