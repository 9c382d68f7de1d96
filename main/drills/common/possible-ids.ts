/**
 * Lists the strings by which a result may name its input: each of its parts as a whole, and each word in them. A dead
 * letter, for example, usually has the id of its input somewhere in its value.
 */
export function listPossibleIds(parts: readonly string[]): readonly string[] {
  return parts.flatMap((text) => [text, ...text.split(/[^\w-]+/)]);
}
