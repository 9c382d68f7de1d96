// Derives a program's name from its process. Every name is that of the executable, of a file or folder on disk, or of the
// script, module or main class that the runtime certainly runs. No other word of a command line is returned.

import { createHash } from 'node:crypto';
import type { Program } from '../../socket-owners.ts';
import { commandName, type EntryPoint } from './entry-point.ts';
import { parseJavaArguments, splitArgumentFile } from './java-arguments.ts';
import type { ProgramFiles } from './program-files.ts';
import {
  chooseName,
  fileStem,
  findFolderName,
  isGeneralName,
  scriptExtension,
  toPrintable,
  withoutJarVersion,
} from './program-name.ts';
import { findRuntime } from './runtimes.ts';
import type { ProcessDescription } from './system-reader.ts';

type Context = {
  readonly description: ProcessDescription;
  readonly files: ProgramFiles;
  /** Returns null if the parent is unknown. */
  readonly describeParent: () => Promise<ProcessDescription | null>;
};

/** `go run` builds into a temporary folder or the build cache, so this path changes with every build. */
const goRunExecutable = /[\\/]go-build\d*[\\/](?:b\d+[\\/]exe|[\da-f]{2}[\\/][\da-f]+-d)[\\/][^\\/]+$/;
/** A runtime adds an extension to its operand, or finds the entry point of a folder. */
const operandSuffixes = ['', '.js', '.ts', '/__main__.py', '/main.go', '/index.js', '/package.json'];
/** The scripts of installed tools, such as test runners, run any code. */
const toolScript = /[\\/]node_modules[\\/]|[\\/](?:surefirebooter[^\\/]*|sbt-launch[^\\/]*|gradle-wrapper)\.jar$/;
const classPathEntriesMax = 500;
const argumentFilesMax = 8;

/** A virtual environment or an installed package lies directly in its project's folder. */
const insideProject = /^(.+?)[\\/](?:\.?venv|node_modules)[\\/]/i;

/** A process that rewrites its title overwrites its arguments with arbitrary text. */
export const hasRewrittenTitle = ({ executable, argv }: ProcessDescription): boolean =>
  findRuntime(argv[0] ?? '') !== findRuntime(executable);

export async function identifyProgram(context: Context): Promise<Program | null> {
  const { description } = context;
  const runtime = findRuntime(description.executable);
  if (runtime === undefined) return identifyExecutable(context);
  if (hasRewrittenTitle(description)) return null;
  const rest = description.argv.slice(1);
  const words = runtime.hasArgumentFiles === true ? await expandArgumentFiles(rest, context) : rest;
  const entries = runtime.parse({ words, areExact: description.hasExactArguments });
  // Without a working directory, the project's folder takes its place if the entry point is there.
  const project = description.workingDirectory === null && entries.length > 0 ? await guessProject(context) : null;
  const inProject = { ...context, description: { ...description, workingDirectory: project } };
  for (const entry of entries) {
    const found =
      project !== null && 'isCertain' in entry
        ? await resolveEntryPoint({ ...entry, isCertain: false }, inProject)
        : null;
    const program = found ?? (await resolveEntryPoint(entry, context));
    if (program !== null) return program;
  }
  return null;
}

/** On Windows, the `python.exe` of a virtual environment is a launcher, so it is the parent of the real interpreter. */
async function guessProject({ description, files, describeParent }: Context): Promise<string | null> {
  const findIn = (paths: readonly string[]): string | undefined =>
    paths.flatMap((each) => (files.path.isAbsolute(each) && insideProject.exec(each)?.[1]) || [])[0];
  const own = findIn([description.executable, ...description.argv]);
  if (own !== undefined || !/^python/i.test(commandName(description.executable))) return own ?? null;
  return findIn([(await describeParent().catch(() => null))?.executable ?? '']) ?? null;
}

function toProgram(name: string, file: string, ...identity: string[]): Program | null {
  const digest = createHash('sha256').update(JSON.stringify(identity)).digest('hex').slice(0, 16);
  return toPrintable(name) === '' ? null : { name: toPrintable(name), file: toPrintable(file), identity: digest };
}

function fileProgram(location: string, { files: { path } }: Context): Program | null {
  const file = path.basename(location);
  const stablePath = withoutJarVersion(location).replace(/(?<=__debug_bin)\d+/, '');
  const directory = path.dirname(location);
  return withFolder(toProgram(chooseName(fileStem(file), directory), file, stablePath), directory);
}

function withFolder(program: Program | null, directory: string): Program | null {
  const folder = toPrintable(findFolderName(directory) ?? '');
  return program === null || folder === '' ? program : { ...program, folder };
}

/** A general name, such as `main.py`, is all that can be known about a program whose folder is unknown. */
function toAmbiguous(file: string, ...identity: string[]): Program | null {
  const program = toProgram(file, file, ...identity);
  return program && { ...program, isAmbiguous: true };
}

/**
 * Distinguishes programs whose location is unknown. The parent cannot replace a missing working directory, because
 * launchers give a program a new parent with every start.
 */
const origin = ({ description }: Context): string => description.workingDirectory ?? '';

function toAbsolute(file: string, { description: { workingDirectory }, files: { path } }: Context): string | null {
  if (path.isAbsolute(file)) return path.normalize(file);
  return workingDirectory === null ? null : path.resolve(workingDirectory, file);
}

async function findFirstFile(candidates: readonly string[], context: Context): Promise<string | null> {
  for (const candidate of candidates) {
    const absolute = toAbsolute(candidate, context);
    const found = absolute === null ? null : await context.files.findFile(absolute);
    if (found !== null) return found;
  }
  return null;
}

