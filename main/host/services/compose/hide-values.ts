// Removes the values of variables from a message of Compose or of the engine. This module does no I/O.

/** A shorter value, such as "1" or "dev", occurs in ordinary messages and cannot be a secret. */
const valueLengthMin = 4;
/** Compose quotes the rest of a file of variables that it cannot parse, so the value is not known. */
const quotedFile =
  /(unterminated quoted value|unexpected character|key cannot contain a space|invalid interpolation format(?: for \S+?(?=[:.]?(?:\s|$)))?|invalid template|cannot unmarshal !!\w+).*/is;

export type NamedValue = readonly [name: string, value: string];

/** Returns a function that writes `${NAME}` in the place of each value. */
export function createValueHider(variables: readonly NamedValue[]): (text: string) => string {
  const names = new Map<string, string>();
  for (const [name, value] of variables) {
    // A message can have a value in quotes with escapes, one of its lines, or the password of its URL.
    const password = /:\/\/[^:/]*:(.+)@/.exec(value)?.[1] ?? '';
    for (const form of [value, JSON.stringify(value).slice(1, -1), ...value.split(/\r?\n/), password])
      if (form.trim().length >= valueLengthMin && !names.has(form)) names.set(form, name);
  }
  const forms = [...names.keys()]
    .toSorted((one, other) => other.length - one.length)
    .map((each) => RegExp.escape(each));
  const pattern = new RegExp(`(?<![a-zA-Z\\d])(?:${forms.join('|') || '(?!)'})(?![a-zA-Z\\d])`, 'g');
  return (text) => text.replace(quotedFile, '$1').replace(pattern, (found) => `\${${names.get(found) ?? ''}}`);
}
