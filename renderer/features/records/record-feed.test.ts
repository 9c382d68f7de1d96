import { expect, onTestFinished, test } from 'vitest';
import type { EngineTransport, InputOf } from '../../../main/contract/contract.ts';
import type { RecordView } from '../../../main/contract/endpoints/records.ts';
import type { RecordFeedQuery } from './feed-query.ts';
import { RecordFeed } from './record-feed.svelte.ts';
import { ResponseCache } from '../../state/response-cache.ts';

const newest: RecordFeedQuery = {
  topic: 'orders',
  partitions: null,
  from: { kind: 'last', count: 200 },
  live: false,
  isolation: 'read_uncommitted',
  text: '',
  expression: '',
  control: false,
  decoders: { key: { id: 'auto', schema: null }, value: { id: 'auto', schema: null } },
};

/** A fake single-partition topic that contains `log`. */
function topicOf(log: string[], warnings = {}): { bridge: EngineTransport; refuse: (message: string) => void } {
  let refused: string | null = null;
  const bounds = () => [{ partition: 0, logStartOffset: 0, endOffset: log.length }];
  const handlers: Record<string, () => unknown> = {
    'messages.positions': () => ({ positions: [{ partition: 0, offset: 0 }], bounds: bounds(), unanswered: [] }),
    'messages.read': () => ({
      messages: log.map((value, offset) => ({ partition: 0, offset, value })),
      positions: [{ partition: 0, offset: log.length }],
      bounds: bounds(),
      problems: [],
      scanned: log.length,
      scannedBytes: log.length,
      failed: 0,
      undecoded: [],
      atEnd: true,
      gaps: [],
      throttledMs: 0,
      ...warnings,
    }),
  };
  handlers['messages.latest'] = () =>
    Object.assign({ superseded: [], values: [], isLimited: false, keyless: 0 }, handlers['messages.read']?.());
  const request = (endpoint: string): Promise<unknown> =>
    refused === null ? Promise.resolve(handlers[endpoint]?.()) : Promise.reject(new Error(refused));
  return { bridge: { request } as unknown as EngineTransport, refuse: (message) => (refused = message) };
}

const values = ({ messages }: RecordFeed): (RecordView['value'] | null)[] => messages.map(({ value }) => value);

test('shows the cached messages until the new response arrives', async () => {
  const log = ['a', 'b'];
  const { bridge } = topicOf(log);
  const cache = new ResponseCache(bridge);
  await new RecordFeed(bridge, cache).runQuery(newest);

  log.push('c');
  const feed = new RecordFeed(bridge, cache);
  const pendingRead = feed.runQuery(newest);
  expect(values(feed)).toEqual(['a', 'b']);
  await pendingRead;
  expect(values(feed)).toEqual(['a', 'b', 'c']);
});

test('clears the listed messages when a search starts, and when a request fails', async () => {
  const { bridge, refuse } = topicOf(['a']);
  const feed = new RecordFeed(bridge, new ResponseCache(bridge));
  await feed.runQuery(newest);
  const searched = feed.runQuery({ ...newest, text: 'b' });
  expect(values(feed)).toEqual([]);
  await searched;
  refuse('no broker answers');
  await feed.runQuery(newest);
  expect(values(feed)).toEqual([]);
  expect(feed.refusal?.message).toBe('no broker answers');
});

test('a list is read again once its missing leader responds, and asks a silent leader only a few times', async () => {
  const log: string[] = [];
  const topic = topicOf(log).bridge;
  let [responds, requestCount] = [false, 0];
  const request = (...args: Parameters<EngineTransport['request']>) => {
    requestCount++;
    return responds || args[0] !== 'messages.positions'
      ? topic.request(...args)
      : Promise.resolve({ positions: [], bounds: [], unanswered: [0] });
  };
  const bridge = { request } as unknown as EngineTransport;
  const feed = new RecordFeed(bridge, new ResponseCache(bridge));
  await feed.runQuery(newest);
  requestCount = 0;
  await feed.followPartitions([{ partition: 0, leader: -1, leaderEpoch: 1 }]);
  expect(requestCount).toBe(0);
  for (let poll = 0; poll < 20; poll++) await feed.followPartitions([{ partition: 0, leader: 1, leaderEpoch: 2 }]);
  expect([requestCount, feed.unanswered]).toEqual([5, [0]]);

  responds = true;
  log.push('a');
  await feed.followPartitions([{ partition: 0, leader: 2, leaderEpoch: 3 }]);
  expect([values(feed), feed.unanswered]).toEqual([['a'], []]);
});

