// Splits a typed command into the program and its arguments, without a shell. Quotes group words. A backslash can
// escape only a quote character. Other backslashes, as in Windows paths, are kept.

/** Returns the words of the command, or null if a quote is not closed. */
export function splitCommand(line: string): readonly string[] | null {
  const words: string[] = [];
  let word: string | null = null;
  let quote: string | null = null;
  for (let index = 0; index < line.length; index++) {
    const sign = line.charAt(index);
    const next = line.charAt(index + 1);
    if (quote === null && /\s/.test(sign)) {
      if (word !== null) words.push(word);
      word = null;
    } else if (sign === quote) {
      quote = null;
    } else if (quote === null && (sign === '"' || sign === "'")) {
      quote = sign;
      word ??= '';
    } else if (sign === '\\' && (next === '"' || next === "'") && quote !== "'") {
      word = (word ?? '') + next;
      index += 1;
    } else {
      word = (word ?? '') + sign;
    }
  }
  if (quote !== null) return null;
  return word === null ? words : [...words, word];
}
