import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import type { RecordView } from '../../../main/contract/endpoints/records.ts';
import { ResponseCache } from '../../state/response-cache.ts';
import { renderOnPage } from '../../testing/render-on-page.ts';
import type { RecordFeedQuery } from './feed-query.ts';
import ReadNotices from './ReadNotices.svelte';
import { RecordFeed } from './record-feed.svelte.ts';
import RecordFoot from './RecordFoot.svelte';

/** Returns a list that shows two undecodable records, and has read and dropped three older ones. */
function createFeed(text: string): RecordFeed {
  const bridge = {} as EngineTransport;
  const feed = new RecordFeed(bridge, new ResponseCache(bridge));
  const reason = 'Value: binary data in an unknown format';
  feed.query = { topic: 'orders', from: { kind: 'last', count: 2 }, text, expression: '' } as RecordFeedQuery;
  feed.messages = [3, 4].map((offset) => ({ partition: 0, offset, decoded: { failure: reason } }) as RecordView);
  feed.older = 3;
  feed.undecoded = [{ reason, count: 5 }];
  return feed;
}

test.each([
  ['', '2 records'],
  ['needle', '5 matches'],
])('rows that were read for the text "%s" are counted as %s', (text, total) => {
  const actions = { onagain() {}, onolder: undefined, onfurther: undefined, onnewest: undefined, onunsort: undefined };
  renderOnPage(RecordFoot, { feed: createFeed(text), live: false, waiting: 0, deletedCount: 0, older: 3, ...actions });
  expect(screen.getByText(total)).toBeTruthy();
});

test.each([
  [false, '2 records could not be decoded'],
  [true, '5 records could not be decoded'],
])('only a search counts undecodable records that it does not list (search: %s)', (searching, notice) => {
  renderOnPage(ReadNotices, { feed: createFeed(''), searching, onagain() {} });
  expect(screen.getByRole('status').textContent).toContain(notice);
});
