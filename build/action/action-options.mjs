// Splits the `options` input of action.yml into arguments at whitespace, except inside quotes. Backslashes and `$` have
// no special meaning, so passwords and paths can contain them.

const quotedPattern = `(?<![^\\s=])(?:"([^"]*)"|'([^']*)')`;
const wordPattern = new RegExp(`(?:${quotedPattern}|\\S)+`, 'g');

/**
 * Splits the text into arguments. An opening quotation mark is recognized only at the start of an argument or right
 * after `=`, as in `--config "a=b c"` and `--config a="b c"`.
 * @param {string} text
 */
export function splitActionOptions(text) {
  return (text.match(wordPattern) ?? []).map((each) => each.replace(new RegExp(quotedPattern, 'g'), '$1$2'));
}
