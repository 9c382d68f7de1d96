// One reading of the user's Compose files, and the `docker compose` commands that act on it.

import type { ClusterDirectory } from '../../../cluster/supervisor/cluster-directory.ts';
import { errorMessage } from '../../../core/error-message.ts';
import { stripTerminalCodes } from '../../../core/text/terminal-codes.ts';
import { findComposeRoles, type ComposeRoles } from '../../../project/convert/compose-roles.ts';
import type { ProjectService } from '../../../project/project.ts';
import type { Docker } from '../../../runtime/docker.ts';
import { DiskError, type Disk, type Runtime } from '../../../runtime/runtime.ts';
import { buildOverride, type OverrideTarget } from './build-override.ts';
import { checkEngine } from './check-engine.ts';
import { listNeeded, type ComposeConfig, type ServiceConfig } from './compose-config.ts';
import { digestComposeFiles, listFileVariables } from './compose-files.ts';
import { notStarted } from './docker.ts';
import { findExternal } from './find-conflicts.ts';
import type { PortFacts } from './find-port-user.ts';
import { createValueHider, type NamedValue } from './hide-values.ts';
import type { PathKind } from './isolate-mounts.ts';
import { isolateProject } from './isolate-project.ts';
import { mergeConfigs, readProfiles, type ProfileSelection } from './read-profiles.ts';

/** A pull reports its progress several times per second. */
const repeatedProgress = /\b(?:Downloading|Extracting|Waiting|Verifying Checksum)\b/;
const progressIntervalMs = 2000;

export const changedFilesSentence = 'The Compose files have changed. Start the service again to review that.';

export type ProjectOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'disk'>;
  readonly docker: Docker;
  readonly directory: ClusterDirectory;
  /** The name of a temporary cluster's own project, or null to use the user's project. */
  readonly temporaryName: string | null;
  readonly allowsExternal: boolean;
};

/** Connects the preparation of a service to its output and its card. */
export type StartReport = {
  readonly signal: AbortSignal;
  print(kind: 'output' | 'note', text: string): void;
  /** `text` has no final period, as in "Pulling an image". */
  showProgress(text: string): void;
};

type Reading = ProfileSelection & {
  readonly files: readonly string[];
  readonly digest: string;
  readonly entries: readonly ProjectService[];
  readonly variables: readonly NamedValue[];
  readonly isRelayed: boolean;
};

const listDeclared = (entries: readonly ProjectService[]): string[] =>
  entries.flatMap(({ compose }) => compose?.service ?? []);

/** The override that isolates a temporary project. The commands of checks merge it too. */
export const locateIsolation = (directory: ClusterDirectory): string => directory.file('compose/isolation.yaml');

export class ComposeProject {
  /** The services of every profile that could be read. */
  readonly whole: ComposeConfig;
  /** The enabled services, as the user's files describe them. */
  readonly written: ComposeConfig;
  /** The same services as they are run, which differs in a temporary project. */
  readonly config: ComposeConfig;
  readonly roles: ComposeRoles;
  readonly portFacts: PortFacts;
  /** Whether the engine runs in a virtual machine, whose connections all arrive from one process of this machine. */
  readonly isRelayed: boolean;
  /** Every message of Compose or of the engine must pass through this before it is repeated. */
  readonly hideValues: (text: string) => string;
  readonly #options: ProjectOptions;
  readonly #reading: Reading;

  private constructor(options: ProjectOptions, reading: Reading) {
    const { docker, temporaryName } = options;
    const { whole, enabled, entries } = reading;
    const declared = listDeclared(entries);
    this.#options = options;
    this.#reading = reading;
    this.whole = whole;
    this.written = enabled;
    this.roles = findComposeRoles(whole, declared);
    this.isRelayed = reading.isRelayed;
    this.portFacts = { entries, needed: listNeeded(enabled, declared, this.roles.replaced), shell: docker.variables };
    this.config = temporaryName === null ? enabled : this.#isolate(enabled);
    const environments = [
      ...Object.values(enabled.services).map(({ environment }) => environment),
      ...entries.map(({ env }) => env),
    ];
    const values = environments
      .flatMap((each) => Object.entries(each))
      .map(([name, value]): NamedValue => [name, value?.replaceAll('$$', '$') ?? '']);
    // The names of the project and its services are public, and a message needs them.
    const isPublic = ([, value]: NamedValue): boolean => value === whole.name || value in whole.services;
    this.hideValues = createValueHider([...reading.variables, ...values].filter((each) => !isPublic(each)));
  }

  /** It changes nothing in the engine. `entries` are all the services of the project file. */
  static async read(
    options: ProjectOptions,
    files: readonly string[],
    entries: readonly ProjectService[],
  ): Promise<ComposeProject> {
    const { docker, runtime, temporaryName } = options;
    const digest = digestComposeFiles(runtime.disk, files);
    const variables = listFileVariables(runtime.disk, files, docker.variables);
    const { isRelayed } = await checkEngine(docker);
    const query = (words: readonly string[]): Promise<string> =>
      docker.query([...listOptions(files, temporaryName), ...words]).catch((error: unknown) => {
        // The error is not kept as a cause, because it has the values.
        throw notStarted(createValueHider(variables)(errorMessage(error)));
      });
    const selection = await readProfiles(query, listDeclared(entries));
    return new ComposeProject(options, { ...selection, files, digest, entries, variables, isRelayed });
  }

