// Loads the `services` of a project file.

import { errorMessage } from '../core/error-message.ts';
import { parseDurationMs } from '../drills/file-format/drill-values.ts';
import { stringifyConfigValues } from '../drills/planning/planning.ts';
import { usesRegistryPlaceholder } from '../drills/program-under-test/placeholders.ts';
import { compileValueExpression } from '../records/io/filter-expression.ts';
import type { YamlPath } from '../serde/yaml/yaml-documents.ts';
import type { ProjectFile } from './project-file.ts';
import type { CommandService, ProjectService } from './project.ts';

const defaultStopTimeout = '30s';

type FileService = NonNullable<ProjectFile['services']>[string];

const toCommand = (command: NonNullable<FileService['command']>): CommandService['command'] =>
  typeof command === 'string' ? command.trim() : command.map(String);

function loadCheck({ check, match }: FileService, problem: (key: string, message: string) => void) {
  const command = check === undefined ? undefined : toCommand(check);
  if (command === undefined || command === 'none') {
    if (match !== undefined) problem('match', 'needs a check command, which prints the ids');
    return command;
  }
  if ([command].flat()[0] === '') problem('check', 'must name a program, or be none');
  try {
    compileValueExpression(match ?? 'key');
  } catch (error) {
    problem('match', errorMessage(error));
  }
  return { command, match: match ?? 'key' };
}

function loadProgram(name: string, file: ProjectFile, problem: (path: YamlPath, message: string) => void) {
  const { command, compose } = file.services?.[name] ?? {};
  if (compose === undefined) {
    const words = toCommand(command ?? '');
    if (command === undefined) problem([], 'needs either command or compose');
    else if ([words].flat()[0] === '') problem(['command'], 'must name a program');
    return { command: words };
  }
  if (command !== undefined) problem(['compose'], 'a service has either command or compose, not both');
  if (file.compose === undefined)
    problem(['compose'], 'needs the Compose file at the top of the project file, as in "compose: compose.yaml"');
  const [first] = Object.entries(file.services ?? {}).find(([, each]) => each.compose === compose) ?? [];
  if (first !== name) problem(['compose'], `${first} already runs ${compose}; use instances for more containers`);
  return { compose: { service: compose, files: [file.compose ?? []].flat() } };
}

export function loadServices(file: ProjectFile, problem: (path: YamlPath, message: string) => void): ProjectService[] {
  return Object.entries(file.services ?? {}).map(([name, service]) => {
    const program = loadProgram(name, file, (path, message) => problem(['services', name, ...path], message));
    // A number would count as milliseconds, and so `stopTimeout: 30` would kill the service at once.
    if (typeof service.stopTimeout === 'number' && service.stopTimeout !== 0)
      problem(['services', name, 'stopTimeout'], `needs a unit, as in ${service.stopTimeout}s`);
    const check = loadCheck(service, (key, message) => problem(['services', name, key], message));
    return {
      name,
      ...program,
      directory: service.directory ?? '.',
      env: stringifyConfigValues(service.env ?? {}),
      instances: service.instances ?? 1,
      isTraffic: service.traffic ?? false,
      restarts: service.restarts ?? true,
      stopTimeoutMs: parseDurationMs(service.stopTimeout ?? defaultStopTimeout),
      ...(check && { check }),
    };
  });
}

export const usesRegistry = ({ command = [], env }: ProjectService): boolean =>
  usesRegistryPlaceholder({ command: [command].flat(), env });
