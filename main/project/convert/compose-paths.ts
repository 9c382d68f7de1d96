// Finds the paths under which a project file names its compose files.

import { dirname, relative, resolve, sep } from 'node:path';
import type { ComposeFile } from './compose-merge.ts';
import { asList, asMapping, scalarToText } from './conversion.ts';

export type ComposeSource = ComposeFile & { readonly where: string };

/** Lists the files for `docker compose -f`. Compose reads an included file by itself, and relative to its own folder. */
export function listComposePaths(sources: readonly ComposeSource[], directory: string): string[] {
  const included = sources.flatMap(({ where, document }) =>
    asList(asMapping(document.value)['include'])
      .flatMap((entry) => asMapping(entry)['path'] ?? entry)
      .map((path) => resolve(dirname(where), scalarToText(path) ?? '')),
  );
  const paths = new Set(sources.map(({ where }) => resolve(where))).difference(new Set(included));
  return [...paths].map((path) => relative(directory, path).replaceAll(sep, '/'));
}
