// Identifies the content of a project's Compose files, which the user's consent covers. It runs nothing.

import { dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';
import { asList, asMapping } from '../../../project/convert/conversion.ts';
import { digest } from '../../../project/risk-review.ts';
import { DiskError, type Disk } from '../../../runtime/runtime.ts';

const fileBytesMax = 4 * 1024 * 1024;
const filesMax = 200;

/** Covers the files that they include or extend, and each `.env`, whose variables can change an image or a mount. */
export function digestComposeFiles(disk: Pick<Disk, 'readFile'>, files: readonly string[]): string {
  const contents = new Map<string, string | null>();
  const read = (path: string): string | null => {
    if (contents.has(path) || contents.size >= filesMax) return null;
    try {
      contents.set(path, new TextDecoder().decode(disk.readFile(path, fileBytesMax)));
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      contents.set(path, null);
    }
    return contents.get(path) ?? null;
  };
  const add = (file: string): void => {
    const { composeFiles, variableFiles } = listReferences(read(file));
    // Compose resolves some paths against the file that has them, and others against the first file.
    for (const folder of new Set([dirname(file), dirname(files[0] ?? file)])) {
      for (const path of [join(folder, '.env'), ...variableFiles]) read(resolve(folder, path));
      for (const path of composeFiles) add(resolve(folder, path));
    }
  };
  files.forEach(add);
  return digest([...contents]);
}

function listReferences(content: string | null): Record<'composeFiles' | 'variableFiles', string[]> {
  const root = asMapping(parseLeniently(content ?? ''));
  const includes = asList(root['include']);
  const extended = Object.values(asMapping(root['services'])).map((each) => asMapping(asMapping(each)['extends']));
  const selectPaths = (values: readonly unknown[]): string[] =>
    values.flat().filter((each) => typeof each === 'string');
  return {
    composeFiles: selectPaths([
      ...includes.map((each) => asMapping(each)['path'] ?? each),
      ...extended.map((each) => each['file']),
    ]),
    variableFiles: selectPaths(includes.map((each) => asMapping(each)['env_file'])),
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