  getService(name: string): ServiceConfig {
    const service = this.config.services[name];
    if (service !== undefined) return service;
    const [profile] = this.whole.services[name]?.profiles ?? [];
    throw notStarted(
      profile === undefined
        ? `The Compose files have no service “${name}”.`
        : `It needs ${name}, whose profile is not active. Add ${profile} to COMPOSE_PROFILES, in the shell or in .env.`,
    );
  }

  /** The user's consent covers only the content that was read. */
  get isUnchanged(): boolean {
    return digestComposeFiles(this.#options.runtime.disk, this.#reading.files) === this.#reading.digest;
  }

  /**
   * Covers every service of the files, because `docker compose run NAME` enables a service of any profile. A service
   * that cannot be isolated is removed from the project.
   */
  writeIsolation(): void {
    const { directory, allowsExternal } = this.#options;
    const isolated = mergeConfigs(this.#isolate(this.whole), this.config);
    const external = Object.entries(isolated.services).flatMap(([name, service]) =>
      allowsExternal || findExternal(name, service, isolated) === null ? [] : name,
    );
    const removed = [...this.roles.replaced.keys(), ...this.#reading.unread, ...external];
    const replaced = new Map(removed.map((name) => [name, null]));
    const text = buildOverride({ written: this.whole, enabled: this.written, isolated, replaced, target: null });
    this.#write(locateIsolation(directory), text);
  }

  #isolate(config: ComposeConfig): ComposeConfig {
    const { runtime, allowsExternal } = this.#options;
    const declared = listDeclared(this.#reading.entries);
    const inspectPath = (path: string): PathKind => inspectPathOn(runtime.disk, path);
    return isolateProject(config, { ...this.portFacts, declared, allowsExternal, inspectPath });
  }

  /** Writes the override, and returns the arguments of an `up` that acts on the target's service alone. */
  prepareUp(target: OverrideTarget, options: readonly string[]): string[] {
    if (!this.isUnchanged) throw notStarted(changedFilesSentence);
    const { directory, temporaryName } = this.#options;
    const path = directory.file(`compose/${encodeURIComponent(target.service)}.override.yaml`);
    const isolated = temporaryName === null ? null : this.config;
    this.#write(path, buildOverride({ written: this.written, isolated, replaced: this.roles.replaced, target }));
    const general = listOptions([...this.#reading.files, path], temporaryName ?? this.config.name);
    const profiles = this.#reading.profiles.map((each) => `--profile=${each}`);
    return [...general, ...profiles, 'up', '--no-deps', '--remove-orphans=false', ...options, '--', target.service];
  }

  #write(path: string, text: string): void {
    const { runtime, directory } = this.#options;
    runtime.disk.makeDirectory(directory.file('compose'));
    runtime.disk.writeFileAtomic(path, new TextEncoder().encode(text));
  }

  /** Rejects with Compose's last line if it fails. */
  async up(target: OverrideTarget, options: readonly string[], report: StartReport): Promise<void> {
    const { docker, runtime } = this.#options;
    report.signal.throwIfAborted();
    const program = docker.start(this.prepareUp(target, options));
    let lastLine = '';
    let progressDueMs = 0;
    program.onLine((printed) => {
      const line = this.hideValues(stripTerminalCodes(printed)).trim();
      if (line === '' || line === lastLine) return;
      lastLine = line;
      if (/\bPulling\b/.test(line)) report.showProgress('Pulling an image');
      if (/\bBuilding\b|^#\d+ /.test(line)) report.showProgress('Building an image');
      if (repeatedProgress.test(line)) {
        if (runtime.clock.monotonicMs() < progressDueMs) return;
        progressDueMs = runtime.clock.monotonicMs() + progressIntervalMs;
      }
      report.print('output', line);
    });
    const cancel = (): void => void program.signal('SIGKILL');
    report.signal.addEventListener('abort', cancel);
    const { code, problem } = await new Promise<{ code: number | null; problem: string | null }>((resolve) =>
      program.onExit(resolve),
    );
    report.signal.removeEventListener('abort', cancel);
    report.signal.throwIfAborted();
    if (code !== 0) throw notStarted(`Docker Compose failed for ${target.service}: ${problem ?? lastLine}`);
  }
}

/** A folder that only the container's user may list, as PostgreSQL's is, has content. */
function inspectPathOn(disk: Disk, path: string): PathKind {
  try {
    if (!disk.exists(path)) return 'vacant';
    if (!disk.isDirectory(path)) return 'file';
    return disk.list(path).every((name) => /^\.(?:git(?:keep|ignore)|keep)$/.test(name)) ? 'vacant' : 'folder';
  } catch (error) {
    if (error instanceof DiskError) return 'folder';
    throw error;
  }
}

const listOptions = (files: readonly string[], projectName: string | null): string[] => [
  'compose',
  '--ansi=never',
  '--progress=plain',
  ...(projectName === null ? [] : [`--project-name=${projectName}`]),
  ...files.map((file) => `--file=${file}`),
];
