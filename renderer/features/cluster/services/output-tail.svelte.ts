// Follows the output of one service. The page pulls it with one request at a time and rests in between, so a service that
// floods its output costs the window a bounded share of its time. The engine drops the lines that were not pulled.

import type { EngineTransport, ErrorResponse } from '../../../../main/contract/contract.ts';
import { type ServiceOutputLine, serviceOutputLinesMax } from '../../../../main/contract/declared-services.ts';
import { toDisplayableError } from '../../../engine/engine-link.ts';

const restMsMin = 200;
const restMsMax = 3000;
/** The rest after a request is this multiple of its duration. */
const restFactor = 5;

export class OutputTail {
  /** Null until the first response. */
  lines = $state.raw<readonly ServiceOutputLine[] | null>(null);
  refusal = $state.raw<ErrorResponse | null>(null);
  readonly #bridge: EngineTransport;
  readonly #name: string;
  #cursor: number | undefined;

  constructor(bridge: EngineTransport, name: string) {
    this.#bridge = bridge;
    this.#name = name;
  }

  /** Catches up, and then keeps `lines` current. Returns a function that ends this. */
  follow(): () => void {
    let isFollowing = true;
    let isBusy = false;
    let hasNews = true;
    let rest: ReturnType<typeof setTimeout> | undefined;
    const pull = async (): Promise<void> => {
      isBusy = hasNews;
      if (!hasNews) return;
      hasNews = false;
      const startMs = performance.now();
      try {
        const input = { names: [this.#name], ...(this.#cursor !== undefined && { after: this.#cursor }) };
        const { lines, cursor, hasGap } = await this.#bridge.request('services.output', input);
        if (!isFollowing) return;
        this.#append(lines, hasGap && this.#cursor !== undefined);
        this.#cursor = cursor;
        this.refusal = null;
      } catch (error) {
        if (!isFollowing) return;
        this.refusal = toDisplayableError(error);
        hasNews = true;
      }
      const restMs = this.refusal === null ? restFactor * (performance.now() - startMs) : restMsMax;
      rest = setTimeout(() => void pull(), Math.min(restMsMax, Math.max(restMsMin, restMs)));
    };
    const unsubscribe = this.#bridge.subscribe('services.printed', ({ names }) => {
      hasNews ||= names.includes(this.#name);
      if (!isBusy) void pull();
    });
    void pull();
    return () => {
      isFollowing = false;
      clearTimeout(rest);
      unsubscribe();
    };
  }

  #append(lines: readonly ServiceOutputLine[], hasGap: boolean): void {
    const [first] = lines;
    const text = 'Some lines were dropped here.';
    const gap = hasGap && first ? [{ ...first, sequence: first.sequence - 0.5, kind: 'note', text } as const] : [];
    if (first !== undefined || this.lines === null)
      this.lines = [...(this.lines ?? []), ...gap, ...lines].slice(-serviceOutputLinesMax);
  }
}
