import { expect, test } from 'vitest';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import { findTopicInResponse } from './topic-in-response.ts';

test('a topic is matched by name, or by id if the response has no names', () => {
  const byName = [
    { name: 'orders', topicId: zeroUuid },
    { name: 'payments', topicId: zeroUuid },
  ];
  expect(findTopicInResponse(byName, { name: 'payments', topicId: zeroUuid })).toBe(byName[1]);
  expect(findTopicInResponse(byName, { name: 'returns', topicId: zeroUuid })).toBeUndefined();
  const byId = [
    { name: '', topicId: 'of-orders' },
    { name: '', topicId: 'of-payments' },
  ];
  expect(findTopicInResponse(byId, { name: 'payments', topicId: 'of-payments' })).toBe(byId[1]);
});
