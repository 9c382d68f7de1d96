// Paces message generation: decides the size of each batch and the minimum duration of its request. The engine delays
// its response, so that the throttled timers of a hidden tab do not slow the run. All I/O is injected.

export type Portion = {
  /** The sequence number of the first message in the batch. */
  readonly from: number;
  readonly count: number;
  readonly atLeastMs: number;
};

export type GenerationPace = {
  readonly perSecond: number;
  /** Null to run until stopped. */
  readonly forMs: number | null;
  /** The maximum number of messages, regardless of duration, or null for no limit. */
  readonly total: number | null;
  /** The number of messages already requested before this run. */
  readonly from: number;
};

type Around = {
  readonly nowMs: () => number;
  readonly pause: (ms: number) => Promise<void>;
  readonly isRunning: () => boolean;
  /** Throws if the cluster rejects the batch. */
  readonly ask: (portion: Portion) => Promise<void>;
  readonly onRefused: (portion: Portion, error: unknown) => void;
  readonly onPortion: (tookMs: number) => void;
};

const portionMs = 500;
/** Catch up on at most this much delay, so that a slow cluster is not flooded afterwards. */
const madeUpForMs = 1000;
/** Keep going through failures for this long, since brokers may be restarting. */
const refusedForMsMax = 60_000;
export const portionMax = 20_000;

export async function runGeneration({ perSecond, forMs, total, from }: GenerationPace, around: Around): Promise<void> {
  const startedMs = around.nowMs();
  let nextMs = startedMs;
  let answeredMs = startedMs;
  let asked = from;
  const byTime = forMs === null ? Infinity : Math.round((perSecond * forMs) / 1000);
  const end = Math.min(byTime, total ?? Infinity);
  while (around.isRunning() && asked < end) {
    const nowMs = around.nowMs();
    // End on time: a slow cluster receives fewer messages instead of a longer run.
    if (forMs !== null && nowMs - startedMs > forMs + portionMs) return;
    const count = Math.min(portionMax, Math.max(1, Math.round((perSecond * portionMs) / 1000)), end - asked);
    nextMs = Math.max(nextMs, nowMs - madeUpForMs) + (count / perSecond) * 1000;
    const portion = { from: asked, count, atLeastMs: Math.max(0, Math.min(2 * portionMs, nextMs - nowMs)) };
    asked += count;
    try {
      await around.ask(portion);
      answeredMs = around.nowMs();
    } catch (error) {
      around.onRefused(portion, error);
      if (around.nowMs() - answeredMs > refusedForMsMax) return;
      await around.pause(portionMs);
    }
    around.onPortion(around.nowMs() - startedMs);
  }
}
