// Checks whether a text contains the words that the user entered in a search box.

const normalize = (text: string): string => text.toLowerCase().replaceAll('-', ' ').replaceAll('’', "'");

/**
 * Whether `text` contains every word of `search` as a substring, in any order. Case is ignored, and hyphens count as
 * spaces.
 */
export function containsEveryWord(text: string, search: string): boolean {
  const searched = normalize(text);
  return normalize(search)
    .split(/\s+/)
    .every((word) => searched.includes(word));
}

/** Whether `search` is the whole of `text`, apart from case, hyphens and spacing. */
export function isSameText(text: string, search: string): boolean {
  const wordsOf = (each: string): string => normalize(each).trim().replaceAll(/\s+/g, ' ');
  return wordsOf(text) === wordsOf(search);
}
