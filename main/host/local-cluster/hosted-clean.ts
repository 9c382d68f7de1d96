// Serves Start clean on a local cluster. Its steps are in project/clean, which is loaded on demand.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { describeOutcome, UnfinishedOperationError } from '../../cluster/operations/operation-kinds.ts';
import type { OperationRunner } from '../../cluster/operations/operation-runner.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { brokerEndpoints } from '../../cluster/supervisor/topology.ts';
import { listUnlistedTopics, type CleanResult } from '../../contract/clean-views.ts';
import type { InputOf } from '../../contract/contract.ts';
import type { CleanEndpointOutputs } from '../../contract/endpoints/clean.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { DemoGovernor } from '../../drills/clients/demo-governor.ts';
import { restoreCleanupPolicies } from '../../project/clean/cleanup-policies.ts';
import type { CleanContext } from '../../project/clean/start-clean.ts';
import type { MutableProjectReport, Project } from '../../project/project.ts';
import { withAwakeClock } from '../../runtime/awake-clock.ts';
import { NetworkError, type Runtime } from '../../runtime/runtime.ts';
import type { HostedProject } from './hosted-project.ts';
import type { HostedSchemaRegistry } from './hosted-schema-registry.ts';
import type { LocalClusterHandlers } from './local-cluster-handlers.ts';

type HostedCleanOptions = {
  readonly runtime: Runtime;
  readonly supervisor: Supervisor;
  readonly directory: ClusterDirectory;
  readonly jobs: OperationRunner;
  readonly project: HostedProject;
  readonly registry: HostedSchemaRegistry;
  readonly services: LocalClusterHandlers;
  readonly demo: DemoGovernor;
  readonly handlers: () => EndpointHandlers;
};

export class HostedClean {
  /** The number of times that Start clean has finished since the cluster started. */
  count = 0;
  onCounted: (() => void) | null = null;
  readonly #options: HostedCleanOptions;

  constructor(options: HostedCleanOptions) {
    this.#options = options;
  }

  handlers(): Pick<EndpointHandlers, keyof CleanEndpointOutputs> {
    return {
      'cluster.previewClean': () => this.#withContext(async (context) => (await this.#prepare(context)).preview),
      'cluster.clean': (input) => this.#withContext((context) => this.#clean(context, input)),
    };
  }

  /** Restores the cleanup policies that an interrupted Start clean has changed. */
  async restorePolicies(): Promise<void> {
    if (!this.#options.jobs.isRunning('clean')) await this.#withContext(restoreCleanupPolicies);
  }

  async #prepare(context: Omit<CleanContext, 'signal'>) {
    this.#options.jobs.requireFree('clean');
    return (await import('../../project/clean/preview-clean.ts')).prepareClean(context);
  }

  async #clean(context: Omit<CleanContext, 'signal'>, input: InputOf<'cluster.clean'>): Promise<CleanResult> {
    const { jobs, project, demo } = this.#options;
    const startMs = context.clock.monotonicMs();
    const { startClean } = await import('../../project/clean/start-clean.ts');
    await this.restorePolicies();
    const prepared = await this.#prepare(context);
    if (prepared.preview.token !== input.token) {
      const message = 'nothing was deleted, because the topics or the project file changed after the preview';
      throw new ClusterError('PREVIEW_OUTDATED', message, 'check the new preview');
    }
    const unlisted = listUnlistedTopics(prepared.preview).map(({ topic }) => topic);
    const other = input.deletedTopics.find((name) => !unlisted.includes(name));
    if (other !== undefined) {
      const message = `nothing was deleted, because ${other} is not among the topics that the project file does not list`;
      throw new ClusterError('BAD_INPUT', message);
    }
    const remaining = [...this.#options.supervisor.topicNames().values()].filter(
      (name) => !input.deletedTopics.includes(name),
    );
    (await import('../../project/clean/preview-clean.ts')).requireNoCollision(prepared.preview.created, remaining);
    const registered = prepared.project === null ? [] : await this.#registerSchemas(prepared.project);
    const result = await jobs.operate({ kind: 'clean' }, async (signal) => {
      // The demo would count the deleted records as lost.
      const resumeDemo = demo.prepareResume();
      await Promise.all([demo.stop(), project.stopSeeding()]);
      try {
        return await startClean({ ...context, signal }, prepared, [...new Set(input.deletedTopics)]);
      } catch (error) {
        const advice = describeOutcome('clean', 'unfinished') ?? null;
        if (signal.aborted) throw new UnfinishedOperationError('CLUSTER_STOPPED', 'the cluster was stopped', advice);
        if (!(error instanceof ClusterError || error instanceof NetworkError)) throw error;
        const code = error instanceof ClusterError ? error.code : 'CLUSTER_UNREACHABLE';
        throw new ClusterError(code, `Start clean did not finish: ${errorMessage(error)}`, advice, error);
      } finally {
        // The demo records a failed start in the journal.
        if (!signal.aborted) resumeDemo(demo).catch(() => undefined);
      }
    });
    const { deletedRecords, emptiedTopics } = result;
    this.#options.supervisor.record({ kind: 'cluster.cleaned', deletedRecords, emptiedTopics });
    this.count++;
    this.onCounted?.();
    await project.refreshLink();
    return {
      ...result,
      changes: [...registered, ...result.changes],
      durationMs: Math.round(context.clock.monotonicMs() - startMs),
    };
  }

  /**
   * Starts the registry and registers the schemas of the seeds before the first deletion, because a preview can foresee
   * neither a taken port nor a read-only subject. Returns the changes.
   */
  async #registerSchemas(project: Project): Promise<string[]> {
    const { registerTopicSchemas } = await import('../../project/project-schemas.ts');
    const report: MutableProjectReport = { changes: [], warnings: [] };
    try {
      if (project.cluster.schemaRegistry === true)
        await this.#options.registry.enable(project.cluster.schemaRegistryPort);
      for (const topic of project.topics.filter(({ seed }) => seed !== null)) {
        const schemas = await registerTopicSchemas({ project, handlers: this.#options.handlers(), report }, topic);
        if (schemas === null) throw new ClusterError('BAD_SEED', report.warnings.join('; '));
      }
    } catch (error) {
      if (!(error instanceof ClusterError)) throw error;
      throw new ClusterError(error.code, `nothing was deleted: ${error.message}`, error.advice, error);
    }
    return report.changes;
  }

  async #withContext<Result>(use: (context: Omit<CleanContext, 'signal'>) => Promise<Result>): Promise<Result> {
    const { supervisor, directory, project, services, handlers } = this.#options;
    const { view } = supervisor;
    const runtime = withAwakeClock(this.#options.runtime);
    const client = new ClusterClient({
      runtime,
      bootstrap: brokerEndpoints(supervisor.topology),
      clientId: 'highwater',
    });
    return use({
      client,
      clock: runtime.clock,
      directory,
      handlers: handlers(),
      view: () => view.view(),
      readLinked: () => project.readLinked(),
      topicIdOf: (topic) => view.topicIdOf(topic),
      holdCreation: (topic, forMs, leaderEpoch) => supervisor.holdTopicCreation(topic, forMs, leaderEpoch),
      listGroups: () => view.view().groups,
      findFetches: (groupId, partition) => view.consumers.find(groupId)?.get(partition)?.run,
      onOwnCommit: (groupId, offsets) =>
        services.ownCommits.record(
          groupId,
          offsets.map(({ offset, ...each }) => ({ ...each, committedOffset: offset })),
        ),
      applyProject: (cleaned, clean) => project.applyAfterClean({ project: cleaned, clean }),
    }).finally(() => client.close());
  }
}
