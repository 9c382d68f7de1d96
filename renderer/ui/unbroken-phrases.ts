// Finds the parts of a sentence that must stay on one line.

/** Matches a duration, a broker with its id, or a word with a hyphen, such as `orders-0`. */
const phrasePattern = /(\d[\d.,]* (?:ms|s|min)\b|[Bb]roker \d+|(?<!\S)\S+-\S+)/;
/** A longer name may be wider than its line, and must then be able to break. */
const phraseLengthMax = 32;

/** The parts concatenate to `sentence`. */
export function splitUnbrokenPhrases(sentence: string): { text: string; isUnbroken: boolean }[] {
  return sentence
    .split(phrasePattern)
    .map((text, index) => ({ text, isUnbroken: index % 2 === 1 && text.length <= phraseLengthMax }));
}
