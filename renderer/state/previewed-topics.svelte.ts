// Binds a dialog to the topics for which it was opened, so that it cannot change a later topic of the same name.

import { untrack } from 'svelte';
import { identifyTopics, type Previewed } from '../../main/contract/previewed.ts';
import { toDisplayableError } from '../engine/engine-link.ts';
import { getModel } from './context.ts';

export const isPreviewOutdated = (error: unknown): boolean => toDisplayableError(error).code === 'PREVIEW_OUTDATED';

/** Create this while a component is initialized. */
export class PreviewedTopics {
  topics = $state.raw<NonNullable<Previewed['topics']>>([]);
  readonly #model = getModel();
  readonly #names: () => readonly string[];

  /** `names` returns the dialog's topics, or none while it is closed. Each keeps its first id. */
  constructor(names: () => readonly string[]) {
    this.#names = names;
    const key = $derived(names().join());
    $effect.pre(() => {
      void key;
      untrack(() => {
        const known = new Map(this.topics.map((each) => [each.topic, each]));
        this.topics = this.#identify().map((each) => known.get(each.topic) ?? each);
      });
    });
  }

  /** The names of the topics that were deleted or recreated while the dialog was open. */
  get outdatedNames(): readonly string[] {
    const currentIds = new Map(this.#identify().map(({ topic, topicId }) => [topic, topicId]));
    return this.topics.filter(({ topic, topicId }) => currentIds.get(topic) !== topicId).map(({ topic }) => topic);
  }

  /** Awaits a change. If it is refused as outdated, the user's next confirmation applies to the current topics. */
  async renewIfOutdated<Result>(change: Promise<Result>): Promise<Result> {
    try {
      return await change;
    } catch (error) {
      if (isPreviewOutdated(error)) this.topics = this.#identify();
      throw error;
    }
  }

  #identify(): NonNullable<Previewed['topics']> {
    return identifyTopics(this.#model.current, this.#names());
  }
}
