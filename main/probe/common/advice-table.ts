// The table of advice of the probe and of the drill of services: for each symptom, the change in each library, and its
// price. It has no I/O, because the page uses it too.

import { citeChoice, nameSetting, type LibrarySettings } from '../../cluster/common/client-settings.ts';
import { assumeRelease, clientLibraries, type ClientLibrary } from '../../producers/common/library-table.ts';
import { acksAllEffect, describeFix, fixProducer } from '../../producers/common/fix-producer.ts';
import { codeLibraries, commitOrderCode, shutdownCode, type CodeByLibrary, type FixLines } from './fix-code.ts';
import {
  findProgramSettings,
  selectAdvice,
  type AdviceByLibrary,
  type TestedProgramTraits,
} from './program-library.ts';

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
  own: 'Read in a consumer group, or save its positions and resume from them. Where there is none, start at the earliest offset.',
  other: `Keep the same group id across restarts, and start at the earliest offset where none is committed${citeChoice(library, 'startAtEarliest')}.`,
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

const adviseOnTransactions = (library: LibrarySettings, { hasExternalSink }: TestedProgramTraits): AdviceByLibrary => ({
  flink: `Build the KafkaSink with DeliveryGuarantee.EXACTLY_ONCE and a transactional id prefix, and enable checkpoints. ${isolationEffect}`,
  streams: `Set processing.guarantee=exactly_once_v2. ${isolationEffect}`,
  own: 'Store results and positions atomically. Or make the effect harmless when repeated, for example by a unique key.',
  external:
    'Make the write idempotent, for example with a unique key on the record’s id, or store the offset in the same database transaction.',
  kafkajs: `Use a producer with a transactionalId, and transaction.sendOffsets() with the results. ${isolationEffect} Or make the effect harmless when repeated.`,
  java: `Set transactional.id and write results and offsets in one transaction (sendOffsetsToTransaction). ${isolationEffect} Or make the effect harmless when repeated.`,
  librdkafka: `Set transactional.id and write results and offsets in one transaction (send_offsets_to_transaction). ${isolationEffect} Or make the effect harmless when repeated.`,
  ...(!hasExternalSink && {
    'kafka-go':
      'Make the effect harmless when repeated, for example by a unique key. The Writer of kafka-go has no transactions.',
  }),
  other: `Give the producer a ${nameSetting(library, 'transactionalId')}, and write results and offsets in one transaction. ${isolationEffect} Or make the effect harmless when repeated, for example by a unique key.`,
});

const storeFirstAdvice =
  'Confirm a record only after its write is acknowledged, or store it in an outbox and mark it as sent after the acknowledgement. A flush that times out has not delivered its records.';

const adviseOnTransactionalId = (library: LibrarySettings): AdviceByLibrary => ({
  other: `Use the same ${nameSetting(library, 'transactionalId')} after every restart.`,
});

const exitOnFailureAdvice: AdviceByLibrary = {
  kafkajs:
    'kafkajs stops its consumer after an error that it can’t retry, but the process keeps running. End the process on consumer.events.CRASH when payload.restart is false, so that it is restarted.',
  sarama:
    'Call Consume in a loop, because it returns without an error at each rebalance. Exit the process on a permanent error.',
  other: 'Exit the process when its consumer or producer fails permanently, so that it is restarted.',
};

function adviseOnWrongResults(library: LibrarySettings, traits: TestedProgramTraits): AdviceByLibrary {
  const onRepeats = selectAdvice(adviseOnTransactions(library, traits), traits).replace(/^./, (letter) =>
    letter.toLowerCase(),
  );
  return {
    other: `If inputs are missing from the results, commit or save a position only after their effect is stored. If they count twice: ${onRepeats}`,
  };
}

const repeatEffect = 'A crash can then repeat records instead of losing them.';
const fencingEffect = 'Instances that run at the same time need different ids, or they fence each other.';
const slowStopEffect = 'A stop then takes as long as that work.';

