// Keeps the declared services of a cluster, and starts one only after the user has accepted its command.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { InputOf, OutputOf } from '../../contract/contract.ts';
import { isServiceActive, type DeclaredService, type ServiceOutputLine } from '../../contract/declared-services.ts';
import type { ServiceStartOutcome } from '../../contract/endpoints/services.ts';
import type { PushDispatcher } from '../../contract/pushes.ts';
import type { RiskQuestion } from '../../contract/workspace-views.ts';
import { formatList } from '../../core/text/format.ts';
import type { ComposeService, ProjectService } from '../../project/project.ts';
import { digest } from '../../project/risk-review.ts';
import type { Container } from './compose/docker.ts';
import { requireIsolation, type ServiceAddress } from './require-isolation.ts';
import type { ServiceConsent } from './service-consent.ts';
import { ServiceOutput } from './service-output.ts';
import { ServiceRunner } from './service-runner.ts';
import type { ServiceSite } from './service-site.ts';

export type ServiceManagerOptions = {
  readonly site: ServiceSite;
  readonly consent: ServiceConsent;
  readonly pushes: Pick<PushDispatcher, 'push'>;
  /** Gives the complete set of services their addresses. */
  readonly declare: (services: readonly ProjectService[]) => Promise<void>;
  /** Receives every line. `instances` is the number of instances of its service. */
  readonly onLine?: ((line: ServiceOutputLine, instances: number) => void) | undefined;
};

/** The effect that applying a project file has on the services. */
export type ServiceChanges = {
  /** Each is a predicate, such as "restarts payments". */
  readonly actions: readonly string[];
  /** The same in the past tense, for the report. */
  readonly done: readonly string[];
  /** Set if the user has yet to accept a command that the change would run. */
  readonly question: RiskQuestion | null;
};

const isSame = (a: ProjectService, b: ProjectService): boolean => JSON.stringify(a) === JSON.stringify(b);
const namesOf = (services: readonly { readonly name: string }[]): string[] => services.map(({ name }) => name);

const isComposeService = (service: ProjectService): service is ComposeService => service.compose !== undefined;

function addReplacements(
  question: RiskQuestion | null,
  replaced: readonly Container[],
): ServiceStartOutcome['question'] {
  if (replaced.length === 0) return question;
  const risks = replaced.map(
    ({ Name, State }) =>
      `Your ${State.Running ? 'running' : 'stopped'} container ${Name} is replaced, which keeps its volumes and deletes any other files that it has written`,
  );
  return {
    risks: [...risks, ...(question?.risks ?? [])],
    token: digest([question?.token, ...replaced.map(({ Id }) => Id).toSorted()]),
    replacesContainers: true,
  };
}

export class ServiceManager {
  readonly #options: ServiceManagerOptions;
  readonly #output: ServiceOutput;
  readonly #runners = new Map<string, ServiceRunner>();
  /** The definitions that are about to replace those of running services. */
  readonly #upcoming = new Set<ProjectService>();
  #published = '[]';
  #isClosed = false;

  constructor(options: ServiceManagerOptions) {
    this.#options = options;
    this.#output = new ServiceOutput(options.site.clock, (names) => options.pushes.push('services.printed', { names }));
  }