test('starts tailing a partition once its leader responds', async () => {
  let hasLeader = false;
  const read: number[][] = [];
  const position = (partition: number) => ({ partition, offset: 7 });
  const request = (endpoint: string, input: Record<string, unknown>): Promise<unknown> => {
    if (endpoint === 'messages.positions') {
      const requestedPartitions = (input['partitions'] as number[] | null) ?? [0, 1];
      const found = requestedPartitions.filter((partition) => partition === 0 || hasLeader);
      const bounds = found.map((partition) => ({ partition, logStartOffset: 0, endOffset: 7 }));
      return Promise.resolve({
        positions: found.map(position),
        bounds,
        unanswered: requestedPartitions.filter((one) => !found.includes(one)),
      });
    }
    const positions = input['positions'] as { partition: number }[];
    read.push(positions.map(({ partition }) => partition));
    hasLeader = true;
    if (read.length === 2) feed.stop();
    return Promise.resolve({
      messages: [],
      positions,
      bounds: [],
      problems: [],
      scanned: 0,
      scannedBytes: 0,
      failed: 0,
      undecoded: [],
      gaps: [],
      throttledMs: 0,
    });
  };
  const bridge = { request } as unknown as EngineTransport;
  const feed = new RecordFeed(bridge, new ResponseCache(bridge));
  await feed.runQuery({ ...newest, from: { kind: 'newest' }, live: true });
  await expect.poll(() => read).toEqual([[0], [0, 1]]);
  expect(feed.unanswered).toEqual([]);
});

test('a stopped search is marked as stopped, not as complete', async () => {
  const { bridge } = topicOf(['a']);
  const feed = new RecordFeed(bridge, new ResponseCache(bridge));
  const searched = feed.runQuery({ ...newest, text: 'a' });
  feed.stop();
  await searched;
  expect([feed.stopped, feed.loading, feed.atEnd, feed.messages]).toEqual([true, false, false, []]);
  await feed.runQuery({ ...newest, text: 'a' });
  expect([feed.stopped, feed.atEnd]).toEqual([false, true]);
});

test('loads further pages until the selected message is in the list', async () => {
  const bounds = [{ partition: 0, logStartOffset: 0, endOffset: 10_000 }];
  const request = async (endpoint: string, { positions }: { positions?: { offset: number }[] }) => {
    if (endpoint === 'messages.positions') return { positions: [{ partition: 0, offset: 0 }], bounds, unanswered: [] };
    const start = positions?.[0]?.offset ?? 0;
    const messages = Array.from({ length: 200 }, (_, index) => ({ partition: 0, offset: start + index }));
    const counts = { scanned: 200, scannedBytes: 0, failed: 0, undecoded: [], problems: [], gaps: [], throttledMs: 0 };
    return { ...counts, messages, positions: [{ partition: 0, offset: start + 200 }], bounds, atEnd: false };
  };
  const bridge = { request } as unknown as EngineTransport;
  const feed = new RecordFeed(bridge, new ResponseCache(bridge));
  await feed.runQuery({ ...newest, from: { kind: 'oldest' } }, { partition: 0, offset: 400 });
  expect(feed.messages).toHaveLength(600);
});

test.each<RecordFeedQuery['from']>([newest.from, { kind: 'oldest' }, { kind: 'latest' }])(
  'reports offset gaps and quota throttling when the start position is $kind',
  async (from) => {
    const gaps = [{ partition: 0, fromOffset: 0, toOffset: 450, cause: 'deleted' }];
    const { bridge } = topicOf(['a'], { gaps, throttledMs: 3000 });
    const feed = new RecordFeed(bridge, new ResponseCache(bridge));
    await feed.runQuery({ ...newest, from });
    expect(feed.warnings).toMatchObject({ gaps, throttledMs: 3000 });
  },
);

test('a search of a paused live list covers its rows, and the list then resumes after them', async () => {
  const log = ['old'];
  const request = async (endpoint: string, { positions, until, text, waitMs }: InputOf<'messages.read'>) => {
    const bounds = [{ partition: 0, logStartOffset: 0, endOffset: log.length }];
    const at = (offset: number) => [{ partition: 0, offset }];
    if (endpoint === 'messages.positions') return { positions: at(log.length), bounds, unanswered: [] };
    if (waitMs > 0) await new Promise((resolve) => setTimeout(resolve));
    const [from = 0, to = log.length] = [positions[0]?.offset, until[0]?.offset];
    const rows = log.map((value, offset) => ({ partition: 0, offset, value })).slice(from, to);
    const messages = rows.filter(({ value }) => value.includes(text));
    const figures = { scanned: rows.length, scannedBytes: 0, failed: 0, throttledMs: 0 };
    return { messages, positions: at(to), bounds, problems: [], undecoded: [], gaps: [], atEnd: true, ...figures };
  };
  const bridge = { request } as unknown as EngineTransport;
  const feed = new RecordFeed(bridge, new ResponseCache(bridge));
  onTestFinished(() => feed.stop());
  const live = { ...newest, from: { kind: 'newest' }, live: true } as const;
  await feed.runQuery(live);
  log.push('apple', 'pear');
  await expect.poll(() => values(feed)).toEqual(['apple', 'pear']);
  feed.togglePause();
  log.push('peach');

  await feed.runQuery({ ...live, text: 'app' });
  expect([values(feed), feed.paused]).toEqual([['apple'], true]);
  await feed.runQuery({ ...live, text: 'pea' });
  expect(values(feed)).toEqual(['pear']);
  feed.togglePause();
  await expect.poll(() => values(feed)).toEqual(['pear', 'peach']);
});
