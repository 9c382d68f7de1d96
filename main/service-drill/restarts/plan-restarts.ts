// Chooses the deploys and crashes of a drill. The module does no I/O.

import {
  isRestart,
  type DrilledFailure,
  type DrilledService,
  type PlannedFailure,
  type Restart,
  type ServiceDrill,
} from '../../contract/service-drill.ts';
import { listAims } from '../common/service-verdict.ts';

type Flow = Pick<DrilledService, 'name' | 'readTopics' | 'writtenTopics'>;

/** More services than this would overload a laptop with their starts, and the brokers with holds. */
const simultaneousMax = 10;
/** A restart that did not meet a service is tried this often at most. */
const triesMax = 2;

/** Returns the names of the services whose inputs depend on this one, directly or through others. */
function listFed(source: Flow, all: readonly Flow[]): ReadonlySet<string> {
  const reached = new Set([source]);
  for (const { writtenTopics } of reached)
    for (const each of all) if (each.readTopics.some((topic) => writtenTopics.includes(topic))) reached.add(each);
  return new Set([...reached].map(({ name }) => name));
}

/** Divides the services into groups that can be restarted together, because none of them feeds another. */
export function groupIndependent<Service extends Flow>(
  services: readonly Service[],
  all: readonly Flow[],
): Service[][] {
  const fed = new Map(services.map((each) => [each, listFed(each, all)]));
  const feeds = (one: Service, other: Service): boolean => fed.get(one)?.has(other.name) === true;
  const groups: Service[][] = [];
  // Readers come first, because they have the most rounds to share.
  for (const service of services.toSorted((one, other) => (fed.get(one)?.size ?? 0) - (fed.get(other)?.size ?? 0))) {
    const group = groups.find(
      (each) =>
        each.length < simultaneousMax && each.every((other) => !feeds(service, other) && !feeds(other, service)),
    );
    if (group === undefined) groups.push([service]);
    else group.push(service);
  }
  return groups;
}

const rounds: readonly Omit<Restart, 'serviceNames'>[] = [
  { kind: 'deploy' },
  { kind: 'kill', aim: 'writes' },
  { kind: 'kill', aim: 'commit' },
  { kind: 'kill', aim: 'uncommitted' },
];

const isRound = (failure: PlannedFailure, { kind, aim }: Omit<Restart, 'serviceNames'>): boolean =>
  isRestart(failure) && failure.kind === kind && failure.aim === aim;

/** Returns the restarts that are still needed. `all` includes the services that the drill does not judge. */
export function planRestarts(drill: ServiceDrill, running: readonly DrilledService[], all: readonly Flow[]): Restart[] {
  const targets = running.filter(({ name }) => drill.criteria.restarted?.includes(name));
  const listEffects = ({ id }: DrilledService, failures: readonly DrilledFailure[]) =>
    failures.flatMap(({ state, effects }) =>
      state === 'finished' ? effects.filter((each) => each.serviceId === id) : [],
    );
  return rounds
    .filter(({ kind }) => drill.kinds.includes(kind))
    .flatMap((round) => {
      const earlier = drill.failures.filter((each) => isRound(each, round));
      const needed = targets.filter((service) => {
        const tries = listEffects(service, earlier);
        // A restart would bring back a service that has stopped working, which has already failed.
        const hasStopped = listEffects(service, drill.failures).some(({ absence }) => absence !== null);
        const applies = round.aim === undefined || listAims(service).includes(round.aim);
        return applies && !hasStopped && tries.length < triesMax && tries.every(({ wasMet }) => !wasMet);
      });
      return groupIndependent(needed, all).map((group) => ({ ...round, serviceNames: group.map(({ name }) => name) }));
    });
}
