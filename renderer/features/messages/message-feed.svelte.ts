// The messages that the Messages screen holds: asks on from where the last answer ended, follows the end of the log
// while it is live, and keeps a bounded number. A new question ends the one before.

import type { Bridge, InputOf, Refusal } from '../../../main/contract/contract.ts';
import {
  messagesLimitMax,
  type MessageView,
  type PartitionBounds,
  type Position,
} from '../../../main/contract/endpoints/messages.ts';
import { toRefusal } from '../../engine/engine-link.ts';
import { byTime, newestMessages, type NewestQuestion, type NewestState } from './newest-messages.ts';
import type { RecentAnswers } from '../../state/recent-answers.ts';

export type FeedFrom =
  | { readonly kind: 'oldest' }
  /** `back`: how many offsets a search looks at. */
  | { readonly kind: 'last'; readonly count: number; readonly back?: number }
  | { readonly kind: 'offset'; readonly offset: number }
  | { readonly kind: 'time'; readonly wallMs: number }
  | { readonly kind: 'newest' };

export type FeedQuestion = {
  readonly topic: string;
  readonly partitions: number[] | null;
  readonly from: FeedFrom;
  readonly live: boolean;
  readonly isolation: 'read_uncommitted' | 'read_committed';
  readonly text: string;
  readonly expression: string;
  readonly control: boolean;
  /** What key and value are searched by; left out where nothing is searched. */
  readonly decoders?: InputOf<'messages.read'>['decoders'];
  /** Of each part; schemas need more of it than a line of text. */
  readonly previewBytes?: number;
};

/** Messages kept; older ones leave the view, and the screen says how many. */
export const messagesKeptMax = 5_000;
const pageSize = 200;
const scanMax = 20_000;
const liveWaitMs = 5_000;
const previewBytesUsual = 4_096;
const retryMs = 1_000;

export class MessageFeed {
  messages = $state.raw<readonly MessageView[]>([]);
  bounds = $state.raw<readonly PartitionBounds[]>([]);
  positions = $state.raw<readonly Position[]>([]);
  /** Where reading began. */
  started = $state.raw<readonly Position[]>([]);
  refusal = $state.raw<Refusal | null>(null);
  /** Partitions that nothing is known of: their leaders do not answer. */
  unanswered = $state.raw<readonly number[]>([]);
  problems = $state.raw<readonly { readonly partition: number; readonly message: string }[]>([]);
  scanned = $state(0);
  scannedBytes = $state(0);
  failed = $state(0);
  /** Matches that were read and are older than the newest ones that were asked for. */
  older = $state(0);
  dropped = $state(0);
  loading = $state(false);
  atEnd = $state(false);
  paused = $state(false);
  /** The newest answer's messages, to mark them for a moment. */
  question = $state.raw<FeedQuestion | null>(null);
  readonly #bridge: Bridge;
  readonly #answers: RecentAnswers;
  #number = 0;
  #until: readonly Position[] = [];
  /** How the last reading of the newest ended. */
  #newestState: NewestState | null = null;
  /** What is shown is of the last time that this was asked; the first answer takes its place. */
  #isOld = false;

  constructor(bridge: Bridge, answers: RecentAnswers) {
    this.#bridge = bridge;
    this.#answers = answers;
  }

  /** Shows what was shown when this was asked last: a screen that one comes back to stands with its first frame. */
  recall(question: FeedQuestion): void {
    const begin = isPage(question) ? this.#answers.last('messages.positions', beginningOf(question)) : null;
    const input = begin && readingOf(question, begin.positions, endOf(question, begin.bounds));
    const known = input && this.#answers.last('messages.read', { ...input, limit: limitOf(question), waitMs: 0 });
    const messages = known?.messages.toSorted(byTime) ?? [];
    this.messages = question.from.kind === 'last' ? messages.slice(-question.from.count) : messages;
    this.#isOld = this.messages.length > 0;
    if (begin !== null) this.bounds = begin.bounds;
  }

