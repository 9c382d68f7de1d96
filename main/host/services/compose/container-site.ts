// Creates the containers of a cluster's Compose services, and starts their dependencies. Every `docker compose up` names
// one service and has `--no-deps`, so Compose never decides by itself to replace or to start a container of the user's.

import { hasGivenUp, isServiceActive, type DeclaredService } from '../../../contract/declared-services.ts';
import { assertDefined } from '../../../core/assert.ts';
import { errorMessage } from '../../../core/error-message.ts';
import type { ComposeService, ProjectService } from '../../../project/project.ts';
import { digest } from '../../../project/risk-review.ts';
import { pause } from '../../../runtime/pause.ts';
import type { RunningProgram } from '../../../runtime/programs.ts';
import type { Runtime } from '../../../runtime/runtime.ts';
import type { InheritedAddress } from '../inherited-addresses.ts';
import type { OverrideTarget } from './build-override.ts';
import { listNeeded } from './compose-config.ts';
import { describeOmittedFiles } from './compose-files.ts';
import { findNeedForCompose, findUnknownHook, listStopHooks } from './compose-hooks.ts';
import {
  changedFilesSentence,
  ComposeProject,
  locateIsolation,
  type ProjectOptions,
  type StartReport,
} from './compose-project.ts';
import { findContainerAddresses, type ContainerAddresses } from './container-addresses.ts';
import { ContainerCleanup } from './container-cleanup.ts';
import { refuseRun, runContainer } from './container-program.ts';
import { ContainerRoutes, mayUseCluster, type RouteOptions } from './container-routes.ts';
import { listContainers, notStarted, type Container } from './docker.ts';
import { findConflict, listForeign } from './find-conflicts.ts';
import { describeIsolation } from './isolate-project.ts';
import { describeCondition, judgeDependency } from './judge-dependency.ts';

const pollMs = 500;
/** Another program may have got the watchdog's process id. */
const earlierWatchdogMsMax = 120_000;
/** Docker's default. */
const dependencyStopSeconds = 10;

export type ContainerSiteOptions = Omit<ProjectOptions, 'temporaryName'> &
  RouteOptions & {
    readonly runtime: Pick<Runtime, 'random' | 'network'>;
    readonly isTemporary: boolean;
    readonly listOwnPorts: () => readonly number[];
  };

/** The other declared services, as far as a service in a container can depend on them. */
export type DeclaredPeers = {
  /** Finds a declared service by its name in the Compose files. */
  find(composeName: string): DeclaredService | undefined;
  /** Lists all the entries of the project file, including the commands. */
  list(): readonly ProjectService[];
  start(name: string): Promise<unknown>;
  isAccepted(service: ComposeService): boolean;
};

export type PreparedContainers = {
  start(instance: number): RunningProgram;
  /** False if the Compose files do not give the service the broker's address. */
  readonly hasOwnAddress: boolean;
};

/** The starts that overlap. They share one reading of the files, and one start of each dependency. */
type Batch = {
  readonly project: Promise<ComposeProject>;
  readonly dependencies: Map<string, Promise<void>>;
  size: number;
};
type Start = StartReport & { readonly project: ComposeProject; readonly batch: Batch; readonly peers: DeclaredPeers };

export class ContainerSite {
  readonly #options: ContainerSiteOptions & ProjectOptions;
  readonly #owner: string;
  readonly #routes: ContainerRoutes;
  readonly #cleanup: ContainerCleanup;
  /** The ids of the user's containers that may be replaced. */
  readonly #replaceable = new Set<string>();
  readonly #batches = new Map<string, Batch>();
  /** The readings that precede a start or a drill. The requests that overlap share one. */
  readonly #previews = new Map<string, Promise<ComposeProject | null>>();
  /** The addresses with which the containers of each service were last created. */
  readonly #inherited = new Map<string, readonly InheritedAddress[]>();
  /** Each start has a promise here until it has isolated the project, or has been refused. */
  readonly #isolations = new Set<Promise<void>>();
  #lastCreation: Promise<unknown> = Promise.resolve();

