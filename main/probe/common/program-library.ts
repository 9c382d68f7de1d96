// Recognizes the client library or the framework of a program, and selects the advice that applies to it.

import { librarySettings, type LibrarySettings } from '../../cluster/common/client-settings.ts';
import type { ServiceClient } from '../../contract/service-views.ts';

/** The properties of a program that determine which advice applies to it. */
export type TestedProgramTraits = {
  /**
   * Strings that may name the program's client library or framework: the client software names, the client ids, the
   * command line and the first lines of the program's output.
   */
  readonly hints: readonly string[];
  /** Whether the program writes all of its output outside Kafka, for example to a database. */
  readonly hasExternalSink: boolean;
  readonly usesShareGroup: boolean;
  /**
   * True if the program only produces to Kafka, and therefore receives its test input through the `send` command
   * instead of a topic.
   */
  readonly onlyProduces: boolean;
  /** True if the program resumes from positions of its own, so that advice about commits does not apply. */
  readonly keepsOwnPositions?: boolean;
  /** True if the program finishes records out of order, as a pool of workers does. */
  readonly reorders?: boolean;
};

/**
 * Patterns that identify a program's framework or client library. Frameworks are listed before the libraries that they
 * are built on, so that the more specific name matches first.
 */
const libraries = [
  ['spring', /spring/],
  ['faststream', /faststream/],
  ['nestjs', /nestjs/],
  ['sarama', /sarama/],
  ['kafka-go', /segmentio|(?<!confluent-)kafka-go\b/],
  ['franz-go', /\bkgo\b/],
  ['kafkajs', /kafkajs/],
  ['platformatic', /platformatic/],
  ['aiokafka', /aiokafka/],
  ['java', /apache-kafka-java/],
  ['librdkafka', /librdkafka|confluent/],
  ['kafka-python', /(?<!confluent-)kafka-python/],
] as const;

/** Frameworks that hide their Kafka client, so that advice for the client library cannot be followed. */
const engines = [
  ['flink', /apache[./]flink|-enumerator-/],
  ['streams', /-streamthread-/],
  ['spark', /spark-kafka-|spark-submit|pyspark/],
  ['bytewax', /bytewax/],
] as const;

type Library = (typeof libraries | typeof engines)[number][0];

export type AdviceByLibrary = Readonly<
  Partial<Record<Library | 'share' | 'external' | 'producer' | 'own' | 'pool', string>>
> & {
  readonly other: string;
};

const findLibrary = (text: string) => libraries.find(([, pattern]) => pattern.test(text))?.[0];

/** The default client ids of the libraries that report no name, or only that of the client beneath them. */
const defaultClientIds =
  /^(?:kafkajs$|sarama$|faststream(?=-)|nestjs(?=-)|aiokafka(?=-)|kafka-python(?=-))|(?<=segmentio\/)kafka-go/;

/** Returns the names of the program's settings. They are unknown under a framework that hides its client. */
export function findProgramSettings({ hints }: Pick<TestedProgramTraits, 'hints'>): LibrarySettings {
  const text = hints.join(' ').toLowerCase();
  if (engines.some(([, pattern]) => pattern.test(text))) return librarySettings.unknown;
  if (text.includes('confluent-kafka-dotnet')) return librarySettings['confluent-dotnet'];
  const library = findLibrary(text) ?? 'unknown';
  const frameworks = { spring: 'java', nestjs: 'kafkajs', faststream: 'unknown' } as const;
  return librarySettings[
    library === 'spring' || library === 'nestjs' || library === 'faststream' ? frameworks[library] : library
  ];
}

export function selectAdvice(advice: AdviceByLibrary, traits: TestedProgramTraits): string {
  const { hints, hasExternalSink, usesShareGroup, onlyProduces, keepsOwnPositions = false, reorders = false } = traits;
  const text = hints.join(' ').toLowerCase();
  const [engine] = engines.find(([, pattern]) => pattern.test(text)) ?? [];
  const candidates = [
    usesShareGroup ? advice.share : undefined,
    // FastStream's settings apply to every kind of sink, unlike those of the other frameworks.
    text.includes('faststream') ? advice.faststream : undefined,
    // So does the way in which kafka-go reads.
    findLibrary(text) === 'kafka-go' ? advice['kafka-go'] : undefined,
    hasExternalSink ? advice.external : undefined,
    onlyProduces ? advice.producer : undefined,
    engine === undefined ? undefined : advice[engine],
    keepsOwnPositions ? advice.own : undefined,
    reorders ? advice.pool : undefined,
    ...libraries.map(([library, pattern]) =>
      engine === undefined && pattern.test(text) ? advice[library] : undefined,
    ),
  ];
  return candidates.find((each) => each !== undefined) ?? advice.other;
}

/**
 * Returns the names of the libraries of a service's clients. Some report none, and are known only by their default
 * client ids. A framework that hides its client is known by its client ids, and is returned instead of that client.
 */
export function listSoftware(clients: readonly ServiceClient[]): string[] {
  const frameworks = clients.flatMap(({ clientId }) =>
    engines.flatMap(([, pattern]) => pattern.exec(clientId.toLowerCase())?.[0] ?? []),
  );
  const reported = clients.flatMap(
    ({ clientId, software }) => defaultClientIds.exec(clientId)?.[0] ?? software?.name ?? [],
  );
  return [...new Set(frameworks.length > 0 ? frameworks : reported)].sort();
}
