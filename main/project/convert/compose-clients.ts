// Converts the Compose services that use the cluster into the `services` of a project file.

import { instancesMax, serviceNamePattern, servicesMax, type ProjectFile } from '../project-file.ts';
import { substitute, type ComposeService } from './compose-services.ts';
import { asList, scalarToText } from './conversion.ts';

type FileServices = NonNullable<ProjectFile['services']>;

const unitsMs: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1, us: 0.001 };

/** Converts one of Compose's durations, such as `1m30s`. Returns undefined if the service has none, or it is not literal. */
function convertStopTimeout({ fields }: ComposeService): string | undefined {
  const text = substitute(scalarToText(fields['stop_grace_period']) ?? '');
  const parts = [...text.matchAll(/(\d{1,6}(?:\.\d+)?)(ms|us|[hms])/g)];
  if (text === '' || parts.map(([part]) => part).join('') !== text) return undefined;
  const ms = Math.round(parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (unitsMs[unit] ?? 0), 0));
  return ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`;
}

/** Whether `docker compose up` leaves the service out unless it is requested. */
export const isOptional = ({ fields, replicas }: ComposeService): boolean =>
  asList(fields['profiles']).length > 0 || replicas === 0;

function findObstacle({ name }: ComposeService, declaredCount: number): string | null {
  if (!serviceNamePattern.test(name)) return 'a project file cannot have a service of this name';
  return declaredCount >= servicesMax ? `a project file has at most ${servicesMax} services` : null;
}

export function convertClients(clients: readonly ComposeService[]): FileServices {
  const declared = new Map<string, FileServices[string]>();
  for (const service of clients.filter((each) => !isOptional(each))) {
    const { name, replicas, skipAt } = service;
    const obstacle = findObstacle(service, declared.size);
    if (obstacle !== null) {
      skipAt()(`service ${name}: ${obstacle}`);
      continue;
    }
    if (replicas > instancesMax) skipAt()(`${replicas} replicas of service ${name}: it gets ${instancesMax}, the most`);
    const instances = replicas === 1 ? undefined : Math.min(replicas, instancesMax);
    declared.set(name, { compose: name, instances, stopTimeout: convertStopTimeout(service) });
  }
  return Object.fromEntries(declared);
}
