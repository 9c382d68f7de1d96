// Applies project files to a local cluster: the cluster's own, and those of programs under test.

import type { ProjectEndpointOutputs } from '../../contract/endpoints/project.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { ProjectLinkView } from '../../contract/project-link.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { pollUntil } from '../../cluster/client/poll-until.ts';
import type { JobRunner } from '../../cluster/operations/job-runner.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { brokerEndpoints } from '../../cluster/supervisor/topology.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import type { ProgramSetup } from '../../drills/running/drill-environment.ts';
import { listInheritedVariables } from '../../runtime/node/cluster-environment.ts';
import { readDotEnv } from '../../runtime/node/dot-env.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { ProjectStartOptions } from '../../project/project-launch.ts';
import type { ProjectReport } from '../../project/project-report.ts';
import type { ProjectFileApplier } from '../../project/project-file-applier.ts';
import type { Project } from '../../project/project.ts';
import type { HostedSchemaRegistry } from './hosted-schema-registry.ts';
import type { HostedServices } from './hosted-services.ts';
import type { ProjectFollower } from './project-follower.ts';
import type { ProjectUpdates } from './project-updates.ts';
import { createTemporaryFile } from '../../cluster/supervisor/temporary-file.ts';
import type { LinkedProject } from '../../project/linked-project.ts';
import { readProjectLink } from '../../project/project-ownership.ts';
import { withAwakeClock } from '../../runtime/awake-clock.ts';
import { isRetentionSetting } from '../start/retention-plan.ts';

/**
 * The client id of a schema registry that a probe or drill starts for a program under test. It marks the registry's
 * requests as Highwater's own, so that they are not mistaken for the program's.
 */
const probeRegistryClientId = 'highwater-ui-registry';

type HostedProjectOptions = {
  readonly runtime: Runtime;
  readonly supervisor: Supervisor;
  readonly directory: ClusterDirectory;
  readonly registry: HostedSchemaRegistry;
  readonly services: HostedServices;
  readonly jobs: JobRunner;
  readonly handlers: () => EndpointHandlers;
};

export class HostedProject {
  readonly #options: HostedProjectOptions;
  #run: ProjectFileApplier | null = null;
  /** The file of the start, if the cluster may still belong to another one. Otherwise the stored link names the file. */
  #launchFile: string | undefined;
  #given: ProjectStartOptions['given'];
  #updates: Promise<ProjectUpdates> | null = null;
  #follower: ProjectFollower | null = null;
  #isStopped = false;

  constructor(options: HostedProjectOptions) {
    this.#options = options;
  }

