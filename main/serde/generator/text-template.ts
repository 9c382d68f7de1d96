// Generates messages from a text template instead of a schema. A placeholder such as {{email}} gets a value that suits
// its name. In addition, {{1..100}} is a number in that range, {{a|b|c}} is one of the choices, and {{key}} is the
// message key. The module does no I/O.

import { FieldValueGenerator, type RandomSource } from './field-values.ts';

export const templateExample = `{
  "id": "{{uuid}}",
  "customer": "{{name}}",
  "email": "{{email}}",
  "city": "{{city}}",
  "amount": {{amount}},
  "status": "{{new|paid|shipped}}",
  "createdAt": "{{created at}}"
}`;

const placeholderPattern = /\{\{\s*(.*?)\s*\}\}/g;

/** Fills in a template's placeholders. `key` replaces {{key}}, which becomes empty if `key` is null. */
export function fillTemplate(template: string, random: RandomSource, key: string | null): string {
  const values = new FieldValueGenerator(random);
  return template.replace(placeholderPattern, (_place, inside: string) => {
    if (inside === 'key') return key ?? '';
    const [, from, to] = /^(-?\d+)\.\.(-?\d+)$/.exec(inside) ?? [];
    if (from !== undefined && to !== undefined) {
      return String(Number(from) + random.below(Math.max(1, Number(to) - Number(from) + 1)));
    }
    return inside.includes('|') ? values.pick(inside.split('|')).trim() : values.text(inside);
  });
}
