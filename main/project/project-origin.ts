// Finds where a project file really is, and which of its paths lead out of its repository. A project file may come with
// a stranger's repository, so it must not publish or overwrite the user's other files unnoticed.

import { createHash } from 'node:crypto';
import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { listRisks } from '../cluster/risks/list-risks.ts';
import { describeRisk, type PathResolver, type Risk } from '../cluster/risks/risk.ts';
import type { ProjectLinkView } from '../contract/project-link.ts';
import { expandHome } from '../runtime/node/home-path.ts';
import type { Project, ProjectOrigin } from './project.ts';

const versionControlFolders = ['.git', '.hg', '.jj', '.svn'];

/** As in Kafka, the paths in broker configs are relative to the working directory. */
export const resolveRiskPath: PathResolver = (path, origin) =>
  origin === 'engine' ? resolve(expandHome(path)) : followLinks(resolve(path));

/** Returns the path that identifies a project file, even if the file is missing. */
export const locateProjectFile = (path: string): string => join(followLinks(dirname(resolve(path))), basename(path));

export function describeLink(file: string): ProjectLinkView {
  const [folder, home] = [dirname(file), homedir()];
  const isInHome = `${folder}${sep}`.startsWith(`${home}${sep}`);
  return { file, fileName: basename(file), folder: isInHome ? `~${folder.slice(home.length)}` : folder };
}

/** `resolveTopicPath` returns the absolute path from which a schema or seed file is read. */
export function findProjectOrigin(
  { published, locate, cluster }: Project,
  source: { readonly path: string; readonly text: string },
  resolveTopicPath: (path: string) => string,
): Omit<ProjectOrigin, 'digest' | 'paths'> {
  const file = locateProjectFile(source.path);
  const directory = dirname(file);
  const repository = findRepository(directory);
  const boundary = repository === null ? `the project's folder ${directory}` : `the repository ${repository}`;
  const check = (risk: Risk) => {
    const { kind, setting, text, path } = risk;
    // A program runs as the user, so it needs consent even inside the repository.
    if (kind !== 'path' || path === undefined) return [{ ...risk, message: locate(setting, describeRisk(risk)) }];
    const inner = relative(repository ?? directory, path);
    const parts = inner.split(sep);
    const isOutside = isAbsolute(inner) || parts[0] === '..';
    // These folders are not among the repository's files, and can hold credentials.
    if (!isOutside && !parts.some((part) => versionControlFolders.includes(part.toLowerCase()))) return [];
    const where = isOutside ? `outside ${boundary}` : 'version control data';
    return [{ ...risk, message: locate(setting, `${text}, which is ${where}`) }];
  };
  const risks = listRisks({ ...cluster, published }, (path, origin) =>
    resolveRiskPath(origin === 'topic' ? resolveTopicPath(path) : path, origin),
  );
  return {
    file,
    checksum: createHash('sha256').update(source.text.replaceAll('\r', '')).digest('hex'),
    risks: risks.flatMap(check),
  };
}

/**
 * Returns the root of the nearest repository that contains `directory`, or null. A repository of dotfiles in the home
 * directory does not count, because it would contain all of the user's files.
 */
function findRepository(directory: string): string | null {
  const home = followLinks(homedir());
  for (let path = directory; path !== home && path !== dirname(path); path = dirname(path)) {
    if (versionControlFolders.some((name) => existsSync(join(path, name)))) return path;
  }
  return null;
}

/** Resolves the symbolic links in an absolute path, whose last parts need not exist yet. */
function followLinks(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return path === dirname(path) ? path : join(followLinks(dirname(path)), basename(path));
  }
}
