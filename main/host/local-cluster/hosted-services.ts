// Connects the services of a project file to a local cluster. Their code in host/services is loaded only once a file
// declares one.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import type { InputOf } from '../../contract/contract.ts';
import { isServiceActive, type DeclaredService } from '../../contract/declared-services.ts';
import type { ServiceProbePlan } from '../../contract/endpoints/probes.ts';
import type { ServiceEndpointOutputs, ServiceStartOutcome } from '../../contract/endpoints/services.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { PushDispatcher } from '../../contract/pushes.ts';
import type { RiskQuestion } from '../../contract/workspace-views.ts';
import { assert } from '../../core/assert.ts';
import type { LinkedProject } from '../../project/linked-project.ts';
import type { Project, ProjectService } from '../../project/project.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { EngineOptions } from './engine-options.ts';
import type { DrillHandlers } from '../services/drill-with-services.ts';
import type { ServiceConsent } from '../services/service-consent.ts';
import type { ServiceChanges, ServiceManager } from '../services/service-manager.ts';
import type { ServiceRunner } from '../services/service-runner.ts';

type HostedServicesOptions = {
  readonly runtime: Runtime;
  readonly supervisor: Supervisor;
  readonly directory: ClusterDirectory;
  readonly pushes: PushDispatcher;
  readonly launch: Pick<EngineOptions, 'brokerScript' | 'project' | 'onServiceLine' | 'ephemeral' | 'containers'>;
  readonly handlers: () => EndpointHandlers;
  readonly readLinked: () => Promise<LinkedProject>;
};

type Loaded = {
  readonly manager: ServiceManager;
  readonly consent: ServiceConsent;
  listComposeVariables(): Readonly<Record<string, string>>;
  close(): Promise<void>;
};

export class HostedServices {
  readonly #options: HostedServicesOptions;
  #loading: Promise<Loaded> | null = null;
  #manager: ServiceManager | null = null;
  #composeVariables: Readonly<Record<string, string>> = {};
  #phase: 'starting' | 'open' | 'closed' = 'starting';

  constructor(options: HostedServicesOptions) {
    this.#options = options;
  }

  list(): DeclaredService[] {
    return this.#manager?.list() ?? [];
  }

  /** The variables that lead `docker compose` to the temporary project of `startWithConsent`, if it has one. */
  get composeVariables(): Readonly<Record<string, string>> {
    return this.#composeVariables;
  }

  findRunner(name: string): ServiceRunner | undefined {
    return this.#manager?.findRunner(name);
  }

