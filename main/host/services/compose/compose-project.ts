// One reading of the user's Compose files, and the `docker compose` commands that act on it.

import * as v from 'valibot';
import type { ClusterDirectory } from '../../../cluster/supervisor/cluster-directory.ts';
import { stripTerminalCodes } from '../../../core/text/terminal-codes.ts';
import { findComposeRoles, type ComposeRoles } from '../../../project/convert/compose-roles.ts';
import type { Docker } from '../../../runtime/docker.ts';
import type { Runtime } from '../../../runtime/runtime.ts';
import { buildOverride, type OverrideTarget } from './build-override.ts';
import { composeConfigSchema, isolateNames, type ComposeConfig, type ServiceConfig } from './compose-config.ts';
import { digestComposeFiles } from './compose-files.ts';
import { notStarted, parseOutput } from './docker.ts';

/** The first version that knows the tag `!override`. */
const oldestVersion = '2.24.4';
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
};

/** Connects the preparation of a service to its output and its card. */
export type StartReport = {
  readonly signal: AbortSignal;
  print(kind: 'output' | 'note', text: string): void;
  /** `text` has no final period, as in "Pulling an image". */
  showProgress(text: string): void;
};

const engineSchema = v.object({ OperatingSystem: v.string(), SecurityOptions: v.nullish(v.array(v.string()), []) });

export class ComposeProject {
  readonly config: ComposeConfig;
  readonly roles: ComposeRoles;
  /** Whether the engine runs in a virtual machine, whose connections all arrive from one process of this machine. */
  readonly isRelayed: boolean;
  readonly #options: ProjectOptions;
  readonly #files: readonly string[];
  readonly #digest: string;

  private constructor(
    options: ProjectOptions,
    read: { files: readonly string[]; digest: string; config: ComposeConfig; isRelayed: boolean },
  ) {
    this.#options = options;
    this.#files = read.files;
    this.#digest = read.digest;
    this.config = read.config;
    this.roles = findComposeRoles(read.config);
    this.isRelayed = read.isRelayed;
  }

  /** It changes nothing in the engine. */
  static async read(options: ProjectOptions, files: readonly string[]): Promise<ComposeProject> {
    const { docker, runtime, temporaryName } = options;
    const digest = digestComposeFiles(runtime.disk, files);
    // A build from source has no number.
    const version = /\d+\.\d+\.\d+/.exec(await docker.query(['compose', 'version', '--short']))?.[0];
    if (version !== undefined && version.localeCompare(oldestVersion, 'en', { numeric: true }) < 0)
      throw notStarted(`Docker Compose ${version} is too old. Highwater needs ${oldestVersion} or later.`);
    const engine = parseOutput(engineSchema, await docker.query(['info', '--format', '{{json .}}']));
    const isRelayed = docker.platform !== 'linux' || engine.OperatingSystem.includes('Docker Desktop');
    if (!isRelayed && engine.SecurityOptions.includes('name=rootless'))
      throw notStarted('The container engine is rootless, so its containers cannot reach the cluster on this machine.');
    const output = await docker.query([...listOptions(files, temporaryName), 'config', '--format', 'json']);
    const written = parseOutput(composeConfigSchema, output);
    const config = temporaryName === null ? written : isolateNames(written);
    return new ComposeProject(options, { files, digest, config, isRelayed });
  }

  getService(name: string): ServiceConfig {
    const service = this.config.services[name];
    if (service === undefined) throw notStarted(`The Compose files have no service “${name}”.`);
    return service;
  }

  /** The user's consent covers only the content that was read. */
  get isUnchanged(): boolean {
    return digestComposeFiles(this.#options.runtime.disk, this.#files) === this.#digest;
  }

  /** Writes the override, and returns the arguments of an `up` that acts on the target's service alone. */
  prepareUp(target: OverrideTarget, options: readonly string[]): string[] {
    if (!this.isUnchanged) throw notStarted(changedFilesSentence);
    const { runtime, directory, temporaryName } = this.#options;
    const { config, roles } = this;
    const text = buildOverride({ config, replaced: roles.replaced, isTemporary: temporaryName !== null, target });
    const path = directory.file(`compose/${encodeURIComponent(target.service)}.override.yaml`);
    runtime.disk.makeDirectory(directory.file('compose'));
    runtime.disk.writeFileAtomic(path, new TextEncoder().encode(text));
    const general = listOptions([...this.#files, path], temporaryName ?? config.name);
    return [...general, 'up', '--no-deps', '--remove-orphans=false', ...options, '--', target.service];
  }

  /** Rejects with Compose's last line if it fails. */
  async up(target: OverrideTarget, options: readonly string[], report: StartReport): Promise<void> {
    const { docker, runtime } = this.#options;
    report.signal.throwIfAborted();
    const program = docker.start(this.prepareUp(target, options));
    let lastLine = '';
    let progressDueMs = 0;
    program.onLine((printed) => {
      const line = stripTerminalCodes(printed).trim();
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

/** Every profile is enabled, because a declared service may have one. Each command names the services that it acts on. */
const listOptions = (files: readonly string[], projectName: string | null): string[] => [
  'compose',
  '--ansi=never',
  '--progress=plain',
  '--profile=*',
  ...(projectName === null ? [] : [`--project-name=${projectName}`]),
  ...files.map((file) => `--file=${file}`),
];
