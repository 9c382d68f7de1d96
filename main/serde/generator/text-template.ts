// Messages without a schema: a text with places in double braces, each filled like a field of that name. Also {{1..100}} for a number
// between both, {{a|b|c}} for one of them, and {{key}} for the key of the message. Pure.

import { FieldValues, type Random } from './field-values.ts';

export const templateExample = `{
  "id": "{{uuid}}",
  "customer": "{{name}}",
  "email": "{{email}}",
  "city": "{{city}}",
  "amount": {{amount}},
  "status": "{{new|paid|shipped}}",
  "createdAt": "{{created at}}"
}`;

const placePattern = /\{\{\s*(.*?)\s*\}\}/g;

/** `key` null: the message has none. */
export function filledTemplate(template: string, random: Random, key: string | null): string {
  const values = new FieldValues(random);
  return template.replace(placePattern, (_place, inside: string) => {
    if (inside === 'key') return key ?? '';
    const [, from, to] = /^(-?\d+)\.\.(-?\d+)$/.exec(inside) ?? [];
    if (from !== undefined && to !== undefined) {
      return String(Number(from) + random.below(Math.max(1, Number(to) - Number(from) + 1)));
    }
    return inside.includes('|') ? values.pick(inside.split('|')).trim() : values.text(inside);
  });
}