type Row = {
  readonly change:
    | string
    | AdviceByLibrary
    | ((library: LibrarySettings, traits: TestedProgramTraits) => AdviceByLibrary);
  /** The price of the change, which is the same in every library. */
  readonly price?: string;
  readonly code?: CodeByLibrary;
};

const adviceTable = {
  'commits-first': { change: commitOrderAdvice, price: repeatEffect, code: commitOrderCode },
  'marks-first': {
    change:
      'If it marks an id as handled to skip duplicates, set that mark only after the result is safe, or in the same transaction.',
    price: repeatEffect,
  },
  'exits-with-work': {
    change: 'On SIGTERM, stop reading, finish the work and flush the producer. Only then commit and close.',
    price: slowStopEffect,
    code: shutdownCode,
  },
  'stays-in-group': { change: 'Close its consumer when it receives SIGTERM.', code: shutdownCode },
  'stays-by-design': {
    change: 'Give each instance a group.instance.id that survives a restart, so that its successor takes over at once.',
    price: fencingEffect,
  },
  'ignores-sigterm': {
    change:
      'Let it exit on SIGTERM, or give it a longer stopTimeout if it needs the time. If it has a handler, end the process there, because an open connection can keep it running.',
  },
  'goes-on-after-errors': {
    change: writeErrorAdvice,
    price: 'A write that is tried again can be stored twice, and one that always fails can hold up later records.',
  },
  'starts-at-end': {
    change: adviseOnOffsetReset,
    price: 'A first start then processes every record that the topic still holds.',
  },
  'not-idempotent': { change: () => buildProducerAdvice(-1) },
  'two-writes': { change: adviseOnTransactions },
  'not-fenced': { change: adviseOnTransactionalId, price: fencingEffect },
  'open-transaction': { change: adviseOnTransactionalId, price: fencingEffect },
  'stands-still': { change: exitOnFailureAdvice },
  'no-failover': {
    change: 'List several brokers as bootstrap servers. If the program does, update its client library.',
  },
  'weak-acks': { change: () => buildProducerAdvice(1), price: acksAllEffect },
  'drops-batch': {
    change: 'Handle errors for each record separately, and skip or dead-letter only the record that failed.',
  },
  'refused-dead-letter': {
    change:
      'Check the result of the write to the dead-letter topic, and don’t commit after an error. Make sure that this topic accepts every input record together with the headers that the program adds.',
  },
  'saves-position-first': { change: commitOrderAdvice, price: repeatEffect },
  'confirms-first': { change: storeFirstAdvice, price: repeatEffect },
  'verify-failed': { change: adviseOnWrongResults },
  'unknown-duplicates': {
    change: 'Check that every result and the offset of its record are written in the same transaction.',
  },
  'unknown-loss': {
    change: (_library, { onlyProduces }) => ({
      other: onlyProduces
        ? storeFirstAdvice
        : 'Save the case with --save and inspect its requests on the Requests screen while it runs.',
    }),
  },
} satisfies Readonly<Record<string, Row>>;

export type Symptom = keyof typeof adviceTable;

export function findAdvice(symptom: Symptom, traits: TestedProgramTraits): { change: string; price: string | null } {
  const row: Row = adviceTable[symptom];
  const { change, price = null } = row;
  if (typeof change === 'string') return { change, price };
  const byLibrary = typeof change === 'function' ? change(findProgramSettings(traits), traits) : change;
  return { change: selectAdvice(byLibrary, traits), price };
}

/**
 * Returns the lines that fix a symptom in the libraries with these names, or nothing if none has been tested. Spring is
 * not always recognized, so its code follows that of Java for any other Java service.
 */
export function findFixCode(symptom: Symptom, software: readonly string[], usesSpring: boolean): FixLines[] {
  const { code = {} }: Row = adviceTable[symptom];
  const entries = Object.entries(code).filter(([name]) => !(usesSpring && name === 'java' && 'spring' in code));
  return entries.flatMap(([name, lines]) => {
    const library = codeLibraries[name as keyof CodeByLibrary];
    return software.includes(library.software) ? { title: library.title, lines } : [];
  });
}