  /** Declares the services of the start's file, or else of the linked one. Call it once the topics and seeds exist. */
  async open(): Promise<void> {
    const { runtime, directory, launch, readLinked } = this.#options;
    const project = launch.project?.project;
    const isLinked = project === undefined && runtime.disk.exists(directory.file('origin.json'));
    // An invalid linked file must not prevent the start. The project's bar and `services.start` report it.
    const linked = isLinked ? await readLinked() : null;
    const services = (linked?.kind === 'valid' ? linked.project : project)?.services ?? [];
    if (services.length > 0) await (await this.#load()).manager.load(services);
    if (this.#phase === 'starting') this.#phase = 'open';
  }

  /** The services of the project file that the cluster was launched with. */
  get ofLaunch(): readonly ProjectService[] {
    return this.#options.launch.project?.project.services ?? [];
  }

  /**
   * Starts `ofLaunch`, except for the traffic. The caller must have the user's consent, which is not remembered. That
   * does not cover the user's own containers: a service that would replace one fails, unless `confirm` allows it.
   */
  async startWithConsent(confirm?: (question: RiskQuestion) => Promise<boolean>): Promise<void> {
    const services = this.ofLaunch;
    if (services.length === 0) return;
    const { manager, consent, listComposeVariables } = await this.#load();
    this.#composeVariables = listComposeVariables();
    const { isForDrill, allowsExternal = false } = this.#options.launch.containers ?? {};
    if (isForDrill === true) {
      const { requireIsolation } = await import('../services/require-isolation.ts');
      requireIsolation(await manager.findInherited(services), { allowsExternal });
    }
    consent.acceptOnce(services);
    let { question } = await manager.start('start', services, {});
    if (question !== null && (await confirm?.(question)) === true)
      ({ question } = await manager.start('start', services, { token: question.token }));
    if (question !== null)
      await manager.startAccepted(services.flatMap(({ name, isTraffic }) => (isTraffic ? [] : name)));
  }

  async compare({ services }: Project): Promise<ServiceChanges> {
    if (services.length === 0 && this.#manager === null) return { actions: [], done: [], question: null };
    return (await this.#load()).manager.compare(services);
  }

  async apply({ services }: Project, token: string | undefined): Promise<void> {
    if (services.length > 0 || this.#manager !== null) await (await this.#load()).manager.apply(services, token);
  }

  /** Returns a function that starts the services that are running now on the engine that replaces this one. */
  prepareResume(): (successor: HostedServices) => Promise<void> {
    const names = this.list().flatMap((each) => (isServiceActive(each) ? each.name : []));
    const definitions = this.#manager?.definitions ?? [];
    const loading = this.#loading;
    return async (successor) => {
      if (loading === null) return;
      const [earlier, { manager, consent }] = await Promise.all([loading, successor.#load()]);
      consent.acceptOnce(definitions.filter((each) => earlier.consent.ask([each]) === null));
      await manager.load(definitions);
      await manager.startAccepted(names);
    };
  }

  /** The result replaces the handlers that plan and start a drill, because a drill starts the services that it needs. */
  handlers(
    drill: DrillHandlers,
  ): DrillHandlers & Pick<EndpointHandlers, keyof ServiceEndpointOutputs | 'probe.planService'> {
    return {
      'serviceDrill.plan': async (input) => {
        const [manager, plan] = [this.#manager, await drill['serviceDrill.plan'](input)];
        if (manager === null) return plan;
        return (await import('../services/drill-with-services.ts')).planWithServices(manager, plan);
      },
      'serviceDrill.start': async (input) => {
        const manager = this.#manager;
        if (manager === null) return drill['serviceDrill.start'](input);
        const { runDrillWithServices } = await import('../services/drill-with-services.ts');
        const { pushes, runtime, supervisor } = this.#options;
        const listObserved = () => supervisor.view.view().declaredServices ?? [];
        return runDrillWithServices({ manager, pushes, clock: runtime.clock, listObserved }, input, drill);
      },
      'probe.planService': ({ name }) => this.#planProbe(name),
      'services.list': () => ({ services: this.list() }),
      'services.start': (input) => this.#start('start', input),
      'services.restart': (input) => this.#start('restart', input),
      'services.stop': async ({ names }) => {
        await (await this.#load()).manager.stop(names);
        return { services: this.list() };
      },
      'services.output': async (input) => (await this.#load()).manager.readOutput(input),
    };
  }

  async close(): Promise<void> {
    this.#phase = 'closed';
    await (await this.#loading)?.close();
  }

  async #start(how: 'start' | 'restart', input: InputOf<'services.start'>): Promise<ServiceStartOutcome> {
    if (this.#phase === 'starting')
      throw new ClusterError('CLUSTER_BUSY', 'the cluster is still starting', 'try again when it is ready');
    const linked = await this.#options.readLinked();
    const services = linked.kind === 'invalid' ? await this.#readBesideInvalid(linked, input.names) : null;
    const { manager } = await this.#load();
    return manager.start(how, services ?? (linked.kind === 'valid' ? linked.project.services : []), input);
  }

  /** A mistake in one service must not block the named others. It keeps the definition that it had before. */
  async #readBesideInvalid({ file, error }: Extract<LinkedProject, { kind: 'invalid' }>, names?: readonly string[]) {
    const { readValidServices } = await import('../../project/valid-services.ts');
    const valid = file === null || names === undefined ? null : await readValidServices(file, error, names);
    if (valid === null) throw error;
    const kept = this.#manager?.definitions.filter(({ name }) => valid.invalidNames.includes(name)) ?? [];
    return [...valid.services, ...kept];
  }

  /** The probe runs the file's present commands, so it needs the same consent as a start. */
  async #planProbe(name: string): Promise<ServiceProbePlan> {
    const { readLinked, supervisor, handlers } = this.#options;
    const linked = await readLinked();
    if (linked.kind === 'invalid') throw linked.error;
    const [{ consent, manager }, { selectByName }, { planServiceProbe }] = await Promise.all([
      this.#load(),
      import('../services/service-manager.ts'),
      import('../services/plan-service-probe.ts'),
    ]);
    const project = linked.kind === 'valid' ? linked.project : null;
    const [service] = selectByName(project?.services ?? [], [name]);
    assert(project !== null && service !== undefined, 'a known service has a project');
    if (service.compose !== undefined)
      throw new ClusterError(
        'BAD_OPTION',
        `${name} runs in a container, and the probe starts only commands`,
        'drill it with "highwater drill services" instead',
      );
    if (consent.ask([service]) !== null)
      throw new ClusterError(
        'RISKS_NOT_ACCEPTED',
        `you have not accepted the commands of ${name}`,
        'start or restart the service once, which asks you',
      );
    const { listExternal, requireIsolation } = await import('../services/require-isolation.ts');
    const found = await manager.findInherited([service]);
    requireIsolation(found, { allowsExternal: true });
    const external = listExternal(found);
    const { declaredServices, topics } = supervisor.view.view();
    const seen = declaredServices?.find((each) => each.name === name) ?? { readTopics: [], writtenTopics: [] };
    const plan = await planServiceProbe(handlers(), {
      project,
      service,
      seen,
      existingTopics: new Set(topics.map(({ topic }) => topic)),
    });
    return { ...plan, ...(external.length > 0 && { external }) };
  }

  #load(): Promise<Loaded> {
    if (this.#phase === 'closed' && this.#loading === null)
      return Promise.reject(new ClusterError('CLUSTER_STOPPED', 'the cluster was stopped'));
    return (this.#loading ??= this.#create());
  }

  async #create(): Promise<Loaded> {
    const { runtime, directory, supervisor, pushes, launch } = this.#options;
    const [{ createLocalSite }, { ServiceConsent }, { ServiceManager }] = await Promise.all([
      import('../services/local-site.ts'),
      import('../services/service-consent.ts'),
      import('../services/service-manager.ts'),
    ]);
    const site = createLocalSite({
      runtime,
      supervisor,
      directory,
      brokerScript: launch.brokerScript,
      isTemporary: launch.ephemeral === true || launch.containers?.isTemporary === true || directory.isEphemeral,
      allowsExternal: launch.containers?.allowsExternal === true,
    });
    const consent = new ServiceConsent(directory, runtime.disk);
    const declare = (services: readonly ProjectService[]) => {
      site.declare(services);
      return supervisor.declaredServices.declare(services);
    };
    const manager = new ServiceManager({ site, consent, pushes, declare, onLine: launch.onServiceLine });
    this.#manager = manager;
    const { listComposeVariables } = site;
    return { manager, consent, listComposeVariables, close: () => manager.close().finally(() => site.close()) };
  }
}