async function identifyExecutable(context: Context): Promise<Program | null> {
  const { executable } = context.description;
  if (!goRunExecutable.test(executable)) return fileProgram(executable, context);
  // Only the arguments of `go run` distinguish `cmd/orders/main.go` from `cmd/billing/main.go`.
  const source = await identifyParent(context, (parent) => commandName(parent.executable) === 'go');
  const name = commandName(executable);
  return source ?? (isGeneralName(name) ? null : toProgram(name, name, origin(context), name));
}

async function identifyParent(
  context: Context,
  isLauncher: (parent: ProcessDescription) => boolean,
): Promise<Program | null> {
  const parent = await context.describeParent();
  if (parent === null || !isLauncher(parent)) return null;
  return identifyProgram({ description: parent, files: context.files, describeParent: () => Promise.resolve(null) });
}

async function expandArgumentFiles(words: readonly string[], context: Context): Promise<string[]> {
  let expanded = [...words];
  for (let count = 0; count < argumentFilesMax; count++) {
    const index = expanded.findIndex((word) => word.startsWith('@'));
    // The words after the entry point are the program's own arguments, and the files that they name are not read.
    const before = { words: expanded.slice(0, index), areExact: true };
    if (index < 0 || parseJavaArguments(before).length > 0) break;
    const file = toAbsolute(expanded[index]?.slice(1) ?? '', context);
    const text = file === null ? null : await context.files.readText(file);
    if (text === null) break;
    expanded = [...before.words, ...splitArgumentFile(text), ...expanded.slice(index + 1)];
  }
  return expanded;
}

async function resolveEntryPoint(entry: EntryPoint, context: Context): Promise<Program | null> {
  switch (entry.kind) {
    case 'file':
      return resolveFile(entry.path, entry.isCertain, context);
    case 'module':
      return resolveModule(entry.name, entry.isCertain, context);
    case 'class':
      return resolveClass(entry, context);
    case 'project': {
      const location = await findFirstFile([entry.buildFile], context);
      const program = location === null ? null : fileProgram(location, context);
      return program === null ? null : toProgram(program.name, program.file, program.identity, entry.goals);
    }
    case 'parent':
      return identifyParent(context, (parent) => parent.executable === context.description.executable);
  }
}

async function resolveFile(operand: string, isCertain: boolean, context: Context): Promise<Program | null> {
  if (toAbsolute(operand, context) === null) {
    // The file cannot be checked without a working directory, but the runtime would have exited if it did not exist.
    const file = context.files.path.basename(operand);
    // Node.js adds the extension to an operand such as `dist/main`.
    const isFile = scriptExtension.test(file) || isGeneralName(file);
    if (!isCertain || !isFile || /[:?]/.test(operand) || toolScript.test(`/${operand}`)) return null;
    const location = withoutJarVersion(context.files.path.normalize(operand));
    const directory = context.files.path.dirname(location);
    const name = chooseName(fileStem(file), directory);
    return isGeneralName(name) ? toAmbiguous(file, location) : withFolder(toProgram(name, file, location), directory);
  }
  const candidates = operandSuffixes.map((suffix) => operand + suffix);
  const location = await findFirstFile(candidates, context);
  if (location === null || toolScript.test(location)) return null;
  return isCertain || scriptExtension.test(location) ? fileProgram(location, context) : null;
}

async function resolveModule(name: string, isCertain: boolean, context: Context): Promise<Program | null> {
  const parts = name.split('.');
  const candidates = ['', 'src/'].flatMap((root) =>
    ['.py', '/__main__.py', '/__init__.py'].map((suffix) => root + parts.join('/') + suffix),
  );
  const location = await findFirstFile(candidates, context);
  if (location !== null) return fileProgram(location, context);
  const shortName = parts.findLast((part) => !isGeneralName(part));
  return isCertain && shortName !== undefined ? toProgram(shortName, name, origin(context), name) : null;
}

async function resolveClass(entry: EntryPoint & { kind: 'class' }, context: Context): Promise<Program | null> {
  const { files } = context;
  const classFile = `${entry.name.replaceAll('.', '/')}.class`;
  const simpleName = entry.name.slice(entry.name.lastIndexOf('.') + 1);
  for (const root of await expandClassPath(entry.classPath, context)) {
    const isJar = /\.jar$/i.test(root);
    const isFound = isJar
      ? await files.jarContains(root, classFile)
      : (await files.findFile(files.path.join(root, classFile))) !== null;
    if (!isFound) continue;
    const container = withoutJarVersion(root).replace(/\.jar$/i, '');
    return withFolder(toProgram(chooseName(simpleName, container), simpleName, container, entry.name), container);
  }
  if (!entry.isCertain) return null;
  const name = chooseName(simpleName, context.description.workingDirectory);
  return toProgram(name, simpleName, origin(context), entry.name);
}

/** Returns the absolute paths of a class path's folders and jars. The wildcard in `lib/*` means the jars in that folder. */
async function expandClassPath(classPath: string, context: Context): Promise<string[]> {
  const { path, listFolder } = context.files;
  const roots: string[] = [];
  for (const element of classPath.split(path.delimiter).slice(0, classPathEntriesMax)) {
    const root = toAbsolute(element, context);
    if (root === null) continue;
    const folder = path.dirname(root);
    const names = root.endsWith('*') ? (await listFolder(folder)).filter((name) => /\.jar$/i.test(name)) : null;
    roots.push(...(names?.map((name) => path.join(folder, name)) ?? [root]));
  }
  return roots.slice(0, classPathEntriesMax);
}
