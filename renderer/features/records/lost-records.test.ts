import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EngineTransport, InputOf } from '../../../main/contract/contract.ts';
import { ResponseCache } from '../../state/response-cache.ts';
import { RecordFeed } from './record-feed.svelte.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A topic with one partition, whose log can lose its end in an election. */
class ElectedLog {
  records: { partition: number; offset: number; value: string; batch: { leaderEpoch: number } }[] = [];
  leaderEpoch = 0;

  append(count: number): void {
    for (let index = 0; index < count; index++) {
      const offset = this.records.length;
      const { leaderEpoch } = this;
      this.records.push({ partition: 0, offset, value: `${offset} in ${leaderEpoch}`, batch: { leaderEpoch } });
    }
  }

  elect(lostCount: number): void {
    this.records = this.records.slice(0, Math.max(0, this.records.length - lostCount));
    this.leaderEpoch += 1;
  }

  readonly request = async (endpoint: string, input: InputOf<'messages.read'> & InputOf<'messages.epochEnds'>) => {
    if (input.waitMs > 0) await new Promise((resolve) => setTimeout(resolve, 100));
    const endOffset = this.records.length;
    const bounds = [{ partition: 0, logStartOffset: 0, endOffset }];
    if (endpoint === 'messages.positions') return { positions: [{ partition: 0, offset: 0 }], bounds, unanswered: [] };
    if (endpoint === 'messages.epochEnds') {
      return input.epochs.map(({ partition, leaderEpoch }) => {
        const earlier = this.records.filter(({ batch }) => batch.leaderEpoch <= leaderEpoch);
        return {
          partition,
          end: { leaderEpoch: earlier.at(-1)?.batch.leaderEpoch ?? leaderEpoch, offset: earlier.length },
        };
      });
    }
    const position = input.positions[0]?.offset ?? 0;
    return {
      messages: this.records.slice(position),
      positions: [{ partition: 0, offset: endOffset }],
      gaps:
        position > endOffset ? [{ partition: 0, fromOffset: endOffset, toOffset: position, cause: 'truncated' }] : [],
      leaderEpochs: [{ partition: 0, leaderEpoch: this.leaderEpoch }],
      bounds,
      problems: [],
      undecoded: [],
      atEnd: true,
      throttledMs: 0,
    };
  };
}

const elections = fc.array(fc.record({ lost: fc.nat(6), appended: fc.nat(8) }), { minLength: 1, maxLength: 6 });

test.each([true, false])('marks exactly the records that elections removed (live: %s)', async (live) => {
  const property = fc.property(elections, async (steps) => {
    const log = new ElectedLog();
    log.append(10);
    const bridge = log as unknown as EngineTransport;
    const feed = new RecordFeed(bridge, new ResponseCache(bridge));
    const decoder = { id: 'auto', schema: null };
    await feed.runQuery({
      topic: 'orders',
      partitions: null,
      from: { kind: 'oldest' },
      live,
      isolation: 'read_uncommitted',
      text: '',
      expression: '',
      control: false,
      decoders: { key: decoder, value: decoder },
    });
    const settle = async (): Promise<void> => {
      await feed.followPartitions([{ partition: 0, leader: 1, leaderEpoch: log.leaderEpoch }]);
      await vi.advanceTimersByTimeAsync(500);
    };
    await settle();
    const seen = new Set(log.records);
    for (const { lost, appended } of steps) {
      log.elect(lost);
      log.append(appended);
      if (live) for (const record of log.records) seen.add(record);
      await settle();
      const expected = [...seen].map((record) => [record.value, !log.records.includes(record)]);
      expect(feed.messages.map(({ value, isLost = false }) => [value, isLost])).toEqual(expected);
    }
    feed.stop();
  });
  await fc.assert(property, { seed: 1, numRuns: 50 });
});
