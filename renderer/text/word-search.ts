// Matches typed search text against a description.

const normalize = (text: string): string => text.toLowerCase().replaceAll('-', ' ').replaceAll('’', "'");

/** Whether `text` contains every word of `search`, in any order. Case and hyphens are ignored. */
export function containsEveryWord(text: string, search: string): boolean {
  const searched = normalize(text);
  return normalize(search)
    .split(/\s+/)
    .every((word) => searched.includes(word));
}
