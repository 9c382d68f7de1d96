// Completes the keys and names of a drill file at the cursor. The text is usually incomplete, so the word at the cursor
// is replaced with a marker, which is then located in the parser's best effort.

import { isPair, isSeq, parseDocument, visit, type Document } from 'yaml';
import type { DrillGrammar, DrillShape } from '../../../../main/contract/drill-grammar.ts';
import { asYamlMap } from '../../../../main/serde/yaml/edit-yaml.ts';
import type { EditorCompletions } from '../../../ui/editor-completions.ts';
import { listValues, memberShape, type DrillScope } from './drill-names.ts';

const marker = 'cursorMarker';

export function completeDrill(grammar: DrillGrammar, text: string, offset: number): EditorCompletions | null {
  const line = text.slice(0, offset).split('\n').at(-1) ?? '';
  if (/(^|\s)#/.test(line)) return null;
  const [, before = '', word = ''] = /^(.*(?:: |[[{,]) *|(?: *- )* *)(.*)$/.exec(line) ?? [];
  const from = offset - word.length;
  const after = text.slice(offset).replace(/^[\w.-]*/, '');
  const hasColon = after.startsWith(':');
  const startsEntry = /^[ -]*$/.test(before);
  const document = parseDocument(`${text.slice(0, from)}${marker}${startsEntry && !hasColon ? ': ' : ''}${after}`);
  const place = findMarker(document);
  const shape = place?.path.reduce<DrillShape | undefined>(memberShape, grammar.file);
  if (place === null || shape === undefined) return null;

  const scope = { grammar, file: readFile(document) };
  const needsBraces = !place.isKey;
  const keys = listKeys(scope, shape).map(({ key, detail }) => ({
    label: key,
    detail,
    insert: needsBraces ? `{ ${key}: ` : hasColon ? key : `${key}: `,
    closing: needsBraces ? ' }' : '',
  }));
  // An item of a block list was marked as a key, but it may also be a single value.
  const takesValue = !place.isKey || (shape.kind !== 'fields' && shape.kind !== 'map');
  const values = takesValue ? listValues(scope, shape).map((label) => ({ label, insert: label })) : [];
  return { from, options: [...values, ...keys] };
}

function listKeys(scope: DrillScope, shape: DrillShape): { key: string; detail: string }[] {
  if (shape.kind === 'map') return listValues(scope, shape.key).map((key) => ({ key, detail: '' }));
  return (shape.kind === 'fields' ? shape.fields : []).map((field) => ({
    key: field.key,
    detail: field.group ? field.label : (field.fallback ?? ''),
  }));
}

/** Returns the path of the marked value, or of the map in which the marker is a key. */
function findMarker(document: Document): { path: (string | number)[]; isKey: boolean } | null {
  const found: { path: (string | number)[]; isKey: boolean }[] = [];
  visit(document, {
    Scalar(role, node, ancestors) {
      if (node.value !== marker) return;
      const path = ancestors.flatMap<string | number>((each) =>
        isPair(each) ? String(each.key) : isSeq(each) ? 0 : [],
      );
      found.push({ path: role === 'key' ? path.slice(0, -1) : path, isKey: role === 'key' });
    },
  });
  return found[0] ?? null;
}

function readFile(document: Document): DrillScope['file'] {
  try {
    return asYamlMap(document.toJS());
  } catch {
    // The library throws if an alias has no anchor yet. Keys can still be completed.
    return {};
  }
}
