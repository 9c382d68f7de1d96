// Applies a project to a running cluster: its ACLs, topics, schemas and seed records. Each step changes only what
// differs from the project file, so the whole run can safely be repeated after an interruption.

import { ClusterClient } from '../cluster/client/cluster-client.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import type { AclView } from '../contract/endpoints/access.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import { errorMessage } from '../core/error-message.ts';
import { plural } from '../core/text/format.ts';
import { PresetCatalog } from '../producers/preset-catalog.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { YamlPath } from '../serde/yaml/yaml-documents.ts';
import type { NodeEndpoint } from '../wire/net/node-connections.ts';
import type { ProjectStartOptions } from './project-launch.ts';
import { markUnapplied, summarizeApplied } from './project-ownership.ts';
import { seedTopic, type BackgroundTopicSeedingTask } from './project-seeding.ts';
import { createOrUpdateProjectTopics } from './project-topics.ts';
import type { ProjectReport } from './project-report.ts';
import { registerTopicSchemas } from './project-schemas.ts';
import type { MutableProjectReport } from './project.ts';
import { openSeedingProgressStore } from './seed-progress.ts';

export type ProjectFileApplierOptions = ProjectStartOptions & {
  readonly runtime: Runtime;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly directory: ClusterDirectory;
  readonly handlers: EndpointHandlers;
  /** Reports a failure that occurs after the cluster is ready. */
  readonly onProblem: (message: string) => void;
};

const cleanSeedingsMax = 8;

export class ProjectFileApplier {
  readonly #options: ProjectFileApplierOptions;
  readonly #client: ClusterClient;
  readonly #report: MutableProjectReport;
  #isStopped = false;
  #isSeeding = false;

  constructor(options: ProjectFileApplierOptions) {
    const { runtime, bootstrap, launch } = options;
    this.#options = options;
    this.#client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater' });
    this.#report = { changes: options.changes ?? [], warnings: [...(launch?.warnings ?? [])] };
  }

  /**
   * Applies the ACLs, topics, schemas and seed records of the project file. Seed records with a rate limit are still
   * being written after this resolves. Throws ClusterError.
   */
  async apply(): Promise<ProjectReport> {
    const { runtime, project, claim, directory, onComplete } = this.#options;
    const store = openSeedingProgressStore(directory);
    const context = {
      ...this.#options,
      client: this.#client,
      clock: runtime.clock,
      report: this.#report,
      isStopped: () => this.#isStopped,
      // Stop saving the seeding progress once `stop` has been called. The data directory may by then have been deleted,
      // or locked by another process.
      store: {
        ...store,
        set: (...entry: Parameters<typeof store.set>) => this.#unlessStopped(() => store.set(...entry)),
      },
    };
    const users = Object.keys(project.users);
    const saveOwner = (applied = markUnapplied(directory)) =>
      this.#unlessStopped(
        () => claim?.owner && directory.writeDocument('origin.json', { ...claim.owner, users, applied }),
      );
    if (claim?.protectsRecords === false) saveOwner();
    this.#unlessStopped(() => new PresetCatalog(directory).setProjectPresets(project.presets));
    await this.#applyAcls();
    const { created, hasWithheld } = await createOrUpdateProjectTopics(context);
    // If a setting was withheld, the project must not become the owner, or its next start would apply that setting.
    if (claim?.protectsRecords === true && !hasWithheld) saveOwner();
    const { clean } = this.#options;
    await clean?.beforeSeeding();
    const seedings: Promise<BackgroundTopicSeedingTask | null>[] = [];
    try {
      for (const topic of project.topics) {
        const schemas = await registerTopicSchemas(context, topic);
        const isNew = created.has(topic.name) || clean?.emptied.has(topic.name) === true;
        seedings.push(seedTopic(context, topic, { schemas, isNew }));
        // A user waits for Start clean, so it seeds several topics at once. A start reports them in the file's order.
        const limit = clean === undefined ? 1 : cleanSeedingsMax;
        seedings.at(-1)?.catch(() => undefined);
        if (seedings.length >= limit) await seedings.at(-limit);
      }
    } finally {
      await Promise.allSettled(seedings);
    }
    const background = (await Promise.all(seedings)).filter((task) => task !== null);
    if (claim?.protectsRecords === false || !hasWithheld)
      saveOwner({ ...summarizeApplied(project), ...(claim?.needsRestart === true && { digest: '' }) });
    this.#isSeeding = background.length > 0;
    Promise.all(background.map((seed) => seed()))
      .finally(() => (this.#isSeeding = false))
      .then((results) => {
        if (results.every(Boolean) && !this.#isStopped) onComplete?.();
      })
      .catch((error: unknown) => this.#options.onProblem(errorMessage(error)));
    return this.#report;
  }

  /** Whether seed records with a rate limit are still being written. */
  get isSeeding(): boolean {
    return this.#isSeeding;
  }

  /** Stops writing seed records. Seeding resumes the next time the project file is applied. */
  stop(): void {
    this.#isStopped = true;
    this.#client.close();
  }

  #unlessStopped(write: () => void): void {
    if (this.#isStopped) throw new ClusterError('WORKSPACE_STOPPED', 'the cluster was stopped');
    write();
  }

  async #applyAcls(): Promise<void> {
    const { project, handlers } = this.#options;
    const existing = await handlers['access.acls']({});
    if (existing.isOff && project.acls.length > 0) {
      const message = project.locate(['acls'], 'ACLs need an authorizer, but authorizer.class.name is empty');
      throw new ClusterError('SECURITY_DISABLED', message);
    }
    const present = new Set(existing.acls.map(describeAcl));
    const wanted = new Map(project.acls.map((acl) => [describeAcl(acl), acl]));
    const missing = [...wanted].flatMap(([text, acl]) => (present.has(text) ? [] : [acl]));
    if (missing.length > 0) {
      await handlers['access.createAcls']({ acls: missing });
      this.#report.changes.push(`added ${plural(missing.length, 'ACL')}`);
    }
    for (const text of present) {
      if (!wanted.has(text)) this.#warn(['acls'], `the cluster keeps an ACL that the file does not have: ${text}`);
    }
  }

  #warn(path: YamlPath, message: string): void {
    this.#report.warnings.push(this.#options.project.locate(path, message));
  }
}

export function describeAcl({
  permission,
  principal,
  operation,
  patternType,
  resourceType,
  resourceName,
  host,
}: AclView) {
  return `${permission} ${principal} ${operation} on ${patternType} ${resourceType} ${resourceName} from ${host}`;
}
