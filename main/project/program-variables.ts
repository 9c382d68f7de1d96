// Finds the values of the variables that a saved probe has only by name.

import { ClusterError } from '../cluster/cluster-error.ts';
import { formatList } from '../core/text/format.ts';
import type { ProgramPlan } from '../drills/program-under-test/program-plan.ts';
import { readShellVariable } from '../runtime/node/cluster-environment.ts';
import type { Disk } from '../runtime/runtime.ts';
import { readProject, resolvePath } from './read-project.ts';

/** The drill's own `env` comes first, then the service of the project file, and then the shell. Throws ClusterError or ProjectFileError. */
export function readProgramVariables(
  disk: Disk,
  { env, variables, service, file, directory }: ProgramPlan,
): ProgramPlan['env'] {
  const project = file === null || service === null ? null : readProject(disk, resolvePath(directory, file));
  const written = new Map(Object.entries({ ...project?.services.find(({ name }) => name === service)?.env, ...env }));
  const found = variables.flatMap((name) => {
    const value = written.get(name) ?? readShellVariable(name);
    return value === undefined ? [] : [[name, value] as const];
  });
  const missing = variables.filter((name) => found.every(([each]) => each !== name));
  if (missing.length === 0) return Object.fromEntries(found);
  const places = project === null ? 'in your shell' : `for the service ${service} in ${file}, in your shell`;
  throw new ClusterError(
    'BAD_OPTION',
    `the program needs a value for ${formatList(missing)}, which you can set ${places}, or under "env" in the drill`,
  );
}
