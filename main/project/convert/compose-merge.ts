// Merges the services of several compose files as `docker compose -f first -f second` does. Each value keeps its file
// and line. The rules are in the Compose specification, under "Merge and override".

import type { YamlDocument, YamlPath } from '../../serde/yaml/yaml-documents.ts';
import { asMapping, scalarToText, type SkippedItemReporter } from './conversion.ts';

export type ComposeFile = {
  readonly document: YamlDocument;
  readonly skipAtLine: (line: number) => SkippedItemReporter;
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

export function mergeComposeFiles(files: readonly ComposeFile[]): ReadonlyMap<string, ComposeNode> {
  let merged: ComposeNode | undefined;
  for (const file of files) {
    const root = asMapping(file.document.value);
    // In version 1 of the Compose format, the services are at the top level.
    const all =
      'services' in root || 'include' in root
        ? readNode(file, ['services'], root['services'], 0)
        : readNode(file, [], root, 0);
    const services = [...all.children].map(([name, own]) => [name, resolveExtends(all, own, [name])] as const);
    merged = mergeNodes(merged, { ...all, children: new Map(services) }, 'services', 0);
  }
  return merged === undefined ? new Map() : withoutResets(merged).children;
}

function readNode(file: ComposeFile, path: YamlPath, value: unknown, depth: number): ComposeNode {
  const tag = file.document.tagOf(path);
  const skip = file.skipAtLine(file.document.lineOf(path));
  if (tag === '!reset') return { value: undefined, tag, children: new Map(), skip };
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

/** Returns a service, merged with the base service named in `extends` if that is in the same file. */
function resolveExtends(services: ComposeNode, own: ComposeNode, seen: readonly string[]): ComposeNode {
  const extended = own.children.get('extends')?.value;
  const name = scalarToText(extended) ?? scalarToText(asMapping(extended)['service']) ?? '';
  const base = services.children.get(name);
  if (base === undefined || seen.includes(name) || 'file' in asMapping(extended)) return own;
  const fields = new Map([...own.children].filter(([key]) => key !== 'extends'));
  const inherited = resolveExtends(services, base, [...seen, name]);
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
