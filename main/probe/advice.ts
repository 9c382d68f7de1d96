// Explains each bug that fault injection can find in a user's program, and adds its fix from the table of advice.

import { nameSetting } from '../cluster/common/client-settings.ts';
import type { ProbeFinding, RecordOutcome } from '../contract/probe-views.ts';
import { capitalize } from '../core/text/format.ts';
import { findAdvice } from './common/advice-table.ts';
import { findProgramSettings, type TestedProgramTraits } from './common/program-library.ts';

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

const texts: Readonly<Record<ProgramFailureCause, (context: Context) => Pick<ProbeFinding, 'title' | 'why'>>> = {
  'commits-first': ({ when }) => ({
    title: 'It commits before it writes',
    why:
      when === null
        ? 'The brokers received commits for records whose results did not exist yet. A crash in between loses those records.'
        : `The offset of a record was committed before its result was written. ${toSentenceStart(when)}, and the group does not read the record again.`,
  }),
  'goes-on-after-errors': ({ when, traits }) => ({
    title: 'It continues after a failed write',
    why: `A write failed (${when}), the program ${traits.onlyProduces ? 'confirmed the record' : traits.keepsOwnPositions === true ? 'moved past the record' : 'committed the record'} anyway, and its result did not appear.`,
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
  }),
  'not-idempotent': ({ when }) => ({
    title: 'Its retries write the same result again',
    why: `A result had been written when its producer got an error or lost the connection (${when}). The producer sent it again, and the broker could not detect the duplicate.`,
  }),
  'two-writes': ({ when, traits }) => ({
    title: 'Result and offset are not written atomically',
    why:
      traits.keepsOwnPositions === true || traits.onlyProduces
        ? `A record that already had a result got another (${when}).`
        : `${toSentenceStart(when)}, when a result was written and its offset was not committed. The record was handled again.`,
  }),
  'not-fenced': ({ when }) => ({
    title: 'Two instances can write at the same time',
    why: `The program uses transactions, and a record was still handled twice (${when}): the older instance was not fenced.`,
  }),
  'open-transaction': ({ when, traits }) => ({
    title: 'A dead instance leaves its transaction open',
    why: `${toSentenceStart(when)}, in the middle of a transaction. read_committed consumers are blocked by it until its ${nameSetting(findProgramSettings(traits), 'transactionTimeout')} has passed, since the new instance did not end it.`,
  }),
  'stands-still': ({ when, lastWords }) => ({
    title: 'It stops processing',
    why: `After this it processed no records until it was restarted: ${when}.${lastWords === null ? '' : ` It printed: ${lastWords}`}`,
  }),
  'no-failover': ({ when }) => ({
    title: 'It does not fail over',
    why: `${toSentenceStart(when)}. Other brokers took over, but the program processed no records for as long as that broker was down.`,
  }),
  'weak-acks': ({ when }) => ({
    title: 'It does not wait for replication',
    why: `Its Produce requests do not use acks=all. ${toSentenceStart(when)}, so a result that the program considered written was lost.`,
  }),
  'drops-batch': () => ({
    title: 'A malformed record makes it skip others',
    why: 'After a record that it could not parse or that had no key or value, it committed past valid records without processing them.',
  }),
  'refused-dead-letter': ({ refusal }) => ({
    title: 'It commits a record whose dead letter was refused',
    why: `A broker refused its write${refusal === undefined ? '' : ` to ${refusal.topic} with ${refusal.error}`}. The program committed past the record anyway, so the record is in no other topic.`,
  }),
  'saves-position-first': ({ when }) => ({
    title: 'It saves its position before its writes are acknowledged',
    why: `${toSentenceStart(when)}. Its first Fetch after the restart was past records whose results had not been written.`,
  }),
  'confirms-first': ({ when }) => ({
    title: 'It confirms a record before it is stored',
    why: `The send command had succeeded for a record. ${toSentenceStart(when)}, and the record had no result after the restart.`,
  }),
  'verify-failed': ({ when, lastWords }) => ({
    title: 'Its results are wrong after a fault',
    why: `The verify command passed until this: ${when}. It then failed with ${lastWords}`,
  }),
  'unknown-duplicates': ({ when }) => ({
    title: 'Records are handled twice',
    why: `The program uses transactions, and a record still got another result (${when}).`,
  }),
  'unknown-loss': ({ when }) => ({
    title: 'Records are lost',
    why: `Records were not handled (${when}). The program’s requests do not show the cause.`,
  }),
};

export function explainProgramFailure(
  cause: ProgramFailureCause,
  context: Context,
): Omit<ProbeFinding, 'cause' | 'moments'> {
  const { change, price } = findAdvice(cause, context.traits);
  return { ...texts[cause](context), advice: price === null ? change : `${change} ${price}` };
}

/** Turns a fault description, such as `killed after …`, into the start of a sentence. */
function toSentenceStart(faultText: string | null): string {
  if (faultText === null) return 'The program was disturbed';
  return /^(killed|stopped|frozen)/.test(faultText) ? `The program was ${faultText}` : capitalize(faultText);
}
