// A search in web workers. Recent ones are kept, so that the table is still there after a visit to one of its cases.

import type { ErrorResponse } from '../../../main/contract/contract.ts';
import { setBounded } from '../../../main/core/set-bounded.ts';
import { RemoteSimulator, type SearchResponse } from '../../../main/explore/remote-simulator.ts';
import { runSearch, simulatorsMax, type Search } from '../../../main/explore/search.ts';
import { simulatorFile } from '../../../main/what-if/playable-page.ts';
import { toDisplayableError } from '../../engine/engine-link.ts';

const keptSearchesMax = 8;
const searches = new Map<string, SearchRun>();

const createSimulator = (): RemoteSimulator =>
  new RemoteSimulator(
    (onResponse, onCrash) => {
      const worker = new Worker(`./drills/${simulatorFile}`);
      worker.onmessage = ({ data }: MessageEvent<SearchResponse>) => onResponse(data);
      worker.onerror = ({ message }) => onCrash(message || 'its script could not be loaded');
      return worker;
    },
    (refusal) => Object.assign(new Error(refusal.message), { refusal }),
  );

export class SearchRun {
  search = $state.raw<Search | null>(null);
  refusal = $state.raw<ErrorResponse | null>(null);
  state = $state<'waiting' | 'running' | 'canceled' | 'ended'>('waiting');
  readonly #source: string;
  #abort = new AbortController();

  constructor(source: string) {
    this.#source = source;
  }

  /** Starts the search or continues it. Any other search must wait, because each one uses all cores. */
  async start(): Promise<void> {
    for (const each of searches.values()) each.cancel('waiting');
    const { signal } = (this.#abort = new AbortController());
    const length = Math.min(simulatorsMax, navigator.hardwareConcurrency) - 1;
    const simulators = [createSimulator(), ...Array.from({ length }, createSimulator)] as const;
    const close = (): void => simulators.forEach((each) => each.close());
    signal.addEventListener('abort', close);
    [this.state, this.refusal] = ['running', null];
    try {
      await runSearch(this.search ?? this.#source, {
        simulators,
        signal,
        onProgress: (search) => (this.search = search),
      });
    } catch (error) {
      if (!signal.aborted) this.refusal = toDisplayableError(error);
    }
    close();
    if (!signal.aborted) this.state = 'ended';
  }

  cancel(state: 'canceled' | 'waiting' = 'canceled'): void {
    if (this.state === 'running') this.state = state;
    this.#abort.abort();
  }
}

export function findSearchRun(source: string): SearchRun {
  const run = searches.get(source) ?? new SearchRun(source);
  setBounded(searches, source, run, keptSearchesMax);
  return run;
}
