import { expect, test, vi } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import type { ControllerChannel } from '../registration/controller-channel.ts';
import { AutoTopicCreation } from './auto-topic-creation.ts';
import { CreationHolds } from './creation-holds.ts';

const invalid = { errorCode: ErrorCode.INVALID_REPLICATION_FACTOR, errorMessage: 'only 1 broker(s) are registered' };
const noError = { errorCode: ErrorCode.NONE, errorMessage: null };

test('logs a failed topic creation once per distinct reason', async () => {
  const reported: string[] = [];
  let outcome: typeof invalid | typeof noError = invalid;
  const send: ControllerChannel['send'] = (api) => {
    const topics = [{ name: '__consumer_offsets', ...outcome }];
    const bytes = createTopicsApi.response.encodeToBuffer(7, { topics });
    return Promise.resolve(api.response.decodeFrom(bytes, 7));
  };
  const creation = new AutoTopicCreation({ send }, new BrokerSettings({ 'node.id': '1' }), (text) =>
    reported.push(text),
  );
  const sendRequest = async (): Promise<void> => {
    creation.request(['__consumer_offsets']);
    await new Promise((resolve) => setImmediate(resolve));
  };
  const line =
    "Auto topic creation failed for __consumer_offsets with error 'INVALID_REPLICATION_FACTOR': only 1 broker(s) are registered";
  await sendRequest();
  await sendRequest();
  expect(reported).toEqual([line]);
  outcome = noError;
  await sendRequest();
  outcome = invalid;
  await sendRequest();
  expect(reported).toEqual([line, line]);
});

test('does not create a held topic until its hold is released or has expired', () => {
  let nowMs = 0;
  const holds = new CreationHolds({ monotonicMs: () => nowMs });
  const send = vi.fn(() => new Promise<never>(() => undefined));
  const creation = new AutoTopicCreation({ send }, new BrokerSettings({ 'node.id': '1' }), () => undefined, holds);
  holds.hold('orders', 100);
  holds.hold('rates', 100);
  expect(creation.request(['orders', 'rates']).get('orders')).toBe(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
  expect(send).not.toHaveBeenCalled();
  holds.hold('orders', 0);
  creation.request(['orders']);
  expect(send).toHaveBeenCalledTimes(1);
  nowMs = 100;
  creation.request(['rates']);
  expect(send).toHaveBeenCalledTimes(2);
});
