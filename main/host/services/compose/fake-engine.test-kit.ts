// A container engine and a Compose in memory. They know only the commands that Highwater sends, and read its override.

import { parse } from 'yaml';
import { assertDefined } from '../../../core/assert.ts';
import type { CleanupStep, Docker } from '../../../runtime/docker.ts';
import { pause } from '../../../runtime/pause.ts';
import type { ProgramExit, RunningProgram } from '../../../runtime/programs.ts';
import type { Runtime } from '../../../runtime/runtime.ts';
import { notStarted, projectLabel, projectOf, serviceOf, type Container } from './docker.ts';

type Settings = {
  labels?: Record<string, string>;
  environment?: Record<string, string>;
  extra_hosts?: string[];
  volumes?: object[];
  ports?: object[];
  networks?: object;
  container_name?: unknown;
};
type Override = { services: Record<string, Settings | undefined>; networks?: { default: { name: string } } };
export type FakeConfig = {
  readonly services: Record<string, { readonly image?: string; readonly profiles?: string[] }>;
};
export type FakeContainer = Container & { readonly settings: Settings; detach?: (code: number) => void };

export class FakeEngine implements Docker {
  readonly platform = 'linux';
  variables: Record<string, string> = {};
  endpoint = 'unix:///var/run/docker.sock';
  /** Makes a reading of the files fail with this reason if it enables the profile. Every reading enables the profile ''. */
  readonly readErrors = new Map<string, string>();
  containers: FakeContainer[] = [];
  readonly networks = new Set<string>();
  readonly commands: string[] = [];
  readonly warnings: string[] = [];
  guarded: readonly CleanupStep[] = [];
  hasEarlierWatchdog = false;
  version = '2.40.0';
  operatingSystem = 'Ubuntu';
  /** Makes every query fail with this reason. */
  outage: string | null = null;
  /** The last line of a failed pull for each service, or null for a pull that never ends. */
  readonly pulls = new Map<string, string | null>();
  readonly startErrors = new Map<string, string>();
  readonly ignoresTerm = new Set<string>();
  readonly #runtime: Pick<Runtime, 'clock' | 'disk'>;
  readonly #config: FakeConfig;
  #count = 0;

  constructor(runtime: Pick<Runtime, 'clock' | 'disk'>, config: FakeConfig) {
    this.#runtime = runtime;
    this.#config = config;
  }

  get running(): string[] {
    return this.containers.flatMap(({ Name, State }) => (State.Running ? Name : [])).sort();
  }

  find(name: string): FakeContainer {
    return assertDefined(
      this.containers.find(({ Name, Id }) => Name === name || Id === name),
      name,
    );
  }

  add(project: string, service: string, isRunning: boolean, settings: Settings = {}): FakeContainer {
    const container: FakeContainer = {
      Id: `id${++this.#count}`,
      Name: `${project}-${service}-${this.#select(project, service).length + 1}`,
      State: { Status: isRunning ? 'running' : 'created', Running: isRunning, ExitCode: 0, Error: '' },
      Config: { Labels: { [projectLabel]: project, 'com.docker.compose.service': service, ...settings.labels } },
      Mounts: [],
      NetworkSettings: { Ports: {}, Networks: { default: { IPAddress: `172.18.0.${this.#count + 1}` } } },
      settings,
    };
    this.containers.push(container);
    return container;
  }

  exit(container: FakeContainer, code: number): void {
    Object.assign(container.State, { Status: 'exited', Running: false, ExitCode: code });
    container.detach?.(code);
  }

  resolveMount(path: string): string {
    return path;
  }

  warn(message: string): void {
    this.warnings.push(message);
  }

  isEarlierWatchdogRunning(): boolean {
    return this.hasEarlierWatchdog;
  }

  guard(steps: readonly CleanupStep[]): void {
    this.guarded = steps;
  }

