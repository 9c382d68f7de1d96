// Turns the watched services into the rows of a drill.

import { hasGivenUp, type DeclaredService } from '../contract/declared-services.ts';
import type { ObservedProducer } from '../contract/observed-producers.ts';
import type { DrillCriteria, DrilledProducer, DrilledService } from '../contract/service-drill.ts';
import { nameWriter, type ServiceClient } from '../contract/service-views.ts';
import { isDefaultClientId } from '../core/clients/client-libraries.ts';
import { isInternalTopic, offsetsTopic, transactionsTopic } from '../core/partitions/internal-topics.ts';
import { listSoftware } from '../probe/common/program-library.ts';
import { dialects } from '../producers/common/dialects.ts';
import { clientLibraries } from '../producers/common/library-table.ts';
import type { ServiceHandle } from './service-drill-environment.ts';
import type { WatchedService } from './watched-service.ts';

/** Returns the services that the drill judges. Without names, it leaves out the one-off commands that only read. */
export function selectServices(
  all: readonly WatchedService[],
  { names, traffic = [] }: DrillCriteria,
): WatchedService[] {
  const candidates = all.filter(({ name }) => !traffic.includes(name));
  if (names.length > 0) return candidates.filter(({ name }) => names.includes(name));
  return candidates.filter(({ writtenTopics, readTopics, groups, process }) => {
    const isReader = readTopics.size + groups.size > 0 && process?.isFinishedCommand !== true;
    return writtenTopics.size > 0 || isReader;
  });
}

/** Returns the topics on which the services depend, including the logs of their coordinators. */
export function listUsedTopics(services: readonly WatchedService[]): ReadonlySet<string> {
  return new Set(
    services.flatMap(({ readTopics, writtenTopics, groups, transactionPartitions }) => [
      ...readTopics,
      ...writtenTopics,
      ...(groups.size > 0 ? [offsetsTopic] : []),
      ...(transactionPartitions.length > 0 ? [transactionsTopic] : []),
    ]),
  );
}

function toDrilledProducer({ key, topic, acks, isIdempotent, verdict, fix }: ObservedProducer): DrilledProducer {
  const added = (fix?.codes[0].lines ?? []).flatMap(({ change, text }) => (change === 'add' ? text : []));
  const indentation = Math.min(...added.map((text) => text.length - text.trimStart().length));
  const lines = added.map((text) => text.slice(indentation));
  const isInWords = fix?.codes[0].title === dialects.words.title && lines.length > 0;
  const change = isInWords ? { fixLines: [], fixAdvice: lines.join(' ') } : { fixLines: lines };
  return { key, topic, acks, isIdempotent, outcome: verdict.outcome, reason: verdict.reason, ...change };
}

/** Prefers the producers that are running, because an earlier process of the service may have had other settings. */
export function listProducersOf({ name }: WatchedService, observed: readonly ObservedProducer[]): DrilledProducer[] {
  const own = observed.filter((each) => nameWriter(each) === name && !each.isSuperseded);
  const running = own.filter(({ hasExited }) => !hasExited);
  return (running.length > 0 ? running : own).map(toDrilledProducer);
}

/** A group identifies its readers, but writers without a process are distinguished only by their client ids. */
const hasSharedWriter = ({ writtenTopics, name }: WatchedService): boolean =>
  writtenTopics.size > 0 && isDefaultClientId(name);

const isSpringProducer = ({ clientId, software }: ServiceClient): boolean =>
  clientLibraries.spring.identity?.test(`${software?.name} ${clientId}`) === true;

/** Returns what the project file expects of a service. A kill drops a commit only if a repeated input can fail it. */
export function describeExpectation(
  service: WatchedService,
  handle: ServiceHandle | undefined,
): Partial<DrilledService> {
  const { check, verify, expect } = handle?.definition ?? {};
  const hasCheck = typeof check === 'object';
  const mindsRepeats = expect === 'exactly-once' || verify !== undefined || (hasCheck && expect !== 'at-least-once');
  return {
    ...(hasCheck && { hasCheck }),
    ...(expect && { expect }),
    ...(mindsRepeats && service.readTopics.size > 0 && { dropsCommit: true }),
  };
}

export function describeService(service: WatchedService, facts: Partial<DrilledService>): DrilledService {
  const list = (topics: ReadonlySet<string>): string[] => [...topics].filter((each) => !isInternalTopic(each)).sort();
  const software = listSoftware(service.process?.clients ?? []);
  return {
    ...describeAbsent(service.name, service.id),
    readTopics: list(service.readTopics),
    writtenTopics: list(service.writtenTopics),
    processIds: service.process?.processIds ?? [],
    ...(software.length > 0 && { software }),
    ...(service.process?.clients.some(isSpringProducer) && { usesSpring: true }),
    presence: 'present',
    ...(service.process?.isDeclared && { isDeclared: true }),
    ...(service.process === null && { knownOnlyBy: hasSharedWriter(service) ? 'defaultId' : 'ownId' }),
    ...(service.readTopics.size > 0 && service.groups.size === 0 && { lacksGroup: true }),
    hadTraffic: service.hadTraffic,
    ...facts,
  };
}

/** A declared service may never use Kafka, so the drill waits for its first request only this long after its start. */
const declaredStartMsMax = 60_000;

/** Adds a row for each service that has not connected, and is named, or without names, declared in the project file. */
export function withAbsent(
  services: readonly DrilledService[],
  names: readonly string[],
  declared: readonly DeclaredService[],
  wallMs: number,
): DrilledService[] {
  const expected = new Set(
    names.length > 0 ? names : declared.flatMap(({ name, isTraffic }) => (isTraffic ? [] : name)),
  );
  const missing = [...expected].filter((name) => services.every((each) => each.name !== name));
  const absent = missing.map((name, index): DrilledService => {
    const { startedWallMs, container } = declared.find((each) => each.name === name) ?? {};
    const isStarting = wallMs < (startedWallMs ?? -Infinity) + declaredStartMsMax;
    return {
      ...describeAbsent(name, -1 - index),
      ...(startedWallMs === null && { isStopped: true }),
      ...(isStarting && { isStarting }),
      ...(startedWallMs !== null && container?.lacksAddress === true && { lacksAddress: true }),
      ...(declared.some((each) => each.name === name && hasGivenUp(each)) && { hasGivenUp: true }),
    };
  });
  const isInCrashLoop = ({ name }: DrilledService): boolean =>
    declared.some((each) => each.name === name && each.state === 'crash-loop');
  return [...services, ...absent].map((each) => (isInCrashLoop(each) ? { ...each, isInCrashLoop: true } : each));
}

function describeAbsent(name: string, id: number): DrilledService {
  const lists = { readTopics: [], writtenTopics: [], processIds: [], metKinds: [], producers: [] };
  return { id, name, ...lists, presence: 'absent', hadTraffic: false, inputs: null };
}
