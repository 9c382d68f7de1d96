// Reads the services of a project file in which only the entries of other services are invalid.

import { parseDocument, visit } from 'yaml';
import { ProjectFileError } from './project-file.ts';
import type { ProjectService } from './project.ts';
import { readProjectWithoutBlocking } from './read-project.ts';

type ValidServices = { readonly services: readonly ProjectService[]; readonly invalidNames: readonly string[] };

/** Returns the services that have the problems, or null if a problem is elsewhere. */
function listInvalidNames(error: unknown): string[] | null {
  if (!(error instanceof ProjectFileError)) return null;
  const names = error.located.flatMap(({ path: [key, name] }) =>
    key === 'services' && typeof name === 'string' ? name : [],
  );
  return names.length === error.located.length ? names : null;
}

/** `error` is that of the whole file. Returns null unless the `wanted` services and the rest of the file are valid. */
export async function readValidServices(
  file: string,
  error: unknown,
  wanted: readonly string[],
  omitted: readonly string[] = [],
): Promise<ValidServices | null> {
  const found = listInvalidNames(error);
  if (found === null || found.some((name) => wanted.includes(name) || omitted.includes(name))) return null;
  const invalidNames = [...omitted, ...found];
  const omit = (text: string): string => {
    // This schema reads every scalar as text, so that a value such as 0123 is written back as it was.
    const document = parseDocument(text, { schema: 'failsafe' });
    visit(document, {
      Scalar(_, node) {
        if (node.type === 'PLAIN' && !node.value) node.value = 'null';
      },
    });
    for (const name of invalidNames) document.deleteIn(['services', name]);
    return document.toString({ lineWidth: 0 });
  };
  // A file is checked in stages, so the next reading can find further invalid entries.
  return readProjectWithoutBlocking(file, omit).then(
    ({ services }) => ({ services, invalidNames }),
    (next: unknown) => readValidServices(file, next, wanted, invalidNames),
  );
}
