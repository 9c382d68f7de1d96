// Paces message generation: decides the size of each batch and the minimum duration of its request. The engine delays
// its response, so that the throttled timers of a hidden tab do not slow the run. All I/O is injected.

export type GenerationBatch = {
  /** The sequence number of the first message in the batch. */
  readonly from: number;
  readonly count: number;
  readonly atLeastMs: number;
};

export type GenerationRunOptions = {
  readonly perSecond: number;
  /** Null to run until stopped. */
  readonly forMs: number | null;
  /** The maximum number of messages, regardless of duration, or null for no limit. */
  readonly total: number | null;
  /** The number of messages already requested before this run. */
  readonly from: number;
};

type GenerationHooks = {
  readonly nowMs: () => number;
  readonly pause: (ms: number) => Promise<void>;
  readonly isRunning: () => boolean;
  /** Produces one batch of generated messages. Throws if the cluster rejects the batch. */
  readonly ask: (batch: GenerationBatch) => Promise<void>;
  readonly onRefused: (batch: GenerationBatch, error: unknown) => void;
  readonly onPortion: (tookMs: number) => void;
};

const batchIntervalMs = 500;
/**
 * A run that has fallen behind its rate catches up on at most this many milliseconds of messages, so that a slow
 * cluster is not flooded afterwards.
 */
const catchUpMsMax = 1000;
/** How long a run continues while its batches are rejected, since brokers may be restarting. */
const refusedForMsMax = 60_000;
export const batchSizeMax = 20_000;

export async function runGeneration(
  { perSecond, forMs, total, from }: GenerationRunOptions,
  hooks: GenerationHooks,
): Promise<void> {
  const startedMs = hooks.nowMs();
  let nextMs = startedMs;
  let lastResponseMs = startedMs;
  let requested = from;
  const byTime = forMs === null ? Infinity : Math.round((perSecond * forMs) / 1000);
  const end = Math.min(byTime, total ?? Infinity);
  while (hooks.isRunning() && requested < end) {
    const nowMs = hooks.nowMs();
    // End on time: a slow cluster receives fewer messages instead of a longer run.
    if (forMs !== null && nowMs - startedMs > forMs + batchIntervalMs) return;
    const count = Math.min(
      batchSizeMax,
      Math.max(1, Math.round((perSecond * batchIntervalMs) / 1000)),
      end - requested,
    );
    nextMs = Math.max(nextMs, nowMs - catchUpMsMax) + (count / perSecond) * 1000;
    const batch = { from: requested, count, atLeastMs: Math.max(0, Math.min(2 * batchIntervalMs, nextMs - nowMs)) };
    requested += count;
    try {
      await hooks.ask(batch);
      lastResponseMs = hooks.nowMs();
    } catch (error) {
      hooks.onRefused(batch, error);
      if (hooks.nowMs() - lastResponseMs > refusedForMsMax) return;
      await hooks.pause(batchIntervalMs);
    }
    hooks.onPortion(hooks.nowMs() - startedMs);
  }
}
