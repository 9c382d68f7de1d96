// Finds glossary terms in text.

import { containsEveryWord } from '../../text/word-search.ts';
import { glossary } from './glossary.ts';
import type { GlossaryTerm } from './glossary-term.ts';

export type TermMatch = { readonly term: GlossaryTerm; readonly start: number; readonly end: number };

/** Phrases that contain a glossary word with a non-Kafka meaning. They are not matched as terms. */
const otherSenses = ['private key', 'access key', 'secret key', 'api key', 'key file', 'clock offset', 'tcp segment'];

const spellingsOf = ({ name, aliases }: GlossaryTerm): readonly string[] =>
  [name, ...aliases].map((each) => each.toLowerCase());
const termsBySpelling = new Map(glossary.flatMap((term) => spellingsOf(term).map((each) => [each, term] as const)));

/**
 * Longer spellings come first, so that "leader epoch" wins over "leader". A word inside a longer name, such as the
 * topic `my-transactions` or the config `segment.bytes`, does not match.
 */
const alternatives = [...termsBySpelling.keys(), ...otherSenses]
  .toSorted((a, b) => b.length - a.length)
  .map((spelling) => spelling.replaceAll('.', String.raw`\.`).replaceAll(' ', String.raw`\s+`));
const pattern = new RegExp(String.raw`(?<![\w.-])(${alternatives.join('|')})(?:e?s)?(?![\w-]|\.\w)`, 'gi');

export function findGlossaryTerms(text: string): readonly TermMatch[] {
  return [...text.matchAll(pattern)].flatMap(({ 0: matchedText, 1: spelling = '', index }) => {
    const term = termsBySpelling.get(spelling.toLowerCase().replaceAll(/\s+/g, ' '));
    return term === undefined ? [] : [{ term, start: index, end: index + matchedText.length }];
  });
}

/** Returns the distinct glossary terms in `texts`, in order of their first appearance. */
export function distinctTermsIn(texts: readonly string[]): readonly GlossaryTerm[] {
  return [...new Set(texts.flatMap((text) => findGlossaryTerms(text).map(({ term }) => term)))];
}

/** Searches the names and aliases, and lists an exact match first. A setting may have a value, as in `acks=all`. */
export function searchTermNames(search: string): readonly GlossaryTerm[] {
  const name = search.replace(/(?<=\w)=.*/, '');
  const exact = termsBySpelling.get(name.trim().toLowerCase());
  const partial = glossary.filter((term) => term !== exact && containsEveryWord(spellingsOf(term).join(' '), name));
  return exact ? [exact, ...partial] : partial;
}

/**
 * Searches the glossary. The results are ordered by how they match: an exact name or alias first, then partial matches
 * of a name or alias, then matches in the explanation.
 */
export function searchGlossary(search: string): readonly GlossaryTerm[] {
  const byExplanation = glossary.filter(({ name, explanation }) => containsEveryWord(`${name} ${explanation}`, search));
  return [...new Set([...searchTermNames(search), ...byExplanation])];
}