  /** Begins anew; a search that is only to look further back goes on from where it ended. */
  async ask(question: FeedQuestion): Promise<void> {
    const number = ++this.#number;
    const known = this.question !== null && looksFurther(this.question, question) ? this.#newestState : null;
    this.question = question;
    this.#newestState = null;
    if (known !== null && question.from.kind === 'last') {
      this.loading = true;
      return this.#newest(number, question, question.from, known);
    }
    this.recall(question);
    this.scanned = 0;
    this.scannedBytes = 0;
    this.failed = 0;
    this.dropped = 0;
    this.older = 0;
    this.atEnd = false;
    this.refusal = null;
    this.problems = [];
    this.unanswered = [];
    this.paused = false;
    this.loading = true;
    if (question.from.kind === 'last') return this.#newest(number, question, question.from);
    try {
      const begin = await this.#answers.ask('messages.positions', beginningOf(question));
      if (number !== this.#number) return;
      this.positions = begin.positions;
      this.started = begin.positions;
      this.bounds = begin.bounds;
      this.unanswered = begin.unanswered;
      this.#until = endOf(question, begin.bounds);
    } catch (error) {
      if (number !== this.#number) return;
      this.messages = [];
      this.refusal = toRefusal(error);
      this.loading = false;
      return;
    }
    if (question.live) void this.#follow(number);
    else await this.more();
  }

  async #newest(
    number: number,
    question: FeedQuestion,
    from: FeedFrom & { readonly kind: 'last' },
    known: NewestState | null = null,
  ): Promise<void> {
    const newest = {
      count: from.count,
      backMax: from.back ?? Infinity,
      positions: (count) => {
        const input = { ...beginningOf(question), from: { kind: 'last', count } } as const;
        return isPage(question)
          ? this.#answers.ask('messages.positions', input)
          : this.#bridge.request('messages.positions', input);
      },
      read: (positions, until) => {
        const input = { ...readingOf(question, positions, until), limit: limitOf(question), waitMs: 0 };
        return isPage(question)
          ? this.#answers.ask('messages.read', input)
          : this.#bridge.request('messages.read', input);
      },
    } satisfies NewestQuestion;
    try {
      for await (const state of newestMessages(newest, known)) {
        if (number !== this.#number) return;
        // What was shown before stays until all is there.
        if (this.#isOld && isPage(question) && !state.isDone) continue;
        this.#isOld = false;
        this.messages = state.messages;
        this.bounds = state.bounds;
        this.unanswered = state.unanswered;
        this.started = state.started;
        this.positions = state.ends;
        this.problems = state.problems;
        this.older = state.older;
        this.scanned = state.scanned;
        this.scannedBytes = state.scannedBytes;
        this.failed = state.failed;
        this.atEnd = true;
        if (state.isDone) this.#newestState = state;
      }
    } catch (error) {
      if (number !== this.#number) return;
      this.messages = [];
      this.refusal = toRefusal(error);
    } finally {
      if (number === this.#number) this.loading = false;
    }
  }

  /** Reads on until a page is full or the end is reached; a search over much may take several answers. */
  async more(): Promise<void> {
    const number = this.#number;
    this.loading = true;
    const count = (): number => (this.#isOld ? 0 : this.messages.length);
    const wanted = count() + pageSize;
    try {
      while (number === this.#number && !this.atEnd && count() < wanted) {
        const progress = await this.#read(number, wanted - count(), 0);
        if (!progress) break;
      }
    } finally {
      if (number === this.#number) this.loading = false;
    }
  }

  stop(): void {
    this.#number += 1;
    this.loading = false;
  }

  togglePause(): void {
    this.paused = !this.paused;
    if (!this.paused && this.question?.live) void this.#follow(++this.#number);
  }

  /** Records behind the view while it stands still: what the log holds beyond the last answer. */
  behind(ends: ReadonlyMap<number, number>): number {
    return this.positions.reduce(
      (sum, one) => sum + Math.max(0, (ends.get(one.partition) ?? one.offset) - one.offset),
      0,
    );
  }

  async #follow(number: number): Promise<void> {
    this.loading = false;
    while (number === this.#number && !this.paused) {
      if (this.unanswered.length > 0) await this.#findAgain(number);
      const answered = await this.#read(number, pageSize, liveWaitMs);
      if (!answered && number === this.#number) await new Promise((resolve) => setTimeout(resolve, retryMs));
    }
  }

  /** Partitions that have a leader again are followed from where they end then. */
  async #findAgain(number: number): Promise<void> {
    const { question } = this;
    if (question === null) return;
    const input = { ...beginningOf(question), partitions: [...this.unanswered] };
    const found = await this.#bridge.request('messages.positions', input).catch(() => null);
    if (found === null || number !== this.#number) return;
    this.positions = [...this.positions, ...found.positions];
    this.bounds = mergeBounds(this.bounds, found.bounds);
    this.unanswered = found.unanswered;
  }

  /** False when nothing was answered. */
  async #read(number: number, limit: number, waitMs: number): Promise<boolean> {
    const { question } = this;
    if (question === null) return false;
    const input = { ...readingOf(question, this.positions, this.#until), limit, waitMs };
    try {
      // Only what one comes back to is worth keeping: the first page of what is not a search.
      const isFirst = this.positions === this.started && isPage(question);
      const answer = await (isFirst
        ? this.#answers.ask('messages.read', input)
        : this.#bridge.request('messages.read', input));
      // What came while the view was paused is asked for again when it goes on.
      if (number !== this.#number || this.paused) return true;
      const moved = answer.positions.some((one, index) => one.offset !== this.positions[index]?.offset);
      this.positions = answer.positions;
      if (answer.bounds.length > 0) this.bounds = mergeBounds(this.bounds, answer.bounds);
      this.problems = answer.problems;
      this.scanned += answer.scanned;
      this.scannedBytes += answer.scannedBytes;
      this.failed += answer.failed;
      this.atEnd = answer.atEnd;
      this.refusal = null;
      if (this.#isOld) this.messages = [];
      this.#isOld = false;
      this.#add(answer.messages);
      return question.live || moved || answer.atEnd;
    } catch (error) {
      if (number !== this.#number) return false;
      if (this.#isOld) this.messages = [];
      this.refusal = toRefusal(error);
      return false;
    }
  }

  #add(messages: readonly MessageView[]): void {
    if (messages.length === 0) return;
    const all = [...this.messages, ...messages];
    const over = this.question?.live ? Math.max(0, all.length - messagesKeptMax) : 0;
    this.dropped += over;
    this.messages = over > 0 ? all.slice(over) : all;
  }
}

/** The same search, over more of the log. */
function looksFurther(before: FeedQuestion, now: FeedQuestion): boolean {
  if (before.from.kind !== 'last' || now.from.kind !== 'last') return false;
  const isFurther = (now.from.back ?? Infinity) > (before.from.back ?? Infinity);
  return isFurther && JSON.stringify({ ...before, from: now.from }) === JSON.stringify({ ...now, from: now.from });
}

const isPage = ({ live, text, expression }: FeedQuestion): boolean => !live && text === '' && expression === '';

/** The newest ones are chosen from all of a stretch. */
const limitOf = ({ from }: FeedQuestion): number => (from.kind === 'last' ? messagesLimitMax : pageSize);

function beginningOf({ topic, partitions, from, isolation }: FeedQuestion): InputOf<'messages.positions'> {
  return { topic, partitions, from: from.kind === 'last' ? { kind: 'last', count: from.count } : from, isolation };
}

/** A search ends where the log ended when it was asked; only a live one goes on. */
function endOf(question: FeedQuestion, bounds: readonly PartitionBounds[]): readonly Position[] {
  return question.live ? [] : bounds.map(({ partition, endOffset }) => ({ partition, offset: endOffset }));
}

function readingOf(
  { topic, isolation, text, expression, control, decoders, previewBytes = previewBytesUsual }: FeedQuestion,
  positions: readonly Position[],
  until: readonly Position[],
): Omit<InputOf<'messages.read'>, 'limit' | 'waitMs'> {
  const range = { positions: [...positions], until: [...until] };
  const searched = decoders === undefined ? {} : { decoders };
  return { topic, ...range, isolation, text, expression, ...searched, control, scanMax, previewBytes };
}

function mergeBounds(known: readonly PartitionBounds[], newer: readonly PartitionBounds[]): readonly PartitionBounds[] {
  const byPartition = new Map(known.map((one) => [one.partition, one]));
  for (const one of newer) byPartition.set(one.partition, one);
  return [...byPartition.values()].sort((a, b) => a.partition - b.partition);
}
