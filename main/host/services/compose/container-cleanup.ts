// Remembers what a cluster has started or created in the engine, and undoes only that. The watchdog is given the same
// steps before each change, so a kill of Highwater ends like a shutdown.

import { errorMessage } from '../../../core/error-message.ts';
import type { CleanupStep, Docker } from '../../../runtime/docker.ts';
import { failedStopHookSentence } from './compose-hooks.ts';
import { stopCommand, stopTimeLimitMs } from './container-program.ts';
import { projectLabel, splitLines } from './docker.ts';

type Started = {
  readonly kind: 'service' | 'dependency';
  readonly stopSeconds: number;
  /** The watchdog does not run these, because its script has no word of the user's. */
  readonly stopHooks?: readonly (readonly string[])[];
};

export class ContainerCleanup {
  readonly #docker: Docker;
  readonly #started = new Map<string, Started>();
  #temporaryProject: string | null = null;

  constructor(docker: Docker) {
    this.#docker = docker;
  }

  /** Everything that belongs to this project is removed, so its name must be one that Highwater has generated. */
  addTemporaryProject(name: string): void {
    this.#temporaryProject = name;
    this.#docker.guard(this.#listSteps());
  }

  /** Call this before the container is started. */
  addContainer(id: string, started: Started): void {
    this.#started.set(id, started);
    this.#docker.guard(this.#listSteps());
  }

  /** A step that fails causes a warning, and does not prevent the later ones. */
  async run(): Promise<void> {
    const docker = this.#docker;
    const failures = new Set<string>();
    const attempt = (work: () => Promise<unknown>) => work().catch((error) => failures.add(errorMessage(error)));
    if (this.#started.size > 0)
      await attempt(async () => {
        const running = splitLines(await docker.query(['ps', '--quiet', '--no-trunc']));
        for (const id of this.#started.keys()) if (!running.includes(id)) this.#started.delete(id);
      });
    const timeoutMs = stopTimeLimitMs(Math.max(30, ...this.#started.values().map((each) => each.stopSeconds)));
    for (const hook of [...this.#started.values()].flatMap(({ stopHooks = [] }) => stopHooks))
      await docker.query(hook, { timeoutMs }).catch(() => docker.warn(failedStopHookSentence));
    for (const step of this.#listSteps())
      await attempt(async () => {
        const targets = 'targets' in step ? step.targets : splitLines(await docker.query(step.listedBy));
        if (targets.length > 0) await docker.query([...step.command, ...targets], { timeoutMs });
      });
    this.#started.clear();
    this.#temporaryProject = null;
    docker.guard([]);
    for (const failure of failures) docker.warn(`the cluster’s containers could not be cleaned up. ${failure}`);
  }

  #listSteps(): CleanupStep[] {
    // The services stop before the dependencies, which they may need for their shutdown.
    const stops = (['service', 'dependency'] as const).flatMap((kind) => {
      const started = [...this.#started].filter(([, each]) => each.kind === kind);
      const seconds = Math.max(...started.map(([, each]) => each.stopSeconds));
      return started.length === 0 ? [] : { command: stopCommand(seconds), targets: started.map(([id]) => id) };
    });
    const project = this.#temporaryProject;
    if (project === null) return stops;
    const own = ['--quiet', '--filter', `label=${projectLabel}=${project}`];
    const images = ['image', 'ls', '--format', '{{.Repository}}', '--filter', `reference=${project}-*`];
    return [
      ...stops,
      // The option `--volumes` removes only the anonymous volumes of these containers.
      { command: ['rm', '--force', '--volumes'], listedBy: ['ps', '--all', ...own] },
      { command: ['network', 'rm'], listedBy: ['network', 'ls', ...own] },
      { command: ['volume', 'rm'], listedBy: ['volume', 'ls', ...own] },
      { command: ['image', 'rm'], listedBy: images },
    ];
  }
}
