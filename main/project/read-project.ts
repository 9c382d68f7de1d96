// Reads a project file, and the files that it names, from disk.

import { dirname, resolve } from 'node:path';
import { readShellVariable } from '../runtime/node/cluster-environment.ts';
import { readDotEnv } from '../runtime/node/dot-env.ts';
import { expandHome } from '../runtime/node/home-path.ts';
import { mapBrokerEnginePath } from '../core/settings/broker-engine.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import { maxProjectFileLength } from '../contract/project-source.ts';
import { assertDefined } from '../core/assert.ts';
import { errorMessage } from '../core/error-message.ts';
import type { Disk } from '../runtime/runtime.ts';
import { decodeTextFile } from '../serde/file-text.ts';
import { crc32c } from '../wire/records/crc32c.ts';
import { loadProject, loadSchema } from './load-project.ts';
import { isFolderStalled, readFileWithoutBlocking } from './project-disk.ts';
import { parseProjectFile } from './project-file.ts';
import { findProjectOrigin } from './project-origin.ts';
import { listTopicPaths } from './project-paths.ts';
import type { Project, ProjectService, ProjectTopicSchema } from './project.ts';

/** A larger file is refused unread. It cannot be within the limit of any format, even at four bytes per character. */
const textFileBytesMax = 16 * maxProjectFileLength;

/** Accepts backslashes, so that a file written on Windows works on every system. */
const resolveBeside = (projectFile: string, file: string): string =>
  resolve(dirname(resolve(projectFile)), file.replaceAll('\\', '/'));

/** Throws ClusterError or ProjectFileError. */
export function readProject(disk: Disk, path: string): Project {
  return buildProject(path, readTextFile(disk, path), (file) => readExistingFile(disk, file));
}

/** Like `readProject`, for a process that must keep responding while the project's folder stalls. `edit` changes the text first. */
export async function readProjectWithoutBlocking(path: string, edit = (text: string) => text): Promise<Project> {
  const bytes = await readFileWithoutBlocking(resolve(path), textFileBytesMax).catch((error: unknown) => {
    throw isFolderStalled(error) ? error : buildReadError(path, error);
  });
  const text = edit(decodeTextFile(bytes));
  const files = new Map<string, Uint8Array | Error>();
  for (const named of listTopicPaths(parseProjectFile(text, path).file)) {
    const file = resolveBeside(path, named.path);
    const content = await readFileWithoutBlocking(file).catch((error: Error) => error);
    if (isFolderStalled(content)) throw content;
    files.set(file, content);
  }
  try {
    return buildProject(path, text, (file) => {
      const content = assertDefined(files.get(file), 'a file that the project names');
      if (content instanceof Error) throw content;
      return content;
    });
  } finally {
    // The project outlives this call, and must not keep its seeds in memory.
    files.clear();
  }
}

function buildProject(path: string, text: string, readFile: (absolutePath: string) => Uint8Array): Project {
  const directory = dirname(resolve(path));
  const resolveTopicPath = (file: string) => resolveBeside(path, file);
  const checksums = new Map<string, number>();
  const read = (file: string): Uint8Array => {
    const bytes = readFile(resolveTopicPath(file));
    checksums.set(resolveTopicPath(file), crc32c(bytes));
    return bytes;
  };
  const readAgain = (file: string) => readFileWithoutBlocking(resolveTopicPath(file));
  let dotEnv: ReadonlyMap<string, string | undefined> | undefined;
  // As in Compose, the shell takes precedence over the `.env` beside the file.
  const lookUpVariable = (name: string): string | undefined =>
    readShellVariable(name) ?? (dotEnv ??= new Map(Object.entries(readDotEnv(directory)))).get(name);
  const project = loadProject({ where: path, text, read, readAgain, lookUpVariable });
  const engine =
    project.cluster.engine &&
    mapBrokerEnginePath(project.cluster.engine, (given) => resolve(directory, expandHome(given)));
  const cluster = engine === undefined ? project.cluster : { ...project.cluster, engine };
  const origin = findProjectOrigin({ ...project, cluster }, { path, text }, resolveTopicPath);
  return {
    ...project,
    cluster,
    services: project.services.map((each) => resolveServicePaths(each, path)),
    origin: {
      ...origin,
      digest: [origin.checksum, ...checksums.values()].join(),
      paths: [origin.file, ...checksums.keys()],
    },
    warnings: [...project.warnings, ...origin.risks.map(({ message }) => message)],
  };
}

function resolveServicePaths(service: ProjectService, projectFile: string): ProjectService {
  const locate = (path: string): string => resolveBeside(projectFile, expandHome(path));
  const directory = locate(service.directory);
  if (service.compose === undefined) return { ...service, directory };
  return { ...service, directory, compose: { ...service.compose, files: service.compose.files.map(locate) } };
}

/** Describes the risks of a project file, if there is one, for a temporary cluster. */
export function describeProjectRisks(disk: Disk, path: string | null): string[] {
  return path === null ? [] : (readProject(disk, path).origin?.risks.map(({ message }) => message) ?? []);
}

/** Reads and checks a schema file. `message` selects a Protobuf message type. Throws ClusterError. */
export function readSchemaFile(disk: Disk, file: string, message: string | null): ProjectTopicSchema | null {
  return loadSchema('', { file, message: message ?? undefined }, [], {
    read: (path) => readExistingFile(disk, resolve(path)),
    problem: (_, text) => {
      throw new ClusterError('INVALID_SCHEMA', text);
    },
    warning: () => undefined,
  });
}

/** Resolves a path against a directory. Without a directory, the path stays relative to the working directory. */
export function resolvePath(directory: string | null, path: string): string {
  return directory === null ? path : resolve(directory, path);
}

/** Throws ClusterError. */
export function readTextFile(disk: Disk, path: string): string {
  try {
    return decodeTextFile(readExistingFile(disk, resolve(path), textFileBytesMax));
  } catch (error) {
    throw buildReadError(path, error);
  }
}

/** Returns null for a missing file, and for a folder, as `.env` is in some Python projects. Throws ClusterError. */
export const readOptionalTextFile = (disk: Disk, path: string): string | null =>
  disk.exists(resolve(path)) && !disk.isDirectory(resolve(path)) ? readTextFile(disk, path) : null;

const buildReadError = (path: string, error: unknown): ClusterError =>
  new ClusterError('FILE_NOT_READ', `${path} can't be read: ${errorMessage(error)}`, null, error);

function readExistingFile(disk: Disk, path: string, bytesMax?: number): Uint8Array {
  if (disk.isDirectory(path)) throw new Error(`${path} is a directory`);
  if (!disk.exists(path)) throw new Error(`there is no file ${path}`);
  return disk.readFile(path, bytesMax);
}
