// Recognizes a service whose command starts containers itself. This module does no I/O.

import type { CommandService } from '../../../project/project.ts';
import { toCommandText } from './find-port-user.ts';

/** An `up` that is followed by another command, as in `up -d db && npm start`, only prepares that command. */
const endsWithComposeUp = /\bdocker(?:\.exe)?[ -]compose\b[^;&|\n]*\sup\b(?:[^;&|\n]|>&)*$/;
const hasComposeUp = /\bdocker(?:\.exe)?[ -]compose\b[^;&|\n]*\sup\b/;

/**
 * Returns the reason for refusing a command, or null. Such containers outlive a kill of the command, so a drill's crash
 * would be none. On a temporary cluster, they would also have the user's volumes.
 */
export function findComposeUp(
  { name, command }: Pick<CommandService, 'name' | 'command'>,
  isIsolated: boolean,
): string | null {
  if (!(isIsolated ? hasComposeUp : endsWithComposeUp).test(toCommandText(command))) return null;
  return `Its command runs “docker compose up”, whose containers Highwater can neither isolate nor stop. Name the Compose file under “compose” in the project file, and write “${name}: { compose: SERVICE }”.`;
}

/** Only the options before the subcommand count, because `logs -f` and `exec db psql -p 5432` mean something else. */
const projectOption =
  /\bdocker(?:\.exe)?[ -]compose(?: +--(?:ansi|env-file|parallel|profile|progress) +\S+| +--[\w-]+(?:=\S+)?)*? +(-[fp]|--(?:file|project-name|project-directory)\b)/;
const projectVariable = /\b(COMPOSE_(?:FILE|PROJECT_NAME))=/;

/** Returns the reason, without its subject, if a command chooses other Compose files or another project. */
export function findProjectEscape(commandText: string): string | null {
  const [, choice] = projectOption.exec(commandText) ?? projectVariable.exec(commandText) ?? [];
  if (choice === undefined) return null;
  return `runs “docker compose” with ${choice}, which leaves the temporary project and could change your own data. Remove ${choice}, because Highwater gives the command the files and the name of that project.`;
}