  async query(words: readonly string[]): Promise<string> {
    const line = words.join(' ');
    this.commands.push(line);
    await pause(this.#runtime.clock, 10);
    if (this.outage !== null) throw notStarted(this.outage);
    const named = this.containers.filter(({ Id }) => words.includes(Id));
    const project = /project(?:-name)?=(\S+)/.exec(line)?.[1];
    if (line.startsWith('compose version')) return this.version;
    if (line.startsWith('compose')) return this.#readConfig(words, project);
    if (line.startsWith('context inspect')) return this.endpoint;
    if (line.startsWith('info')) return JSON.stringify({ OperatingSystem: this.operatingSystem });
    if (line.startsWith('container inspect')) return JSON.stringify(named);
    if (line.startsWith('network ls'))
      return [...this.networks].filter((each) => each.startsWith(project ?? '')).join('\n');
    if (line.startsWith('network inspect'))
      return JSON.stringify([{ Driver: 'bridge', IPAM: { Config: [{ Subnet: '172.18.0.0/16' }] } }]);
    if (line.startsWith('ps')) {
      const own = this.containers.filter((each) => project === undefined || projectOf(each) === project);
      return own.flatMap(({ Id, State }) => (State.Running || words.includes('--all') ? Id : [])).join('\n');
    }
    if (line.startsWith('network rm')) for (const word of words) this.networks.delete(word);
    if (line.startsWith('rm')) this.containers = this.containers.filter((each) => !named.includes(each));
    if (line.startsWith('kill')) for (const each of named) this.exit(each, 137);
    if (line.startsWith('stop')) for (const each of named) if (!this.ignoresTerm.has(each.Name)) this.exit(each, 0);
    return '';
  }

  start(words: readonly string[]): RunningProgram {
    this.commands.push(words.join(' '));
    const ended = Promise.withResolvers<ProgramExit>();
    const exit = (code: number): void => ended.resolve({ code, signal: null, problem: null });
    let print = (_: string): void => undefined;
    void pause(this.#runtime.clock, 100).then(() => {
      const target = words.at(-1) ?? '';
      if (words[0] === 'start') return this.#attach(this.find(target), print, exit);
      // In the foreground, Compose does not pass on the container's exit code.
      if (words.includes('--no-log-prefix'))
        return this.#attach(
          assertDefined(
            this.containers.findLast((each) => serviceOf(each) === target),
            target,
          ),
          print,
          () => exit(0),
        );
      const failure = this.pulls.get(target);
      if (failure === undefined) return exit(this.#up(words, target));
      print(`Image ${target} Pulling`);
      if (failure === null) return;
      print(failure);
      exit(1);
    });
    return {
      pid: 1000 + this.commands.length,
      onLine: (receive) => void (print = receive),
      onExit: (receive) => void ended.promise.then(receive),
      signal: () => (exit(137), true),
      shutDown: () => undefined,
    };
  }

  #readConfig(words: readonly string[], project: string | undefined): string {
    const all = Object.entries(this.#config.services);
    const known = all.flatMap(([, { profiles = [] }]) => profiles);
    if (words.includes('--profiles')) return known.join('\n');
    if (words.includes('--services')) return all.map(([name]) => name).join('\n');
    const named = words.flatMap((word) => /^--profile=(.*)/.exec(word)?.[1] ?? []);
    const chosen = named.length > 0 ? named : [this.variables['COMPOSE_PROFILES'] ?? ''];
    const active = chosen.includes('*') ? known : chosen;
    for (const [profile, reason] of this.readErrors)
      if (profile === '' || active.includes(profile)) throw new Error(reason);
    const enabled = all.filter(([, { profiles }]) => profiles?.some((each) => active.includes(each)) ?? true);
    return JSON.stringify({
      ...this.#config,
      services: Object.fromEntries(enabled),
      ...(project && { name: project }),
    });
  }

  #select(project: string, service: string): FakeContainer[] {
    return this.containers.filter((each) => projectOf(each) === project && serviceOf(each) === service);
  }

  #attach(container: FakeContainer, print: (line: string) => void, exit: (code: number) => void): void {
    container.State.Error = this.startErrors.get(container.Name) ?? '';
    if (container.State.Error !== '') return exit(1);
    Object.assign(container.State, { Status: 'running', Running: true });
    container.detach = exit;
    print(`connecting to ${container.settings.environment?.['BROKERS']}`);
  }

  #up(words: readonly string[], service: string): number {
    const findOption = (name: string) =>
      words
        .findLast((word) => word.startsWith(`--${name}=`))
        ?.split('=')
        .at(-1);
    const project = assertDefined(findOption('project-name'), 'the project');
    const text = new TextDecoder().decode(this.#runtime.disk.readFile(findOption('file') ?? ''));
    const override = parse(text, { logLevel: 'silent' }) as Override;
    const scale = Number(findOption('scale') ?? 1);
    const removed = this.#select(project, service).slice(words.includes('--no-recreate') ? scale : 0);
    this.containers = this.containers.filter((each) => !removed.includes(each));
    this.networks.add(override.networks?.default.name ?? `${project}_default`);
    while (this.#select(project, service).length < scale) this.add(project, service, false, override.services[service]);
    if (words.includes('--detach'))
      for (const { State } of this.#select(project, service))
        Object.assign(State, { Status: 'running', Running: true, Health: { Status: 'starting' } });
    return 0;
  }
}
