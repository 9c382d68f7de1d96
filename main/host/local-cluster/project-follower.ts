// Follows a cluster's project file, its schemas and its seeds, and keeps a preview of their differences from the cluster.
//
// The files are polled by path. A watcher follows an inode, so it would lose a file that an editor or `git checkout`
// replaces, and a folder that is deleted and comes back.

import { hasDifferences, type ProjectChanges, type ProjectLinkView } from '../../contract/project-link.ts';
import { errorMessage } from '../../core/error-message.ts';
import { capitalize } from '../../core/text/format.ts';
import type { LinkedProject } from '../../project/linked-project.ts';
import { isFolderStalled, stampFile } from '../../project/project-disk.ts';
import { describeLink } from '../../project/project-origin.ts';
import type { Project } from '../../project/project.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import { InvalidFileError } from '../../serde/yaml/yaml-file.ts';

type FollowerOptions = {
  readonly clock: Clock;
  /** The cluster's own file that names the project file. */
  readonly linkFile: string;
  /** Returns a text that changes when a topic is created or deleted. */
  readonly stampTopics: () => string;
  readonly read: () => Promise<LinkedProject>;
  /** Returns null while the cluster is in the middle of a change. */
  readonly preview: (project: Project) => Promise<ProjectChanges | null>;
  readonly onChange: () => void;
};

const pollIntervalMs = 300;
/** A problem can depend on files that could not be listed, so the project is read again after this time. */
const problemRenewalMs = 1000;
/** No stamp covers settings, schemas and ACLs, so the comparison is repeated. A slow one is repeated less often. */
const comparisonRenewal = { leastMs: 5000, mostMs: 60_000, pauseFactor: 50 } as const;

export class ProjectFollower {
  readonly #options: FollowerOptions;
  #view: ProjectLinkView | undefined;
  #paths: readonly string[] = [];
  #polledStamp = '';
  #lastRead: { readonly stamp: string; readonly linked: LinkedProject } | null = null;
  #comparedTopics = '';
  /** The result of the last successful comparison, and the version of the files that it describes. */
  #compared: { readonly digest: string; readonly view: ProjectLinkView } | null = null;
  #renewAtMs = Infinity;
  #timer: Timer | null = null;
  #lastRefresh: Promise<void> = Promise.resolve();
  #isStopped = false;

  constructor(options: FollowerOptions) {
    this.#options = options;
    void this.refresh().then(() => this.#schedulePoll());
  }

  get view(): ProjectLinkView | undefined {
    return this.#view;
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  /** Compares the files with the cluster again, after any comparison in progress. It never rejects. */
  refresh(): Promise<void> {
    this.#lastRefresh = this.#lastRefresh.then(async () => {
      if (this.#isStopped) return;
      const { clock, stampTopics, onChange } = this.#options;
      const startMs = clock.monotonicMs();
      this.#comparedTopics = stampTopics();
      const view = await this.#readView().catch((error: unknown) => this.#describeFailure(error));
      const nowMs = clock.monotonicMs();
      const { leastMs, mostMs, pauseFactor } = comparisonRenewal;
      const pauseMs = Math.min(mostMs, Math.max(leastMs, pauseFactor * (nowMs - startMs)));
      this.#renewAtMs = view === undefined ? Infinity : nowMs + (view.problem ? problemRenewalMs : pauseMs);
      if (JSON.stringify(view) === JSON.stringify(this.#view)) return;
      this.#view = view;
      onChange();
    });
    return this.#lastRefresh;
  }

  #schedulePoll(): void {
    if (this.#isStopped) return;
    const { clock } = this.#options;
    this.#timer = clock.at(clock.monotonicMs() + pollIntervalMs, () => void this.#poll());
  }

  async #poll(): Promise<void> {
    const { clock, stampTopics } = this.#options;
    const stamp = await this.#stamp().catch(() => 'stalled');
    // A checkout writes several files, and an editor may remove a file first, so two polls must agree before a read.
    const isSettled = stamp === this.#polledStamp;
    this.#polledStamp = stamp;
    const isOutdated = clock.monotonicMs() >= this.#renewAtMs || stampTopics() !== this.#comparedTopics;
    if (isSettled && (stamp !== this.#lastRead?.stamp || isOutdated)) await this.refresh();
    this.#schedulePoll();
  }

  /** Makes one call at a time, so that a stalled folder occupies only one I/O thread. */
  async #stamp(): Promise<string> {
    const stamps: (string | null)[] = [];
    for (const path of [this.#options.linkFile, ...this.#paths]) stamps.push(await stampFile(path));
    return stamps.join();
  }

  async #readView(): Promise<ProjectLinkView | undefined> {
    // The stamp precedes the read, so that a change during the read causes another one, as does a new list of paths.
    const stamp = await this.#stamp();
    if (this.#lastRead?.stamp !== stamp || this.#lastRead.linked.kind === 'invalid')
      this.#lastRead = { stamp, linked: await this.#options.read() };
    const { linked } = this.#lastRead;
    if (linked.kind === 'valid') return this.#compare(linked.project);
    if (linked.kind === 'none' || linked.file === null) return undefined;
    const link = describeLink(linked.file);
    return { ...link, problem: await describeProblem(link, linked.error) };
  }

  async #compare(project: Project): Promise<ProjectLinkView | undefined> {
    const { origin, services } = project;
    if (origin === undefined) return undefined;
    this.#paths = origin.paths;
    const link: ProjectLinkView = { ...describeLink(origin.file), ...(services.length > 0 && { hasServices: true }) };
    const earlier = this.#compared?.digest === origin.digest ? this.#compared.view : null;
    try {
      const changes = await this.#options.preview(project);
      if (changes === null) return this.#view ?? link;
      this.#compared = { digest: origin.digest, view: hasDifferences(changes) ? { ...link, changes } : link };
      return this.#compared.view;
    } catch (error) {
      const reason = errorMessage(error);
      if (error instanceof ClusterError && error.code === 'BAD_SEED') return { ...link, problem: `${reason}.` };
      // An outage of the brokers is no news about the project, unless its files have changed.
      return earlier ?? { ...link, problem: `${link.fileName} cannot be compared with the cluster: ${reason}.` };
    }
  }

  #describeFailure(error: unknown): ProjectLinkView | undefined {
    return this.#view && { ...describeLink(this.#view.file), problem: `${capitalize(errorMessage(error))}.` };
  }
}

async function describeProblem({ file, fileName, folder }: ProjectLinkView, error: Error): Promise<string> {
  if (isFolderStalled(error)) return `${capitalize(error.message)}.`;
  if ((await stampFile(file)) === null) return `${fileName} is missing from ${folder}.`;
  const [first, ...rest] = error instanceof InvalidFileError ? error.problems : [];
  if (first === undefined) return `${error.message}.`;
  const more = rest.length === 0 ? '' : ' It has more problems.';
  return `${fileName} is not valid: ${first}${/[.?]$/.test(first) ? '' : '.'}${more}`;
}
