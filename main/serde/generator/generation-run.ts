// Keeps the rate of made-up messages: how many are asked for next, and how long their answer should take. The engine waits with its
// answer, so that no timer of a hidden tab slows a run down. Pure but for what it is given.

export type Portion = {
  /** Number of the first message; each has one of its own. */
  readonly from: number;
  readonly count: number;
  readonly atLeastMs: number;
};

export type GenerationPace = {
  readonly perSecond: number;
  /** null: until somebody stops it. */
  readonly forMs: number | null;
  /** Of messages, whatever the time; null: no limit. */
  readonly total: number | null;
  /** Messages that were asked for before. */
  readonly from: number;
};

type Around = {
  readonly nowMs: () => number;
  readonly pause: (ms: number) => Promise<void>;
  readonly isRunning: () => boolean;
  /** Throws when the cluster refuses the portion. */
  readonly ask: (portion: Portion) => Promise<void>;
  readonly onRefused: (portion: Portion, error: unknown) => void;
  readonly onPortion: (tookMs: number) => void;
};

const portionMs = 500;
/** A cluster that was slow is not flooded afterwards. */
const madeUpForMs = 1000;
/** Brokers come back. */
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
    // A cluster that is too slow gets fewer, not longer.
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
