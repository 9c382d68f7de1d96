// Pure functions that decide which of a form's values are stored, and which stored values are restored.

import * as v from 'valibot';

export type FormValues = Readonly<Record<string, unknown>>;

/**
 * The maximum length of a stored form value, in characters of JSON. Larger values are skipped, because the preferences
 * have a size limit and are rewritten on every change.
 */
const valueLengthMax = 256 * 1024;

const secretPatterns = [
  // Matches a secret's name followed by `=` or `:`, such as `password=` or `"apiKey":`.
  /(?:passw(?:or)?d|passphrase|secret|token|credentials?|jaas\.config|user\.info|authorization|(?:api|access|private|\.)[-_]?key)["']?\s*[=:]/i,
  // The short names `pass`, `pw` and `pwd` match only if no letter precedes them, so that `bypass=true` is not treated
  // as a secret.
  /(?<![a-z])(?:pass|pwd?)["']?\s*[=:]/i,
  /[A-Z]_(?:KEY|AUTH)=/,
  // Matches a command-line option that takes a secret, such as `--password`.
  /(?:^|\s)--?[\w.-]{0,40}(?:passw(?:or)?d|passphrase|secret|token|(?:api|access|secret)-?key|(?<![a-z])(?:pass|pwd))\s/i,
  // Matches `user:password` in a URL or after `-u` or `--user`.
  /:\/\/[^\s/:@]{0,200}:[^\s/@]{1,200}@|\s(?:-u|--user)[\s=]\S{1,200}:/,
  /PRIVATE KEY-----/,
];

/**
 * Whether free text appears to contain a secret. This is only a second line of defense: a form must already exclude its
 * password and key fields from the input that it saves.
 */
export function mayContainSecret(text: string): boolean {
  return secretPatterns.some((pattern) => pattern.test(text));
}

/**
 * Returns the values that differ from the form's defaults, or null if there are none to store. Oversized values and
 * strings that appear to contain a secret are left out. Strings nested in arrays or objects are not checked for
 * secrets.
 */
export function selectFormValuesToStore(defaults: FormValues, current: FormValues): FormValues | null {
  const entries = Object.entries(current).filter(([name, value]) => {
    const json = JSON.stringify(value ?? null);
    if (json === JSON.stringify(defaults[name] ?? null) || json.length > valueLengthMax) return false;
    return typeof value !== 'string' || !mayContainSecret(value);
  });
  return entries.length === 0 ? null : Object.fromEntries(entries);
}

/**
 * Applies the stored values one by one, so that an invalid value does not prevent the other fields from being restored.
 */
export function restoreFormValues<Values extends FormValues>(
  schema: v.GenericSchema<unknown, Values>,
  defaults: Values,
  stored: FormValues,
): Values {
  let values = defaults;
  for (const [name, value] of Object.entries(stored)) {
    const parsed = v.safeParse(schema, { ...values, [name]: value });
    if (parsed.success) values = parsed.output;
  }
  return values;
}
