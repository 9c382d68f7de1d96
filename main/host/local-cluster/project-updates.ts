// Previews and applies a changed project file on a running cluster. This module is loaded on demand.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { JobRunner } from '../../cluster/operations/job-runner.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { brokerEndpoints } from '../../cluster/supervisor/topology.ts';
import type { InputOf } from '../../contract/contract.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { ProjectChanges } from '../../contract/project-link.ts';
import type { ProjectUpload } from '../../contract/project-source.ts';
import { brokerEngineNameOf } from '../../core/settings/broker-engine.ts';
import { loadUpload, readUploadedProject, saveAppliedUpload } from '../../project/dropped-project.ts';
import { readLinkedProject } from '../../project/linked-project.ts';
import { compareProject, type ExistingTopic } from '../../project/project-changes.ts';
import type { ClusterOptions, ProjectStartOptions } from '../../project/project-launch.ts';
import { hasChanged, markUnapplied, readProjectLink, summarizeApplied } from '../../project/project-ownership.ts';
import type { ProjectReport } from '../../project/project-report.ts';
import type { Project, ProjectTopic } from '../../project/project.ts';
import { digest, reviewStart } from '../../project/risk-review.ts';
import { openSeedingProgressStore } from '../../project/seed-progress.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { describeRetentionCut } from '../start/retention-plan.ts';
import { validateSeed } from '../../project/seed-records.ts';
import { hasRecords } from '../start/start-plan.ts';
import type { HostedSchemaRegistry } from './hosted-schema-registry.ts';
import type { HostedServices } from './hosted-services.ts';
import { ProjectFollower } from './project-follower.ts';

type ProjectUpdateOptions = {
  readonly runtime: Runtime;
  readonly supervisor: Supervisor;
  readonly directory: ClusterDirectory;
  readonly registry: HostedSchemaRegistry;
  readonly services: Pick<HostedServices, 'compare' | 'apply'>;
  readonly jobs: JobRunner;
  readonly handlers: () => EndpointHandlers;
  readonly launchFile: () => string | undefined;
  readonly given: Partial<ClusterOptions>;
  readonly apply: (project: ProjectStartOptions) => Promise<ProjectReport | null>;
};

const metadataTimeoutMs = 5000;

export class ProjectUpdates {
  readonly #options: ProjectUpdateOptions;
  readonly #seedChecks = new Map<string, { readonly version: string; readonly result: Promise<void> }>();
  #follower: ProjectFollower | null = null;
  /** Settles when the latest request to apply a file has ended. */
  #lastApply: Promise<unknown> = Promise.resolve();

  constructor(options: ProjectUpdateOptions) {
    this.#options = options;
  }

