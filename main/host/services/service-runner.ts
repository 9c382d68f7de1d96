// Runs the instances of one declared service, and restarts those that exit with an error.

import {
  isCleanStop,
  missingAddressNote,
  type DeclaredService,
  type DeclaredServiceState,
  type ServiceOutputLine,
} from '../../contract/declared-services.ts';
import { assertDefined } from '../../core/assert.ts';
import { errorMessage } from '../../core/error-message.ts';
import { formatDuration } from '../../core/text/format.ts';
import { buildUnstartedOutcome, type CommandOutcome } from '../../drills/program-under-test/helper-command-runner.ts';
import { ProgramInstances, type ProgramProcess } from '../../drills/program-under-test/program-instances.ts';
import type { ProjectService } from '../../project/project.ts';
import type { ProgramExit, ProgramLauncher } from '../../runtime/programs.ts';
import type { Timer } from '../../runtime/runtime.ts';
import type { InstanceEnding } from '../../service-drill/service-drill-environment.ts';
import type { DeclaredPeers } from './compose/container-site.ts';
import { describeStop, judgeExit, type ExitOutcome } from './judge-exit.ts';
import { runHelperCommand, type HelperCommand } from './run-helper-command.ts';
import { formatCommand } from './service-consent.ts';
import type { ServiceSite } from './service-site.ts';

type RunnerOptions = {
  readonly site: ServiceSite;
  readonly peers: DeclaredPeers;
  readonly print: (instance: number, kind: ServiceOutputLine['kind'], text: string) => void;
  readonly onChange: () => void;
};

type Launch = { readonly programs: ProgramLauncher; readonly command: readonly string[] };
type Restart = { readonly timer: Timer; readonly wallMs: number };

export class ServiceRunner {
  /** The definition of the running processes. It may be replaced only while the service is idle. */
  definition: ProjectService;
  /** Counts the requests to stop the service, including those of restarts. */
  stopCount = 0;
  readonly #options: RunnerOptions;
  #instances: ProgramInstances | null = null;
  /** The outcome of each instance's latest exit since the last request. */
  readonly #outcomes = new Map<number, ExitOutcome>();
  readonly #restarts = new Map<number, Restart>();
  #transition: 'starting' | 'stopping' | null = null;
  /** Ends the preparation of containers, which can take minutes. Every request to stop the service aborts it. */
  #preparation = new AbortController();
  #progress: string | null = null;
  #lacksAddress = false;
  #crashes = 0;
  #lastExit: DeclaredService['lastExit'] = null;
  #address: string | null = null;
  #lastStop: DeclaredService['lastStop'];
  /** The latest exit of each instance, whatever caused it. */
  readonly #exits = new Map<number, ProgramExit>();
  readonly #helperFailures = new Map<string, string | null>();
  /** Requests run one after another, so that a start never overlaps the stop before it. */
  #lastRequest: Promise<unknown> = Promise.resolve();
  #pendingRequests = 0;
  readonly #closing = new AbortController();

  constructor(definition: ProjectService, options: RunnerOptions) {
    this.definition = definition;
    this.#options = options;
  }

  /** Whether the service has no process, and none is about to start. */
  get isIdle(): boolean {
    return this.#pendingRequests + this.#restarts.size + (this.#instances?.running ?? 0) === 0;
  }

