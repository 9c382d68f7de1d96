// Finds records for an assistant. Each engine request scans only briefly, so that a screen can show progress. This
// module repeats the request until the search is done or times out.

import { messagesLimitMax, type MessageView, type Position } from '../../../main/contract/endpoints/messages.ts';
import type { Bridge } from '../../../main/contract/contract.ts';

export type FoundRecords = {
  readonly messages: readonly MessageView[];
  readonly scanned: number;
  /** False if part of the topic was not scanned. */
  readonly atEnd: boolean;
};

const scanMax = 100_000;
const searchMsMax = 15_000;

/** Returns the newest records, or the oldest matching ones if there is an expression. */
export async function findRecords(
  request: Bridge['request'],
  { topic, count, expression }: { readonly topic: string; readonly count: number; readonly expression: string },
  previewBytes: number,
  nowMs: () => number = () => performance.now(),
): Promise<FoundRecords> {
  const isolation = 'read_committed';
  const isSearch = expression !== '';
  const from = isSearch ? ({ kind: 'oldest' } as const) : ({ kind: 'last', count } as const);
  const begin = await request('messages.positions', { topic, partitions: null, isolation, from });
  let positions: readonly Position[] = begin.positions;
  const messages: MessageView[] = [];
  let scanned = 0;
  const endMs = nowMs() + searchMsMax;
  for (;;) {
    const found = await request('messages.read', {
      topic,
      isolation,
      positions: [...positions],
      until: [],
      scanMax,
      waitMs: 0,
      text: '',
      expression,
      // The start positions can cover more than `count` records, so read them all and keep the newest.
      limit: isSearch ? count - messages.length : messagesLimitMax,
      control: false,
      previewBytes,
    });
    messages.push(...found.messages);
    scanned += found.scanned;
    positions = found.positions;
    const isEnough = isSearch && messages.length >= count;
    if (found.atEnd || isEnough || found.problems.length > 0 || nowMs() >= endMs) {
      return { messages: isSearch ? messages.slice(0, count) : messages.slice(-count), scanned, atEnd: found.atEnd };
    }
  }
}
