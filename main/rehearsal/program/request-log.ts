// Collects the requests that the program sends to the brokers, including the offsets and times of its offset commits.

import type { ApiUsageSummary } from '../../contract/probe-views.ts';
import type { MessageField, RequestsPush, RequestView } from '../../contract/request-views.ts';
import type { ClientRequestFeed } from '../drill-environment.ts';

export type ObservedCommit = {
  /** The wall-clock time at which the broker received the request. */
  readonly atMs: number;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly isTransactional: boolean;
};

const commits = ['OffsetCommit', 'TxnOffsetCommit'];

export class RequestLog {
  /** The latest state of each request, by id. */
  readonly requests = new Map<number, RequestView>();
  readonly commits: ObservedCommit[] = [];
  /** The highest committed offset of each partition. */
  readonly #furthest = new Map<string, number>();
  readonly #software = new Set<string>();
  readonly #source: ClientRequestFeed;
  readonly #end: () => void;

  constructor(source: ClientRequestFeed) {
    this.#source = source;
    this.#end = source.follow((push) => this.#note(push));
  }

  /** The names and versions of the client libraries seen, such as `kafkajs 2.2.4`. */
  get clients(): readonly string[] {
    return [...this.#software];
  }

  /** The sum of the committed offsets of all partitions. */
  get committed(): number {
    return [...this.#furthest.values()].reduce((sum, offset) => sum + offset, 0);
  }

  close(): void {
    this.#end();
  }

  /**
   * Lists each API once, in order of first use. An API that was used only before `workingMs` belongs to the startup
   * phase.
   */
  steps(workingMs: number): readonly ApiUsageSummary[] {
    const steps = new Map<string, ApiUsageSummary>();
    // Sort by time, because reports from different brokers arrive in any order.
    const inOrder = [...this.requests.values()].sort((one, other) => one.wallMs - other.wallMs);
    for (const { api, subject, wallMs } of inOrder) {
      const known = steps.get(api);
      const phase = wallMs > workingMs ? 'work' : 'start';
      steps.set(api, {
        api,
        subject: known?.subject ?? subject,
        count: (known?.count ?? 0) + 1,
        phase: known?.phase === 'work' ? 'work' : phase,
      });
    }
    return [...steps.values()];
  }

  /** Returns the time since the last request began, or 0 while one is in flight. */
  silentMs(nowMs: number): number {
    let lastMs = 0;
    for (const { state, wallMs } of this.requests.values())
      lastMs = Math.max(lastMs, state === 'under way' ? nowMs : wallMs);
    return nowMs - lastMs;
  }

  /** Whether a Produce request is in flight. */
  get isWriting(): boolean {
    return [...this.requests.values()].some(({ api, state }) => api === 'Produce' && state === 'under way');
  }

  #note({ requests, clients }: RequestsPush): void {
    for (const { kind, software } of clients ?? []) {
      if (kind === 'client' && software !== null) this.#software.add(software);
    }
    for (const request of requests) {
      if (request.kind !== 'client') continue;
      const isNew = !this.requests.has(request.id);
      this.requests.set(request.id, request);
      if (isNew && commits.includes(request.api)) this.#noteCommit(request);
    }
  }

  #noteCommit({ id, api, wallMs: atMs }: RequestView): void {
    const fields = this.#source.details(id).request?.fields ?? [];
    const isTransactional = api === 'TxnOffsetCommit';
    for (const topic of listIn(fields, 'topics')) {
      const names = topic.fields.find(({ name }) => name === 'name' || name === 'topicId');
      for (const { fields: partition } of listIn(topic.fields, 'partitions')) {
        const commit: ObservedCommit = {
          atMs,
          topic: names?.name === 'topicId' ? names.meaning : (names?.value ?? ''),
          partition: Number(valueOf(partition, 'partitionIndex')),
          offset: Number(valueOf(partition, 'committedOffset')),
          isTransactional,
        };
        this.commits.push(commit);
        const place = `${commit.topic}-${commit.partition}`;
        this.#furthest.set(place, Math.max(this.#furthest.get(place) ?? 0, commit.offset));
      }
    }
  }
}

function listIn(fields: readonly MessageField[], name: string): readonly MessageField[] {
  return fields.find((field) => field.name === name)?.fields ?? [];
}

function valueOf(fields: readonly MessageField[], name: string): string {
  return fields.find((field) => field.name === name)?.value ?? '';
}
