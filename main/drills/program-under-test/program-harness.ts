// Sets up and tears down a user's program for testing: its processes, the writer of its input records and the reader of
// its output.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { FreePortAllocator } from '../../cluster/supervisor/free-ports.ts';
import { pause } from '../../runtime/pause.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import type { DrillEnvironment } from '../running/drill-environment.ts';
import { HelperCommandRunner } from './helper-command-runner.ts';
import { ProgramInstances, type ProgramInstancesOptions } from './program-instances.ts';
import { countsIds, type ProgramPlan } from './program-plan.ts';
import { InputRecordFeed, type InputRecordFeedOptions } from './input/input-record-feed.ts';
import { ProgramOutputCollector } from './output-collector.ts';
import { ResultVerifier } from './result-verifier.ts';
import { createValueMask } from './secret-values.ts';

export type ProgramHarnessOptions = Pick<ProgramInstancesOptions, 'onOutput' | 'beforeRestart'> & {
  readonly world: Pick<DrillEnvironment, 'runtime' | 'bootstrap' | 'view' | 'programs' | 'programSetup'>;
  readonly plan: ProgramPlan;
  readonly client: ClusterClient;
  readonly countToWrite: InputRecordFeedOptions['countToWrite'];
};

const resetTimeoutMs = 120_000;
const resetPollMs = 50;
/**
 * The number of ports reserved for the `{port}` placeholder, one per concurrently running instance of the program. Any
 * further instance gets port 0.
 */
const instancePorts = 8;

export class ProgramHarness {
  readonly instances: ProgramInstances;
  readonly feed: InputRecordFeed;
  readonly outputCollector: ProgramOutputCollector;
  readonly verifier: ResultVerifier | null;
  readonly #options: ProgramHarnessOptions;
  readonly #commands: HelperCommandRunner;
  readonly #freePorts: FreePortAllocator;
  /** The variables of every command. `open` adds those that the plan has only by name. */
  readonly #env: Record<string, string>;
  #mask = (text: string): string => text;
  #ports: readonly number[] = [];

  constructor(options: ProgramHarnessOptions) {
    this.#options = options;
    const { world, plan, client, countToWrite, onOutput, beforeRestart } = options;
    const { bootstrap, programs, programSetup } = world;
    const runtime = { ...world.runtime, random: seededRandom(plan.name) };
    const { clock } = runtime;
    const valuesOf = (instance: number) => {
      const registry = world.view().schemaRegistryUrl;
      return {
        bootstrap: bootstrap.map(({ host, port }) => `${host}:${port}`).join(','),
        instance: String(instance),
        port: String(this.#ports[instance - 1] ?? 0),
        ...(registry ? { registry } : {}),
      };
    };
    this.#freePorts = new FreePortAllocator(runtime);
    this.#env = { ...plan.env };
    const launch = { clock, programs, plan: { ...plan, env: this.#env }, mask: (text: string) => this.#mask(text) };
    this.instances = new ProgramInstances({ ...launch, valuesOf, onOutput, beforeRestart });
    const commands = new HelperCommandRunner({
      ...launch,
      values: () => valuesOf(this.instances.newestNumber),
    });
    this.#commands = commands;
    this.feed = new InputRecordFeed({ runtime, bootstrap, plan, commands, countToWrite });
    const findId = (text: string): string | null => this.feed.findId(text);
    this.outputCollector = new ProgramOutputCollector({
      client,
      clock,
      plan,
      commands,
      registry: programSetup.registry,
      findId,
    });
    this.verifier =
      plan.verify && new ResultVerifier({ command: plan.verify, plan, feed: this.feed, commands, programSetup });
  }

  /**
   * Prepares everything that the program under test needs before its first start, and runs the user's `reset` command.
   * `onPoll` is called repeatedly during that command, and can throw to stop waiting for it.
   */
  async open(onPoll: () => void): Promise<void> {
    const { world, plan } = this.#options;
    this.#ports = await this.#freePorts.allocate(instancePorts);
    if (plan.variables.length > 0) Object.assign(this.#env, await world.programSetup.readVariables(plan));
    this.#mask = createValueMask(this.#env, world.programSetup.listInherited?.(plan));
    const schemas = await world.programSetup.prepare({ ...plan, env: this.#env });
    if (plan.reset !== null) await this.#reset(plan.reset, onPoll);
    await this.outputCollector.open();
    await this.feed.open(schemas, this.outputCollector.earlierIds);
  }

  /**
   * Fetches new output of the program under test. Throws after a fatal failure to write input records or to run the
   * user's `check` command.
   */
  async poll(): Promise<void> {
    this.feed.throwIfFailed();
    if (countsIds(this.#options.plan)) await this.outputCollector.poll();
  }

  /** An error message if the latest run of the user's `send` command or `check` command failed, otherwise null. */
  get commandFailure(): string | null {
    const [send, check] = [this.feed.sendFailure, this.outputCollector.checkFailure];
    if (send !== null) return `the send command keeps failing with ${send}`;
    return check === null ? null : `the check command keeps failing with ${check}`;
  }

  /**
   * Kills the program under test and any running `reset`, `send` or `check` command, and resolves when they have
   * exited.
   */
  async close(): Promise<void> {
    await Promise.all([this.instances.stop(), this.#commands.stop()]);
    this.verifier?.close();
    await Promise.all([this.feed.close(), this.#freePorts.close()]);
  }

  async #reset(command: readonly string[], onPoll: () => void): Promise<void> {
    const resetting = this.#commands.run(command, resetTimeoutMs);
    const { clock } = this.#options.world.runtime;
    while (!(await Promise.race([resetting, pause(clock, resetPollMs)]))) onPoll();
    const { failure } = await resetting;
    if (failure !== null) throw new ClusterError('RESET_FAILED', `the reset command failed with ${failure}`);
  }
}
