// Keeps the engine's preview of a move in step with a dialog, and starts the job with that preview's conclusions.

import { untrack } from 'svelte';
import type { InputOf } from '../../../main/contract/contract.ts';
import type { MovePreview } from '../../../main/contract/move-views.ts';
import { getPage } from '../../state/context.ts';
import { RequestState } from '../../state/loaded.svelte.ts';
import { isPreviewOutdated } from '../../state/previewed-topics.svelte.ts';

type MoveInput = Omit<InputOf<'moves.preview'>, 'previewed'>;

const debounceMs = 150;

/** Create this while a component is initialized. */
export class MoveReview {
  readonly preview = new RequestState<MovePreview>();
  readonly #bridge = getPage().cluster.bridge;
  readonly #input: () => MoveInput | null;
  #isEdited = $state(false);

  /** `input` returns null while there is nothing to review. */
  constructor(input: () => MoveInput | null) {
    this.#input = input;
    const key = $derived(JSON.stringify(input()));
    $effect(() => {
      void key;
      this.#isEdited = true;
      if (untrack(input) === null) this.preview.value = this.preview.refusal = null;
      const timer = setTimeout(this.reload, debounceMs);
      return () => clearTimeout(timer);
    });
  }

  get isCurrent(): boolean {
    return !this.#isEdited && !this.preview.loading;
  }

  get canStart(): boolean {
    return this.isCurrent && this.preview.refusal === null && this.preview.value?.obstacles.length === 0;
  }

  get hasWarnings(): boolean {
    return (this.preview.value?.warnings.length ?? 0) > 0;
  }

  readonly reload = (): void => {
    const input = this.#input();
    if (input === null) return;
    void this.preview.load(this.#bridge.request('moves.preview', input));
    this.#isEdited = false;
  };

  /** Returns the job's id. If the cluster has changed, it throws and shows the new preview. */
  async start(): Promise<string | null> {
    const [input, confirmed] = [this.#input(), this.preview.value?.conclusions ?? []];
    if (input === null) return null;
    try {
      return (await this.#bridge.request('moves.start', { ...input, confirmed })).jobId;
    } catch (error) {
      if (isPreviewOutdated(error)) this.reload();
      throw error;
    }
  }
}
