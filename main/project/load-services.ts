// Loads the `services` of a project file.

import { parseDurationMs } from '../drills/file-format/drill-values.ts';
import { stringifyConfigValues } from '../drills/planning/planning.ts';
import { usesRegistryPlaceholder } from '../drills/program-under-test/placeholders.ts';
import type { YamlPath } from '../serde/yaml/yaml-documents.ts';
import type { ProjectFile } from './project-file.ts';
import type { ProjectService } from './project.ts';

const defaultStopTimeout = '30s';

export function loadServices(file: ProjectFile, problem: (path: YamlPath, message: string) => void): ProjectService[] {
  return Object.entries(file.services ?? {}).map(([name, service]) => {
    const command = typeof service.command === 'string' ? service.command.trim() : service.command.map(String);
    if ([command].flat()[0] === '') problem(['services', name, 'command'], 'must name a program');
    // A number would count as milliseconds, and so `stopTimeout: 30` would kill the service at once.
    if (typeof service.stopTimeout === 'number' && service.stopTimeout !== 0)
      problem(['services', name, 'stopTimeout'], `needs a unit, as in ${service.stopTimeout}s`);
    return {
      name,
      command,
      directory: service.directory ?? '.',
      env: stringifyConfigValues(service.env ?? {}),
      instances: service.instances ?? 1,
      isTraffic: service.traffic ?? false,
      restarts: service.restarts ?? true,
      stopTimeoutMs: parseDurationMs(service.stopTimeout ?? defaultStopTimeout),
    };
  });
}

export const usesRegistry = ({ command, env }: ProjectService): boolean =>
  usesRegistryPlaceholder({ command: [command].flat(), env });
