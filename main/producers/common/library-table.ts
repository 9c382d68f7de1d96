// The table of client libraries, from which all advice on acks and idempotence is derived.
//
// `npm run campaign -- producer-fixes` decides `hasPassed`. A library has passed if its idempotent producer neither lost
// nor duplicated a record in any failover with concurrent sends to several partitions, and lost none in an
// outage that outlasted its retries or its delivery timeout.

import {
  describeLibraryFault,
  findAdvisedVersion,
  hasFix,
  libraryFaults,
  type LibraryFault,
} from '../../contract/library-faults.ts';
import type { ProducerLibrary } from '../../contract/producer-config-views.ts';
import { dialects, type Dialect } from './dialects.ts';

export type ClientLibrary = {
  /** Null if the library is unknown. */
  readonly title: string | null;
  /** Matches the name in ApiVersions, which is empty if the client reports none, followed by a space and the client id. */
  readonly identity: RegExp;
  /** Matches the source code of a library whose settings `producer-config` cannot read. */
  readonly source?: RegExp;
  /** The library whose defaults apply, if they are known. */
  readonly defaults: ProducerLibrary | null;
  readonly dialects: readonly [Dialect, ...Dialect[]];
  readonly hasPassed: boolean;
  /** The settings that conflict with idempotence, which brokers cannot see. */
  readonly conflicts?: string;
  /** The reason why idempotence is not advised. */
  readonly idempotenceLimit?: string;
  /** A risk that remains with any acks and idempotence. */
  readonly caveat?: string;
  /** The reason why a good version that the producer reports may not be the library's. */
  readonly versionDoubt?: string;
  /** Set if the library can lose records with acks=all, depending on how the program calls it. */
  readonly dependsOnSending?: true;
  /**
   * A fault of earlier releases. The table describes the later ones, so advice must first select a release. The fault
   * remains set unless the release clearly has the fix.
   */
  readonly fault?: LibraryFault;
};

const warnAboutRetries = (setting: string): string =>
  `A failover can outlast the default retries. Raise ${setting}, or handle the failed sends.`;

const java = {
  title: 'Java',
  identity: /^apache-kafka-java /,
  defaults: 'java',
  dialects: [dialects.java, dialects.spring, dialects.properties],
  hasPassed: true,
  conflicts:
    'If you set them, remove enable.idempotence=false, retries=0 and a max.in.flight.requests.per.connection above 5.',
} as const satisfies ClientLibrary;

const librdkafka = {
  title: 'librdkafka',
  identity: /^(?:\S*rdkafka|confluent-kafka)/,
  defaults: 'librdkafka',
  dialects: [dialects.librdkafka, dialects.kcat, dialects.rust, dialects.nodeRdkafka],
  hasPassed: true,
  fault: libraryFaults.librdkafka,
  conflicts: 'If you set them, remove request.required.acks, retries=0 and a max.in.flight above 5.',
} as const satisfies ClientLibrary;

const confluentBinding = (language: string, dialect: Dialect): ClientLibrary => ({
  ...librdkafka,
  title: 'confluent-kafka',
  identity: new RegExp(`^confluent-kafka-${language} `),
  dialects: [dialect],
});

const kafkaGo = {
  title: 'kafka-go',
  identity: /^ .*segmentio\/kafka-go/,
  defaults: null,
  dialects: [dialects.kafkaGo],
  hasPassed: false,
  idempotenceLimit: 'kafka-go has no idempotence, so consumers must tolerate duplicates.',
  caveat: warnAboutRetries('MaxAttempts'),
} as const satisfies ClientLibrary;

