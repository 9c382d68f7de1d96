// Follows a cluster's project file, its schemas and its seeds, and keeps a preview of their changes.
//
// The files are polled by path. A watcher follows an inode, so it would lose a file that an editor or `git checkout`
// replaces, and a folder that is deleted and comes back.

import { statSync } from 'node:fs';
import { hasDifferences, type ProjectChanges, type ProjectLinkView } from '../../contract/project-link.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { LinkedProject } from '../../project/linked-project.ts';
import { describeLink } from '../../project/project-origin.ts';
import type { Project } from '../../project/project.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import { InvalidFileError } from '../../serde/yaml/yaml-file.ts';

type FollowerOptions = {
  readonly clock: Clock;
  /** The cluster's own files whose change outdates the preview. */
  readonly ownFiles: readonly string[];
  readonly read: () => LinkedProject;
  /** Returns null if the project has not changed since it was applied. */
  readonly preview: (project: Project) => Promise<ProjectChanges | null>;
  readonly onChange: () => void;
};

const pollIntervalMs = 300;
/** A preview also depends on the cluster, and a problem on files that could not be listed, so both are renewed. */
const renewalMs = { changes: 5000, problem: 1000 } as const;

export class ProjectFollower {
  readonly #options: FollowerOptions;
  #view: ProjectLinkView | undefined;
  #paths: readonly string[] = [];
  #polledStamp = '';
  #readStamp: string | null = null;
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

  /** Reads the files again, after any read in progress. It never rejects. */
  refresh(): Promise<void> {
    this.#lastRefresh = this.#lastRefresh.then(async () => {
      if (this.#isStopped) return;
      const view = await this.#readView();
      const delayMs = view?.problem ? renewalMs.problem : view?.changes ? renewalMs.changes : Infinity;
      this.#renewAtMs = this.#options.clock.monotonicMs() + delayMs;
      if (JSON.stringify(view) === JSON.stringify(this.#view)) return;
      this.#view = view;
      this.#options.onChange();
    });
    return this.#lastRefresh;
  }

  #schedulePoll(): void {
    if (this.#isStopped) return;
    const { clock } = this.#options;
    this.#timer = clock.at(clock.monotonicMs() + pollIntervalMs, () => void this.#poll());
  }

  async #poll(): Promise<void> {
    const stamp = this.#stamp();
    // A checkout writes several files, and an editor may remove a file first, so two polls must agree before a read.
    const isSettled = stamp === this.#polledStamp;
    this.#polledStamp = stamp;
    if (isSettled && (stamp !== this.#readStamp || this.#options.clock.monotonicMs() >= this.#renewAtMs))
      await this.refresh();
    this.#schedulePoll();
  }

  #stamp(): string {
    return [...this.#options.ownFiles, ...this.#paths].map(stampFile).join();
  }

  async #readView(): Promise<ProjectLinkView | undefined> {
    // The stamp precedes the read, so that a change during the read causes another one, as does a new list of paths.
    this.#readStamp = this.#stamp();
    let link = this.#view && describeLink(this.#view.file);
    try {
      const linked = this.#options.read();
      if (linked.kind === 'none') return undefined;
      if (linked.kind === 'invalid') {
        if (linked.file === null) return undefined;
        link = describeLink(linked.file);
        return { ...link, problem: describeProblem(link, linked.error) };
      }
      const { origin } = linked.project;
      if (origin === undefined) return undefined;
      this.#paths = origin.paths;
      link = { ...describeLink(origin.file), ...(linked.project.services.length > 0 && { hasServices: true }) };
      const changes = await this.#options.preview(linked.project);
      return changes !== null && hasDifferences(changes) ? { ...link, changes } : link;
    } catch (error) {
      const reason = errorMessage(error);
      if (error instanceof ClusterError && error.code === 'BAD_SEED') return link && { ...link, problem: `${reason}.` };
      return (
        link && { ...link, problem: `${link.fileName} changed, but cannot be compared with the cluster: ${reason}.` }
      );
    }
  }
}

function stampFile(path: string): string {
  try {
    const { ino, size, mtimeMs, ctimeMs } = statSync(path);
    return [ino, size, mtimeMs, ctimeMs].join(' ');
  } catch {
    return 'missing';
  }
}

function describeProblem({ file, fileName, folder }: ProjectLinkView, error: Error): string {
  if (stampFile(file) === 'missing') return `${fileName} is missing from ${folder}.`;
  const [first, ...rest] = error instanceof InvalidFileError ? error.problems : [];
  if (first === undefined) return `${error.message}.`;
  const more = rest.length === 0 ? '' : ' It has more problems.';
  return `${fileName} is not valid: ${first}${/[.?]$/.test(first) ? '' : '.'}${more}`;
}
