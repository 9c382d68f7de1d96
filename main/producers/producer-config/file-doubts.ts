// Applies the rule of doubt.ts to a configuration file.

import type { ProducerLibrary } from '../../contract/producer-config-views.ts';
import type { ConfigEntry } from '../../serde/client-config/config-entry.ts';
import { splitIntoWords } from '../../serde/client-config/setting-names.ts';
import { doubtAt, findMentions, fromElsewhere, lineAt, unreadMention, type Doubt } from './doubt.ts';
import type { Framework } from './frameworks.ts';
import { compactName, diagnoseName, listNames, type SettingLocation, type SourceSetting } from './source.ts';

export const keyOf = ({ path, variable }: ConfigEntry): string => splitIntoWords(variable ?? path).join('.');

/** Entries have no positions, so the line is found by searching for the keys of the path in turn. */
export function lineOf(content: string, { path }: ConfigEntry): number {
  const whole = content.indexOf(path);
  const next = (position: number, key: string): number => Math.max(position, content.indexOf(key, position));
  return lineAt(content, whole >= 0 ? whole : path.split('.').reduce(next, 0));
}

/** Keys that load further settings, or that make a document depend on more than a profile. */
const loadingKey =
  /(?:^|\.)(?:config\.(?:import|(?:additional\.)?locations?|activate\.on\.cloud)|spring\.profiles\.(?:include|group)|spring\.cloud\.(?:\w+\.)?config|env\.(?:from|file)|(?:kafka|producer)\.(?:configuration|properties)$)/;
/** The families of names that clients and their serializers accept, beyond those that libraries.ts lists. */
const clientName =
  /^(?:ssl|sasl|security|schema\.?registry|basic\.auth|bearer\.auth|metrics?|socket|log|debug|(?:broker|api)\.version|enable\.ssl|auto\.register|use\.latest|session\.timeout)|\btopics?(?:\.name)?$/;
const producerName = /acks|idempoten|linger|\bserializer$/i;
const consumerName = /^(?:group\.id|auto\.offset\.reset|enable\.auto\.commit|(?:key|value)\.deserializer)$/;

/** `accounted` holds the entries that were read, or that are known not to reach a producer. */
export function findUnreadEntry(
  content: string,
  entries: readonly ConfigEntry[],
  accounted: ReadonlySet<ConfigEntry>,
  settings: readonly SourceSetting[],
  profiles: readonly string[],
): Doubt | null {
  for (const entry of entries.filter((each) => !accounted.has(each))) {
    const key = keyOf(entry);
    // Many things other than Kafka have retries.
    const isRelevant = (word: string): boolean => !/retr/i.test(word) || /kafka|producer/i.test(key + entry.value);
    const word = findMentions(`${key}=${entry.path}=${entry.value}`).find(([each]) => isRelevant(each))?.[0];
    if (word !== undefined) return unreadMention(lineOf(content, entry), word, settings);
    // Each active profile can have a file of its own.
    const isActivation = key.endsWith('spring.profiles.active');
    if (
      (loadingKey.test(key) && entry.value !== '') ||
      (isActivation && entry.value.split(',').some((each) => !profiles.includes(each.trim())))
    )
      return doubtAt(lineOf(content, entry), fromElsewhere);
  }
  return null;
}

/** Finds a mention in a line that the parser has skipped. */
export function findSkippedLine(content: string, entries: readonly ConfigEntry[]): Doubt | null {
  const parsed = entries.flatMap(({ path, value, isRepeated }) =>
    findMentions(`${path}=${value}\n`.repeat(isRepeated ? 2 : 1)).map(([word]) => word),
  );
  for (const { index, 0: word } of findMentions(content)) {
    if (!parsed.includes(word)) return unreadMention(lineAt(content, index), word, []);
    parsed.splice(parsed.indexOf(word), 1);
  }
  return null;
}

