// Turns the watched services into the rows of a drill.

import type { ObservedProducer } from '../contract/observed-producers.ts';
import type { DrilledProducer, DrilledService } from '../contract/service-drill.ts';
import { nameWriter } from '../contract/service-views.ts';
import { isInternalTopic, offsetsTopic, transactionsTopic } from '../core/partitions/internal-topics.ts';
import { dialects } from '../producers/common/dialects.ts';
import type { WatchedService } from './service-watcher.ts';

/** Returns the services that the drill judges. Without names, it leaves out the one-off commands that `isHarmed` does not need. */
export function selectServices(
  all: readonly WatchedService[],
  names: readonly string[],
  isHarmed: (service: WatchedService) => boolean = () => false,
): WatchedService[] {
  if (names.length > 0) return all.filter(({ name }) => names.includes(name));
  return all.filter((service) => {
    const usesTopics = service.readTopics.size + service.writtenTopics.size + service.groups.size > 0;
    const isOneOff = service.process?.isFinishedCommand === true && !service.writes.isSteady;
    return usesTopics && (!isOneOff || isHarmed(service));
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
  const lines = (fix?.codes[0].lines ?? []).flatMap(({ change, text }) => (change === 'add' ? text.trim() : []));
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

export function describeService(service: WatchedService, facts: Partial<DrilledService>): DrilledService {
  const list = (topics: ReadonlySet<string>): string[] => [...topics].filter((each) => !isInternalTopic(each)).sort();
  return {
    ...describeAbsent(service.name, service.id),
    readTopics: list(service.readTopics),
    writtenTopics: list(service.writtenTopics),
    processIds: service.process?.processIds ?? [],
    presence: 'present',
    hadTraffic: service.hadTraffic,
    isUnobservable: service.isUnobservable,
    ...facts,
  };
}

/** Adds a row for each named service that has not connected. */
export function withAbsent(services: readonly DrilledService[], names: readonly string[]): DrilledService[] {
  const missing = [...new Set(names)].filter((name) => services.every((each) => each.name !== name));
  return [...services, ...missing.map((name, index) => describeAbsent(name, -1 - index))];
}

function describeAbsent(name: string, id: number): DrilledService {
  const lists = { readTopics: [], writtenTopics: [], processIds: [], metKinds: [], producers: [] };
  return { id, name, ...lists, presence: 'absent', hadTraffic: false, isUnobservable: false, inputs: null };
}
