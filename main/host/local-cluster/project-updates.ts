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
import { compareProject, identifyDifference, type ExistingTopic } from '../../project/project-changes.ts';
import type { ClusterOptions, ProjectStartOptions } from '../../project/project-launch.ts';
import { hasChanged, markUnapplied, readProjectLink, summarizeApplied } from '../../project/project-ownership.ts';
import type { ProjectReport } from '../../project/project-report.ts';
import type { Project, ProjectTopic } from '../../project/project.ts';
import { digest, reviewStart } from '../../project/risk-review.ts';
import { openSeedingProgressStore } from '../../project/seed-progress.ts';
import { NetworkError, type Runtime } from '../../runtime/runtime.ts';
import { describeRetentionCut } from '../start/retention-plan.ts';
import { validateSeed } from '../../project/seed-records.ts';
import { findRefusedTopics } from '../../cluster/topics/first-topics.ts';
import { errorMessage } from '../../core/error-message.ts';
import { formatList } from '../../core/text/format.ts';
import { PresetCatalog } from '../../producers/preset-catalog.ts';
import { readLogRanges } from '../../project/clean/empty-logs.ts';
import { dismissChanges, forgetSettledChanges, readDismissed } from '../../project/dismissed-changes.ts';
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
  readonly #seedChecks = new Map<string, { readonly version: string; readonly result: Promise<unknown> }>();
  #follower: ProjectFollower | null = null;
  /** Settles when the latest request to apply a file has ended. */
  #lastApply: Promise<unknown> = Promise.resolve();

  constructor(options: ProjectUpdateOptions) {
    this.#options = options;
  }

  follow(onChange: () => void): ProjectFollower {
    const { runtime, supervisor, directory, jobs } = this.#options;
    this.#follower = new ProjectFollower({
      clock: runtime.clock,
      linkFile: directory.file('origin.json'),
      stampTopics: () => [...supervisor.topicNames().keys()].join(),
      read: () => this.#read(),
      preview: async (project) => {
        // A half-applied file would give a preview of its remainder.
        await this.#lastApply;
        if (jobs.isRunning('clean')) return null;
        const { changes, ids } = await this.#preview(project);
        // A missing broker can make a change impossible for a while, which must not end its dismissal.
        if (supervisor.view.facts.state === 'ready') forgetSettledChanges(directory, ids);
        return changes;
      },
      onChange,
    });
    return this.#follower;
  }

  async dismiss(ids: readonly string[]): Promise<null> {
    dismissChanges(this.#options.directory, ids);
    await this.#follower?.refresh();
    return null;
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
    const { directory, jobs, registry } = this.#options;
    if (jobs.isRunning('clean')) throw new ClusterError('CLUSTER_BUSY', 'Start clean is running', 'wait until it ends');
    const project = upload === undefined ? await this.#requireLinked() : loadUpload(upload);
    const { changes, review, ofServices, refused } = await this.#preview(project, upload);
    if (changes.token !== token) {
      const message = 'the project file or the cluster has changed since the preview, so nothing was applied';
      throw new ClusterError('PROJECT_CHANGED', message, 'check the new preview, and apply it');
    }
    review?.save(true);
    const { origin } = project;
    const owner = origin && { file: origin.file, checksum: origin.checksum, confirmedAccess: [] };
    const topics = project.topics.filter(({ name }) => !refused.has(name));
    const done: string[] = [];
    try {
      const hadRegistry = registry.handlers !== null;
      const prepared = await this.#prepareCluster({ ...project, topics });
      if (!hadRegistry && registry.handlers !== null) done.push('started the schema registry');
      const report = await this.#options.apply({
        project: prepared,
        claim: owner && { owner, protectsRecords: false, needsRestart: changes.restartSettings.length > 0 },
        changes: done,
      });
      if (upload !== undefined) saveAppliedUpload(directory, upload);
      else await this.#options.services.apply(project, ofServices?.question?.token);
      const refusals = [...refused].map(([name, reason]) =>
        project.locate(['topics', name], `topic ${name} can't be created: ${reason}`),
      );
      return { changes: [...done, ...(ofServices?.done ?? [])], warnings: [...refusals, ...(report?.warnings ?? [])] };
    } catch (error) {
      // The notes on how a seed was read are no changes.
      const made = done.filter((each) => !each.startsWith('read '));
      if (made.length === 0 || !(error instanceof ClusterError || error instanceof NetworkError)) throw error;
      const message = `${errorMessage(error).replace(/\.$/, '')}. Before that, Apply ${formatList(made)}`;
      if (error instanceof NetworkError) throw new ClusterError('CLUSTER_UNREACHABLE', message, null, error);
      throw new ClusterError(error.code, message, error.advice, error);
    }
  }

  /** Starts the registry if the project needs one. Returns the project without ACLs that must wait for an authorizer. */
  async #prepareCluster(project: Project): Promise<Project> {
    const { registry, handlers } = this.#options;
    if (project.cluster.schemaRegistry === true) await registry.enable(project.cluster.schemaRegistryPort);
    const defersAcls = project.acls.length > 0 && (await handlers()['access.acls']({})).isOff;
    return defersAcls ? { ...project, acls: [] } : project;
  }

  #read() {
    const { directory, launchFile } = this.#options;
    return readLinkedProject(directory, launchFile());
  }

  async #requireLinked(): Promise<Project> {
    const linked = await this.#read();
    if (linked.kind === 'invalid') throw linked.error;
    if (linked.kind === 'valid') return linked.project;
    throw new ClusterError('NO_PROJECT', 'the cluster has no project file', 'open its highwater.yaml in the app');
  }

  async #preview(project: Project, upload?: ProjectUpload) {
    const { directory, supervisor, given } = this.#options;
    const { topology } = supervisor;
    const { cuts, ids: ofCluster, refused, ...comparison } = await this.#compare(project, upload);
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
    const ofServiceActions = (ofServices?.actions ?? []).map((each) => identifyDifference(each, project.services));
    const ids = [...ofCluster, ...ofServiceActions];
    const dismissed = readDismissed(directory);
    const undismissed = ids.filter((id) => !dismissed.has(id));
    return { changes: { ...preview, token, undismissed }, ids, refused, review, ofServices };
  }

  async #compare(project: Project, upload: ProjectUpload | undefined) {
    const { runtime, supervisor, directory, registry, handlers, given } = this.#options;
    const { topology } = supervisor;
    const uploaded = upload && readUploadedProject(directory);
    const link = readProjectLink(directory);
    const client = new ClusterClient({ runtime, bootstrap: brokerEndpoints(topology), clientId: 'highwater' });
    try {
      const topics = await readTopics(client);
      const missing = project.topics.filter(({ name }) => !topics.has(name));
      const refused = await findRefusedTopics(client, missing);
      const comparison = await compareProject(project, {
        topology,
        topics,
        refused,
        hasRegistry: registry.handlers !== null,
        hasPresets: new PresetCatalog(directory).hasProjectPresets(project.presets),
        handlers: handlers(),
        seeds: openSeedingProgressStore(directory),
        validateSeed: (topic) => this.#validateSeed(project, topic),
        hasRecords: async (topic) => (await readLogRanges(client, [topic])).some(({ start, end }) => start < end),
        given,
        applied: uploaded ? summarizeApplied(uploaded) : link?.applied,
        isAppliedByRestart: hasChanged(link, project),
      });
      return { ...comparison, refused };
    } finally {
      client.close();
    }
  }

  /** The preview is renewed every few seconds, so a seed is parsed only once for each version of the files. */
  async #validateSeed(project: Project, topic: ProjectTopic): Promise<void> {
    const version = project.origin?.digest;
    const validate = async () => void (await validateSeed(project, topic));
    if (version === undefined) return validate();
    const known = this.#seedChecks.get(topic.name);
    const check = known?.version === version ? known : { version, result: validate() };
    this.#seedChecks.set(topic.name, check);
    await check.result.catch((error: unknown) => {
      // Any other failure, such as a file that was being replaced, is unrelated to this version.
      if (!(error instanceof ClusterError && error.code === 'BAD_SEED')) this.#seedChecks.delete(topic.name);
      throw error;
    });
  }
}

async function readTopics(client: ClusterClient): Promise<Map<string, ExistingTopic>> {
  const { topics } = await client.metadata(metadataTimeoutMs);
  return new Map(
    topics.map(({ name, topicId, partitions }) => {
      const ordered = partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
      return [name ?? '', { topicId, assignment: ordered.map(({ replicaNodes }) => replicaNodes) }];
    }),
  );
}
