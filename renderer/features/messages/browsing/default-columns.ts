// Chooses the columns of a topic for which the user has chosen none, and sizes columns by their content.

import type { MessageView } from '../../../../main/contract/endpoints/messages.ts';
import { fieldValue, parseFieldPath, suggestFields } from './field-columns.ts';

export const fieldColumnsMax = 12;
const sampledMessagesMax = 30;
const characterWidth = 7.3;
const cellPadding = 22;
const widthStep = 20;
const widthMin = 60;
const widthMax = 220;

export const labelOfField = (field: string): string => field.replace(/^value\./, '');

/**
 * Returns the fields that at least half of the first values have. A field in `current` stays for as long as any of them
 * has it, so that the columns of a live list do not flicker.
 */
export function chooseDefaultFields(messages: readonly MessageView[], current: readonly string[]): readonly string[] {
  const sample = messages
    .filter(({ decoded, control }) => decoded.value !== null && control === null)
    .slice(0, sampledMessagesMax);
  if (sample.length === 0) return current;
  const counts = new Map<string, number>();
  for (const field of sample.flatMap((message) => suggestFields([message])))
    if (field.startsWith('value')) counts.set(field, (counts.get(field) ?? 0) + 1);
  const common = [...counts].filter(([, count]) => 2 * count >= sample.length).map(([field]) => field);
  return [...new Set([...current.filter((field) => counts.has(field)), ...common])].slice(0, fieldColumnsMax);
}

/**
 * Returns the fields that a filter expression names. A path through a list or a wildcard has no single value, so it
 * yields the longest part that has one.
 */
export function findFilteredFields(expression: string, messages: readonly MessageView[]): readonly string[] {
  // Quoted text is matched too, so that a path inside it is skipped.
  const tokens =
    expression.match(
      /"(?:[^"\\]|\\.)*"|'[^']*'|\b(?:key|value|headers)(?:\.[\p{L}\p{N}_$]+|\[(?:\d+|"(?:[^"\\]|\\.)*")\])+/gu,
    ) ?? [];
  const fields = tokens.flatMap((token) => {
    const prefixes = [token, ...[...token.matchAll(/[.[]/g)].map(({ index }) => token.slice(0, index)).reverse()];
    return prefixes.find((prefix) => sampleField(prefix, messages).length > 0) ?? [];
  });
  return [...new Set(fields)].slice(0, fieldColumnsMax);
}

export function measureFieldColumn(field: string, messages: readonly MessageView[]): number {
  return measureColumn([labelOfField(field), ...sampleField(field, messages)]);
}

export function measureKeyColumn(messages: readonly MessageView[]): number {
  // A key that is not plain text follows a word such as "guess" or "hex".
  return measureColumn(
    messages.slice(0, sampledMessagesMax).map(({ decoded: { key } }) => {
      if (key === null) return '';
      return key.guess === null && key.kind !== 'hex' ? key.text : `guess ${key.text}`;
    }),
  );
}

function sampleField(field: string, messages: readonly MessageView[]): readonly string[] {
  const path = parseFieldPath(field);
  if (path === null) return [];
  return messages.slice(0, sampledMessagesMax).flatMap((message) => {
    const value = fieldValue(message, path);
    return value.kind === 'text' ? value.text : [];
  });
}

function measureColumn(texts: readonly string[]): number {
  const width = cellPadding + characterWidth * Math.max(0, ...texts.map(({ length }) => length));
  return Math.min(widthMax, Math.max(widthMin, widthStep * Math.ceil(width / widthStep)));
}
