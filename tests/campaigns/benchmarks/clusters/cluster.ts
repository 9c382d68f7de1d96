// A common interface for Highwater and Apache Kafka clusters in benchmarks and tests, and the helpers that both
// implementations share.

import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export type ProductName = 'highwater' | 'kafka';

export type NodeAddress = {
  readonly id: number;
  readonly host: string;
  readonly port: number;
  readonly controllerPort: number;
  /** Port of the SASL listener, if there is one. */
  readonly loginPort?: number;
};

export type ClusterOptions = {
  /** Broker configs by their Kafka names. They override the settings that the cluster would otherwise start with. */
  readonly configs: Readonly<Record<string, string>>;
  /** The number of nodes. Defaults to 3. */
  readonly nodeCount?: number;
  /** Passwords by user name. If set, each node gets an additional SASL_PLAINTEXT listener with the PLAIN mechanism. */
  readonly users?: Readonly<Record<string, string>>;
  /** Heap size of each Apache Kafka node. Defaults to 1024. */
  readonly heapMegabytes?: number;
  /** A data directory that may already hold the cluster. `stop` then shuts down cleanly, and keeps the files. */
  readonly directory?: string;
};

export type BenchmarkCluster = {
  readonly name: ProductName;
  readonly nodes: readonly NodeAddress[];
  readonly bootstrap: string;
  /** The time from the start command until the cluster is ready for clients. It does not include `formatMs`. */
  readonly startMs: number;
  /** The time taken by a separate storage formatting step before the first start, or 0 if there is no such step. */
  readonly formatMs: number;
  /** Broker process ids by node id. */
  brokerPids(): ReadonlyMap<number, number>;
  /** The ids of all of the cluster's processes, including Highwater's supervisor. */
  pids(): readonly number[];
  /** Kills a broker with SIGKILL and resolves when its process has exited. */
  kill(id: number): Promise<void>;
  /** Restarts a killed broker. Resolves once the process has started, which may be before it serves requests. */
  start(id: number): Promise<void>;
  /** Stops the cluster and deletes its files. */
  stop(): Promise<void>;
};

/**
 * Returns the repository root. Under npm it is the working directory. Otherwise it is found among the parent
 * directories of this script or its bundle.
 */
export function findProjectRoot(): string {
  const marker = 'tests/campaigns/benchmarks/run.ts';
  if (existsSync(join(process.cwd(), marker))) return process.cwd();
  let directory = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(directory, marker))) {
    const parent = dirname(directory);
    if (parent === directory) throw new Error('no project above this script');
    directory = parent;
  }
  return directory;
}

export async function findFreePorts(count: number): Promise<number[]> {
  const servers = await Promise.all(
    Array.from(
      { length: count },
      () =>
        new Promise<ReturnType<typeof createServer>>((resolve, reject) => {
          const server = createServer();
          server.on('error', reject);
          server.listen(0, '127.0.0.1', () => resolve(server));
        }),
    ),
  );
  const ports = servers.map((server) => {
    const address = server.address();
    if (address === null || typeof address === 'string') throw new Error('no port');
    return address.port;
  });
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Polls until the result is not null. `description` describes the awaited condition in the timeout error. */
export async function pollUntil<T>(
  description: string,
  timeoutMs: number,
  check: () => Promise<T | null>,
  everyMs = 20,
): Promise<T> {
  const deadlineMs = performance.now() + timeoutMs;
  for (;;) {
    const result = await check();
    if (result !== null) return result;
    if (performance.now() > deadlineMs) throw new Error(`not within ${timeoutMs} ms: ${description}`);
    await pause(everyMs);
  }
}

export function isProcessAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

export async function killAndWait(pid: number): Promise<void> {
  process.kill(pid, 'SIGKILL');
  await pollUntil(`the end of process ${pid}`, 10_000, () => Promise.resolve(isProcessAlive(pid) ? null : true), 5);
}