  /** Returns null if the start has no project file. */
  async apply(project: ProjectStartOptions | undefined): Promise<ProjectReport | null> {
    const { supervisor, directory } = this.#options;
    if (project?.claim) this.#launchFile = project.claim.protectsRecords ? project.project.origin?.file : undefined;
    this.#given ??= project?.given;
    if (project !== undefined) this.#run = await this.#createProjectRun(project);
    const report = (await this.#run?.apply()) ?? null;
    const projectUsers = readProjectLink(directory)?.users ?? [];
    if (projectUsers.length > 0) supervisor.view.setFacts({ projectUsers });
    return report;
  }

  /** Returns the present content of the cluster's project file. */
  async readLinked(): Promise<LinkedProject> {
    const { readLinkedProject } = await import('../../project/linked-project.ts');
    return readLinkedProject(this.#options.directory, this.#launchFile);
  }

  /** Stops a seed with a rate, and waits for its last batch. */
  async stopSeeding(): Promise<void> {
    this.#run?.stop();
    await pollUntil(this.#options.runtime.clock, async () => !this.isSeeding);
  }

  async applyAfterClean(options: ProjectStartOptions): Promise<ProjectReport> {
    return (await this.#loadUpdates()).applyAfterClean(options.project, async (project) => {
      this.#run = await this.#createProjectRun({ ...options, project });
      return this.#run.apply();
    });
  }

  /** Whether the cluster is linked to a project file, or was created from an uploaded one. */
  get hasFile(): boolean {
    const { runtime, directory } = this.#options;
    return ['origin.json', 'project.json', 'applied-project.json'].some((name) =>
      runtime.disk.exists(directory.file(name)),
    );
  }

  get link(): ProjectLinkView | undefined {
    return this.#follower?.view;
  }

  /** Brings `link` up to date after a change of the cluster. */
  async refreshLink(): Promise<void> {
    await this.#follower?.refresh();
  }

  /** Calls `onChange` whenever `link` changes, until the cluster stops. */
  async follow(onChange: () => void): Promise<void> {
    const updates = await this.#loadUpdates();
    if (!this.#isStopped) this.#follower ??= updates.follow(onChange);
  }

  updateHandlers(): Pick<EndpointHandlers, keyof ProjectEndpointOutputs> {
    return {
      'project.preview': async ({ upload }) => (await this.#loadUpdates()).previewUpload(upload),
      'project.dismiss': async ({ ids }) => (await this.#loadUpdates()).dismiss(ids),
      'project.apply': async (input) => (await this.#loadUpdates()).apply(input),
    };
  }

  #loadUpdates(): Promise<ProjectUpdates> {
    const apply = (project: ProjectStartOptions) => {
      if (this.#isStopped) throw new ClusterError('WORKSPACE_STOPPED', 'the cluster was stopped');
      // The new run continues any seed that the previous one is still writing.
      this.#run?.stop();
      return this.apply(project);
    };
    return (this.#updates ??= import('./project-updates.ts').then(
      ({ ProjectUpdates }) =>
        new ProjectUpdates({ ...this.#options, launchFile: () => this.#launchFile, given: this.#given ?? {}, apply }),
    ));
  }

  get isSeeding(): boolean {
    return this.#run?.isSeeding === true;
  }

  stop(): void {
    this.#isStopped = true;
    this.#follower?.stop();
    this.#run?.stop();
  }

  /** Creates the `ProjectFileApplier` that applies a project file to this cluster. Its module is loaded on demand. */
  async #createProjectRun(options: ProjectStartOptions): Promise<ProjectFileApplier> {
    const { ProjectFileApplier: ProjectFileApplier } = await import('../../project/project-file-applier.ts');
    return new ProjectFileApplier({
      ...options,
      runtime: withAwakeClock(this.#options.runtime),
      bootstrap: brokerEndpoints(this.#options.supervisor.topology),
      directory: this.#options.directory,
      handlers: this.#options.handlers(),
      onProblem: (message) => console.error(`highwater: ${message}`),
    });
  }

  programSetup(): ProgramSetup {
    const applyProject = async (project: Project): Promise<void> => {
      // A test of a program must not make an existing topic delete its records.
      const existing = new Set(this.#options.supervisor.topicNames().values());
      const topics = project.topics.map((topic) => {
        const kept = Object.entries(topic.configs).filter(([name]) => !isRetentionSetting(name));
        return existing.has(topic.name) ? { ...topic, configs: Object.fromEntries(kept) } : topic;
      });
      const run = await this.#createProjectRun({ project: { ...project, topics } });
      await run.apply().finally(() => run.stop());
    };
    const enableRegistry = (port: number | null) => this.#options.registry.enable(port, probeRegistryClientId);
    return {
      registry: () => this.#options.registry.handlers,
      createTemporaryFile: (name) => createTemporaryFile(this.#options.runtime.disk, name),
      listInherited: ({ directory }) => [listInheritedVariables(), readDotEnv(directory ?? '.')],
      readVariables: async (plan) =>
        (await import('../../project/program-variables.ts')).readProgramVariables(this.#options.runtime.disk, plan),
      prepare: async (plan) => {
        const { prepareClusterForProgram } = await import('../../project/program-setup.ts');
        const handlers = this.#options.handlers();
        return prepareClusterForProgram(
          { disk: this.#options.runtime.disk, handlers, enableRegistry, applyProject },
          plan,
        );
      },
    };
  }
}
