// The newest messages of a topic, read backwards: the youngest stretch first, then an older and longer one, until there
// are enough, the topic begins, or the search has gone as far back as asked. Compaction, transactions and filters leave
// few records of many offsets.

import type {
  MessageOutputs,
  MessageView,
  PartitionBounds,
  Position,
} from '../../../main/contract/endpoints/messages.ts';

type Read = MessageOutputs['messages.read'];

export type NewestQuestion = {
  readonly count: number;
  /** Offsets to look at, at most. */
  readonly backMax: number;
  positions(count: number): Promise<MessageOutputs['messages.positions']>;
  read(positions: readonly Position[], until: readonly Position[]): Promise<Read>;
};

export type NewestState = {
  /** In the order of their time. */
  readonly messages: readonly MessageView[];
  /** Matches that were read and are older than those. */
  readonly older: number;
  readonly bounds: readonly PartitionBounds[];
  readonly unanswered: readonly number[];
  /** Everything from here on was looked at. */
  readonly started: readonly Position[];
  readonly ends: readonly Position[];
  readonly problems: Read['problems'];
  readonly scanned: number;
  readonly scannedBytes: number;
  readonly failed: number;
  readonly isDone: boolean;
  /** Offsets from the end on that were looked at. */
  readonly back: number;
};

/** How much longer each stretch is than all before it. */
const growth = 8;

/** Tells what is known after every answer. `known`: goes on from where it ended, and adds to what it found. */
export async function* newestMessages(
  question: NewestQuestion,
  known: NewestState | null = null,
): AsyncGenerator<NewestState> {
  const { count, backMax } = question;
  let back = Math.min(known === null ? count : known.back * growth, backMax);
  let begin = await question.positions(back);
  const { bounds, unanswered } = begin;
  const ends = bounds
    .map(({ partition, endOffset }) => ({ partition, offset: endOffset }))
    .toSorted((a, b) => a.partition - b.partition);
  let state: NewestState = known ?? {
    messages: [],
    older: 0,
    problems: [],
    scanned: 0,
    scannedBytes: 0,
    failed: 0,
    isDone: false,
    back: 0,
    bounds,
    unanswered,
    started: ends,
    ends,
  };
  for (;;) {
    const until = state.started;
    const from = earlier(begin.positions, until);
    let positions = from;
    for (let atEnd = false; !atEnd;) {
      const answer = await question.read(positions, until);
      const all = [...state.messages, ...answer.messages].toSorted(byTime);
      const over = Math.max(0, all.length - count);
      state = {
        ...state,
        messages: all.slice(over),
        older: state.older + over,
        problems: answer.problems,
        scanned: state.scanned + answer.scanned,
        scannedBytes: state.scannedBytes + answer.scannedBytes,
        failed: state.failed + answer.failed,
      };
      const isStuck = !answer.positions.some((one, index) => one.offset !== positions[index]?.offset);
      positions = answer.positions;
      ({ atEnd } = answer);
      if (atEnd) break;
      yield isStuck ? { ...state, isDone: true } : state;
      if (isStuck) return;
    }
    state = { ...state, started: from, back };
    const isWhole = bounds.every(({ partition, logStartOffset }) => offsetIn(from, partition) <= logStartOffset);
    const isDone = isWhole || state.messages.length >= count || back >= backMax;
    yield { ...state, isDone };
    if (isDone) return;
    back = Math.min(back * growth, backMax);
    begin = await question.positions(back);
  }
}

/** A log that grows meanwhile moves the newest offsets on: never past what was looked at. */
function earlier(positions: readonly Position[], until: readonly Position[]): readonly Position[] {
  const found = new Map(positions.map(({ partition, offset }) => [partition, offset]));
  return until.map(({ partition, offset }) => ({
    partition,
    offset: Math.min(offset, found.get(partition) ?? offset),
  }));
}

function offsetIn(positions: readonly Position[], partition: number): number {
  return positions.find((one) => one.partition === partition)?.offset ?? Infinity;
}

export function byTime(a: MessageView, b: MessageView): number {
  return Number(a.timestamp) - Number(b.timestamp) || a.partition - b.partition || a.offset - b.offset;
}
