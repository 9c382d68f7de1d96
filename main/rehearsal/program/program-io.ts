// Sets up and tears down the processes, the input feed and the result collection of a user's program.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { FreePortAllocator } from '../../cluster/supervisor/free-ports.ts';
import { pause } from '../../runtime/pause.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import type { DrillEnvironment } from '../drill-environment.ts';
import { HelperCommands } from './helper-commands.ts';
import { ProgramInstances, type ProgramInstancesOptions } from './instances.ts';
import type { ProgramPlan } from './program-plan.ts';
import { RecordFeed, type RecordFeedOptions } from './record-feed.ts';
import { ProgramResults } from './results.ts';

export type ProgramIoOptions = Pick<ProgramInstancesOptions, 'onOutput' | 'beforeRestart'> & {
  readonly world: Pick<DrillEnvironment, 'runtime' | 'bootstrap' | 'view' | 'programs' | 'programSetup'>;
  readonly plan: ProgramPlan;
  readonly client: ClusterClient;
  readonly countToWrite: RecordFeedOptions['countToWrite'];
};

const resetTimeoutMs = 120_000;
const resetPollMs = 50;
/**
 * The number of ports reserved for the program's instances. It exceeds the number of instances that a probe or a drill
 * runs at once.
 */
const instancePorts = 8;

export class ProgramIo {
  readonly instances: ProgramInstances;
  readonly feed: RecordFeed;
  readonly results: ProgramResults;
  readonly #options: ProgramIoOptions;
  readonly #commands: HelperCommands;
  readonly #freePorts: FreePortAllocator;
  #ports: readonly number[] = [];

  constructor(options: ProgramIoOptions) {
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
    this.instances = new ProgramInstances({ clock, programs, plan, valuesOf, onOutput, beforeRestart });
    const commands = new HelperCommands({ clock, programs, plan, values: () => valuesOf(this.instances.newestNumber) });
    this.#commands = commands;
    this.feed = new RecordFeed({ runtime, bootstrap, plan, commands, countToWrite });
    const findId = (text: string): string | null => this.feed.findId(text);
    this.results = new ProgramResults({ client, clock, plan, commands, registry: programSetup.registry, findId });
  }

  /**
   * Prepares everything that the program needs before its first start, and runs the `reset` command. `onPoll` is called
   * while that command runs, and can throw to end the wait.
   */
  async open(onPoll: () => void): Promise<void> {
    const { world, plan } = this.#options;
    this.#ports = await this.#freePorts.take(instancePorts);
    const schemas = await world.programSetup.prepare(plan);
    if (plan.reset !== null) await this.#reset(plan.reset, onPoll);
    await this.results.open();
    await this.feed.open(schemas, this.results.earlierIds);
  }

  /**
   * Fetches the program's new output. Throws if the input feed has failed, or if the check command has failed fatally.
   */
  async poll(): Promise<void> {
    this.feed.requireWorking();
    await this.results.poll();
  }

  /** Describes the failure of the latest `send` or `check` command, or null if both succeeded. */
  get commandFailure(): string | null {
    const [send, check] = [this.feed.sendFailure, this.results.checkFailure];
    if (send !== null) return `the send command keeps failing with ${send}`;
    return check === null ? null : `the check command keeps failing with ${check}`;
  }

  /** Resolves when no process of the program or of its commands is left. */
  async close(): Promise<void> {
    await Promise.all([this.instances.stop(), this.#commands.stop()]);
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