  follow(onChange: () => void): ProjectFollower {
    const { runtime, directory, services } = this.#options;
    this.#follower = new ProjectFollower({
      clock: runtime.clock,
      ownFiles: [directory.file('origin.json'), directory.file('seeds.json')],
      read: () => this.#read(),
      preview: async (project) => {
        // A half-applied file would give a preview of its remainder.
        await this.#lastApply;
        // Start clean applies the file without its services, and a restart of a service adopts only that part of it.
        const isChanged =
          hasChanged(readProjectLink(directory), project) || (await services.compare(project)).actions.length > 0;
        return isChanged ? (await this.#preview(project)).changes : null;
      },
      onChange,
    });
    return this.#follower;
  }

  async previewUpload(upload: ProjectUpload): Promise<ProjectChanges> {
    return (await this.#preview(loadUpload(upload), upload)).changes;
  }

  /** Throws ClusterError or ProjectFileError. */
  apply(input: InputOf<'project.apply'>): Promise<ProjectReport> {
    const applying = this.#lastApply.then(() => this.#apply(input));
    this.#lastApply = applying.catch(() => undefined);
    return applying.finally(() => this.#follower?.refresh());
  }

  /** Start clean applies the file too. Unless that is recorded, a return to the earlier file would not count as a change. */
  async applyAfterClean(project: Project, run: (project: Project) => Promise<ProjectReport>): Promise<ProjectReport> {
    const apply = async () => run(await this.#prepareCluster(project));
    const { directory } = this.#options;
    const link = readProjectLink(directory);
    if (link === null || link.file !== project.origin?.file || !hasChanged(link, project)) return apply();
    directory.writeDocument('origin.json', { ...link, applied: markUnapplied(directory) });
    const report = await apply();
    const { restartSettings } = (await this.#preview(project)).changes;
    const applied = { ...summarizeApplied(project), ...(restartSettings.length > 0 && { digest: '' }) };
    directory.writeDocument('origin.json', { ...link, checksum: project.origin.checksum, applied });
    return report;
  }

  async #apply({ token, upload }: InputOf<'project.apply'>): Promise<ProjectReport> {
    const { directory, jobs } = this.#options;
    if (jobs.isRunning('clean')) throw new ClusterError('CLUSTER_BUSY', 'Start clean is running', 'wait until it ends');
    const project = upload === undefined ? this.#requireLinked() : loadUpload(upload);
    const { changes, review, ofServices } = await this.#preview(project, upload);
    if (changes.token !== token) {
      const message = 'the project file or the cluster has changed since the preview, so nothing was applied';
      throw new ClusterError('PROJECT_CHANGED', message, 'check the new preview, and apply it');
    }
    review?.save(true);
    const { origin } = project;
    const owner = origin && { file: origin.file, checksum: origin.checksum, confirmedAccess: [] };
    const report = await this.#options.apply({
      project: await this.#prepareCluster(project),
      claim: owner && { owner, protectsRecords: false, needsRestart: changes.restartSettings.length > 0 },
    });
    if (upload !== undefined) saveAppliedUpload(directory, upload);
    else await this.#options.services.apply(project, ofServices?.question?.token);
    return { changes: [...(report?.changes ?? []), ...(ofServices?.done ?? [])], warnings: report?.warnings ?? [] };
  }

  /** Starts the registry if the project needs one. Returns the project without ACLs that must wait for an authorizer. */
  async #prepareCluster(project: Project): Promise<Project> {
    const { registry, handlers } = this.#options;
    if (project.cluster.schemaRegistry === true) await registry.enable(project.cluster.schemaRegistryPort);
    const defersAcls = project.acls.length > 0 && (await handlers()['access.acls']({})).isOff;
    return defersAcls ? { ...project, acls: [] } : project;
  }

  #read() {
    const { runtime, directory, launchFile } = this.#options;
    return readLinkedProject(runtime.disk, directory, launchFile());
  }

  #requireLinked(): Project {
    const linked = this.#read();
    if (linked.kind === 'invalid') throw linked.error;
    if (linked.kind === 'valid') return linked.project;
    throw new ClusterError('NO_PROJECT', 'the cluster has no project file', 'open its highwater.yaml in the app');
  }

  async #preview(project: Project, upload?: ProjectUpload) {
    const { runtime, supervisor, directory, registry, handlers, given } = this.#options;
    const { topology } = supervisor;
    const uploaded = upload && readUploadedProject(directory);
    const { cuts, ...comparison } = await compareProject(project, {
      topology,
      topics: await this.#readTopics(),
      hasRegistry: registry.handlers !== null,
      handlers: handlers(),
      seeds: openSeedingProgressStore(directory),
      validateSeed: (topic) => this.#validateSeed(project, topic),
      hasRecords: (topic) => hasRecords(runtime.disk, directory, topic),
      given,
      applied: uploaded ? summarizeApplied(uploaded) : readProjectLink(directory)?.applied,
    });
    // An upload names no path, and none of its cluster settings is applied, so it has no risks.
    const engine = given.engine && brokerEngineNameOf(given.engine);
    const review = upload ? null : await reviewStart(directory, project, engine, topology.advertise !== undefined);
    const ofServices = upload ? null : await this.#options.services.compare(project);
    const preview = {
      ...comparison,
      actions: [...comparison.actions, ...(ofServices?.actions ?? [])],
      retentionCuts: cuts.map(describeRetentionCut),
      risks: [...(review?.risks ?? []), ...(ofServices?.question?.risks ?? [])],
      ...(ofServices?.question && { runsServices: true as const }),
    };
    const token = digest([upload ?? project.origin?.digest, review?.token, preview]);
    return { changes: { ...preview, token }, review, ofServices };
  }

  /** The preview is renewed every few seconds, so a seed is parsed only once for each version of the files. */
  #validateSeed(project: Project, topic: ProjectTopic): Promise<void> {
    const version = project.origin?.digest;
    if (version === undefined) return validateSeed(project, topic);
    const known = this.#seedChecks.get(topic.name);
    const check = known?.version === version ? known : { version, result: validateSeed(project, topic) };
    this.#seedChecks.set(topic.name, check);
    return check.result;
  }

  async #readTopics(): Promise<Map<string, ExistingTopic>> {
    const { runtime, supervisor } = this.#options;
    const client = new ClusterClient({
      runtime,
      bootstrap: brokerEndpoints(supervisor.topology),
      clientId: 'highwater',
    });
    const { topics } = await client.metadata(metadataTimeoutMs).finally(() => client.close());
    return new Map(
      topics.map(({ name, topicId, partitions }) => {
        const ordered = partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
        return [name ?? '', { topicId, assignment: ordered.map(({ replicaNodes }) => replicaNodes) }];
      }),
    );
  }
}
