// What a JSON Schema says in several places: references, and schemas that must all hold. Pure.

import { isArray, isObject, type Json, type JsonObject } from '../../json/json-tree.ts';

/** `true`, which allows everything, where the reference leads nowhere. */
export function referredTo(root: Json, reference: string): Json {
  const [address = '', pointer = ''] = reference.split('#', 2);
  let found: Json | undefined = address === '' ? root : addressed(root, address);
  for (const part of decodeURIComponent(pointer).split('/').slice(1)) {
    const key = part.replaceAll('~1', '/').replaceAll('~0', '~');
    found = isObject(found) ? found.get(key) : isArray(found) ? found[Number(key)] : undefined;
  }
  return found ?? true;
}

/** A schema inside of this one that has the address. */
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

/** Properties and what is required add up; of other keywords the later one counts. */
export function merged(first: JsonObject, second: JsonObject): JsonObject {
  const whole = new Map([...first, ...second]);
  const [a, b] = [first.get('properties'), second.get('properties')];
  if (isObject(a) && isObject(b)) whole.set('properties', new Map([...a, ...b]));
  const [needed, more] = [first.get('required'), second.get('required')];
  if (isArray(needed) && isArray(more)) whole.set('required', [...needed, ...more]);
  return whole;
}
