import { expect, test } from 'vitest';
import type { MessageField, RequestMonitorUpdate } from '../../contract/request-views.ts';
import type { ClientRequestFeed } from '../drill-environment.ts';
import { RequestLog } from './request-log.ts';

const field = (name: string, value: string, fields: MessageField[] = []) => ({ name, value, fields }) as never;
const list = (name: string, ...entry: MessageField[]) => field(name, '', [field('0', '', entry)]);

test('an OffsetCommit request is enough to record a group as a reader of the topic', () => {
  const partitions = list('partitions', field('partitionIndex', '0'), field('committedOffset', '3'));
  const fields = [field('groupId', 'billing-retry'), list('topics', field('name', 'orders-retry'), partitions)];
  const subscribers: ((push: RequestMonitorUpdate) => void)[] = [];
  const feed: ClientRequestFeed = {
    follow(receive) {
      subscribers.push(receive);
      return () => undefined;
    },
    details: () => ({ request: { fields } }) as never,
  };
  const log = new RequestLog(feed);
  const commit = {
    id: 1,
    kind: 'client',
    api: 'OffsetCommit',
    state: 'answered',
    errors: [],
    clientId: null,
    wallMs: 1,
  };
  subscribers[0]?.({ requests: [commit as never], clients: null, clientCount: 1 });
  expect(log.readers).toEqual(new Map([['orders-retry', new Set(['billing-retry'])]]));
});
