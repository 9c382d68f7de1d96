// Returns memory to the OS by forcing a garbage collection while the process is idle. Otherwise an idle process may
// keep the garbage from its startup or last load for a long time. Use this only in processes that Highwater owns.

import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const checkIntervalMs = 3000;
/**
 * The process counts as idle if it uses less than this fraction of one core. In a busier process, a forced garbage
 * collection could delay real work.
 */
const idleCpuShare = 0.05;
const growthBytesMin = 4 * 1024 * 1024;
/**
 * Memory use must grow by this factor, and by at least `growthBytesMin`, before the next forced full garbage
 * collection. A collection is expensive with a large heap: 0.25 CPU seconds with ten thousand partitions.
 */
const growthMin = 1.25;
/**
 * The number of idle checks between a forced full garbage collection and the minor collection that follows it. The wait
 * must exceed five seconds, because V8 shrinks its young generation only after allocation has been low for that long.
 */
const shrinkAfterChecks = 2;
/**
 * The supervisor (the process that manages the brokers) skips idle garbage collection below this memory use, because
 * there would be little to release.
 */
export const supervisorIdleGcThresholdBytes = 32 * 1024 * 1024;

/**
 * Forces a full garbage collection when the process is idle and its memory use has grown significantly since the last
 * forced collection. No full collection is forced while memory use is below `floorBytes`.
 */
export function releaseMemoryWhenIdle(floorBytes = 0): void {
  let keptBytes = 0;
  let checksUntilShrink = 0;
  let usedBefore = process.cpuUsage();
  let collect = globalThis.gc;
  const check = () => {
    const used = process.cpuUsage(usedBefore);
    usedBefore = process.cpuUsage();
    const isIdle = (used.user + used.system) / 1000 < checkIntervalMs * idleCpuShare;
    if (!isIdle) return;
    if (--checksUntilShrink === 0) {
      void collect?.({ type: 'minor' });
      keptBytes = allocatedBytes();
    }
    if (allocatedBytes() < Math.max(floorBytes, keptBytes + growthBytesMin, keptBytes * growthMin)) return;
    collect ??= exposedCollector();
    // Make V8 defragment the heap. Otherwise it keeps partly empty pages, which wasted a quarter of all memory in a
    // test with ten thousand partitions.
    setFlagsFromString('--compact-on-every-full-gc');
    void collect();
    setFlagsFromString('--no-compact-on-every-full-gc');
    keptBytes = allocatedBytes();
    checksUntilShrink = shrinkAfterChecks;
  };
  setInterval(check, checkIntervalMs).unref();
}

/** The heap size plus the Buffer memory outside the heap. */
function allocatedBytes(): number {
  const { total_heap_size: heap, external_memory: buffers } = getHeapStatistics();
  return heap + buffers;
}

/** Obtains `gc` in a process that was started without --expose-gc. */
function exposedCollector(): NodeJS.GCFunction {
  setFlagsFromString('--expose-gc');
  return runInNewContext('gc') as NodeJS.GCFunction;
}

/**
 * Makes V8 collect garbage when the heap has grown by a third. By default it waits until the heap has several times its
 * live size, which matters in a process that runs for hours and replaces large data with every poll. It also keeps the
 * young generation at its current size, which saves another 40 to 80 MB, depending on the version of Node.js.
 */
export function limitHeapGrowth(): void {
  setFlagsFromString('--heap-growing-percent=30');
  setFlagsFromString('--semi-space-growth-factor=1');
}

/**
 * Keeps V8's usual limit of four times the live heap in a command that streams large buffers. V8 otherwise takes those
 * buffers for memory pressure and collects the whole heap after every 15 MB, which can take a third of the CPU time.
 */
export function keepUsualHeapGrowth(): void {
  setFlagsFromString('--heap-growing-percent=300');
}
