// Reads the launch options that depend on the real process. The supervisor cannot, because it also runs in a simulation.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { LaunchOptions } from '../../cluster/supervisor/launch-options.ts';
import type { Processes } from '../../runtime/processes.ts';

/** Throws ClusterError if this process cannot run brokers. */
export function readProcessOptions(
  processes: Processes,
  onEngineProgress: ((text: string) => void) | undefined,
): Pick<LaunchOptions, 'eventsMax' | 'loadApacheKafka'> {
  // Under Bun, brokers start but never form a quorum, which would be reported only after the start timeout.
  if (process.versions['bun'] !== undefined) {
    throw new ClusterError('UNSUPPORTED_RUNTIME', 'brokers cannot run on Bun', 'use Node.js 26 or later');
  }
  return {
    eventsMax: Number(process.env['HIGHWATER_EVENTS_MAX']),
    loadApacheKafka: async (choice) => {
      const { loadApacheKafkaEngine } = await import('../apache-kafka/apache-kafka-engine.ts');
      return loadApacheKafkaEngine(choice, processes, onEngineProgress);
    },
  };
}
