// The words of `options` in action.yml, as a shell would split them: at blanks, except inside quotes. Nothing else has a
// meaning, so that passwords and paths are passed on as they are.

const quoted = `(?<![^\\s=])(?:"([^"]*)"|'([^']*)')`;
const word = new RegExp(`(?:${quoted}|\\S)+`, 'g');

/**
 * A quote opens at the beginning of a word or of a value: `--config "a=b c"`, `--config a="b c"`.
 * @param {string} text
 */
export function optionsIn(text) {
  return (text.match(word) ?? []).map((each) => each.replace(new RegExp(quoted, 'g'), '$1$2'));
}
