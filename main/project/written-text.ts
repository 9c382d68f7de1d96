// Prepares the parsed content of a project file for its validation. This module does no I/O.

import type { ParsedYamlDocument, YamlPath } from '../serde/yaml/yaml-documents.ts';

const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const mapValues = (map: object, change: (value: unknown, key: string) => unknown) =>
  Object.fromEntries(Object.entries(map).map(([key, value]) => [key, change(value, key)]));

/** As in Compose, such a key holds anchors, and has no meaning of its own. */
const omitExtensions = (map: object) =>
  Object.fromEntries(Object.entries(map).filter(([key]) => !key.startsWith('x-')));

/**
 * Removes the `x-` keys, and gives the words and variables of services the text that the file has. YAML would otherwise
 * turn the version `1.10` into 1.1, and the commit `123e4567` into infinity.
 */
export function restoreWrittenText(document: ParsedYamlDocument): unknown {
  const restore = (value: unknown, path: YamlPath): unknown =>
    typeof value === 'number' || typeof value === 'boolean' ? (document.sourceOf(path) ?? value) : value;
  const restoreSetting = (value: unknown, path: YamlPath): unknown => {
    if (Array.isArray(value)) return value.map((word: unknown, index) => restore(word, [...path, index]));
    return path.at(-1) === 'env' && isMap(value)
      ? mapValues(value, (each, name) => restore(each, [...path, name]))
      : value;
  };
  const restoreService = (service: unknown, name: string): unknown =>
    isMap(service)
      ? mapValues(omitExtensions(service), (value, key) => restoreSetting(value, ['services', name, key]))
      : service;
  if (!isMap(document.value)) return document.value;
  return mapValues(omitExtensions(document.value), (value, key) =>
    key === 'services' && isMap(value) ? mapValues(value, restoreService) : value,
  );
}
