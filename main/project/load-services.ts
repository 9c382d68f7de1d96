// Loads the `services` of a project file.

import { errorMessage } from '../core/error-message.ts';
import { parseDurationMs } from '../drills/file-format/drill-values.ts';
import { stringifyConfigValues } from '../drills/planning/planning.ts';
import { usesRegistryPlaceholder } from '../drills/program-under-test/placeholders.ts';
import { compileValueExpression } from '../records/io/filter-expression.ts';
import type { YamlPath } from '../serde/yaml/yaml-documents.ts';
import type { ProjectFile } from './project-file.ts';
import type { ProjectService } from './project.ts';

const defaultStopTimeout = '30s';

type FileService = NonNullable<ProjectFile['services']>[string];

const toCommand = (command: FileService['command']): ProjectService['command'] =>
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

export function loadServices(file: ProjectFile, problem: (path: YamlPath, message: string) => void): ProjectService[] {
  return Object.entries(file.services ?? {}).map(([name, service]) => {
    const command = toCommand(service.command);
    if ([command].flat()[0] === '') problem(['services', name, 'command'], 'must name a program');
    // A number would count as milliseconds, and so `stopTimeout: 30` would kill the service at once.
    if (typeof service.stopTimeout === 'number' && service.stopTimeout !== 0)
      problem(['services', name, 'stopTimeout'], `needs a unit, as in ${service.stopTimeout}s`);
    const check = loadCheck(service, (key, message) => problem(['services', name, key], message));
    return {
      name,
      command,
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

export const usesRegistry = ({ command, env }: ProjectService): boolean =>
  usesRegistryPlaceholder({ command: [command].flat(), env });