/** Checks that a framework's file is about Kafka, and that the application has no Kafka client of its own. */
export function findOtherOwner(
  { title, root, marker, channel, evidence = [], input }: Framework,
  content: string,
  entries: readonly ConfigEntry[],
  accounted: ReadonlySet<ConfigEntry>,
): Doubt | null {
  if (title === 'Kafka Connect') return null;
  const isKafka =
    /kafka/i.test(content) || (/outgoing|stream/i.test(content) && !/rabbit|amqp|mqtt|pulsar/i.test(content));
  if (!isKafka) return { message: 'The text has no Kafka settings.', hidesDefaults: true };
  const find = (pattern?: RegExp): ConfigEntry | undefined => entries.find((entry) => pattern?.test(keyOf(entry)));
  const [first, consumer] = [find(/^(?:spring\.)?kafka\./) ?? find(marker), find(input)];
  if (consumer !== undefined && (find(channel) ?? find(/producer|outgoing|\b(?:acks|bus)\b/)) === undefined)
    return doubtAt(lineOf(content, consumer), 'configures a consumer, and no key shows a producer', true);
  if (first !== undefined && !evidence.every(find))
    return doubtAt(lineOf(content, first), `has a Kafka key, but no key shows that it is for the producer of ${title}`);
  const functions = find(/function\.definition$/);
  const isBound = (name: string): boolean => content.includes(`${name.trim()}-`);
  if (functions !== undefined && content.includes('stream') && !functions.value.split(';').every(isBound))
    return doubtAt(lineOf(content, functions), 'names a function whose bindings the text does not show');
  const foreign = entries.find((entry) => {
    const key = keyOf(entry);
    const isOwn = key.split('.').some((word) => root.test(word)) || accounted.has(entry);
    return /bootstrap\.?(?:servers?|address)$|kafka\.(?:.*\.)?producers?\./.test(key) && !isOwn;
  });
  const predicate = `has a Kafka key that may belong to the application’s own producer, and not to that of ${title}`;
  return foreign === undefined ? null : doubtAt(lineOf(content, foreign), predicate);
}

/**
 * Checks that a file without a framework is meant for the library itself. Its keys must then be the library's own. Any
 * tool can put them under a prefix such as `kafka.producer` and add defaults, so such a text must turn idempotence on.
 */
export function findForeignKey(
  library: ProducerLibrary,
  content: string,
  entries: readonly ConfigEntry[],
  own: readonly (SettingLocation & {
    readonly entry: ConfigEntry;
    readonly owner: string;
    readonly isPassedOn: boolean;
  })[],
  settings: readonly SourceSetting[],
): Doubt | null {
  const names = listNames(library);
  const isForProducer = own.some(({ written }) => producerName.test(written));
  const isKnown = (name: string): boolean => {
    const key = splitIntoWords(name).join('.');
    if (consumerName.test(key)) return isForProducer;
    const isListed = names.some((each) => compactName(each) === compactName(name));
    return isListed || clientName.test(key) || diagnoseName(library, name, true) !== null;
  };
  const isBare = own.every(
    ({ scope, written, isPassedOn }) => isPassedOn || (scope.length === 0 && !/^[A-Z]/.test(written)),
  );
  const isIdempotent = settings.some(({ definition }) =>
    /^(?:enableIdempotence|transactionalId)$/.test(definition.key),
  );
  const foreign = isBare
    ? entries.find(({ path }) => !isKnown(path))
    : own.find(({ owner, written }) => owner !== '' || !isKnown(written))?.entry;
  const predicate =
    'has a key that the library does not read itself, and the program that does may change the defaults';
  // If the Kafka settings are under the application's own prefix, that is the cause, and not the file's other keys.
  const prefixed = entries.find(({ path }) => /\.bootstrap\.servers$/.test(path) && !isKnown(path));
  if (foreign !== undefined && prefixed !== undefined) return doubtAt(lineOf(content, prefixed), predicate, true);
  if (foreign !== undefined)
    return doubtAt(lineOf(content, foreign), 'has a key of another tool, which may change the defaults', true);
  const [first] = own;
  if (first === undefined) return { message: 'The text has no Kafka settings.', hidesDefaults: true };
  return isBare || isIdempotent ? null : doubtAt(lineOf(content, first.entry), predicate);
}
