// Finds the braces in a service's command or variable that were meant as a placeholder. This module does no I/O.
//
// Most braces belong to JSON, awk or a template, and must stay as they are. So the short names get no tolerance, or
// `{date}` would count as `{data}`, and the others get less than in the rest of the file, or `{secret}` would be `{secured}`.

import { editDistance } from '../core/text/closest-name.ts';

/** `guess` matches a name in lower case and without separators. */
const placeholders: readonly { readonly name: string; readonly editsMax: number; readonly guess?: RegExp }[] = [
  {
    name: 'bootstrap',
    editsMax: 2,
    guess: /^(?:kafka)?(?:bootstrap(?:servers?|url|address)?|brokers?|brokerlist)$|^kafka$/,
  },
  { name: 'registry', editsMax: 1, guess: /^(?:schema)?registry(?:url)?$/ },
  { name: 'secured', editsMax: 1 },
  { name: 'external', editsMax: 1 },
  { name: 'instance', editsMax: 1 },
  { name: 'port', editsMax: 0 },
  { name: 'data', editsMax: 0 },
];

/** A sign before the brace marks the variable of another program, as in `${a}`, `#{a}`, `%{a}` or `{{a}}`. */
const bracedName = /(?<![$#%@{])\{([\w.-]{1,40})\}/g;

/** Returns the message for the first such name, or null if there is none. */
export function findMisspelledPlaceholder(text: string): string | null {
  for (const [, written = ''] of text.matchAll(bracedName)) {
    const plain = written.toLowerCase().replaceAll(/[_.-]/g, '');
    const meant = placeholders.find(
      ({ name, editsMax, guess }) => guess?.test(plain) || editDistance(plain, name) <= editsMax,
    );
    if (meant !== undefined && meant.name !== written)
      return `{${written}} is no placeholder; did you mean {${meant.name}}? If the braces are your program's, put a space inside them`;
  }
  return null;
}
