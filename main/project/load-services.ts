// Loads the `services` of a project file.

import { errorMessage } from '../core/error-message.ts';
import { parseDurationMs } from '../drills/file-format/drill-values.ts';
import { usesRegistryPlaceholder } from '../drills/program-under-test/placeholders.ts';
import { compileValueExpression } from '../records/io/filter-expression.ts';
import type { YamlPath } from '../serde/yaml/yaml-documents.ts';
import type { LookUpVariable } from './expand-variables.ts';
import { listWrittenVariables, loadServiceEnv } from './load-service-env.ts';
import { findMisspelledPlaceholder } from './misspelled-placeholders.ts';
import type { ProjectFile } from './project-file.ts';
import type { CommandService, ProjectService } from './project.ts';

const defaultStopTimeout = '30s';
const stopTimeoutHoursMax = 24;

type Report = (path: YamlPath, message: string) => void;

type FileService = NonNullable<ProjectFile['services']>[string];

const toCommand = (command: NonNullable<FileService['command']>): CommandService['command'] =>
  typeof command === 'string' ? command.trim() : command.map(String);

/** Loads the keys with which a drill judges the results of a service. */
function loadCheck({ check, verify, match, expect }: FileService, problem: (key: string, message: string) => void) {
  const [checkCommand, verifyCommand] = [check, verify].map((each) =>
    each === undefined ? undefined : toCommand(each),
  );
  if ([checkCommand].flat()[0] === '') problem('check', 'must name a program, or be none');
  if ([verifyCommand].flat()[0] === '') problem('verify', 'must name a program');
  if (checkCommand !== 'none' && String(checkCommand).toLowerCase() === 'none')
    problem('check', 'write none in lower case');
  try {
    compileValueExpression(match ?? 'key');
  } catch (error) {
    problem('match', errorMessage(error));
  }
  return {
    ...(checkCommand && { check: checkCommand === 'none' ? ('none' as const) : { command: checkCommand } }),
    ...(verifyCommand && { verify: { command: verifyCommand } }),
    ...(match !== undefined && { match }),
    ...(expect && { expect }),
  };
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

function loadStopTimeoutMs(
  { stopTimeout = defaultStopTimeout }: FileService,
  problem: (message: string) => void,
): number {
  // A number would count as milliseconds, and so `stopTimeout: 30` would kill the service at once.
  if (typeof stopTimeout === 'number' && stopTimeout !== 0) problem(`needs a unit, as in ${stopTimeout}s`);
  const parts = String(stopTimeout).split(/(?<=[a-z])(?=\d)/);
  const totalMs = parts.reduce((sum, part) => sum + parseDurationMs(part), 0);
  if (totalMs > stopTimeoutHoursMax * 3_600_000) problem(`must be at most ${stopTimeoutHoursMax}h`);
  return totalMs;
}

function checkPlaceholders({ command, check, verify, env }: FileService, problem: Report): void {
  const inspect = (path: YamlPath, words: unknown): void => {
    const message = findMisspelledPlaceholder([words].flat().join(' '));
    if (message !== null) problem(path, message);
  };
  for (const [key, words] of Object.entries({ command, check, verify })) inspect([key], words);
  for (const { key, value } of listWrittenVariables(env)) inspect(['env', key], value);
}

export function loadServices(
  file: ProjectFile,
  { problem, warning }: Record<'problem' | 'warning', Report>,
  lookUp?: LookUpVariable,
): ProjectService[] {
  return Object.entries(file.services ?? {}).map(([name, service]) => {
    const program = loadProgram(name, file, (path, message) => problem(['services', name, ...path], message));
    checkPlaceholders(service, (path, message) => problem(['services', name, ...path], message));
    const check = loadCheck(service, (key, message) => problem(['services', name, key], message));
    return {
      name,
      ...program,
      directory: service.directory ?? '.',
      ...loadServiceEnv(service.env, {
        lookUp,
        problem: (key, message) => problem(['services', name, 'env', key], message),
        warning: (key, message) => warning(['services', name, 'env', key], message),
      }),
      instances: service.instances ?? 1,
      isTraffic: service.traffic ?? false,
      restarts: service.restarts ?? true,
      stopTimeoutMs: loadStopTimeoutMs(service, (message) => problem(['services', name, 'stopTimeout'], message)),
      ...check,
    };
  });
}

export const usesRegistry = ({ command = [], env }: ProjectService): boolean =>
  usesRegistryPlaceholder({ command: [command].flat(), env });
