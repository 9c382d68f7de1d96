// Limits the CPU time that V8's optimizing compiler takes. Use this only in processes that Highwater owns.

import { setFlagsFromString } from 'node:v8';

/**
 * Returns the flags that raise V8's optimization threshold on Node 20. By default, V8 fully optimizes any code that has
 * run a few hundred times. That compilation took a fifth of the CPU while a cluster handled its first gigabyte. A four
 * times higher threshold cut the total from 12.4 to 10.5 CPU seconds per GB. Later Node versions have a cheaper
 * mid-tier compiler, and refuse to start with this flag.
 */
export function optimizerFlags(): readonly string[] {
  return process.versions.node.startsWith('20.') ? ['--interrupt-budget=270336'] : [];
}

/** V8 ignores cached bytecode once its flags have changed, so a process keeps its flags while it loads its modules. */
const loadingMs = 1000;

/** Applies the flags to this process, which a user starts without them. */
export function raiseOptimizationThreshold(): void {
  // The bytecode that the build saves must be valid for a process without the flags.
  if (process.env['HIGHWATER_WRITE_BYTECODE'] === '1') return;
  setTimeout(() => optimizerFlags().forEach((flag) => setFlagsFromString(flag)), loadingMs).unref();
}
