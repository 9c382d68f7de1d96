// Explains each cause that a probe can find, with a fix for the program's client library.

import type { ProbeFinding } from '../../contract/probe-views.ts';

export type ProbeFailureCause =
  | 'commits-first'
  | 'goes-on-after-errors'
  | 'starts-at-end'
  | 'not-idempotent'
  | 'two-writes'
  | 'not-fenced'
  | 'open-transaction'
  | 'stands-still'
  | 'unknown-loss';

type Library = 'kafkajs' | 'java' | 'librdkafka' | 'kafka-python' | 'other';

type Context = {
  readonly when: string;
  readonly clients: readonly string[];
  readonly lastWords: string | null;
};

type ByLibrary = Readonly<Partial<Record<Library, string>>> & { readonly other: string };

const commitAfter: ByLibrary = {
  kafkajs:
    'Await producer.send() inside eachMessage, so that the automatic commit comes after it. Or set autoCommit: false and call consumer.commitOffsets() after the write.',
  java: 'Set enable.auto.commit=false, wait for the writes (producer.flush()), then call consumer.commitSync().',
  librdkafka:
    'Set enable.auto.commit to false, call producer.flush(), then commit(asynchronous=False). Or set enable.auto.offset.store to false and store each offset once its result is delivered.',
  'kafka-python': 'Set enable_auto_commit=False, wait for the writes (producer.flush()), then call consumer.commit().',
  other: 'Commit the offset only after the write is acknowledged. Turn automatic commits off if they come earlier.',
};

const stopOnErrors: ByLibrary = {
  kafkajs: 'Let the error of producer.send() leave eachMessage: kafkajs then reads the record again.',
  java: 'Check the future or the callback of producer.send(). After an error don’t commit: seek back to the record.',
  librdkafka: 'Check the delivery report of each write. After an error don’t commit: seek back to the record.',
  'kafka-python': 'Call get() on the future of producer.send(). After an error don’t commit: seek back to the record.',
  other: 'Check the result of each write. After an error don’t commit: read the record again.',
};

const fromBeginning: ByLibrary = {
  kafkajs: 'Subscribe with fromBeginning: true.',
  java: 'Set auto.offset.reset=earliest.',
  librdkafka: 'Set auto.offset.reset to earliest.',
  'kafka-python': "Set auto_offset_reset='earliest'.",
  other: 'Start at the earliest offset where none is committed (auto.offset.reset=earliest).',
};

const idempotence: ByLibrary = {
  kafkajs: 'Create the producer with idempotent: true.',
  java: 'Set enable.idempotence=true.',
  librdkafka: 'Set enable.idempotence to true.',
  'kafka-python': 'Set enable_idempotence=True.',
  other: 'Turn the idempotent producer on (enable.idempotence=true).',
};

const transactions: ByLibrary = {
  kafkajs:
    'Use a producer with a transactionalId, and transaction.sendOffsets() with the results. Or make the effect harmless when repeated.',
  java: 'Set transactional.id and write results and offsets in one transaction (sendOffsetsToTransaction). Or make the effect harmless when repeated.',
  librdkafka:
    'Set transactional.id and write results and offsets in one transaction (send_offsets_to_transaction). Or make the effect harmless when repeated.',
  other:
    'Write results and offsets in one transaction (transactional.id). Or make the effect harmless when repeated, for example by a unique key.',
};

const sameId: ByLibrary = {
  kafkajs: 'Use the same transactionalId after every restart.',
  other: 'Use the same transactional.id after every restart.',
};

const endOnFailure: ByLibrary = {
  kafkajs:
    'kafkajs stops its consumer after an error that it can’t retry, but the process keeps running. End the process on consumer.events.CRASH when payload.restart is false, so that it is restarted.',
  other: 'Let the process end when its consumer or producer fails permanently, so that it is restarted.',
};

const texts: Readonly<Record<ProbeFailureCause, (context: Context) => Omit<ProbeFinding, 'cause' | 'moments'>>> = {
  'commits-first': ({ when, clients }) => ({
    title: 'It commits before it writes',
    why: `The offset of a record was committed before its result was written. ${sentence(when)}, so the result was never written, and the group does not read the record again.`,
    advice: pick(commitAfter, clients),
  }),
  'goes-on-after-errors': ({ when, clients }) => ({
    title: 'It continues after a failed write',
    why: `A write failed (${when}), the program committed the record anyway, and never wrote its result.`,
    advice: pick(stopOnErrors, clients),
  }),
  'starts-at-end': ({ when, clients }) => ({
    title: 'Without a committed offset it starts at the end',
    why: `${sentence(when)}, before it had committed anything in this partition. After the restart it read from the end of the log, and skipped the records in between.`,
    advice: pick(fromBeginning, clients),
  }),
  'not-idempotent': ({ when, clients }) => ({
    title: 'Its retries write the same result again',
    why: `A result had been written when its producer lost the connection (${when}). The producer sent it again, and the broker could not detect the duplicate.`,
    advice: pick(idempotence, clients),
  }),
  'two-writes': ({ when, clients }) => ({
    title: 'Result and offset are not written atomically',
    why: `${sentence(when)}, when a result was written and its offset was not committed. The record was handled again.`,
    advice: pick(transactions, clients),
  }),
  'not-fenced': ({ when, clients }) => ({
    title: 'Two instances can write at the same time',
    why: `The program uses transactions, and a record was still handled twice (${when}): the older instance was not fenced.`,
    advice: pick(sameId, clients),
  }),
  'open-transaction': ({ when, clients }) => ({
    title: 'A dead instance leaves its transaction open',
    why: `${sentence(when)}, in the middle of a transaction. read_committed consumers are blocked by it until transaction.timeout.ms has passed, since the new instance did not end it.`,
    advice: pick(sameId, clients),
  }),
  'stands-still': ({ when, clients, lastWords }) => ({
    title: 'It stops processing',
    why: `After this it processed no records until it was restarted: ${when}.${lastWords === null ? '' : ` Its last output: ${lastWords}`}`,
    advice: pick(endOnFailure, clients),
  }),
  'unknown-loss': ({ when }) => ({
    title: 'Records are lost',
    why: `Records were not handled (${when}). The program’s requests do not show the cause.`,
    advice: 'Save the case with --save and look at its requests on the Requests screen while it runs.',
  }),
};

export function explainCause(cause: ProbeFailureCause, context: Context): Omit<ProbeFinding, 'cause' | 'moments'> {
  return texts[cause](context);
}

function pick(advice: ByLibrary, clients: readonly string[]): string {
  return advice[libraryOf(clients)] ?? advice.other;
}

function libraryOf(clients: readonly string[]): Library {
  const names = clients.join(' ').toLowerCase();
  if (names.includes('kafkajs')) return 'kafkajs';
  if (names.includes('apache-kafka-java')) return 'java';
  if (names.includes('librdkafka') || names.includes('confluent')) return 'librdkafka';
  return names.includes('kafka-python') ? 'kafka-python' : 'other';
}

/** Turns a trial's description, such as `killed after …`, into the start of a sentence. */
function sentence(when: string): string {
  return when.startsWith('killed') ? `The program was ${when}` : when.charAt(0).toUpperCase() + when.slice(1);
}
