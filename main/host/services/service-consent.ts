// Remembers which commands of services the user has accepted, in `highwater/accepted-services.json`. A cluster without
// that record has accepted none. It holds only digests, because a variable can be a secret.

import * as v from 'valibot';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { RiskQuestion } from '../../contract/workspace-views.ts';
import type { ProjectService, ServiceCheck } from '../../project/project.ts';
import { digest } from '../../project/risk-review.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { describeOmittedFiles, digestComposeFiles } from './compose/compose-files.ts';

const fileName = 'accepted-services.json';
const recordSchema = v.object({ accepted: v.array(v.string()) });
/** Earlier acceptances are kept, so that a return to another branch does not ask again. */
const keysMax = 1000;

const listChecks = ({ check, verify }: ProjectService): ServiceCheck[] =>
  [check, verify].filter((each) => typeof each === 'object');

export class ServiceConsent {
  readonly #directory: ClusterDirectory;
  readonly #disk: Disk;
  /** The acceptances that end with this cluster's run. */
  readonly #unsaved = new Set<string>();

  constructor(directory: ClusterDirectory, disk: Disk) {
    this.#directory = directory;
    this.#disk = disk;
  }

  /** Returns null if every service is accepted. */
  ask(services: readonly ProjectService[]): RiskQuestion | null {
    const accepted = this.#unsaved.union(new Set(this.#read()));
    const keys = this.#listKeys(services);
    const pending = services.filter((_, index) => !accepted.has(keys[index] ?? ''));
    if (pending.length === 0) return null;
    const token = digest(keys.filter((key) => !accepted.has(key)));
    return { risks: [...pending.map(describeService), ...describeComposeFiles(this.#disk, pending)], token };
  }

  accept(services: readonly ProjectService[]): void {
    const accepted = [...new Set([...this.#read(), ...this.#listKeys(services)])].slice(-keysMax);
    this.#directory.createFolder();
    this.#directory.writeDocument(fileName, { accepted });
  }

  acceptOnce(services: readonly ProjectService[]): void {
    for (const key of this.#listKeys(services)) this.#unsaved.add(key);
  }

  #listKeys(services: readonly ProjectService[]): string[] {
    const digests = new Map<string, string>();
    const digestOnce = (files: readonly string[]): string => {
      const result = digests.get(files.join('\n')) ?? digestComposeFiles(this.#disk, files);
      digests.set(files.join('\n'), result);
      return result;
    };
    return services.map((service) => {
      const { name, command, compose, directory, env } = service;
      const program = compose === undefined ? command : [compose, digestOnce(compose.files)];
      return digest([name, program, directory, env, ...listChecks(service).map((each) => each.command)]);
    });
  }

  /** A damaged record accepts nothing. */
  #read(): readonly string[] {
    try {
      return this.#directory.readDocument(fileName, recordSchema)?.accepted ?? [];
    } catch (error) {
      if (error instanceof ClusterError || error instanceof DiskError) return [];
      throw error;
    }
  }
}

/** A line break or an invisible character could hide a part of the command from the user who accepts it. */
const revealHidden = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (sign) =>
    sign === '\n' ? '\\n' : `\\u${(sign.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`,
  );
const quote = (word: string): string => (/^[\w.:,/@+={}-]+$/.test(word) ? word : JSON.stringify(word));

export const formatCommand = ({ command, compose }: Pick<ProjectService, 'command' | 'compose'>): string => {
  const words = command ?? ['docker', 'compose', 'up', compose?.service ?? ''];
  return revealHidden(typeof words === 'string' ? words : words.map(quote).join(' '));
};

function describeComposeFiles(disk: Disk, services: readonly ProjectService[]): string[] {
  const files = [...new Set(services.flatMap(({ compose }) => compose?.files ?? []))];
  if (files.length === 0) return [];
  const sentence = `Docker Compose builds and starts these containers and their dependencies from ${files.join(' and ')}, which can mount any folder and run any program`;
  return [sentence, describeOmittedFiles(disk, files) ?? []].flat().map(revealHidden);
}

function describeService(service: ProjectService): string {
  const variables = Object.entries({ ...service.env, ...service.inheritedEnv }).map(
    ([name, value]) => `${name}=${quote(value)}`,
  );
  const rest = variables.length === 0 ? '' : `, with ${variables.join(' ')}`;
  const checks = listChecks(service).map((each) => `, and a drill checks it with “${formatCommand(each)}”`);
  const place = service.compose === undefined ? ` in ${service.directory}` : '';
  const folder = place === '' && checks.length > 0 ? ` in ${service.directory}` : '';
  return revealHidden(`${service.name} runs “${formatCommand(service)}”${place}${rest}${checks.join('')}${folder}`);
}
