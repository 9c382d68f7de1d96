// Gives memory back while nothing happens. V8 collects when it needs room, and a process that is idle needs none: what
// its start or its last load left behind would stay for as long as it rests. For processes that are ours alone.

import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const lookMs = 3000;
/** Of a core. Above it a collection could be in somebody's way. */
const idleCpuShare = 0.05;
const growthBytesMin = 4 * 1024 * 1024;
/** A collection costs by what it keeps: a quarter of a CPU second with ten thousand partitions. */
const growthMin = 1.25;
/** V8 shrinks its space for young objects only in a collection that follows five seconds with few of them. */
const shrinkAfterLooks = 2;
/** The supervisor of a cluster with a few topics holds less, and has nothing to give back. */
export const supervisorFloorBytes = 48 * 1024 * 1024;

/** `floorBytes`: a process that holds less is left alone. */
export function releaseMemoryWhenIdle(floorBytes = 0): void {
  let keptBytes = 0;
  let looksUntilShrink = 0;
  let usedBefore = process.cpuUsage();
  let collect = globalThis.gc;
  const look = () => {
    const used = process.cpuUsage(usedBefore);
    usedBefore = process.cpuUsage();
    const isIdle = (used.user + used.system) / 1000 < lookMs * idleCpuShare;
    if (!isIdle) return;
    if (--looksUntilShrink === 0) {
      void collect?.({ type: 'minor' });
      keptBytes = heldBytes();
    }
    if (heldBytes() < Math.max(floorBytes, keptBytes + growthBytesMin, keptBytes * growthMin)) return;
    collect ??= exposedCollector();
    // Pages that are a third empty stay as they are otherwise: a quarter of all memory after ten thousand partitions were made.
    setFlagsFromString('--compact-on-every-full-gc');
    void collect();
    setFlagsFromString('--no-compact-on-every-full-gc');
    keptBytes = heldBytes();
    looksUntilShrink = shrinkAfterLooks;
  };
  setInterval(look, lookMs).unref();
}

/** With the bytes of Buffers, which lie outside the heap. */
function heldBytes(): number {
  const { total_heap_size: heap, external_memory: buffers } = getHeapStatistics();
  return heap + buffers;
}

/** In a process that was started without --expose-gc. */
function exposedCollector(): NodeJS.GCFunction {
  setFlagsFromString('--expose-gc');
  return runInNewContext('gc') as NodeJS.GCFunction;
}
