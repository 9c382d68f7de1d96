// Defines when a broker counts as "up", so that every screen and list agrees. The module does no I/O.

import type { BrokerView } from './views.ts';

/** A broker is up if its process is running and its registration is active (neither fenced nor shutting down). */
export function isBrokerUp({ process, registration }: Pick<BrokerView, 'process' | 'registration'>): boolean {
  return process === 'running' && registration === 'active';
}