  constructor(options: ContainerSiteOptions) {
    const suffix = Buffer.from(options.runtime.random.bytes(6)).toString('hex');
    this.#options = { ...options, temporaryName: options.isTemporary ? `highwater-${suffix}` : null };
    this.#owner = digest([options.directory.path]).slice(0, 16);
    this.#routes = new ContainerRoutes(options);
    this.#cleanup = new ContainerCleanup(options.docker);
  }

  /** Lists the user's containers that a start would replace. If the start is going to fail, it lists none. */
  async listReplaced(services: readonly ComposeService[], all: readonly ProjectService[]): Promise<Container[]> {
    const [first] = services;
    if (first === undefined || this.#options.isTemporary) return [];
    try {
      const project = await ComposeProject.read(this.#options, first.compose.files, all);
      const named = services.map(({ compose }) => compose.service);
      const needed = [...listNeeded(project.config, named, project.roles.replaced).keys()];
      const declared = needed.filter((name) => all.some(({ compose }) => compose?.service === name));
      return this.#listForeign(project, declared, await listContainers(this.#options.docker, project.config.name));
    } catch {
      // The start meets the same failure, and reports it on the service's card.
      return [];
    }
  }

  /** `isActive` adds the addresses of the running containers, because the files may have changed or be unreadable. */
  async findInherited(
    service: ComposeService,
    all: readonly ProjectService[],
    isActive: boolean,
  ): Promise<InheritedAddress[]> {
    const key = JSON.stringify(service.compose.files);
    // A start meets the same failure, or checks the brokers on its own reading.
    const preview =
      this.#previews.get(key) ??
      ComposeProject.read(this.#options, service.compose.files, all)
        .catch(() => null)
        .finally(() => this.#previews.delete(key));
    this.#previews.set(key, preview);
    const project = await preview;
    const found = project === null ? [] : this.#findAddresses(project, service).inherited;
    const earlier = isActive ? (this.#inherited.get(service.name) ?? []) : [];
    return [...found, ...earlier.filter(({ variable }) => found.every((each) => each.variable !== variable))];
  }

  allowReplacing(containers: readonly Container[]): void {
    for (const { Id } of containers) this.#replaceable.add(Id);
  }

  /** Resolves when the dependencies are ready, and the service's containers exist. Rejects with a complete sentence. */
  async prepare(service: ComposeService, report: StartReport, peers: DeclaredPeers): Promise<PreparedContainers> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#isolations.add(promise);
    try {
      return await this.#prepare(service, report, peers, resolve);
    } finally {
      resolve();
      this.#isolations.delete(promise);
    }
  }

  /** A command that starts together with the containers waits for this, because its `docker compose` would fail. */
  async awaitIsolation(): Promise<void> {
    await new Promise<void>((resolve) => void this.#options.runtime.clock.soon(resolve));
    await Promise.all(this.#isolations);
  }

  async #prepare(
    service: ComposeService,
    report: StartReport,
    peers: DeclaredPeers,
    onIsolated: () => void,
  ): Promise<PreparedContainers> {
    await this.#awaitEarlierWatchdog(report);
    const key = JSON.stringify(service.compose.files);
    const others = peers.list().filter(({ name }) => name !== service.name);
    const batch: Batch = this.#batches.get(key) ?? {
      project: ComposeProject.read(this.#options, service.compose.files, [service, ...others]),
      dependencies: new Map(),
      size: 0,
    };
    this.#batches.set(key, batch);
    batch.size += 1;
    try {
      report.showProgress('Reading the Compose files');
      const start = { ...report, project: await batch.project, batch, peers };
      // The files may have changed while this start waited for a stop.
      if (!peers.isAccepted(service)) throw notStarted(changedFilesSentence);
      const omitted = describeOmittedFiles(this.#options.runtime.disk, service.compose.files);
      if (omitted !== null) report.print('note', `${omitted}.`);
      const { inherited, refusal } = this.#findAddresses(start.project, service);
      if (refusal !== null) throw notStarted(refusal);
      await this.#requireSafe(start.project, service);
      onIsolated();
      this.#inherited.set(service.name, inherited);
      this.#noteIsolation(start, service.compose.service);
      await this.#startDependencies(start, service.compose.service);
      report.showProgress('Creating its container');
      return await this.#queue(() => this.#create(start, service));
    } finally {
      if (--batch.size === 0) this.#batches.delete(key);
    }
  }

  /**
   * Returns the variables that lead the `docker compose` of a command or a check to a temporary project. Until a start
   * has written the last file, Compose fails, and so never acts on the user's project.
   */
  listVariables(entries: readonly ProjectService[]): Record<string, string> {
    const { temporaryName, directory, docker } = this.#options;
    const files = entries.find(({ compose }) => compose !== undefined)?.compose?.files;
    if (temporaryName === null || files === undefined) return {};
    const separator = docker.platform === 'win32' ? ';' : ':';
    return {
      COMPOSE_PROJECT_NAME: temporaryName,
      COMPOSE_FILE: [...files, locateIsolation(directory)].join(separator),
      COMPOSE_PATH_SEPARATOR: separator,
    };
  }

  /** Call this once the declared services have stopped. */
  async close(): Promise<void> {
    await this.#cleanup.run();
    await this.#routes.close();
  }

  /** The watchdog of a killed run could otherwise stop a dependency that this start has found running. */
  async #awaitEarlierWatchdog({ showProgress, signal }: StartReport): Promise<void> {
    const { docker, runtime } = this.#options;
    const deadlineMs = runtime.clock.monotonicMs() + earlierWatchdogMsMax;
    while (docker.isEarlierWatchdogRunning() && runtime.clock.monotonicMs() < deadlineMs) {
      showProgress('Waiting for the containers of the last run to stop');
      await pause(runtime.clock, pollMs);
      signal.throwIfAborted();
    }
  }

  #findAddresses({ written, whole, roles, portFacts }: ComposeProject, service: ComposeService): ContainerAddresses {
    const ownPorts = this.#options.listOwnPorts();
    return findContainerAddresses(service, { written, whole, roles, entries: portFacts.entries, ownPorts });
  }

  #listForeign({ config }: ComposeProject, services: readonly string[], containers: readonly Container[]): Container[] {
    const foreign = listForeign(containers, { project: config.name, services, owner: this.#owner });
    return foreign.filter(({ Id }) => !this.#replaceable.has(Id));
  }

  #requireReplaceable(project: ComposeProject, name: string, containers: readonly Container[]): void {
    const [foreign] = this.#listForeign(project, [name], containers);
    if (foreign === undefined) return;
    throw notStarted(
      `It would replace your container ${foreign.Name}. To allow that, start it in the app, or with “highwater service start”. A script needs “--replace-containers”.`,
    );
  }

  async #requireSafe(
    project: ComposeProject,
    { compose: { service: name }, instances }: ComposeService,
  ): Promise<void> {
    const { docker, isTemporary, allowsExternal, temporaryName } = this.#options;
    const { config, roles, portFacts } = project;
    const role = roles.replaced.get(name);
    if (role !== undefined)
      throw notStarted(`Highwater takes the place of ${name}, because its image or its command is that of a ${role}.`);
    const need = findNeedForCompose(config, project.getService(name));
    if (need !== null && instances > 1) throw notStarted(`It can have only one instance, because it has ${need}.`);
    const needed = listNeeded(config, [name], roles.replaced);
    for (const [each, service] of needed) {
      const hook = findUnknownHook(service);
      if (hook !== undefined) throw notStarted(`${each} has a ${hook} hook, which Highwater cannot run.`);
      // This throws for a required dependency whose profile is not active.
      for (const [dependency, { required }] of Object.entries(service.depends_on))
        if (required !== false && !roles.replaced.has(dependency)) project.getService(dependency);
    }
    const containers = await listContainers(docker);
    const resolvePath = (path: string): string => docker.resolveMount(path);
    const facts = {
      config,
      replaced: roles.replaced,
      needed,
      containers,
      portFacts,
      isTemporary,
      allowsExternal,
      resolvePath,
    };
    const conflict = findConflict(facts);
    if (conflict !== null) throw notStarted(conflict);
    this.#requireReplaceable(project, name, containers);
    if (temporaryName === null) return;
    this.#cleanup.addTemporaryProject(temporaryName);
    project.writeIsolation();
  }

  #noteIsolation({ project, print }: Start, name: string): void {
    if (!this.#options.isTemporary) return;
    for (const sentence of describeIsolation(name, project.written, project.config)) print('note', sentence);
  }

  /** Two commands at once could both create the project's network. */
  #queue<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#lastCreation.then(work);
    this.#lastCreation = result.catch(() => undefined);
    return result;
  }

  #list({ config }: ComposeProject, name: string): Promise<Container[]> {
    return listContainers(this.#options.docker, config.name, name);
  }

  /** A network has no gateway until it exists, so Compose may have to create it first, without a new container. */
  async #openRoutes(start: Start, name: string): Promise<OverrideTarget['hosts']> {
    const { project } = start;
    const open = () => this.#routes.open(project, name, (text) => start.print('note', text));
    const hosts = await open();
    if (hosts !== null) return hosts;
    const scale = `--scale=${name}=${(await this.#list(project, name)).length}`;
    await project.up({ service: name, hosts: new Map() }, ['--no-start', '--no-recreate', scale], start);
    return assertDefined(await open(), 'a network that Compose has created');
  }

  /** Each instance needs its own address, so the service is scaled up in steps, with another override for each. */
  async #create(start: Start, service: ComposeService): Promise<PreparedContainers> {
    const { docker, runtime } = this.#options;
    const { project } = start;
    const name = service.compose.service;
    start.signal.throwIfAborted();
    this.#requireReplaceable(project, name, await this.#list(project, name));
    const hosts = await this.#openRoutes(start, name);
    const stopSeconds = Math.ceil(service.stopTimeoutMs / 1000);
    const created: { id: string; target: OverrideTarget; hasOwnAddress: boolean }[] = [];
    for (let number = 1; number <= service.instances; number++) {
      const { hasOwnAddress, settings } = await this.#routes.configure(project, service, number);
      const target = { service: name, hosts, settings, owner: this.#owner };
      const how = number === 1 ? '--build' : '--no-recreate';
      await project.up(target, ['--no-start', how, `--timeout=${stopSeconds}`, `--scale=${name}=${number}`], start);
      const added = (await this.#list(project, name)).find(({ Id }) => created.every(({ id }) => id !== Id));
      if (added === undefined) throw notStarted(`Docker Compose has created no container for ${name}.`);
      created.push({ id: added.Id, target, hasOwnAddress });
      this.#cleanup.addContainer(added.Id, { kind: 'service', stopSeconds });
    }
    const hasOwnAddress = created.every((each) => each.hasOwnAddress);
    this.#routes.setContainers(
      service.name,
      created.map(({ id }) => id),
      hasOwnAddress,
    );
    const config = project.getService(name);
    // With `--exit-code-from`, Compose would stop the service when the container of a pre_start hook exits.
    const foreground = ['--no-recreate', '--no-log-prefix', `--scale=${name}=1`];
    const needsCompose = findNeedForCompose(project.config, config) !== null;
    const viaCompose = needsCompose && created[0] ? project.prepareUp(created[0].target, foreground) : null;
    const run = (instance: number): RunningProgram => {
      const { id } = assertDefined(created[instance - 1], 'the container of an instance');
      // The engine alone would start the container without its hooks.
      if (viaCompose !== null && !project.isUnchanged) return refuseRun(changedFilesSentence);
      return runContainer({
        docker,
        runtime,
        id,
        ports: config.ports,
        stopTimeoutMs: service.stopTimeoutMs,
        words: viaCompose ?? ['start', '--attach', id],
        stopHooks: listStopHooks(config, id),
        inspectRoute: () => this.#routes.inspect(name, id),
        hideValues: project.hideValues,
        note: (text) => start.print('note', text),
      });
    };
    return { hasOwnAddress, start: run };
  }

  async #startDependencies(start: Start, name: string): Promise<void> {
    const { project } = start;
    const dependencies = Object.entries(project.getService(name).depends_on).filter(
      ([each]) => !project.roles.replaced.has(each) && each in project.config.services,
    );
    const starts = dependencies.map(async ([dependency, { condition, required }]) => {
      try {
        await this.#startDependency(start, dependency, condition);
        await this.#awaitCondition(start, dependency, condition);
      } catch (error) {
        if (required !== false || start.signal.aborted) throw error;
        start.print('note', `Continuing without an optional dependency. ${errorMessage(error)}`);
      }
    });
    // None may still be in progress when the cluster closes, or its container would never be stopped.
    await Promise.allSettled(starts);
    await Promise.all(starts);
  }

  async #startDependency(start: Start, name: string, condition: string): Promise<void> {
    const { peers, batch, signal } = start;
    const peer = peers.find(name);
    start.showProgress(`Starting ${name}`);
    if (peer !== undefined) {
      const isDone = peer.state === 'finished' && condition === 'service_completed_successfully';
      // The peer's start has its own requests to stop, so this service must not wait for it after one of its own.
      if (!isDone && !isServiceActive(peer)) void peers.start(peer.name).catch(() => undefined);
      return;
    }
    for (;;) {
      const shared =
        batch.dependencies.get(name) ??
        this.#startUndeclared(start, name).catch((error: unknown) => {
          if (signal.aborted) batch.dependencies.delete(name);
          throw error;
        });
      batch.dependencies.set(name, shared);
      try {
        return await shared;
      } catch (error) {
        // If the service that began this start was stopped meanwhile, the next one takes over.
        if (signal.aborted || batch.dependencies.get(name) === shared) throw error;
      }
    }
  }

  async #startUndeclared(start: Start, name: string): Promise<void> {
    const { project } = start;
    await this.#startDependencies(start, name);
    await this.#queue(async () => {
      const existing = await this.#list(project, name);
      if (existing.length > 0 && existing.every(({ State }) => State.Running)) return;
      // A dependency that does not use the cluster stays as the user's files describe it, so that the user's own `up` keeps its container.
      const isRouted = mayUseCluster(project, name);
      const target = {
        service: name,
        hosts: isRouted ? await this.#openRoutes(start, name) : new Map(),
        settings: isRouted ? await this.#routes.configureDependency(project, name, this.#options.isTemporary) : {},
      };
      this.#noteIsolation(start, name);
      // Without the present number, Compose would remove the containers that the user has added with `--scale`.
      const options = ['--no-recreate', ...(existing.length > 0 ? [`--scale=${name}=${existing.length}`] : [])];
      if (existing.length === 0) await project.up(target, ['--no-start', ...options], start);
      for (const { Id, State, Config } of await this.#list(project, name))
        if (!State.Running)
          this.#cleanup.addContainer(Id, {
            kind: 'dependency',
            stopSeconds: Config.StopTimeout || dependencyStopSeconds,
            stopHooks: listStopHooks(project.getService(name), Id),
          });
      await project.up(target, ['--detach', ...options], start);
      start.print('note', `Started its dependency ${name}, which is stopped with the cluster.`);
    });
  }

  /** It has no deadline, like Compose: a health check gives up by itself, and a stop ends the wait. */
  async #awaitCondition(start: Start, name: string, condition: string): Promise<void> {
    const { clock } = this.#options.runtime;
    for (; ; await pause(clock, pollMs)) {
      start.signal.throwIfAborted();
      const containers = await this.#list(start.project, name);
      const peer = start.peers.find(name);
      if (peer?.state === 'starting' || peer?.state === 'stopping') continue;
      if (peer !== undefined && peer.state !== 'finished' && (hasGivenUp(peer) || peer.state === 'stopped'))
        throw notStarted(`Its dependency ${peer.name} is not running. Start that service first.`);
      const state = judgeDependency(condition, containers, peer !== undefined && isServiceActive(peer));
      if (state.kind === 'failed') throw notStarted(`Its dependency ${name} ${state.reason}.`);
      if (state.kind === 'met') return;
      start.showProgress(`Waiting until ${name} ${describeCondition(condition)}`);
    }
  }
}
