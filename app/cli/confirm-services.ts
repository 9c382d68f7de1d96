// Asks on the terminal before the commands of a project file's services run.

import { join } from 'node:path';
import { ClusterDirectory } from '../../main/cluster/supervisor/cluster-directory.ts';
import { serviceConsentNote } from '../../main/contract/declared-services.ts';
import type { RiskQuestion } from '../../main/contract/workspace-views.ts';
import { ServiceConsent } from '../../main/host/services/service-consent.ts';
import type { ProjectService } from '../../main/project/project.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import type { ArgumentsOf } from './command-table.ts';
import type { CommandConsole } from './console.ts';
import { resolveWorkspacesDir } from './options.ts';

/** Resolves with null if there is no user to ask. A program that reads --json cannot answer a question. */
export async function askAboutServices(
  io: Pick<CommandConsole, 'ask'>,
  { risks }: RiskQuestion,
  { json }: { readonly json?: true },
): Promise<boolean | null> {
  const answer = json ? null : await io.ask([...risks, serviceConsentNote, 'Start the services? [y/N] '].join('\n'));
  return answer === null ? null : /^y(?:es)?$/i.test(answer.trim());
}

/** Returns true if the options accept a question. `--yes` accepts only commands, because a replacement deletes files. */
export const findScriptedAnswer = (
  { replacesContainers }: { readonly replacesContainers?: true },
  values: { readonly yes?: true; readonly 'replace-containers'?: true },
): true | undefined => (replacesContainers && !values['replace-containers'] ? undefined : values.yes);

/** Returns whether `up` may start the services, and prints the reason if it may not. */
export async function confirmServicesOfUp(
  io: Pick<CommandConsole, 'ask' | 'note'>,
  services: readonly ProjectService[],
  directory: ClusterDirectory,
  { values }: ArgumentsOf<'up'>,
): Promise<boolean> {
  // Both options are meant for scripts, so only --yes on a cluster that is kept is remembered.
  if (values.services || (values.yes && values.ephemeral)) return true;
  const { disk } = nodeRuntime();
  const temporary = new ClusterDirectory(join(resolveWorkspacesDir(), '.temporary'), disk);
  const consent = new ServiceConsent(values.ephemeral ? temporary : directory, disk);
  const question = consent.ask(services);
  if (question === null) return true;
  const answer = values.yes ?? (await askAboutServices(io, question, values));
  if (answer === true) consent.accept(services);
  else {
    const advice = answer === null ? 'add --yes, or run the command in a terminal' : 'use "highwater service start"';
    io.note(`highwater: only the cluster is started, because you have not accepted its services' commands; ${advice}`);
  }
  return answer === true;
}
