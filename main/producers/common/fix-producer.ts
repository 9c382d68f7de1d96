// Finds the smallest fix for a producer of which only acks and idempotence are known. It never changes a partitioner or
// a codec, because that would move keys or stop consumers.

import type { SeenProducer } from '../../contract/observed-producers.ts';
import type { FixCode, FixLine, ProducerFix } from '../../contract/producer-fix.ts';
import { formatList } from '../../core/text/format.ts';
import { dialects, type Dialect } from './dialects.ts';
import { clientLibraries, describeIdempotenceLimit, type ClientLibrary } from './library-table.ts';

type Settings = Pick<SeenProducer, 'acks' | 'isIdempotent' | 'discardedRecords'>;

export const acksAllEffect = 'Each write then waits for the in-sync followers, and fails if there are too few.';

const add = (text: string): FixLine => ({ change: 'add', text });
const remove = (text: string): FixLine => ({ change: 'remove', text });

/** Returns null if no setting of the producer improves its verdict. */
export function fixProducer(library: ClientLibrary, settings: Settings): ProducerFix | null {
  // Idempotence that the user chose stays on, unless the brokers have seen it lose records.
  const isIdempotent = settings.isIdempotent ? settings.discardedRecords === undefined : library.hasPassed;
  const changesAcks = settings.acks !== -1;
  if (!changesAcks && isIdempotent === settings.isIdempotent) return null;
  const write = (dialect: Dialect): FixCode => writeCode(library, dialect, settings, isIdempotent);
  const [likeliest, ...others] = library.dialects;
  const effect = changesAcks
    ? acksAllEffect
    : isIdempotent
      ? 'The brokers store a retried batch only once.'
      : 'The brokers store every batch, so a retry can duplicate records.';
  return {
    codes: [write(likeliest), ...others.map(write).filter(({ lines }) => lines.length > 0)],
    effect: `${effect} Keys stay in their partitions.`,
    isIdempotent,
    outcome: !isIdempotent ? 'duplicates' : library.hasPassed ? 'keeps' : 'unknown',
  };
}

function writeCode(library: ClientLibrary, dialect: Dialect, settings: Settings, isIdempotent: boolean): FixCode {
  const { title, comment, acks } = dialect;
  const turnsOn = isIdempotent && !settings.isIdempotent;
  const turnsOff = !isIdempotent && settings.isIdempotent;
  const acksLines =
    settings.acks === -1 ? [] : [remove(acks[settings.acks === 0 ? 0 : 1]), ...acks.all.split('\n').map(add)];
  const idempotenceLines = turnsOn || turnsOff ? switchIdempotence(dialect, isIdempotent) : [];
  const lines = [...acksLines, ...idempotenceLines];
  const added = lines.filter(({ change }) => change === 'add').map(({ text }) => text);
  const removed = lines.filter(({ change }) => change === 'remove').map(({ text }) => `Remove: ${text}`);
  const comments = comment !== null ? removed.map((text) => `${comment} ${text}`) : added.length > 0 ? [] : removed;
  // A user who chooses the code of one library needs the notes on that library, and not those on an unknown one.
  const chosen =
    library.title === null ? (Object.values(clientLibraries).find((each) => each.title === title) ?? library) : library;
  const notes = [
    dialect.note,
    turnsOn ? chosen.conflicts : undefined,
    describeIdempotenceLimit(chosen),
    turnsOff
      ? 'Transactions need idempotence. If you use them, keep it, and await each send before the next.'
      : undefined,
    turnsOff && chosen.hasPassed
      ? 'The tested release of this library did not reuse sequence numbers, so try an update first.'
      : undefined,
    chosen.hasPassed ? chosen.versionDoubt : undefined,
    chosen.caveat,
  ];
  return {
    title,
    lines,
    settingCount: Math.min(acksLines.length, 1) + idempotenceLines.length,
    copyText: [...comments, ...added].join('\n'),
    notes: notes.filter((note) => note !== undefined),
  };
}

function switchIdempotence({ idempotence, optOut }: Dialect, isOn: boolean): readonly FixLine[] {
  if (optOut !== undefined) return [isOn ? remove(optOut) : add(optOut)];
  return isOn ? idempotence.map(add) : idempotence.slice(0, 1).map(remove);
}

/** Words the likeliest code of a fix as sentences, for advice that cannot show a diff. */
export function describeFix({ codes: [{ title, lines, copyText, notes }] }: ProducerFix): string {
  if (title === dialects.words.title) return [copyText, ...notes].join(' ');
  // A line that the next one replaces needs no mention, and an indented line continues the statement before it.
  const removed = lines.filter(({ change }, index) => change === 'remove' && lines[index + 1]?.change !== 'add');
  const added = lines.filter(({ change }) => change === 'add');
  const instruct = (verb: string, chosen: readonly FixLine[]): readonly string[] => {
    const statements = chosen
      .map(({ text }) => text)
      .join('\n')
      .replaceAll(/\n +/g, ' ')
      .split('\n');
    return chosen.length === 0
      ? []
      : [`${verb} ${formatList(statements.map((text) => `“${text.replace(/[,;]$/, '')}”`))}`];
  };
  const steps = [...instruct('use', added), ...instruct('remove', removed)];
  return [`With ${title}, ${steps.join(', and ')}.`, ...notes].join(' ');
}
