// Keeps a producer's longest pause in its latest failure, which its card shows for a while. No clock is read.

import type { WriteGap } from '../../contract/producer-views.ts';
import type { ProducerView } from '../../contract/views.ts';
import { toPublicPause } from '../../contract/waits.ts';
import { keepAttributable, lengthOf, listShared, measurePause } from '../../contract/write-gaps.ts';
import { atLeast, largestInterval } from '../../core/interval.ts';
import { aftermathMs } from '../../core/pauses.ts';
import type { ProducerInstances } from './producer-instances.ts';

type LastPauseView = Pick<ProducerView, 'lastBlockedMs' | 'isLastBlockMaximum' | 'isLastBlockMinimum'>;

const longestGapsMax = 16;

export class LastPause {
  #gaps: readonly WriteGap[] = [];

  /**
   * Overlapping pauses of several partitions belong to the same failure. So does a pause in its aftermath without the
   * loss of a leader, as when a resumed broker rejects the waiting requests.
   */
  add(added: WriteGap): void {
    const { fromMs, requests } = added.gap;
    if (measurePause(added.gap).least === 0) return;
    const isSameFailure = this.#gaps.some(({ gap }) => fromMs - gap.toMs < (requests === null ? 0 : aftermathMs));
    const longestFirst = this.#gaps.toSorted((one, other) => lengthOf(other.gap) - lengthOf(one.gap));
    this.#gaps = [...(isSameFailure ? longestFirst.slice(0, longestGapsMax) : []), added];
  }

  view(sinceMs: number, instances: ProducerInstances): LastPauseView {
    const recent = this.#gaps.filter(({ gap }) => gap.toMs > sinceMs);
    if (recent.length === 0) return { lastBlockedMs: null };
    const startMs = Math.min(...recent.map(({ gap }) => gap.fromMs));
    const shared = listShared(instances.listSince(startMs), startMs);
    const seen = largestInterval(keepAttributable(recent, shared).map(({ gap }) => measurePause(gap)));
    if (seen.least === 0) return { lastBlockedMs: null };
    const { pauseMs, isPauseMaximum, isPauseMinimum } = toPublicPause(shared.length > 0 ? atLeast(seen.least) : seen);
    return {
      lastBlockedMs: pauseMs,
      ...(isPauseMaximum && { isLastBlockMaximum: true }),
      ...(isPauseMinimum && { isLastBlockMinimum: true }),
    };
  }
}
