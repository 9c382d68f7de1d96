// Merges the services of several compose files as `docker compose -f first -f second` does. Each value keeps its file
// and line. The rules are in the Compose specification, under "Merge and override".

import type { YamlDocument, YamlPath } from '../../serde/yaml/yaml-documents.ts';
import { asList, asMapping, scalarToText, type SkippedItemReporter } from './conversion.ts';

export type ComposeFile = {
  readonly document: YamlDocument;
  readonly skipAtLine: (line: number) => SkippedItemReporter;
  /** Absent for the output of `docker compose config`, which refers to no other file. */
  readonly folder?: ComposeFolder;
};

/** Opens the paths that are written in one file. Each function returns null if a file cannot be read. */
export type ComposeFolder = {
  include(paths: readonly string[], projectDirectory: string | undefined): ComposeFile[] | null;
  extend(path: string): ComposeFile | null;
  readVariables(path: string): Readonly<Record<string, string | undefined>> | null;
};

/** The list of services, a service, one of its fields, or an entry of a field, such as an environment variable. */
export type ComposeNode = {
  readonly value: unknown;
  readonly tag: string | undefined;
  /** The entries of a mapping. They are merged, and `value` is not. */
  readonly children: ReadonlyMap<string, ComposeNode>;
  readonly skip: SkippedItemReporter;
};

/** The nodes below this depth are not read. The entries of a service's fields are at this depth. */
const entryDepth = 3;

/** Bounds a chain of `extends` that returns to its start through other files. */
const extensionsMax = 20;

export function mergeComposeFiles(files: readonly ComposeFile[]): ReadonlyMap<string, ComposeNode> {
  let merged: ComposeNode | undefined;
  for (const file of files) {
    const all = readServices(file);
    const own = new Map([...all.children].map(([name, node]) => [name, resolveExtends(file, all, node, 0)]));
    // The file's own services stay first, and can override those that it includes.
    const children = new Map([...own, ...mergeChildren(readIncluded(file), own, 1)]);
    merged = mergeNodes(merged, { ...all, children }, 'services', 0);
  }
  return merged === undefined ? new Map() : withoutResets(merged).children;
}

function readServices(file: ComposeFile): ComposeNode {
  const root = asMapping(file.document.value);
  // In version 1 of the Compose format, the services are at the top level.
  const isFirstFormat = !['services', 'include', 'version', 'name', 'volumes', 'networks'].some((key) => key in root);
  return isFirstFormat ? readNode(file, [], root, 0) : readNode(file, ['services'], root['services'], 0);
}

/** Reads a path, a mapping with a `path`, or a list of those. */
export const listPaths = (value: unknown): string[] =>
  [value]
    .flat()
    .flatMap((entry) => asMapping(entry)['path'] ?? entry)
    .filter((path) => typeof path === 'string');

function readIncluded({ document, folder, skipAtLine }: ComposeFile): ComposeNode['children'] {
  const services = asList(asMapping(document.value)['include']).flatMap((entry, index) => {
    const files = folder?.include(listPaths(entry), scalarToText(asMapping(entry)['project_directory']));
    if (files) return [...mergeComposeFiles(files)];
    skipAtLine(document.lineOf(['include', index]))(
      'an entry of include: it is not a local file that can be read',
      'unread-file',
    );
    return [];
  });
  return new Map(services);
}

/** The node's entries are the variables, and its value lists the files that could not be read. */
function readVariableFiles({ folder }: ComposeFile, node: Omit<ComposeNode, 'children'>): ComposeNode {
  const children = new Map<string, ComposeNode>();
  const unread: string[] = [];
  for (const entry of [node.value].flat()) {
    const [path] = listPaths(entry);
    if (path === undefined) continue;
    const variables = folder?.readVariables(path) ?? null;
    if (variables === null && asMapping(entry)['required'] !== false) unread.push(path);
    for (const [name, value] of Object.entries(variables ?? {}))
      children.set(name, { value, tag: undefined, children: new Map(), skip: node.skip });
  }
  return { ...node, value: unread, children };
}

function readNode(file: ComposeFile, path: YamlPath, value: unknown, depth: number): ComposeNode {
  const tag = file.document.tagOf(path);
  const skip = file.skipAtLine(file.document.lineOf(path));
  if (tag === '!reset') return { value: undefined, tag, children: new Map(), skip };
  if (depth === 2 && path.at(-1) === 'env_file') return readVariableFiles(file, { value, tag, skip });
  const readChild = (key: string | number, child: unknown) => readNode(file, [...path, key], child, depth + 1);
  if (path.at(-1) === 'environment' && Array.isArray(value)) {
    const variables = value.map((entry, index) => {
      const [, name = '', text] = /^([^=]*)(?:=(.*))?$/s.exec(scalarToText(entry) ?? '') ?? [];
      return [name.trim(), readChild(index, text)] as const;
    });
    return { value, tag, children: new Map(variables), skip };
  }
  const entries = depth < entryDepth ? Object.entries(asMapping(value)) : [];
  return { value, tag, children: new Map(entries.map(([key, child]) => [key, readChild(key, child)])), skip };
}

/** Returns a service, merged with its base. It keeps its `extends` if that base cannot be found. */
function resolveExtends(file: ComposeFile, services: ComposeNode, own: ComposeNode, depth: number): ComposeNode {
  const extended = own.children.get('extends')?.value;
  if (extended === undefined || depth === extensionsMax) return own;
  const name = scalarToText(extended) ?? scalarToText(asMapping(extended)['service']) ?? '';
  const path = scalarToText(asMapping(extended)['file']);
  const baseFile = path === undefined ? file : file.folder?.extend(path);
  if (!baseFile) return own;
  const baseServices = baseFile === file ? services : readServices(baseFile);
  const base = baseServices.children.get(name);
  if (base === undefined) return own;
  const fields = new Map([...own.children].filter(([key]) => key !== 'extends'));
  const inherited = resolveExtends(baseFile, baseServices, base, depth + 1);
  return { ...own, children: mergeChildren(inherited.children, fields, 2) };
}

function mergeNodes(base: ComposeNode | undefined, next: ComposeNode, key: string, depth: number): ComposeNode {
  const isReplaced = depth === entryDepth || (depth === 2 && (key === 'command' || key === 'entrypoint'));
  if (base === undefined || isReplaced || [base.tag, next.tag].includes('!reset') || next.tag === '!override')
    return next;
  if (next.value === null) return base;
  const value = Array.isArray(base.value) && Array.isArray(next.value) ? [base.value, next.value].flat() : next.value;
  const children = mergeChildren(base.children, next.children, depth + 1);
  // A service is reported where it is first defined, and a field where it is last set.
  return { ...next, value, children, skip: depth === 1 ? base.skip : next.skip };
}

function mergeChildren(base: ComposeNode['children'], next: ComposeNode['children'], depth: number) {
  return new Map([
    ...base,
    ...[...next].map(([key, node]) => [key, mergeNodes(base.get(key), node, key, depth)] as const),
  ]);
}

function withoutResets(node: ComposeNode): ComposeNode {
  const kept = [...node.children].filter(([, { tag }]) => tag !== '!reset');
  return { ...node, children: new Map(kept.map(([key, child]) => [key, withoutResets(child)])) };
}
