// Detects where a new JSON Schema is stricter than the old one in simple keywords, such as `maxLength`, `pattern` and
// `enum`. The module does no I/O.

import type { Incompatibility } from '../parsed-schema.ts';
import type { LimitsByKeyword, NumberNode } from './schema-node.ts';

export type SchemaPath = readonly (string | number)[];
export type Incompatibilities = readonly Incompatibility[];

export function findTightenedLimits(old: LimitsByKeyword, next: LimitsByKeyword, path: SchemaPath): Incompatibilities {
  return [...next].flatMap(([keyword, is]) => {
    const was = old.get(keyword);
    // Convert the keyword to the upper-case form used in error types. For example, maxLength becomes MAX_LENGTH.
    const name = keyword.replace(/[A-Z]/g, (letter) => `_${letter}`).toUpperCase();
    const at = [...path, keyword];
    if (was === undefined) return [createIncompatibility(`${name}_ADDED`, at, `${keyword} ${is} was added`)];
    const isUpper = /max/i.test(keyword);
    if (isUpper ? is >= was : is <= was) return [];
    return [
      createIncompatibility(
        `${name}_${isUpper ? 'DECREASED' : 'INCREASED'}`,
        at,
        `${keyword} changed from ${was} to ${is}`,
      ),
    ];
  });
}

export function findIncompatiblePatternChange(
  was: string | null,
  is: string | null,
  path: SchemaPath,
): Incompatibilities {
  if (is === null || was === is) return [];
  const type = was === null ? 'PATTERN_ADDED' : 'PATTERN_CHANGED';
  return [createIncompatibility(type, [...path, 'pattern'], `strings must now match ${is}`)];
}

export function findIncompatibleNumberChanges(old: NumberNode, next: NumberNode, path: SchemaPath): Incompatibilities {
  return [
    ...findTightenedLimits(old.limits, next.limits, path),
    ...multiples(old.multipleOf, next.multipleOf, [...path, 'multipleOf']),
    ...(next.isInteger && !old.isInteger
      ? [createIncompatibility('TYPE_NARROWED', path, 'numbers must now be integers')]
      : []),
  ];
}

function multiples(was: string | null, is: string | null, path: SchemaPath): Incompatibilities {
  if (is === null) return [];
  if (was === null) return [createIncompatibility('MULTIPLE_OF_ADDED', path, `numbers must now be multiples of ${is}`)];
  if (isMultiple(was, is)) return [];
  const type = isMultiple(is, was) ? 'MULTIPLE_OF_EXPANDED' : 'MULTIPLE_OF_CHANGED';
  return [createIncompatibility(type, path, `numbers were multiples of ${was} and must be multiples of ${is}`)];
}

/**
 * Whether `number` is a multiple of `of`. Both are scaled to integers to avoid rounding errors, so that 0.3 is a
 * multiple of 0.1.
 */
function isMultiple(number: string, of: string): boolean {
  const digits = Math.max(...[number, of].map((each) => each.split('.')[1]?.length ?? 0));
  const scaleToInteger = (text: string) => Math.round(Number(text) * 10 ** digits);
  return scaleToInteger(of) !== 0 && scaleToInteger(number) % scaleToInteger(of) === 0;
}

export function findRemovedEnumValues(
  was: readonly string[],
  is: readonly string[],
  path: SchemaPath,
): Incompatibilities {
  if (was.every((value) => is.includes(value))) return [];
  const type = is.every((value) => was.includes(value)) ? 'ENUM_ARRAY_NARROWED' : 'ENUM_ARRAY_CHANGED';
  const missing = was.filter((value) => !is.includes(value)).join(', ');
  return [createIncompatibility(type, [...path, 'enum'], `these values are no longer allowed: ${missing}`)];
}

export function createIncompatibility(type: string, path: SchemaPath, message: string): Incompatibility {
  return { type, path: `#/${path.join('/')}`, message };
}