/** The first match applies, so a framework or a binding precedes the library that it is built on. */
const table = {
  streams: {
    ...java,
    title: 'Kafka Streams',
    identity: /^apache-kafka-java .*-StreamThread-/,
    dialects: [dialects.streams],
    caveat: 'Without processing.guarantee=exactly_once_v2, a task that restarts can write its results again.',
  },
  connect: {
    ...java,
    title: 'Kafka Connect',
    identity: /^apache-kafka-java connector-producer-/,
    dialects: [dialects.connect],
    caveat: 'Without exactly-once support, a task that restarts can write its records again.',
  },
  // Spring puts the application's name before the default client id.
  spring: {
    ...java,
    identity: /^apache-kafka-java .+-producer-\d+$/,
    dialects: [dialects.spring, dialects.java, dialects.properties],
  },
  java,
  'confluent-python': confluentBinding('python', dialects.confluentPython),
  'confluent-go': confluentBinding('go', dialects.confluentGo),
  'confluent-dotnet': confluentBinding('dotnet', dialects.confluentDotNet),
  'confluent-javascript': confluentBinding('javascript', dialects.confluentJavaScript),
  librdkafka,
  'franz-go': {
    title: 'franz-go',
    identity: /^kgo /,
    defaults: 'franz-go',
    dialects: [dialects.franzGo],
    hasPassed: true,
    fault: libraryFaults['franz-go'],
    conflicts: 'If you set it, remove MaxProduceRequestsInflightPerBroker.',
  },
  sarama: {
    title: 'sarama',
    identity: /^sarama|^ sarama$/,
    defaults: 'sarama',
    dialects: [dialects.sarama],
    hasPassed: true,
    fault: libraryFaults.sarama,
    versionDoubt: `Old releases of sarama report your application’s version, so check that go.mod has ${libraryFaults.sarama.lowestGoodVersion} or later.`,
    conflicts: 'Idempotence needs a Producer.Retry.Max of at least 1, and a Version of at least V0_11_0_0.',
    caveat: warnAboutRetries('Producer.Retry.Max'),
  },
  'kafka-python': {
    title: 'kafka-python',
    identity: /^kafka-python|^ kafka-python-producer-\d+$/,
    defaults: 'kafka-python',
    dialects: [dialects.kafkaPython],
    hasPassed: true,
    fault: libraryFaults['kafka-python'],
    conflicts: 'If you set them, remove retries=0 and a max_in_flight_requests_per_connection above 5.',
  },
  aiokafka: {
    title: 'aiokafka',
    identity: /^aiokafka|^ aiokafka-producer-\d+$/,
    source: /aiokafka/i,
    defaults: null,
    dialects: [dialects.aiokafka],
    hasPassed: true,
  },
  kafkajs: {
    title: 'KafkaJS',
    identity: /^ kafkajs$/,
    defaults: 'kafkajs',
    dialects: [dialects.kafkajs],
    dependsOnSending: true,
    hasPassed: false,
    idempotenceLimit: 'With idempotence, KafkaJS loses records if its sends overlap.',
    caveat:
      'A KafkaJS send() to several partitions can succeed for records that no broker stored. Send one message at a time, which is slower.',
  },
  platformatic: {
    title: 'Platformatic',
    identity: /^platformatic-kafka /,
    source: /platformatic\/kafka/,
    defaults: null,
    dialects: [dialects.platformatic],
    hasPassed: false,
    idempotenceLimit: 'With idempotence, Platformatic can lose or duplicate records if its sends overlap.',
    caveat: warnAboutRetries('the option “retries”'),
  },
  'kafka-go': { ...kafkaGo, source: /segmentio\/kafka-go|kafka\.(?:Writer|Require(?:None|One|All))\b/ },
  // Among these libraries, only the Writer of kafka-go sends neither a name nor a client id.
  anonymous: { ...kafkaGo, title: 'Probably kafka-go', identity: /^ $/, dialects: [dialects.kafkaGo, dialects.words] },
  unnamed: {
    title: null,
    identity: /^ /,
    defaults: null,
    dialects: [
      dialects.words,
      dialects.kafkajs,
      dialects.kafkaPython,
      dialects.aiokafka,
      dialects.kafkaGo,
      dialects.platformatic,
    ],
    hasPassed: false,
    idempotenceLimit: `The library is unknown, and some libraries lose records with idempotence if their sends overlap. With idempotence, kafka-python before ${libraryFaults['kafka-python'].lowestGoodVersion} can also lose records after it gives up on a send.`,
    caveat:
      'This producer may be KafkaJS, whose send() to several partitions can succeed for records that no broker stored. If so, send one message at a time.',
  },
  untested: {
    title: null,
    identity: /^/,
    defaults: null,
    dialects: [dialects.words],
    hasPassed: false,
    idempotenceLimit:
      'Highwater has not tested this library, and some libraries lose records with idempotence if their sends overlap.',
  },
} as const satisfies Record<string, ClientLibrary>;

export const clientLibraries: Readonly<Record<keyof typeof table, ClientLibrary>> = table;

export function recognizeLibrary(client: {
  readonly clientId: string;
  readonly software?: string | null | undefined;
  readonly softwareVersion?: string | undefined;
}): ClientLibrary {
  const text = `${client.software ?? ''} ${client.clientId}`;
  const library = Object.values(clientLibraries).find(({ identity }) => identity.test(text));
  return selectRelease(library ?? clientLibraries.untested, client.softwareVersion ?? null);
}

/** Describes the release that reports or names `version`. Unless it clearly has the fix, it is taken to have the fault. */
export function selectRelease(library: ClientLibrary, version: string | null): ClientLibrary {
  const { fault, ...fixed } = library;
  if (fault === undefined || (version !== null && hasFix(fault, version))) return fixed;
  const upgrade = `Upgrade to ${findAdvisedVersion(fault)} or later before you rely on it.`;
  return { ...library, hasPassed: false, idempotenceLimit: `${describeLibraryFault(fault)} ${upgrade}` };
}

/** Describes the library for advice on code that names no version. Such advice must still name the library's fault. */
export const assumeRelease = (library: ClientLibrary): ClientLibrary =>
  library.fault?.isWidespread === true ? selectRelease(library, null) : library;

/** Returns the limit of the library's idempotence, or else the fault of the releases that it was assumed not to be. */
export const describeIdempotenceLimit = ({ idempotenceLimit, fault }: ClientLibrary): string | undefined =>
  idempotenceLimit ?? (fault && describeLibraryFault(fault));
