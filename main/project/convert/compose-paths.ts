// Finds the files that `docker compose` reads when it is given none, and the paths under which a project file names them.

import { delimiter, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { parseEnv } from 'node:util';

/** The user's files and shell. A relative path starts at the folder in which the user would run Compose. */
export type ComposeWorkplace = {
  /** Returns null if the file is missing. Throws if it exists and cannot be read. */
  readonly read: (path: string) => string | null;
  readonly shell: Readonly<Record<string, string | undefined>>;
};

/** The names that Compose looks for, in its order. Any of the overrides goes with any of the main files. */
const mainNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const overrideNames = ['compose', 'docker-compose'].flatMap((stem) => [
  `${stem}.override.yml`,
  `${stem}.override.yaml`,
]);

export const locate = (folder: string, path: string): string => (isAbsolute(path) ? path : join(folder, path));

export const isSamePath = (first: string, second: string): boolean => resolve(first) === resolve(second);

/** Lists the files that `docker compose up` merges in a folder. */
export function findComposeFiles({ read, shell }: ComposeWorkplace, folder: string): string[] {
  const variables = { ...parseEnv(read(join(folder, '.env')) ?? ''), ...shell };
  const listed = variables['COMPOSE_FILE'];
  if (listed) return listed.split(variables['COMPOSE_PATH_SEPARATOR'] || delimiter).map((each) => locate(folder, each));
  const find = (names: readonly string[]) =>
    names.map((name) => join(folder, name)).find((path) => read(path) !== null);
  const main = find(mainNames);
  return main === undefined ? [] : [main, find(overrideNames) ?? []].flat();
}

/**
 * Adds the files that Compose would merge with the named ones, in one of `folders` or in their own. A user who names
 * another compose file as well has chosen the list, as with `docker compose -f`.
 */
export function addImpliedFiles(
  workplace: ComposeWorkplace,
  named: readonly string[],
  folders: readonly string[],
): string[] {
  const composeFiles = named.filter((path) => !/^kind:/m.test(workplace.read(path) ?? ''));
  const [first] = composeFiles;
  if (first === undefined) return [...named];
  const found = [...folders, dirname(first)]
    .map((folder) => findComposeFiles(workplace, folder))
    .find((files) => composeFiles.every((path) => files.some((each) => isSamePath(each, path))));
  if (found === undefined || found.length === composeFiles.length) return [...named];
  return named.flatMap((path) => (path === first ? found : composeFiles.includes(path) ? [] : path));
}

export const toProjectPaths = (paths: readonly string[], directory: string): string[] => [
  ...new Set(paths.map((path) => relative(directory, path).replaceAll(sep, '/'))),
];
