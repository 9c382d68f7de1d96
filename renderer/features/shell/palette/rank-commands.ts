// Filters and ranks the palette's commands by the typed text. Enter runs the first one, so text that is not meant as a
// command, such as a record key, must never select a destructive command.

import { isSameText } from '../../../text/word-search.ts';
import { type PaletteCommand, commandGroups } from './command.ts';

/**
 * A command is destructive if it is marked as dangerous, or if its label starts with one of these verbs. It then
 * matches only if the user types the whole verb. Commands generated from a screen's buttons have only their label.
 */
const destructiveVerbs: ReadonlySet<string> = new Set(
  'abort cancel close cut delete disconnect elect fail fill freeze kill move power remove replace restart send slow stop'.split(
    ' ',
  ),
);

/** The scores of a command that contains every typed word, by where and how exactly the words occur. */
const wordScores = { wholeInLabel: 2, prefixInLabel: 1.5, prefixInDescription: 1, insideLabel: 0.75 };
/** Added if the label starts with the first typed word, which is usually its verb. */
const leadingWordBonus = 0.2;
/**
 * The score of a glossary term that exactly matches the typed text. Only an exact match of a command's label ranks
 * higher. The label comparison ignores a final "s".
 */
const exactTermScore = 3;
const exactLabelScore = 4;
/** The score of a drill, lesson or lab whose title, which follows a colon in its label, is the typed text. */
const exactTitleScore = 2.5;
const searchScore = 0.5;

/** These verbs are interchangeable, so that "new topic" finds "Create topic". */
const creationVerbs = ['create', 'new', 'add'];
const creationVerb = new RegExp(`^(${creationVerbs.join('|')})(?= )`, 'i');

type Rankable = Pick<PaletteCommand, 'group' | 'label' | 'hint' | 'words' | 'isDangerous'>;

/**
 * Returns the matching commands by group, best match first. With no typed text, returns all commands in group order.
 */
export function rankCommands<Item extends Rankable>(
  commands: readonly Item[],
  typed: string,
): readonly (readonly [PaletteCommand['group'], readonly Item[]])[] {
  const text = typed.trim();
  const ranked = commands
    .map((command) => ({
      command,
      score: text === '' ? 1 : scoreWithSynonyms(command, text),
    }))
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score || groupIndex(a.command) - groupIndex(b.command))
    .map(({ command }) => command);
  const groups = new Set(ranked.map(({ group }) => group));
  return [...groups].map((group) => [group, ranked.filter((command) => command.group === group)]);
}

const groupIndex = ({ group }: Rankable): number => commandGroups.indexOf(group);
const wordsOf = (text: string): string[] => text.toLowerCase().replaceAll('…', '').split(/\s+/);
const hasWordStartingWith = (text: string, prefix: string): boolean =>
  text
    .split(prefix)
    .slice(0, -1)
    .some((before) => !/[a-z\d]$/.test(before));

/** Another verb than the typed one counts only if the label matches. */
function scoreWithSynonyms(command: Rankable, text: string): number {
  const phrasings = creationVerb.test(text) ? creationVerbs.map((verb) => text.replace(creationVerb, verb)) : [];
  const scores = phrasings.map((each) => scoreOf(command, each)).filter((score) => score >= wordScores.prefixInLabel);
  return Math.max(scoreOf(command, text), ...scores);
}

function scoreOf({ group, label, hint = '', words = '', isDangerous }: Rankable, text: string): number {
  if (group === 'Search') return searchScore;
  const typedWords = wordsOf(text);
  if (label.toLowerCase() === `glossary: ${typedWords.join(' ')}`) return exactTermScore;
  const description = `${label} ${hint} ${words}`.toLowerCase();
  const labelWords = wordsOf(label);
  const plainLabel = labelWords.join(' ');
  const verb = /^[a-z]+/.exec(description)?.[0] ?? '';
  if ((isDangerous === true || destructiveVerbs.has(verb)) && !typedWords.includes(verb)) return 0;
  if (plainLabel.replace(/s$/, '') === typedWords.join(' ').replace(/s$/, '')) return exactLabelScore;
  if (isSameText(plainLabel.replace(/^\w+: /, ''), text)) return exactTitleScore;
  const bonus = labelWords[0] === typedWords[0] ? leadingWordBonus : 0;
  if (typedWords.every((word) => labelWords.includes(word))) return wordScores.wholeInLabel + bonus;
  if (typedWords.every((word) => hasWordStartingWith(plainLabel, word))) return wordScores.prefixInLabel + bonus;
  if (typedWords.every((word) => hasWordStartingWith(description, word))) return wordScores.prefixInDescription + bonus;
  // Part of a name, as in "open topic ventory", is a match only after the verb.
  return bonus > 0 && typedWords.every((word) => plainLabel.includes(word)) ? wordScores.insideLabel : 0;
}
