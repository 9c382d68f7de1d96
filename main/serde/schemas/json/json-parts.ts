// Resolves JSON Schema references and merges schemas that apply together. Pure.

import { isArray, isObject, type Json, type JsonObject } from '../../json/json-tree.ts';

/** Returns `true`, the schema that allows everything, if the reference cannot be resolved. */
export function resolveReference(root: Json, reference: string): Json {
  const [address = '', pointer = ''] = reference.split('#', 2);
  let found: Json | undefined = address === '' ? root : addressed(root, address);
  for (const part of decodeURIComponent(pointer).split('/').slice(1)) {
    const key = part.replaceAll('~1', '/').replaceAll('~0', '~');
    found = isObject(found) ? found.get(key) : isArray(found) ? found[Number(key)] : undefined;
  }
  return found ?? true;
}

/** Finds the definition whose name or `$id` is `address`. */
function addressed(root: Json, address: string): Json | undefined {
  if (!isObject(root)) return undefined;
  for (const place of ['$defs', 'definitions']) {
    const all = root.get(place);
    for (const [name, each] of isObject(all) ? all : []) {
      if (name === address || (isObject(each) && each.get('$id') === address)) return each;
    }
  }
  return undefined;
}

/** Combines `properties` and `required`. For other keywords, the second schema wins. */
export function mergeSchemas(first: JsonObject, second: JsonObject): JsonObject {
  const whole = new Map([...first, ...second]);
  const [a, b] = [first.get('properties'), second.get('properties')];
  if (isObject(a) && isObject(b)) whole.set('properties', new Map([...a, ...b]));
  const [needed, more] = [first.get('required'), second.get('required')];
  if (isArray(needed) && isArray(more)) whole.set('required', [...needed, ...more]);
  return whole;
}
