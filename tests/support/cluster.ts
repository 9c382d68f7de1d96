// Helpers for tests that run the built `highwater` CLI and real clusters. TestCluster sends status and broker
// operations directly to the cluster's control port, because spawning a CLI process for each would starve the cluster
// of CPU. cli.test.ts covers the commands themselves.

import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { clusterStatusJson } from '../../app/cli/commands/status.ts';
import { sendRequestToRunningCluster, fetchRunningClusterView } from '../../app/cli/running.ts';
import { assertDefined } from '../../main/core/assert.ts';
import { isProcessRunning } from '../../main/runtime/node/process-table.ts';
import { parsePrometheusText } from './prometheus-text.ts';

/** On Windows, every signal kills a process, so a test cluster is stopped by closing its standard input. */
const stopsThroughStdin = process.platform === 'win32';

export { isProcessRunning as isAlive };

export type ClusterReadyJson = {
  readonly version: string;
  readonly kafkaVersion: string;
  readonly supervisorPid: number;
  readonly externalBootstrap: string | null;
  readonly clusterId: string;
  readonly bootstrap: string;
  readonly dataDir: string;
  readonly uiUrl: string | null;
  readonly securedBootstrap: string | null;
  readonly schemaRegistryUrl: string | null;
  readonly securedSchemaRegistryUrl: string | null;
  readonly readyMs: number;
  readonly brokers: readonly {
    readonly id: number;
    readonly pid: number;
    readonly host: string;
    readonly port: number;
    readonly controllerPort: number;
    readonly metricsUrl: string | null;
    readonly logDir: string;
  }[];
};

export type ClusterStatusJson = ReturnType<typeof clusterStatusJson>;

export const cliPath = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));
export const brokerScript = fileURLToPath(new URL('../../dist/broker/process.js', import.meta.url));
/** The `--config` value that enables ACLs. */
export const authorizerConfig = 'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';

/**
 * The options for a cluster in which no broker fails. With the default timeouts of about a second, a busy machine can
 * cause an election or shrink an ISR by itself.
 */
export const longTimeouts = [
  'broker.session.timeout.ms=60000',
  'replica.lag.time.max.ms=60000',
  'controller.quorum.fetch.timeout.ms=5000',
].flatMap((config) => ['--config', config]);

export type CommandResult = { readonly code: number; readonly stdout: string; readonly stderr: string };

export function runHighwaterCli(...args: string[]): Promise<CommandResult> {
  return new Promise((resolve) => {
    execFile(process.execPath, [cliPath, ...args], (error, stdout, stderr) => {
      resolve({ code: error === null ? 0 : Number(error.code ?? 1), stdout, stderr });
    });
  });
}

/** The supervisors of the running ephemeral clusters, by their bootstrap addresses. */
const ephemeralSupervisors = new Map<string, ChildProcess>();

/** If an ephemeral cluster runs at `bootstrap`, returns a function that reports whether that cluster has ended. */
export function watchEphemeralCluster(bootstrap: string): (() => boolean) | undefined {
  const supervisor = ephemeralSupervisors.get(bootstrap);
  if (supervisor === undefined) return undefined;
  return () => ephemeralSupervisors.get(bootstrap) !== supervisor;
}

export class TestCluster {
  readonly ready: ClusterReadyJson;
  readonly supervisor: ChildProcess;
  readonly #output: { text: string };

  private constructor(ready: ClusterReadyJson, supervisor: ChildProcess, output: { text: string }) {
    this.ready = ready;
    this.supervisor = supervisor;
    this.#output = output;
  }

  /** Starts a cluster, on free ports unless `--port` is given. Rejects with its output if it fails to start. */
  static up(...args: string[]): Promise<TestCluster> {
    return TestCluster.start('up', '--json', ...(args.includes('--port') ? [] : ['--port', '0']), ...args);
  }

  /**
   * Starts `highwater app` on free ports, without opening a browser. The app runs an ephemeral cluster unless `args`
   * includes `--no-cluster`. In that case, methods that need a cluster, such as `status`, cannot be used.
   */
  static app(...args: string[]): Promise<TestCluster> {
    return TestCluster.start('app', '--json', '--no-open', '--ephemeral', '--cluster-port', '0', ...args);
  }

  /**
   * Runs a `highwater` command that starts a cluster, such as `app --json`, and waits for the line of JSON that it
   * prints when ready.
   */
  static start(...all: string[]): Promise<TestCluster> {
    return TestCluster.startWith({}, ...all);
  }

