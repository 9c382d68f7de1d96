// Decides which cluster a temporary drill of services starts, and which services it judges.

import { resilientCount } from '../../../main/cluster/supervisor/fleet/replication-plan.ts';
import { replicationDefaults } from '../../../main/cluster/supervisor/topology.ts';
import type { InputOf } from '../../../main/contract/contract.ts';
import { countBrokers } from '../../../main/project/grow-project.ts';
import type { Project } from '../../../main/project/project.ts';
import { readProject } from '../../../main/project/read-project.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import type { ArgumentsOf } from '../command-table.ts';
import { integerOption } from '../options.ts';
import { didYouMean, UsageError } from '../usage.ts';

type RunValues = ArgumentsOf<'run'>['values'];

type TemporaryDrill = {
  readonly project: Project | null;
  /** The options of the cluster. */
  readonly values: RunValues;
  readonly names: string[];
  /** The number of brokers in the project or the options, if the cluster gets three instead. */
  readonly grownFrom?: 1 | 2;
  readonly growsProject: boolean;
};

export function planTemporaryDrill(
  given: RunValues,
  command: readonly string[],
  { names: named = [], unchecked = [] }: Pick<InputOf<'serviceDrill.start'>, 'names' | 'unchecked'>,
): TemporaryDrill {
  if (given.file === '') throw new UsageError('--file needs a project file, but the value is empty');
  const project = given.file === undefined ? null : readProject(nodeRuntime().disk, given.file);
  const startsServices = command.length === 0;
  // A named service must be tested, so one that never starts or never connects keeps the drill from passing.
  const names = startsServices ? selectDeclared(project, given, named, unchecked) : [...named];
  const values: RunValues = { ...given, ...(startsServices && { services: true }) };
  const optionCount = integerOption({ values: given, positionals: [] }, 'brokers');
  const fileCount = project === null ? resilientCount : countBrokers(project);
  const grownFrom = Math.min(optionCount ?? fileCount, fileCount);
  // A cluster with a directory of its own outlives the drill, so it stays as the user has described it.
  if (given.data !== undefined || (grownFrom !== 1 && grownFrom !== 2))
    return { project, values, names, growsProject: false };
  const defaults = Object.entries(replicationDefaults(resilientCount)).map((pair) => pair.join('='));
  const brokers = String(Math.max(optionCount ?? 0, resilientCount));
  const grown = { ...values, brokers, config: [...(given.config ?? []), ...defaults] };
  return { project, values: grown, names, grownFrom, growsProject: project !== null };
}

function selectDeclared(
  project: Project | null,
  given: RunValues,
  named: readonly string[],
  unchecked: readonly string[],
): string[] {
  const declared = project?.services.flatMap(({ name, isTraffic }) => (isTraffic ? [] : name)) ?? [];
  if (given['no-services'] === true)
    throw new UsageError('with --no-services, a command must start your services, as in: -- ./start.sh');
  if (declared.length === 0)
    throw new UsageError(
      `${given.file} declares no service to drill; add them under "services", or give a command that starts them, as in: -- ./start.sh`,
    );
  if (given.env !== undefined)
    throw new UsageError(`--env is for a command; give a service its variables with "env" in ${given.file}`);
  const unknown = named.find((name) => !declared.includes(name));
  if (unknown !== undefined)
    throw new UsageError(`${given.file} has no service "${unknown}" to judge${didYouMean(unknown, declared)}`);
  const misspelled = unchecked.find((name) => !declared.includes(name));
  if (misspelled !== undefined)
    throw new UsageError(
      `${given.file} has no service "${misspelled}" to leave unchecked${didYouMean(misspelled, declared)}`,
    );
  return named.length > 0 ? [...named] : declared;
}
