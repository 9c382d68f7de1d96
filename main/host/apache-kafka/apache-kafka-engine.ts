// Runs a cluster's brokers on Apache Kafka. This is the folder's entry point, and it is loaded only for such a cluster.
//
// Each broker consists of a JVM and its sidecar (sidecar/process.ts), which speaks broker/contract.ts in the JVM's
// place. Both are in one process group, so that a kill or a freeze reaches them at the same moment.

import { dirname, join } from 'node:path';
import type { BrokerReport } from '../../broker/contract.ts';
import type { BrokerEngine } from '../../cluster/supervisor/cluster-engines.ts';
import { ProgramWatchdog, signalProcess } from '../../runtime/node/program-guardian.ts';
import type { ChildProcess, Processes, SpawnOptions } from '../../runtime/processes.ts';
import { installApacheKafka, type KafkaInstallation } from './installation.ts';

/** On a busy laptop, formatting and starting three JVMs can take more than a minute. */
const startTimeoutMs = 240_000;

/** Installs the chosen release if necessary. Throws ClusterError. */
export async function loadApacheKafkaEngine(
  choice: string,
  processes: Processes,
  onProgress: (text: string) => void = () => undefined,
): Promise<BrokerEngine> {
  const installation = await installApacheKafka(choice, { onProgress });
  const watchdog = new ProgramWatchdog();
  const progress = new StartProgress(installation.version, onProgress);
  return {
    name: 'apache-kafka',
    version: installation.version,
    choice: installation.choice,
    startTimeoutMs,
    spawn: (options) => {
      const broker = spawnSidecar(processes, watchdog, installation, options);
      progress.follow(broker);
      return broker;
    },
  };
}

/** Reports the first start of an engine's brokers. It stays silent about later restarts. */
class StartProgress {
  readonly #version: string;
  readonly #report: (text: string) => void;
  #spawned = 0;
  #formatted = 0;
  #running = 0;

  constructor(version: string, report: (text: string) => void) {
    this.#version = version;
    this.#report = report;
  }

  follow(broker: ChildProcess): void {
    if (this.#formatted > 0) return;
    if (this.#spawned++ === 0) this.#report(`Starting Apache Kafka ${this.#version}…`);
    broker.onMessage((message) => {
      const report = message as BrokerReport;
      if (report.type !== 'phase') return;
      if (report.phase === 'recovering' && ++this.#formatted === this.#spawned)
        this.#report('  log directories are ready');
      // An upgrade starts one node at a time, and "1 of 1" would read as the size of the cluster.
      if (report.phase === 'running' && this.#spawned > 1)
        this.#report(`  ${++this.#running} of ${this.#spawned} nodes running`);
    });
  }
}

function spawnSidecar(
  processes: Processes,
  watchdog: ProgramWatchdog,
  { java, libs, version }: KafkaInstallation,
  { script, args, outputFile }: SpawnOptions,
): ChildProcess {
  // A frozen sidecar cannot notice that Highwater has died, so a watchdog process kills the group in that case.
  const tree = watchdog.createProcessTree();
  const sidecarScript = join(dirname(script), 'kafka-sidecar.cjs');
  const sidecar = processes.spawn({ script: sidecarScript, args: [...args, java, libs, version], outputFile });
  tree.adopt(sidecar.pid);
  const hasGroups = process.platform !== 'win32';
  let hasExited = false;
  let jvmPid: number | null = null;
  sidecar.onMessage((message) => {
    const report = message as { readonly type: string; readonly pid: number };
    if (report.type === 'jvm-started') jvmPid = report.pid;
  });
  sidecar.onExit(() => {
    hasExited = true;
    if (hasGroups) signalProcess(-sidecar.pid, 'SIGKILL');
    tree.release();
  });
  return {
    ...sidecar,
    // Users who signal or inspect a broker's process mean the JVM.
    get pid() {
      return jvmPid ?? sidecar.pid;
    },
    signal: (name) => {
      if (hasGroups) return !hasExited && signalProcess(-sidecar.pid, name);
      // Windows cannot freeze a JVM. It ends the JVM when the sidecar ends.
      return name !== 'SIGSTOP' && name !== 'SIGCONT' && sidecar.signal(name);
    },
  };
}
