// Remembers which commands of services the user has accepted, in `highwater/accepted-services.json`. A cluster without
// that record has accepted none. It holds only digests, because a variable can be a secret.

import * as v from 'valibot';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { RiskQuestion } from '../../contract/workspace-views.ts';
import type { ProjectService, ServiceCheck } from '../../project/project.ts';
import { digest } from '../../project/risk-review.ts';
import { DiskError } from '../../runtime/runtime.ts';

const fileName = 'accepted-services.json';
const recordSchema = v.object({ accepted: v.array(v.string()) });
/** Earlier acceptances are kept, so that a return to another branch does not ask again. */
const keysMax = 1000;

const listChecks = ({ check }: ProjectService): ServiceCheck[] => (typeof check === 'object' ? [check] : []);

function keyOf(service: ProjectService): string {
  const { name, command, compose, directory, env } = service;
  return digest([name, command ?? compose, directory, env, ...listChecks(service).map((each) => each.command)]);
}

export class ServiceConsent {
  readonly #directory: ClusterDirectory;
  /** The acceptances that end with this cluster's run. */
  readonly #unsaved = new Set<string>();

  constructor(directory: ClusterDirectory) {
    this.#directory = directory;
  }

  /** Returns null if every service is accepted. */
  ask(services: readonly ProjectService[]): RiskQuestion | null {
    const accepted = this.#unsaved.union(new Set(this.#read()));
    const pending = services.filter((each) => !accepted.has(keyOf(each)));
    return pending.length === 0 ? null : { risks: pending.map(describeService), token: digest(pending.map(keyOf)) };
  }

  accept(services: readonly ProjectService[]): void {
    const accepted = [...new Set([...this.#read(), ...services.map(keyOf)])].slice(-keysMax);
    this.#directory.createFolder();
    this.#directory.writeDocument(fileName, { accepted });
  }

  acceptOnce(services: readonly ProjectService[]): void {
    for (const service of services) this.#unsaved.add(keyOf(service));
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

function describeService(service: ProjectService): string {
  const variables = Object.entries(service.env).map(([name, value]) => `${name}=${quote(value)}`);
  const rest = variables.length === 0 ? '' : `, with ${variables.join(' ')}`;
  const checks = listChecks(service).map((each) => `, and a drill checks it with \`${formatCommand(each)}\``);
  return revealHidden(
    `${service.name} runs \`${formatCommand(service)}\` in ${service.directory}${rest}${checks.join('')}`,
  );
}
