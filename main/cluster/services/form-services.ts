// Divides the clients of the known processes into services, and names them. This is a pure function.
//
// An instance consists of the clients of one process that have the same name. Instances belong to one service only if
// they run the same program and do the same work with the same `acks`, or if one has taken the place of another that had exited. Everything
// else is kept apart, because a figure under the wrong name is worse than a service that appears twice.

import { interpretClientIds } from './client-id-meaning.ts';
import type { KnownProcess, ProcessClient } from './senders.ts';

export type Instance = {
  readonly process: KnownProcess;
  readonly clients: readonly ProcessClient[];
  /** The name before it is made unique. */
  readonly name: string;
  /** The groups and topics that define its work. */
  readonly work: ReadonlySet<string>;
  /** Equal for two instances with the same work and the same `acks`. */
  readonly signature: string;
};

/** `instances` are in the order of their starts. */
export type FormedService = { readonly name: string; readonly instances: readonly Instance[] };

/**
 * `processes` are in the order of their starts. `reservedNames` are the declared names and the ids of the clients without a process, and
 * `earlierName` returns the name that a client's service has had until now, if any.
 */
export function formServices(
  processes: readonly KnownProcess[],
  reservedNames: ReadonlySet<string>,
  earlierName: (client: ProcessClient) => string | undefined,
): readonly FormedService[] {
  const declared = formDeclaredServices(processes);
  const instances = processes
    .filter(({ declaredName }) => declaredName === undefined)
    .flatMap(listInstances)
    .filter(({ work }) => work.size > 0);
  const byProgram = Map.groupBy(instances, ({ process, name }) => JSON.stringify([process.program?.identity, name]));
  const groups = [...byProgram.values()].flatMap(groupInstances).sort((one, other) => startOf(one) - startOf(other));
  const takenNames = new Set([...reservedNames, ...declared.map(({ name }) => name)]);
  // A service keeps its name for as long as that name is still valid for it, so earlier names are handed out first.
  const keptNames = groups.map((group) => {
    const names = group.flatMap(({ clients }) => clients).flatMap((client) => earlierName(client) ?? []);
    // Instances that start together are apart until they have done the same work, and either can get the plain name.
    const earlier = names.find((name) => name === group[0]?.name) ?? names[0];
    if (earlier === undefined || takenNames.has(earlier) || !isVariantOf(earlier, group)) return undefined;
    takenNames.add(earlier);
    return earlier;
  });
  const found = groups.map((group, index) => ({
    name: keptNames[index] ?? takeName(group, instances, takenNames),
    instances: group,
  }));
  return [...declared, ...found];
}

/** A declared service needs no guess. Once it has done any work, a restart counts even before it has connected. */
function formDeclaredServices(processes: readonly KnownProcess[]): readonly FormedService[] {
  return [...Map.groupBy(processes, ({ declaredName }) => declaredName)].flatMap(([name, own]) => {
    if (name === undefined) return [];
    const instances = own.map((process) => {
      const clients = [...process.clients.values()];
      return { process, name, clients, work: listWork(clients), signature: '' };
    });
    return instances.some(({ work }) => work.size > 0) ? [{ name, instances }] : [];
  });
}

const startOf = ([first]: readonly Instance[]): number => first?.process.firstSeenMs ?? 0;

function listInstances(process: KnownProcess): readonly Instance[] {
  const clients = interpretClientIds([...process.clients.values()]);
  // Spring names its producers after the application, but leaves its consumers with Java's default id.
  const [application, ...others] = new Set(
    clients.flatMap(({ meaning }) => (meaning.kind === 'derived' ? meaning.name : [])),
  );
  const defaultName = (others.length === 0 ? application : undefined) ?? process.program?.name;
  const byName = Map.groupBy(clients, ({ client, meaning }) =>
    meaning.kind === 'default' ? (defaultName ?? client.clientId) : meaning.name,
  );
  return [...byName].map(([name, own]) => {
    const members = own.map(({ client }) => client);
    const work = listWork(members);
    const acks = new Set(members.flatMap((each) => [...each.acks].map(String)));
    return { process, name, clients: members, work, signature: JSON.stringify([[...work].sort(), [...acks].sort()]) };
  });
}

/** The topics that a member of a group fetches depend on its assignment, so they count only for a reader without a group. */
function listWork(clients: readonly ProcessClient[]): ReadonlySet<string> {
  return new Set(
    clients.flatMap(({ groupIds, writtenTopics, readTopics }) => [
      ...[...groupIds].map((groupId) => `group ${groupId}`),
      ...[...writtenTopics].map((topic) => `writes ${topic}`),
      ...[...(groupIds.size === 0 ? readTopics : [])].map((topic) => `reads ${topic}`),
    ]),
  );
}

/** Takes the instances of one program with one name. */
function groupInstances(instances: readonly Instance[]): readonly (readonly Instance[])[] {
  const services: Instance[][] = [];
  for (const instance of instances) {
    const candidates = services.filter((service) => service.every((each) => mayShareService(each, instance)));
    const service =
      candidates.find((each) => each.some(({ signature }) => signature === instance.signature)) ??
      candidates.find((each) => continuesWork(each.at(-1), instance));
    if (service === undefined) services.push([instance]);
    else service.push(instance);
  }
  return services;
}

/**
 * Instances that run at the same time must be alike. Two processes that cannot be identified may run different programs,
 * so only a restart joins them. An exit is noticed with a delay, so it suffices that the earlier one is gone by now.
 */
function mayShareService(earlier: Instance, later: Instance): boolean {
  const { program, firstSeenMs } = later.process;
  if ((earlier.process.exitedMs ?? Infinity) <= firstSeenMs + exitDelayMsMax) return true;
  return program !== null && program.isAmbiguous !== true && earlier.signature === later.signature;
}

/**
 * A process that has just started has done only a part of its predecessor's work, and one that crashed early has done only
 * a part of its successor's.
 */
const continuesWork = (last: Instance | undefined, { work }: Instance): boolean =>
  last !== undefined && (includesAll(last.work, work) || includesAll(work, last.work));

/** The longest time from the exit of a process until the directory learns of it. */
const exitDelayMsMax = 3000;

const includesAll = (set: ReadonlySet<string>, items: ReadonlySet<string>): boolean =>
  [...items].every((item) => set.has(item));

function isVariantOf(name: string, [first]: readonly Instance[]): boolean {
  return first !== undefined && (name === first.name || name.startsWith(`${first.name} (`));
}

/** A name that is taken gets the program, its folder, a group or a topic in parentheses, and a number if nothing else helps. */
function takeName(group: readonly Instance[], all: readonly Instance[], takenNames: Set<string>): string {
  const [first] = group;
  const base = first?.name ?? '';
  if (!takenNames.has(base)) return take(base, takenNames);
  const program = first?.process.program;
  const subjects = (first?.clients ?? []).flatMap((each) => [
    ...each.groupIds,
    ...each.writtenTopics,
    ...each.readTopics,
  ]);
  const hasOtherFolder = all.find(({ name }) => name === base)?.process.program?.folder !== program?.folder;
  const details = [program?.name, hasOtherFolder ? program?.folder : undefined, subjects.find((each) => each !== base)];
  const variants = details.flatMap((detail) => (detail === undefined || detail === base ? [] : `${base} (${detail})`));
  let name = variants.find((each) => !takenNames.has(each));
  for (let number = 2; name === undefined; number++)
    if (!takenNames.has(`${base} (${number})`)) name = `${base} (${number})`;
  return take(name, takenNames);
}

function take(name: string, takenNames: Set<string>): string {
  takenNames.add(name);
  return name;
}
