// Implements `Runtime` (clock, randomness, disk and network) with Node.js APIs, as opposed to the simulated runtime.
// Each broker process has one.

import { getHeapStatistics } from 'node:v8';
import type { Runtime } from '../runtime.ts';
import { nodeClock } from './node-clock.ts';
import { nodeDisk } from './node-disk.ts';
import { nodeNetwork, type AdmissionOptions } from './node-network.ts';
import { nodeRandom } from './node-random.ts';
import type { UnixSocketListenerConfig } from './private-sockets.ts';
import { EventLoopMonitor } from './event-loop-monitor.ts';

/** EX_SOFTWARE from sysexits.h: the process terminated itself after a fatal error. */
const fatalExitCode = 70;

export type NodeRuntimeOptions = {
  /**
   * Called synchronously by `Runtime.fatal` just before the process exits, to log or report the error. Defaults to
   * writing to stderr.
   */
  readonly onFatal?: (error: unknown) => void;
  /** The Unix domain sockets to use instead of TCP, both for listening and for connecting (see private-sockets.ts). */
  readonly privateSockets?: UnixSocketListenerConfig | undefined;
  readonly admission?: AdmissionOptions;
};

export function nodeRuntime(options: NodeRuntimeOptions = {}): Runtime {
  const eventLoopMonitor = new EventLoopMonitor();
  return {
    clock: eventLoopMonitor.instrumentClock(nodeClock()),
    random: nodeRandom(),
    disk: nodeDisk(),
    network: nodeNetwork({
      admission: options.admission,
      onReceive: () => eventLoopMonitor.begin(),
      ...(options.privateSockets === undefined ? {} : { privateSockets: options.privateSockets }),
    }),
    fatal: (error) => {
      try {
        (options.onFatal ?? reportToStderr)(error);
      } finally {
        process.exit(fatalExitCode);
      }
    },
    heapBytesMax: getHeapStatistics().heap_size_limit,
    usage: () => {
      const { user, system } = process.cpuUsage();
      return {
        residentBytes: process.memoryUsage.rss(),
        cpuMs: (user + system) / 1000,
        longestTurnMs: eventLoopMonitor.longestMs,
      };
    },
  };
}

function reportToStderr(error: unknown): void {
  process.stderr.write(`fatal: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
}
