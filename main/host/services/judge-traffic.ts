// Decides when a drill may start its traffic. This module does no I/O.
//
// Highwater cannot see an address in a service's own configuration files. If the judged services use another cluster, the
// traffic probably does too, and would fill that cluster with test records. A reader that connects here rules that out.

export type JudgedService = {
  readonly hasConnected: boolean;
  /** Whether it reads a topic now, or did so in an earlier run. */
  readonly isReader: boolean;
  readonly isActive: boolean;
};

/** A service that only writes may connect at its first request, which the traffic has yet to send. */
export const unknownReaderWaitMs = 60_000;

/** `judged` has the declared services that the drill judges, unless they are stopped. */
export function mayStartTraffic(judged: readonly JudgedService[], waitedMs: number): boolean {
  if (judged.length === 0) return true;
  const active = judged.filter(({ isActive }) => isActive);
  const readers = active.filter(({ isReader }) => isReader);
  if (readers.length > 0) return readers.some(({ hasConnected }) => hasConnected);
  return active.length > 0 && (active.every(({ hasConnected }) => hasConnected) || waitedMs >= unknownReaderWaitMs);
}
