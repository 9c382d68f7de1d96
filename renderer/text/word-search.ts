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