  list(): DeclaredService[] {
    return [...this.#runners.values()].map(({ view }) => view);
  }

  get definitions(): ProjectService[] {
    return [...this.#runners.values()].map(({ definition }) => definition);
  }

  findRunner(name: string): ServiceRunner | undefined {
    return this.#runners.get(name);
  }

  readOutput({ names, after }: InputOf<'services.output'>): OutputOf<'services.output'> {
    return this.#output.read(namesOf(selectByName(this.definitions, names)), after);
  }

  /** Adopts a file's services without starting or stopping any. A service that is not idle keeps its definition. */
  async load(services: readonly ProjectService[]): Promise<void> {
    this.#requireOpen();
    for (const [name, runner] of this.#runners) {
      if (!runner.isIdle || services.some((each) => each.name === name)) continue;
      this.#runners.delete(name);
      this.#output.forget(name);
    }
    for (const service of services) {
      const runner = this.#runners.get(service.name) ?? this.#createRunner(service);
      this.#runners.set(service.name, runner);
      if (runner.isIdle) runner.definition = service;
    }
    await this.#declare();
    this.#publish();
  }

  /** `services` is the present content of the file, so that a restart runs a command that the user has just edited. */
  async start(
    how: 'start' | 'restart',
    services: readonly ProjectService[],
    { names, token }: InputOf<'services.start'>,
  ): Promise<ServiceStartOutcome> {
    // A question about all services includes the traffic, because a drill cannot ask before it starts that.
    const named = selectByName(services, names);
    const { consent, site } = this.#options;
    const wanted = names === undefined ? named.filter(({ isTraffic }) => !isTraffic) : named;
    // A fault of the traffic alone blocks no start, but a refusal names it too, so that one edit can fix everything.
    const found = await this.findInherited(named);
    if (found.some(({ kind, service }) => kind === 'brokers' && namesOf(wanted).includes(service)))
      requireIsolation(found, { allowsExternal: true });
    const inContainers = named.filter(isComposeService);
    const replaced =
      inContainers.length === 0 ? [] : ((await site.containers?.listReplaced(inContainers, services)) ?? []);
    const ofCommands = consent.ask(named);
    const question = addReplacements(ofCommands, replaced);
    if (question !== null && question.token !== token) return { question, services: this.list() };
    if (ofCommands !== null) consent.accept(named);
    site.containers?.allowReplacing(replaced);
    await this.load(services);
    await this.#run(how, wanted);
    return { question: null, services: this.list() };
  }

  /** Lists the inherited variables through which the services could change data outside this cluster. */
  async findInherited(services: readonly ProjectService[]): Promise<ServiceAddress[]> {
    const { site } = this.#options;
    const all = [...services, ...this.definitions.filter(({ name }) => !namesOf(services).includes(name))];
    const found = services.map(async (service) => {
      const isActive = this.#runners.get(service.name)?.isIdle === false;
      const addresses = await (service.compose === undefined
        ? site.findInherited?.(service)
        : site.containers?.findInherited(service, all, isActive));
      return (addresses ?? []).map((each) => ({ ...each, service: service.name }));
    });
    return (await Promise.all(found)).flat();
  }

  /** Lists the variables that name other brokers in the `.env` files of the named commands. */
  listDotEnvBrokers(names: readonly string[]): string[] {
    const found = this.definitions.flatMap((each) =>
      each.compose === undefined && names.includes(each.name)
        ? (this.#options.site.listDotEnvBrokers?.(each) ?? [])
        : [],
    );
    return [...new Set(found)];
  }

  /** Adds a sentence of Highwater's to the output of a service. */
  note(name: string, text: string): void {
    this.#print(name, 1, 'note', text);
  }

  isAccepted(name: string): boolean {
    return this.#options.consent.ask(this.definitions.filter((each) => each.name === name)) === null;
  }

  /** Starts those of the named services that the user has accepted, and returns their names. */
  async startAccepted(names: readonly string[]): Promise<string[]> {
    const wanted = this.definitions.filter(({ name }) => names.includes(name));
    const accepted = wanted.filter(({ name }) => this.isAccepted(name));
    for (const { name } of wanted.filter((each) => !accepted.includes(each)))
      this.#print(
        name,
        1,
        'problem',
        'Not started, because you have not accepted its command. Start it once yourself.',
      );
    await this.#run('start', accepted);
    return namesOf(accepted);
  }

  async stop(names?: readonly string[]): Promise<void> {
    await Promise.all(selectByName(this.definitions, names).map(async ({ name }) => this.#runners.get(name)?.stop()));
  }

  compare(services: readonly ProjectService[]): ServiceChanges {
    const { started, added, restarted, updated, stopped, removed } = this.#plan(services);
    const steps = [
      ['starts', 'started', started],
      ['adds', 'added', added],
      ['restarts', 'restarted', restarted],
      ['updates', 'updated', updated],
      ['stops and removes', 'stopped and removed', stopped],
      ['removes', 'removed', removed],
    ] as const;
    const needed = steps.filter(([, , changed]) => changed.length > 0);
    const describe = (verb: string, changed: readonly { readonly name: string }[]): string =>
      `${verb} the ${changed.length === 1 ? 'service' : 'services'} ${formatList(namesOf(changed))}`;
    return {
      actions: needed.map(([verb, , changed]) => describe(verb, changed)),
      done: needed.map(([, verb, changed]) => describe(verb, changed)),
      question: this.#options.consent.ask([...started, ...restarted]),
    };
  }

  /** Carries out what `compare` lists. `token` is that of the question which the user has accepted. */
  async apply(services: readonly ProjectService[], token: string | undefined): Promise<void> {
    const planned = this.#plan(services);
    await this.requireOwnCluster([...planned.started, ...planned.restarted]);
    const { started, restarted, stopped } = this.#plan(services);
    const question = this.#options.consent.ask([...started, ...restarted]);
    if (question !== null && question.token !== token)
      throw new ClusterError('PROJECT_CHANGED', 'the services changed after the preview', 'check the new preview');
    if (question !== null) this.#options.consent.accept([...started, ...restarted]);
    // A new service may need the port of one that is removed.
    await this.stop(namesOf(stopped));
    await this.load(services);
    await this.#run('restart', [...started, ...restarted]);
  }

  /** Stops every service permanently. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#runners.values()].map((runner) => runner.close()));
    this.#output.flush();
  }

  /** Only a drill or a probe asks about databases, because it kills a service in the middle of its writes. */
  async requireOwnCluster(services: readonly ProjectService[]): Promise<void> {
    requireIsolation(await this.findInherited(services), { allowsExternal: true });
  }

  #plan(services: readonly ProjectService[]) {
    const gone = this.list().filter(({ name }) => !services.some((each) => each.name === name));
    const plan = {
      started: [] as ProjectService[],
      added: [] as ProjectService[],
      restarted: [] as ProjectService[],
      updated: [] as ProjectService[],
      stopped: gone.filter(isServiceActive),
      removed: gone.filter((each) => !isServiceActive(each)),
    };
    for (const service of services) {
      const runner = this.#runners.get(service.name);
      if (runner === undefined) plan[service.isTraffic ? 'added' : 'started'].push(service);
      else if (isSame(runner.definition, service)) continue;
      // A change to a service that has failed is usually its fix.
      else if (isServiceActive(runner.view) || runner.view.problem !== null) plan.restarted.push(service);
      else plan.updated.push(service);
    }
    return plan;
  }

  async #run(how: 'start' | 'restart', services: readonly ProjectService[]): Promise<void> {
    this.#requireOpen();
    const changed = services.filter((each) => !this.definitions.some((known) => isSame(known, each)));
    for (const service of changed) this.#upcoming.add(service);
    try {
      if (changed.length > 0) await this.#declare();
      await Promise.all(services.map(async (service) => this.#runners.get(service.name)?.[how](service)));
    } finally {
      for (const service of changed) this.#upcoming.delete(service);
    }
    if (changed.length > 0 && !this.#isClosed) await this.#declare();
  }

  /** While a service changes its number of instances, both the old and the new ones need their addresses. */
  #declare(): Promise<void> {
    const countInstances = ({ name, instances }: ProjectService): number =>
      Math.max(instances, ...[...this.#upcoming].map((each) => (each.name === name ? each.instances : 0)));
    return this.#options.declare(this.definitions.map((each) => ({ ...each, instances: countInstances(each) })));
  }

  #createRunner(service: ProjectService): ServiceRunner {
    const { site, consent } = this.#options;
    // Every command of a service is prepared first, including a check of a service that the user runs by hand.
    const prepare: ServiceSite['prepare'] = (command) =>
      consent.ask([runner.definition]) === null
        ? site.prepare(command)
        : Promise.reject(new ClusterError('RISKS_NOT_ACCEPTED', 'You have not accepted the commands of this service.'));
    const runner: ServiceRunner = new ServiceRunner(service, {
      site: { ...site, prepare },
      peers: {
        find: (name) => this.#runners.values().find(({ definition }) => definition.compose?.service === name)?.view,
        list: () => this.definitions,
        start: (name) => this.startAccepted([name]),
        isAccepted: (each) => this.#options.consent.ask([each]) === null,
      },
      print: (instance, kind, text) => this.#print(service.name, instance, kind, text),
      onChange: () => this.#publish(),
    });
    return runner;
  }

  #print(name: string, instance: number, kind: ServiceOutputLine['kind'], text: string): void {
    const line = this.#output.add(name, instance, kind, text);
    this.#options.onLine?.(line, this.#runners.get(name)?.definition.instances ?? 1);
  }

  #publish(): void {
    const services = this.list();
    const text = JSON.stringify(services);
    if (text === this.#published) return;
    this.#published = text;
    this.#options.pushes.push('services.changed', services);
  }

  #requireOpen(): void {
    if (this.#isClosed) throw new ClusterError('CLUSTER_STOPPED', 'the cluster was stopped');
  }
}

/** Throws ClusterError for an unknown name. Without names, it returns all services. */
export function selectByName(
  services: readonly ProjectService[],
  names?: readonly string[],
): readonly ProjectService[] {
  const unknown = names?.find((name) => !services.some((each) => each.name === name));
  if (unknown === undefined) return services.filter(({ name }) => names?.includes(name) ?? true);
  const advice =
    services.length === 0
      ? 'declare it under "services" in highwater.yaml, and start the cluster with --file'
      : `the project file declares ${formatList(namesOf(services))}`;
  throw new ClusterError('UNKNOWN_SERVICE', `there is no service "${unknown}"`, advice);
}
