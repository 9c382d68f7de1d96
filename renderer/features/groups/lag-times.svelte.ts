// Polls the time lag (the age of the oldest unread record) of selected groups while a screen shows it.

import type { EngineTransport, ErrorResponse } from '../../../main/contract/contract.ts';
import type { GroupLagTimes } from '../../../main/contract/lag-views.ts';
import { toDisplayableError } from '../../engine/engine-link.ts';

export class TimeLagPoller {
  byGroup = $state.raw<ReadonlyMap<string, GroupLagTimes>>(new Map());
  refusal = $state.raw<ErrorResponse | null>(null);

  /**
   * Requests the groups' time lag now, and again `intervalMs` after each response. No request is sent while the page is
   * hidden. Returns a function that stops the polling.
   */
  follow(bridge: EngineTransport, groupIds: () => readonly string[], intervalMs: number): () => void {
    let isEnded = false;
    const load = async (): Promise<void> => {
      try {
        const ids = document.hidden ? [] : [...groupIds()];
        const times = ids.length === 0 ? [] : await bridge.request('groups.lagTimes', { groupIds: ids });
        if (isEnded) return;
        this.byGroup = new Map(times.map((each) => [each.group.groupId, each]));
        this.refusal = null;
      } catch (error) {
        if (isEnded) return;
        this.byGroup = new Map();
        this.refusal = toDisplayableError(error);
      }
      timer = setTimeout(() => void load(), intervalMs);
    };
    // Send the first request from a timer. Calling `groupIds` synchronously would make the caller's Svelte effect
    // depend on the state that it reads.
    let timer = setTimeout(() => void load(), 0);
    return () => {
      isEnded = true;
      clearTimeout(timer);
    };
  }
}
