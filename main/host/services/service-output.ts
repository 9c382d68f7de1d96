// Keeps the newest output of each service. It stays in memory, so only a client with the cluster's token can read it,
// and no copy of the cluster's directory holds it.

import { serviceOutputLinesMax, type ServiceOutputLine } from '../../contract/declared-services.ts';
import type { OutputOf } from '../../contract/contract.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';

export const lineLengthMax = 4000;
/** The limit for each service, and for each response. */
const charactersMax = 1_000_000;
const notifyIntervalMs = 200;

type Kept = {
  /** The lines before `first` are no longer kept. They are removed in batches, because a flood must stay cheap. */
  lines: ServiceOutputLine[];
  first: number;
  characters: number;
  droppedSequence: number;
};

export class ServiceOutput {
  readonly #clock: Clock;
  readonly #notify: (names: readonly string[]) => void;
  readonly #kept = new Map<string, Kept>();
  readonly #printed = new Set<string>();
  #timer: Timer | null = null;
  #sequence: number;

  constructor(clock: Clock, notify: (names: readonly string[]) => void) {
    this.#clock = clock;
    this.#notify = notify;
    // A client keeps its cursor while the cluster restarts, so the numbers must continue above the earlier ones.
    this.#sequence = Math.floor(clock.wallMs()) * 1000;
  }

  add(service: string, instance: number, kind: ServiceOutputLine['kind'], text: string): ServiceOutputLine {
    const kept = this.#kept.get(service) ?? { lines: [], first: 0, characters: 0, droppedSequence: 0 };
    this.#kept.set(service, kept);
    const line = { sequence: ++this.#sequence, service, instance, wallMs: this.#clock.wallMs(), kind, text };
    kept.lines.push(line);
    kept.characters += text.length;
    while (kept.lines.length - kept.first > serviceOutputLinesMax || kept.characters > charactersMax) {
      const dropped = kept.lines[kept.first++];
      kept.characters -= dropped?.text.length ?? 0;
      kept.droppedSequence = dropped?.sequence ?? 0;
    }
    if (kept.first > serviceOutputLinesMax / 10) [kept.lines, kept.first] = [kept.lines.slice(kept.first), 0];
    this.#printed.add(service);
    this.#timer ??= this.#clock.at(this.#clock.monotonicMs() + notifyIntervalMs, () => this.flush());
    return line;
  }

  read(names: readonly string[], after = 0): OutputOf<'services.output'> {
    const kept = names.flatMap((name) => this.#kept.get(name) ?? []);
    const all = kept.flatMap(({ lines, first }) => lines.slice(first).filter(({ sequence }) => sequence > after));
    all.sort((a, b) => a.sequence - b.sequence);
    let characters = 0;
    const newest = all.slice(-serviceOutputLinesMax);
    const lines = newest.slice(newest.findLastIndex(({ text }) => (characters += text.length) > charactersMax) + 1);
    const hasGap = lines.length < all.length || kept.some(({ droppedSequence }) => droppedSequence > after);
    return { lines, cursor: this.#sequence, hasGap };
  }

  forget(service: string): void {
    this.#kept.delete(service);
  }

  /** Sends the pending notification now. */
  flush(): void {
    this.#timer?.cancel();
    this.#timer = null;
    const names = [...this.#printed];
    this.#printed.clear();
    if (names.length > 0) this.#notify(names);
  }
}
