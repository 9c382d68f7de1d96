// Decides when a drill may start its traffic. This module does no I/O.
//
// Highwater cannot see an address in a service's own configuration files. If the judged services use another cluster, the
// traffic probably does too, and would fill that cluster with test records. A reader that connects here rules that out.

import { formatList } from '../../core/text/format.ts';

export type JudgedService = {
  readonly hasConnected: boolean;
  /** Whether it reads a topic now, or did so in an earlier run. */
  readonly isReader: boolean;
  readonly isActive: boolean;
};

/** A service that only writes may connect at its first request, which the traffic has yet to send. */
export const unknownReaderWaitMs = 60_000;

/**
 * `judged` has the declared services that the drill judges, unless they are stopped. `dotEnvBrokers` are the variables
 * that name other brokers in a `.env`, which a program may prefer to those that Highwater sets.
 */
export function mayStartTraffic(
  judged: readonly JudgedService[],
  waitedMs: number,
  dotEnvBrokers: readonly string[] = [],
): boolean {
  if (judged.length === 0) return true;
  const active = judged.filter(({ isActive }) => isActive);
  const readers = active.filter(({ isReader }) => isReader);
  if (readers.length > 0) return readers.some(({ hasConnected }) => hasConnected);
  const connected = active.filter(({ hasConnected }) => hasConnected);
  if (active.length === 0 || (connected.length === 0 && dotEnvBrokers.length > 0)) return false;
  return connected.length === active.length || waitedMs >= unknownReaderWaitMs;
}

/** Returns the note for traffic that may not start yet. */
export function describeTrafficWait(judged: readonly JudgedService[], dotEnvBrokers: readonly string[]): string {
  const waiting = 'Waiting until a service reads from this cluster';
  if (mayStartTraffic(judged, unknownReaderWaitMs, dotEnvBrokers)) return `${waiting}, but for at most a minute…`;
  if (!mayStartTraffic(judged, unknownReaderWaitMs)) return `${waiting}…`;
  return `Waiting until a service connects to this cluster, because a .env file names other brokers in ${formatList(dotEnvBrokers)}, and the traffic could reach those. If your service connects only at its first request, remove that address from the file, or start the traffic yourself.`;
}

export const trafficTimeoutNote =
  'Starting after a minute without a reader, because a service that only writes may connect at its first request.';
