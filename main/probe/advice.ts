// Explains each bug that fault injection can find in a user's program, and suggests a fix. Where possible, the advice
// is specific to the program's Kafka client library.

import { citeChoice, librarySettings, nameSetting, type LibrarySettings } from '../cluster/common/client-settings.ts';
import type { ProbeFinding, RecordOutcome } from '../contract/probe-views.ts';
import { capitalize } from '../core/text/format.ts';
import { acksAllEffect, describeFix, fixProducer } from '../producers/fixes/fix-producer.ts';
import { assumeRelease, clientLibraries, type ClientLibrary } from '../producers/common/library-table.ts';

export type ProgramFailureCause =
  | 'commits-first'
  | 'goes-on-after-errors'
  | 'starts-at-end'
  | 'not-idempotent'
  | 'two-writes'
  | 'not-fenced'
  | 'open-transaction'
  | 'stands-still'
  | 'no-failover'
  | 'weak-acks'
  | 'drops-batch'
  | 'refused-dead-letter'
  | 'saves-position-first'
  | 'confirms-first'
  | 'verify-failed'
  | 'unknown-duplicates'
  | 'unknown-loss';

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

type Context = {
  /**
   * The fault that exposed the problem, such as `killed after it committed its offsets`. Null if the problem was seen
   * without any fault.
   */
  readonly when: string | null;
  readonly traits: TestedProgramTraits;
  readonly lastWords: string | null;
  readonly refusal?: RecordOutcome['refusal'];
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

type AdviceByLibrary = Readonly<
  Partial<Record<Library | 'share' | 'external' | 'producer' | 'own' | 'pool', string>>
> & {
  readonly other: string;
};

const savePositionAdvice =
  'Before saving a position, wait until the writes of all earlier records are acknowledged, and do not save it if one failed.';
const flinkSinkAdvice =
  'Build the KafkaSink with setDeliveryGuarantee(DeliveryGuarantee.AT_LEAST_ONCE), and enable checkpoints. The default, NONE, does not wait for writes at a checkpoint.';

const commitOrderAdvice: AdviceByLibrary = {
  flink: flinkSinkAdvice,
  own: savePositionAdvice,
  pool: 'With several workers, commit only up to the oldest unfinished record of each partition: an offset also covers all earlier records. A record is finished once its write is acknowledged. Turn automatic commits off, or let them commit only that offset.',
  share:
    'Set share.acknowledgement.mode=explicit, and call acknowledge() for a record only after its result is stored.',
  external:
    'Commit the offset only after the database transaction or the call has succeeded, and turn automatic commits off if they can happen earlier. With several workers, commit only up to the oldest unfinished record.',
  spring: 'Wait for the write in the listener (kafkaTemplate.send(…).get()), so that the container commits after it.',
  faststream: 'Set ack_policy=AckPolicy.NACK_ON_ERROR on the subscriber. The default policy commits on a timer.',
  nestjs: 'Await the write in the handler: await lastValueFrom(client.emit(…)).',
  sarama: 'Call session.MarkMessage only after the write is acknowledged, for example by a SyncProducer.',
  'kafka-go': 'Use FetchMessage, and call CommitMessages after the write. ReadMessage commits as soon as it reads.',
  'franz-go': 'Use kgo.DisableAutoCommit(), wait for ProduceSync, then call CommitRecords.',
  kafkajs:
    'With the automatic commit, await producer.send() inside eachMessage. With autoCommit: false, call consumer.commitOffsets() only after the write.',
  java: 'Set enable.auto.commit=false, wait for the writes (producer.flush()), then call consumer.commitSync().',
  librdkafka:
    'Set enable.auto.commit to false, call producer.flush(), then commit(asynchronous=False). After flush(timeout), commit only if it returned 0. Or set enable.auto.offset.store to false and store an offset once the results of that record and all earlier ones are delivered.',
  'kafka-python': 'Set enable_auto_commit=False, wait for the writes (producer.flush()), then call consumer.commit().',
  other:
    'Commit the offset only after the write is acknowledged. Turn automatic commits off if they can happen earlier. With several workers, commit only up to the oldest unfinished record.',
};

const writeErrorAdvice: AdviceByLibrary = {
  own: 'Make a failed write fail the job, so that it resumes from a position before that record.',
  share: 'Check the result of each write. After an error, acknowledge the record with RELEASE.',
  external: 'Check the result of each write to the sink. After an error, don’t commit: process the record again.',
  producer: 'Wait for the acknowledgement of each write, and report an error to the caller if it fails.',
  spring:
    'Let the exception of kafkaTemplate.send(…).get() propagate from the listener, and give DefaultErrorHandler an unlimited back-off or a DeadLetterPublishingRecoverer. By default it logs the record and commits after ten attempts.',
  faststream: 'Set ack_policy=AckPolicy.NACK_ON_ERROR, and let the exception propagate from the handler.',
  kafkajs: 'Let the error of producer.send() propagate from eachMessage: kafkajs then reads the record again.',
  java: 'Check the future or the callback of producer.send(). After an error, don’t commit: seek back to the record.',
  librdkafka: 'Check the delivery report of each write. After an error, don’t commit: seek back to the record.',
  'kafka-python': 'Call get() on the future of producer.send(). After an error, don’t commit: seek back to the record.',
  other: 'Check the result of each write. After an error, don’t commit: read the record again.',
};

const adviseOnOffsetReset = (library: LibrarySettings): AdviceByLibrary => ({
  flink:
    'Restore the job from its latest checkpoint, and start from OffsetsInitializer.earliest() where there is none.',
  spark: 'Set checkpointLocation, and startingOffsets to earliest.',
  bytewax: 'Run the dataflow with a recovery directory (-r), and with starting_offset=OFFSET_BEGINNING.',
  own: 'Save its positions and resume from them. Where there is none, start at the earliest offset.',
  other: `Start at the earliest offset where none is committed${citeChoice(library, 'startAtEarliest')}.`,
});

/** Returns each library's fix for a producer with these `acks` and without idempotence. */
function buildProducerAdvice(acks: number): AdviceByLibrary {
  const advise = (library: ClientLibrary): string => {
    const fix = fixProducer(library, { acks, isIdempotent: false });
    if (fix !== null) return describeFix(fix);
    return `Make a repeated result harmless, for example by a unique key. ${library.idempotenceLimit}`;
  };
  const entries = Object.entries(clientLibraries).map(
    ([name, library]) => [name, advise(assumeRelease(library))] as const,
  );
  // These frameworks pass properties to the library that they hide.
  const properties = `Set acks=all and enable.idempotence=true for the sink’s producer. ${clientLibraries.java.conflicts}`;
  return {
    ...Object.fromEntries(entries),
    flink: properties,
    spark: properties,
    bytewax: properties,
    faststream: 'Create the broker with acks="all" and enable_idempotence=True.',
    other: advise(clientLibraries.unnamed),
  };
}

const isolationEffect = 'Consumers of the results then need read_committed, and see them only after each commit.';

const adviseOnTransactions = (library: LibrarySettings): AdviceByLibrary => ({
  flink: `Build the KafkaSink with DeliveryGuarantee.EXACTLY_ONCE and a transactional id prefix, and enable checkpoints. ${isolationEffect}`,
  streams: `Set processing.guarantee=exactly_once_v2. ${isolationEffect}`,
  own: 'Store results and positions atomically. Or make the effect harmless when repeated, for example by a unique key.',
  external:
    'Make the write idempotent, for example with a unique key on the record’s id, or store the offset in the same database transaction.',
  kafkajs: `Use a producer with a transactionalId, and transaction.sendOffsets() with the results. ${isolationEffect} Or make the effect harmless when repeated.`,
  java: `Set transactional.id and write results and offsets in one transaction (sendOffsetsToTransaction). ${isolationEffect} Or make the effect harmless when repeated.`,
  librdkafka: `Set transactional.id and write results and offsets in one transaction (send_offsets_to_transaction). ${isolationEffect} Or make the effect harmless when repeated.`,
  'kafka-go':
    'Make the effect harmless when repeated, for example by a unique key. The Writer of kafka-go has no transactions.',
  other: `Give the producer a ${nameSetting(library, 'transactionalId')}, and write results and offsets in one transaction. ${isolationEffect} Or make the effect harmless when repeated, for example by a unique key.`,
});

const storeFirstAdvice =
  'Confirm a record only after its write is acknowledged, or store it in an outbox and mark it as sent after the acknowledgement. A flush that times out has not delivered its records.';

const adviseOnTransactionalId = (traits: TestedProgramTraits): string =>
  `Use the same ${nameSetting(findProgramSettings(traits), 'transactionalId')} after every restart.`;

const exitOnFailureAdvice: AdviceByLibrary = {
  kafkajs:
    'kafkajs stops its consumer after an error that it can’t retry, but the process keeps running. End the process on consumer.events.CRASH when payload.restart is false, so that it is restarted.',
  other: 'Exit the process when its consumer or producer fails permanently, so that it is restarted.',
};

const texts: Readonly<Record<ProgramFailureCause, (context: Context) => Omit<ProbeFinding, 'cause' | 'moments'>>> = {
  'commits-first': ({ when, traits }) => ({
    title: 'It commits before it writes',
    why:
      when === null
        ? 'The brokers received commits for records whose results did not exist yet. A crash in between loses those records.'
        : `The offset of a record was committed before its result was written. ${toSentenceStart(when)}, and the group does not read the record again.`,
    advice: selectAdvice(commitOrderAdvice, traits),
  }),
  'goes-on-after-errors': ({ when, traits }) => ({
    title: 'It continues after a failed write',
    why: `A write failed (${when}), the program ${traits.onlyProduces ? 'confirmed the record' : traits.keepsOwnPositions === true ? 'moved past the record' : 'committed the record'} anyway, and its result did not appear.`,
    advice: selectAdvice(writeErrorAdvice, traits),
  }),
  'starts-at-end': ({ when, traits }) => ({
    title:
      traits.keepsOwnPositions === true
        ? 'It restarts at the end of the log'
        : 'Without a committed offset, it starts at the end',
    why:
      traits.keepsOwnPositions === true
        ? `${toSentenceStart(when)}. Its first Fetch after the restart skipped records that were written while it was down.`
        : `${toSentenceStart(when)}, before it had committed anything in this partition. After the restart it read from the end of the log, and skipped the records in between.`,
    advice: selectAdvice(adviseOnOffsetReset(findProgramSettings(traits)), traits),
  }),
  'not-idempotent': ({ when, traits }) => ({
    title: 'Its retries write the same result again',
    why: `A result had been written when its producer got an error or lost the connection (${when}). The producer sent it again, and the broker could not detect the duplicate.`,
    advice: selectAdvice(buildProducerAdvice(-1), traits),
  }),
  'two-writes': ({ when, traits }) => ({
    title: 'Result and offset are not written atomically',
    why:
      traits.keepsOwnPositions === true || traits.onlyProduces
        ? `A record that already had a result got another (${when}).`
        : `${toSentenceStart(when)}, when a result was written and its offset was not committed. The record was handled again.`,
    advice: selectAdvice(adviseOnTransactions(findProgramSettings(traits)), traits),
  }),
  'not-fenced': ({ when, traits }) => ({
    title: 'Two instances can write at the same time',
    why: `The program uses transactions, and a record was still handled twice (${when}): the older instance was not fenced.`,
    advice: adviseOnTransactionalId(traits),
  }),
  'open-transaction': ({ when, traits }) => ({
    title: 'A dead instance leaves its transaction open',
    why: `${toSentenceStart(when)}, in the middle of a transaction. read_committed consumers are blocked by it until its ${nameSetting(findProgramSettings(traits), 'transactionTimeout')} has passed, since the new instance did not end it.`,
    advice: adviseOnTransactionalId(traits),
  }),
  'stands-still': ({ when, traits, lastWords }) => ({
    title: 'It stops processing',
    why: `After this it processed no records until it was restarted: ${when}.${lastWords === null ? '' : ` It printed: ${lastWords}`}`,
    advice: selectAdvice(exitOnFailureAdvice, traits),
  }),
  'no-failover': ({ when }) => ({
    title: 'It does not fail over',
    why: `${toSentenceStart(when)}. Other brokers took over, but the program processed no records for as long as that broker was down.`,
    advice: 'List several brokers as bootstrap servers. If the program does, update its client library.',
  }),
  'weak-acks': ({ when, traits }) => ({
    title: 'It does not wait for replication',
    why: `Its Produce requests do not use acks=all. ${toSentenceStart(when)}, so a result that the program considered written was lost.`,
    advice: selectAdvice(buildProducerAdvice(1), traits),
  }),
  'drops-batch': () => ({
    title: 'A malformed record makes it skip others',
    why: 'After a record that it could not parse or that had no key or value, it committed past valid records without processing them.',
    advice: 'Handle errors for each record separately, and skip or dead-letter only the record that failed.',
  }),
  'refused-dead-letter': ({ refusal }) => ({
    title: 'It commits a record whose dead letter was refused',
    why: `A broker refused its write${refusal === undefined ? '' : ` to ${refusal.topic} with ${refusal.error}`}. The program committed past the record anyway, so the record is in no other topic.`,
    advice:
      'Check the result of the write to the dead-letter topic, and don’t commit after an error. Make sure that this topic accepts every input record together with the headers that the program adds.',
  }),
  'saves-position-first': ({ when, traits }) => ({
    title: 'It saves its position before its writes are acknowledged',
    why: `${toSentenceStart(when)}. Its first Fetch after the restart was past records whose results had not been written.`,
    advice: selectAdvice(commitOrderAdvice, traits),
  }),
  'confirms-first': ({ when }) => ({
    title: 'It confirms a record before it is stored',
    why: `The send command had succeeded for a record. ${toSentenceStart(when)}, and the record had no result after the restart.`,
    advice: storeFirstAdvice,
  }),
  'verify-failed': ({ when, traits, lastWords }) => ({
    title: 'Its results are wrong after a fault',
    why: `The verify command passed until this: ${when}. It then failed with ${lastWords}`,
    advice: `If inputs are missing from the results, commit or save a position only after their effect is stored. If they count twice: ${selectAdvice(adviseOnTransactions(findProgramSettings(traits)), traits).replace(/^./, (letter) => letter.toLowerCase())}`,
  }),
  'unknown-duplicates': ({ when }) => ({
    title: 'Records are handled twice',
    why: `The program uses transactions, and a record still got another result (${when}).`,
    advice: 'Check that every result and the offset of its record are written in the same transaction.',
  }),
  'unknown-loss': ({ when, traits }) => ({
    title: 'Records are lost',
    why: `Records were not handled (${when}). The program’s requests do not show the cause.`,
    advice: traits.onlyProduces
      ? storeFirstAdvice
      : 'Save the case with --save and inspect its requests on the Requests screen while it runs.',
  }),
};

const repeatEffect = 'A crash can then repeat records instead of losing them.';
const fencingEffect = 'Instances that run at the same time need different ids, or they fence each other.';

/** The price of following the advice, which is the same in every library. */
const sideEffects: Partial<Record<ProgramFailureCause, string>> = {
  'commits-first': repeatEffect,
  'saves-position-first': repeatEffect,
  'confirms-first': repeatEffect,
  'goes-on-after-errors':
    'A write that is tried again can be stored twice, and one that always fails can hold up later records.',
  'starts-at-end': 'A first start then processes every record that the topic still holds.',
  'not-fenced': fencingEffect,
  'open-transaction': fencingEffect,
  'weak-acks': acksAllEffect,
};

export function explainProgramFailure(
  cause: ProgramFailureCause,
  context: Context,
): Omit<ProbeFinding, 'cause' | 'moments'> {
  const finding = texts[cause](context);
  const effect = sideEffects[cause];
  return effect === undefined ? finding : { ...finding, advice: `${finding.advice} ${effect}` };
}

/** Returns the names of the program's settings. They are unknown under a framework that hides its client. */
export function findProgramSettings({ hints }: Pick<TestedProgramTraits, 'hints'>): LibrarySettings {
  const text = hints.join(' ').toLowerCase();
  if (engines.some(([, pattern]) => pattern.test(text))) return librarySettings.unknown;
  if (text.includes('confluent-kafka-dotnet')) return librarySettings['confluent-dotnet'];
  const [library = 'unknown'] = libraries.find(([, pattern]) => pattern.test(text)) ?? [];
  const frameworks = { spring: 'java', nestjs: 'kafkajs', faststream: 'unknown' } as const;
  return librarySettings[
    library === 'spring' || library === 'nestjs' || library === 'faststream' ? frameworks[library] : library
  ];
}

function selectAdvice(advice: AdviceByLibrary, traits: TestedProgramTraits): string {
  const { hints, hasExternalSink, usesShareGroup, onlyProduces, keepsOwnPositions = false, reorders = false } = traits;
  const text = hints.join(' ').toLowerCase();
  const [engine] = engines.find(([, pattern]) => pattern.test(text)) ?? [];
  const candidates = [
    usesShareGroup ? advice.share : undefined,
    // FastStream's settings apply to every kind of sink, unlike those of the other frameworks.
    text.includes('faststream') ? advice.faststream : undefined,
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

/** Turns a fault description, such as `killed after …`, into the start of a sentence. */
function toSentenceStart(faultText: string | null): string {
  if (faultText === null) return 'The program was disturbed';
  return /^(killed|stopped|frozen)/.test(faultText) ? `The program was ${faultText}` : capitalize(faultText);
}
