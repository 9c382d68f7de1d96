// Removes the values of variables from a probe or a recording that an earlier version has saved. This module does no I/O.

/** These fields can quote the program's output. Any other, such as a topic's name, must stay even if it equals a value. */
const quotingFields = new Set(['lastWords', 'verifyFailure', 'failure', 'why', 'note', 'text', 'summary', 'narration']);

export const maskTexts = <Saved>(saved: Saved, mask: (text: string) => string): Saved =>
  JSON.parse(
    JSON.stringify(saved, (field, value: unknown) =>
      typeof value === 'string' && quotingFields.has(field) ? mask(value) : value,
    ),
  ) as Saved;