  /** Like `start`, with additional environment variables. */
  static async startWith(variables: Record<string, string>, ...all: string[]): Promise<TestCluster> {
    const env = { ...process.env, ...variables };
    const supervisor = stopsThroughStdin
      ? spawn(process.execPath, [cliPath, ...all, '--with-stdin'], { env })
      : spawn(process.execPath, [cliPath, ...all], { env, stdio: ['ignore', 'pipe', 'pipe'] });
    const output = { text: '' };
    supervisor.stderr?.on('data', (chunk: Buffer) => (output.text += chunk.toString()));
    const line = await new Promise<string>((resolve, reject) => {
      let stdout = '';
      supervisor.stdout?.on('data', (chunk: Buffer) => {
        stdout += chunk.toString();
        output.text += chunk.toString();
        if (stdout.includes('\n')) resolve(stdout.slice(0, stdout.indexOf('\n')));
      });
      supervisor.on('exit', (code) => reject(new Error(`highwater up ended with code ${code}: ${output.text}`)));
    });
    const ready = JSON.parse(line) as ClusterReadyJson | { readonly error: unknown };
    if ('error' in ready) throw new Error(`highwater up refused: ${line}`);
    if (all.includes('--ephemeral')) {
      ephemeralSupervisors.set(ready.bootstrap, supervisor);
      supervisor.on('exit', () => ephemeralSupervisors.delete(ready.bootstrap));
    }
    return new TestCluster(ready, supervisor, output);
  }

  get output(): string {
    return this.#output.text;
  }

  get uiUrl(): string {
    return assertDefined(this.ready.uiUrl, 'the URL of the UI');
  }

  get brokerAddresses(): string[] {
    return this.ready.bootstrap.split(',');
  }

  async broker(verb: 'start' | 'stop' | 'kill' | 'pause' | 'resume', brokerId: number): Promise<void> {
    await sendRequestToRunningCluster(this.ready.dataDir, `broker.${verb}`, { brokerId });
  }

  async status(): Promise<ClusterStatusJson> {
    return clusterStatusJson(await fetchRunningClusterView(this.ready.dataDir));
  }

  /** Polls the status until it satisfies the condition, and throws after `timeoutMs`. */
  async until(
    description: string,
    condition: (status: ClusterStatusJson) => boolean,
    timeoutMs = 30_000,
  ): Promise<ClusterStatusJson> {
    const deadlineMs = Date.now() + timeoutMs;
    for (;;) {
      const status = await this.status();
      if (condition(status)) return status;
      if (Date.now() > deadlineMs)
        throw new Error(`not within ${timeoutMs} ms: ${description}\n${JSON.stringify(status, null, 1)}`);
      await pause();
    }
  }

  /**
   * Waits until the given brokers (by default all running ones) have caught up with the newest metadata on any broker.
   * Call it after an admin change: as in Kafka, the controller acknowledges a change before the brokers learn of it.
   */
  async untilMetadataPropagated(...ids: number[]): Promise<void> {
    const running = (await this.status()).brokers.filter(({ process }) => process === 'running');
    const newest = Math.max(...(await Promise.all(running.map(appliedOffsetOf))));
    for (const broker of running.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
      await eventually(`broker ${broker.id} has the metadata`, async () => (await appliedOffsetOf(broker)) >= newest);
    }
  }

  /** Stops the cluster with SIGTERM and resolves with the supervisor's exit code. */
  down(): Promise<number | null> {
    return this.end('SIGTERM');
  }

  end(signal: NodeJS.Signals): Promise<number | null> {
    const { exitCode, signalCode } = this.supervisor;
    if (exitCode !== null || signalCode !== null) return Promise.resolve(exitCode);
    return new Promise((resolve) => {
      this.supervisor.on('exit', (code) => resolve(code));
      if (stopsThroughStdin && signal !== 'SIGKILL') this.supervisor.stdin?.end();
      else this.supervisor.kill(signal);
    });
  }
}

async function appliedOffsetOf({ metricsUrl }: ClusterStatusJson['brokers'][number]): Promise<number> {
  const text = await (await fetch(assertDefined(metricsUrl, 'the address of the metrics'))).text();
  const metric = parsePrometheusText(text).get('kafka_controller_kafkacontroller_lastappliedrecordoffset');
  return assertDefined(metric?.samples[0], 'the last applied offset').value;
}

/** Creates a temporary directory. The caller deletes it with `remove`. */
export function createTemporaryDirectory(): { path: string; remove(): void } {
  const path = mkdtempSync(join(tmpdir(), 'highwater-test-'));
  return { path, remove: () => rmSync(path, { recursive: true, force: true }) };
}

/** The pause between polls. Without it, the status requests would slow the cluster down. */
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 50));

/** Polls until the condition holds, and throws after `timeoutMs`. Use it instead of waiting for a fixed time. */
export async function eventually(
  description: string,
  condition: () => boolean | Promise<boolean>,
  timeoutMs = 30_000,
): Promise<void> {
  const deadlineMs = Date.now() + timeoutMs;
  while (!(await condition())) {
    if (Date.now() > deadlineMs) throw new Error(`not within ${timeoutMs} ms: ${description}`);
    await pause();
  }
}