  get view(): DeclaredService {
    const { name, directory, isTraffic, instances, compose } = this.definition;
    const running = this.#instances?.runningProcesses ?? [];
    const failure = [...this.#outcomes.values()].find(({ kind }) => kind === 'failed' || kind === 'crash-loop');
    const restartTimes = [...this.#restarts.values()].map(({ wallMs }) => wallMs);
    return {
      name,
      command: formatCommand(this.definition),
      directory,
      isTraffic,
      state: this.#transition ?? this.#findSettledState(failure),
      problem: failure?.sentence ?? null,
      instances,
      processIds: running.flatMap(({ pid }) => pid ?? []),
      address: this.#address,
      startedWallMs: running.at(-1)?.startedWallMs ?? null,
      crashes: this.#crashes,
      lastExit: this.#lastExit,
      ...(this.#lastStop && { lastStop: this.#lastStop }),
      restartWallMs: restartTimes.length === 0 ? null : Math.min(...restartTimes),
      ...(compose && { container: { progress: this.#progress, lacksAddress: this.#lacksAddress } }),
    };
  }

  #findSettledState(failure: ExitOutcome | undefined): DeclaredServiceState {
    if ((this.#instances?.running ?? 0) > 0) return 'running';
    if (this.#restarts.size > 0) return 'restarting';
    if (failure !== undefined) return failure.kind === 'failed' ? 'failed' : 'crash-loop';
    return this.#outcomes.size > 0 ? 'finished' : 'stopped';
  }

  /** Starts the instances that are not running. If some are, they decide the definition. */
  start(definition: ProjectService): Promise<void> {
    const { signal } = this.#preparation;
    return this.#request(() => this.#start(definition, signal));
  }

  stop(): Promise<void> {
    this.#noteStopRequest();
    return this.#request(() => this.#stop());
  }

  restart(definition: ProjectService): Promise<void> {
    this.#noteStopRequest();
    const { signal } = this.#preparation;
    return this.#request(() => this.#stop().then(() => this.#start(definition, signal)));
  }

  /** A platform that can freeze a process has all the signals. A container gets its signals from the engine. */
  get canDeploy(): boolean {
    return this.definition.compose !== undefined || this.#options.site.programs.canFreeze;
  }

  get runningInstances(): number[] {
    return (this.#instances?.runningProcesses ?? []).map(({ number }) => number).sort((one, other) => one - other);
  }

  /** Stops or kills one running instance for a drill, and starts it again after `whileDown`, even if that fails. */
  replace(
    number: number,
    how: 'stop' | 'kill',
    whileDown: (ending: InstanceEnding, exit: ProgramExit) => Promise<void>,
  ): Promise<void> {
    return this.#request(async () => {
      const instances = this.#instances;
      if (instances === null || !this.runningInstances.includes(number)) return;
      const action = how === 'stop' ? 'restarts it, as a deploy would' : 'kills it, as a crash would';
      this.#options.print(number, 'note', `The drill ${action}.`);
      this.#transition = 'stopping';
      this.#options.onChange();
      const ending = await (how === 'stop' ? this.#stopInstance(instances, number) : instances.killInstance(number));
      try {
        await whileDown(ending, this.#getExit(number));
      } finally {
        this.#startInstance(number);
      }
    });
  }

  /** Runs the service's `check`. A failure is reported in the outcome. */
  check(timeoutMs: number, signal: AbortSignal): Promise<CommandOutcome> {
    const { check } = this.definition;
    if (typeof check !== 'object') return Promise.resolve(buildUnstartedOutcome('it has no check'));
    return this.runHelper({ name: 'check', command: check.command }, timeoutMs, signal);
  }

  /** Runs the service's `verify` command on a file of inputs. A failure is reported in the outcome. */
  async verify(inputs: string, timeoutMs: number, signal: AbortSignal): Promise<CommandOutcome> {
    const { verify } = this.definition;
    if (verify === undefined) return buildUnstartedOutcome('it has no verify command');
    const file = this.#options.site.createTemporaryFile?.('inputs.jsonl');
    try {
      file?.write(inputs);
      const helper = {
        name: 'verify command',
        command: verify.command,
        values: { ...(file && { inputs: file.path }) },
      };
      return await this.runHelper(helper, timeoutMs, signal);
    } finally {
      file?.remove();
    }
  }

  /**
   * Runs a command on this machine, with the service's folder and variables. A failure, or a lack of consent, is reported
   * in the outcome and in the service's output.
   */
  async runHelper(helper: HelperCommand, timeoutMs: number, signal: AbortSignal): Promise<CommandOutcome> {
    const ended = AbortSignal.any([signal, this.#closing.signal]);
    const outcome = await runHelperCommand(this.#options.site, this.definition, helper, { timeoutMs, signal: ended });
    const { failure } = outcome;
    if (failure !== null && failure !== this.#helperFailures.get(helper.name) && !ended.aborted)
      for (const line of `Its ${helper.name} failed with ${failure}`.split('\n'))
        this.#options.print(1, 'problem', line);
    this.#helperFailures.set(helper.name, failure);
    return outcome;
  }

  /** Stops the service permanently. */
  close(): Promise<void> {
    this.#closing.abort();
    return this.stop();
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  #noteStopRequest(): void {
    this.stopCount += 1;
    this.#preparation.abort();
    this.#preparation = new AbortController();
  }

  #request(run: () => Promise<void>): Promise<void> {
    this.#pendingRequests += 1;
    const request = this.#lastRequest.then(run).finally(() => {
      this.#pendingRequests -= 1;
      this.#transition = this.#progress = null;
      this.#options.onChange();
    });
    this.#lastRequest = request.catch(() => undefined);
    return request;
  }

  async #start(definition: ProjectService, signal: AbortSignal): Promise<void> {
    if (this.#isClosed || this.#instances?.running === this.definition.instances) return;
    this.#forgetExits();
    this.#lastStop = undefined;
    if (this.#instances === null || this.#instances.running === 0) {
      this.definition = definition;
      this.#transition = 'starting';
      this.#options.onChange();
      try {
        this.#instances = this.#createInstances(await this.#prepare(definition, signal));
      } catch (error) {
        if (definition.compose !== undefined && signal.aborted) return this.#options.print(1, 'note', 'Not started.');
        this.#outcomes.set(1, { kind: 'failed', sentence: errorMessage(error) });
        return this.#options.print(1, 'problem', errorMessage(error));
      }
    }
    for (let number = 1; number <= this.definition.instances; number++) this.#startInstance(number);
    // A program that cannot be started reports that in the next iteration of the event loop.
    await new Promise<void>((resolve) => void this.#options.site.clock.soon(resolve));
  }

  async #prepare(definition: ProjectService, signal: AbortSignal): Promise<Launch> {
    const { site, peers, print, onChange } = this.#options;
    if (definition.compose === undefined) return { programs: site.programs, command: await site.prepare(definition) };
    const showProgress = (text: string): void => {
      if (text === this.#progress) return;
      this.#progress = text;
      print(1, 'note', `${text}…`);
      onChange();
    };
    const report = { signal, showProgress, print: (kind: 'output' | 'note', text: string) => print(1, kind, text) };
    const prepared = await assertDefined(site.containers, 'a site for containers').prepare(definition, report, peers);
    signal.throwIfAborted();
    this.#lacksAddress = !prepared.hasOwnAddress;
    if (this.#lacksAddress) print(1, 'note', missingAddressNote);
    const start: ProgramLauncher['start'] = ({ command: [instance] }) => prepared.start(Number(instance));
    return { programs: { canFreeze: false, start }, command: ['{instance}'] };
  }

  async #stop(): Promise<void> {
    this.#forgetExits();
    const instances = this.#instances;
    if (instances === null || instances.running === 0) return;
    this.#transition = 'stopping';
    this.#options.onChange();
    const numbers = this.runningInstances;
    await Promise.all(numbers.map((number) => this.#stopInstance(instances, number)));
    const exits = this.canDeploy ? numbers.map((number) => this.#getExit(number)) : [];
    const exit = exits.find((each) => !isCleanStop(each)) ?? exits[0];
    if (exit?.problem === null)
      this.#lastStop = { code: exit.code, signal: exit.signal, wallMs: this.#options.site.clock.wallMs() };
  }

  #getExit(number: number): ProgramExit {
    return assertDefined(this.#exits.get(number), 'the exit of an instance that has ended');
  }

  async #stopInstance(instances: ProgramInstances, number: number): Promise<InstanceEnding> {
    const { print } = this.#options;
    const timeout = formatDuration(this.definition.stopTimeoutMs);
    print(number, 'note', `Stopping. It is killed unless it exits within ${timeout}.`);
    const isKilled = (await instances.stopInstance(number, this.definition.stopTimeoutMs)) === 'killed';
    const exit = this.#getExit(number);
    if (isKilled) print(number, 'problem', `Killed, because it was still running ${timeout} after SIGTERM.`);
    // Without SIGTERM, the exit code is that of the kill, and not the program's own.
    else if (!this.canDeploy) print(number, 'note', 'Stopped.');
    else print(number, isCleanStop(exit) ? 'note' : 'problem', describeStop(exit));
    return isKilled ? 'killed' : 'stopped';
  }

  #forgetExits(): void {
    for (const { timer } of this.#restarts.values()) timer.cancel();
    this.#restarts.clear();
    this.#outcomes.clear();
    this.#crashes = 0;
    this.#lastExit = null;
  }

  #createInstances({ programs, command }: Launch): ProgramInstances {
    const { site, print } = this.#options;
    const { name, env, directory } = this.definition;
    return new ProgramInstances({
      clock: site.clock,
      programs,
      plan: { name, command, env, directory, ready: null, restarts: false },
      valuesOf: (instance) => site.valuesOf(name, instance),
      onOutput: (_, text, kind, number) => kind === 'output' && print(number, kind, text),
      onExit: (process, exit) => this.#onExit(process, exit),
      endedKeptMax: 0,
      beforeRestart: () => Promise.resolve(),
    });
  }

  #startInstance(number: number): void {
    const { site, print } = this.#options;
    const findProcess = () => this.#instances?.runningProcesses.find((each) => each.number === number);
    if (this.#isClosed || findProcess() !== undefined) return;
    this.#instances?.start(number);
    const pid = findProcess()?.pid ?? null;
    if (pid === null) return;
    site.markStarted(this.definition.name, number, pid);
    this.#address = site.valuesOf(this.definition.name, 1)['bootstrap'] ?? null;
    print(number, 'note', 'Started.');
  }

  #onExit({ number, startedMs, lastLines, hasExitedOnItsOwn }: Readonly<ProgramProcess>, exit: ProgramExit): void {
    const { site, print, onChange } = this.#options;
    const { clock } = site;
    const { name, command, restarts } = this.definition;
    site.markExited(name, number);
    this.#exits.set(number, exit);
    if (!hasExitedOnItsOwn) return onChange();
    const earlier = this.#outcomes.get(number);
    const outcome = judgeExit({
      exit,
      uptimeMs: clock.monotonicMs() - startedMs,
      lastLines,
      earlierExitsInRow: earlier?.kind === 'restart' ? earlier.exitsInRow : 0,
      restarts,
      isContainer: command === undefined,
      program: typeof command === 'string' ? null : (command?.[0] ?? null),
    });
    this.#outcomes.set(number, outcome);
    if (exit.problem === null) {
      this.#lastExit = { code: exit.code, signal: exit.signal, wallMs: clock.wallMs() };
      if (outcome.kind !== 'finished') this.#crashes += 1;
    }
    if (outcome.kind === 'restart') {
      const timer = clock.at(clock.monotonicMs() + outcome.delayMs, () => {
        this.#restarts.delete(number);
        this.#startInstance(number);
        onChange();
      });
      this.#restarts.set(number, { timer, wallMs: clock.wallMs() + outcome.delayMs });
    }
    print(number, outcome.kind === 'finished' ? 'note' : 'problem', outcome.sentence);
    onChange();
  }
}
