// Reads a project's Compose files and the files that they refer to, which the user's consent covers. It runs nothing.

import { dirname, join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { parse } from 'yaml';
import { formatList } from '../../../core/text/format.ts';
import { listPaths } from '../../../project/convert/compose-merge.ts';
import { addImpliedFiles } from '../../../project/convert/compose-paths.ts';
import { substitute } from '../../../project/convert/compose-services.ts';
import { asList, asMapping } from '../../../project/convert/conversion.ts';
import { digest } from '../../../project/risk-review.ts';
import { DiskError, type Disk } from '../../../runtime/runtime.ts';
import type { NamedValue } from './hide-values.ts';

const fileBytesMax = 4 * 1024 * 1024;
const filesMax = 1000;

type FileDisk = Pick<Disk, 'readFile'>;
type Shell = Readonly<Record<string, string | undefined>>;

function readText(disk: FileDisk, path: string): string | null {
  try {
    return new TextDecoder().decode(disk.readFile(path, fileBytesMax));
  } catch (error) {
    if (error instanceof DiskError) return null;
    throw error;
  }
}

/** Returns the contents by their paths. The variables of a `.env` can change an image or a mount. */
function readComposeFiles(disk: FileDisk, files: readonly string[]) {
  const contents = { compose: new Map<string, string | null>(), variables: new Map<string, string | null>() };
  const read = (kind: keyof typeof contents, path: string): string | null => {
    if (contents[kind].has(path) || contents[kind].size >= filesMax) return null;
    contents[kind].set(path, readText(disk, path));
    return contents[kind].get(path) ?? null;
  };
  const add = (file: string, projectFolders: readonly string[]): void => {
    const content = read('compose', file);
    if (content === null) return;
    const { includes, bases, variableFiles } = listReferences(content);
    // Compose resolves some paths against the file that has them, and others against the folder of its project.
    for (const folder of new Set([dirname(file), ...projectFolders])) {
      const locate = (path: string): string => resolve(folder, substitute(path));
      for (const path of [join(folder, '.env'), ...variableFiles]) read('variables', locate(path));
      for (const path of bases) add(locate(path), projectFolders);
      for (const { paths, directories } of includes) {
        const folders = [...directories.map(locate), dirname(locate(paths[0] ?? '.')), ...projectFolders];
        for (const path of paths) add(locate(path), folders);
      }
    }
  };
  for (const file of files) add(file, [dirname(files[0] ?? file)]);
  return contents;
}

export function digestComposeFiles(disk: FileDisk, files: readonly string[]): string {
  const { compose, variables } = readComposeFiles(disk, files);
  return digest([...compose, ...variables, describeOmittedFiles(disk, files)]);
}

/** Lists the variables of the `.env` and `env_file` files, and those of the shell that one of the files names. */
export function listFileVariables(disk: FileDisk, files: readonly string[], shell: Shell): NamedValue[] {
  const { compose, variables } = readComposeFiles(disk, files);
  const words = new Set([...compose.values(), ...variables.values()].join('\n').match(/\w+/g));
  return [
    ...Object.entries(shell).filter(([name]) => words.has(name) && !/^(?:HOME|PWD)$/.test(name)),
    ...[...variables.values()].flatMap((text) => Object.entries(parseEnv(text ?? ''))),
  ].map(([name, value = '']) => [name, value]);
}

/** Returns a sentence without its period if `docker compose up` merges files that the project file leaves out. */
export function describeOmittedFiles(disk: FileDisk, files: readonly string[]): string | null {
  const implied = addImpliedFiles({ read: (path) => readText(disk, path), shell: {} }, files, []);
  const omitted = implied.filter((path) => !files.some((each) => resolve(each) === resolve(path)));
  if (omitted.length === 0) return null;
  return `“docker compose up” also merges ${formatList(omitted)}, which the project file leaves out. Add that to its “compose” to run the same configuration`;
}

function listReferences(content: string) {
  const root = asMapping(parseLeniently(content));
  const includes = asList(root['include']);
  const services = Object.values(asMapping(root['services']));
  return {
    includes: includes.map((each) => ({
      paths: listPaths(each),
      directories: listPaths(asMapping(each)['project_directory']),
    })),
    bases: services.flatMap((each) => listPaths(asMapping(asMapping(each)['extends'])['file'])),
    variableFiles: [...includes, ...services].flatMap((each) => listPaths(asMapping(each)['env_file'])),
  };
}

/** Compose reports an invalid file itself, and starts nothing from it. */
function parseLeniently(content: string): unknown {
  try {
    return parse(content, { merge: true, logLevel: 'silent', maxAliasCount: 10_000 });
  } catch {
    return null;
  }
}
