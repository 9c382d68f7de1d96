import { expect, test } from 'vitest';
import type { ParsedSchema } from '../../../../main/cluster/registry/formats/parsed-schema.ts';
import { parseSchema } from '../../../../main/cluster/registry/formats/parse-schema.ts';
import { compatibilityCases, type CompatibilityCase } from './golden-cases.ts';

/**
 * The cases in which Highwater's compatibility result deliberately differs from that of Confluent's registry, by case
 * number.
 */
const intentionalDifferences = new Map([
  [
    399,
    {
      why: 'the real registry failed with status 500',
      verdict: { backward: [], forward: ['EXCLUSIVE_MAXIMUM_DECREASED #/exclusiveMaximum'] },
    },
  ],
  [
    437,
    {
      why: 'the real registry ran with a library that did not know unevaluatedProperties',
      verdict: { backward: [], forward: ['PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL #/properties/b'] },
    },
  ],
]);

/**
 * Returns the type and path of each incompatibility. They are sorted, because Confluent's registry lists them in hash
 * map order.
 */
function listIncompatibilities(reader: ParsedSchema, writer: ParsedSchema): readonly string[] {
  return reader
    .incompatibilities(writer, false)
    // Confluent's registry reports no path for REQUIRED_FIELD_REMOVED.
    .map(({ type, path }) => `${type} ${type === 'REQUIRED_FIELD_REMOVED' ? null : path}`)
    .sort();
}

function expected(errors: CompatibilityCase['backwardErrors']): readonly string[] {
  return (errors ?? []).map(([type, path]) => `${type} ${path}`).sort();
}

test.each(compatibilityCases)(
  'matches the compatibility result recorded from Confluent’s registry for $format: $about ($n)',
  (change) => {
    const parse = (text: string) => parseSchema(change.format, text, { references: [], isNew: true });
    const [old, next] = [parse(change.old), parse(change.new)];
    const { backward, forward } = intentionalDifferences.get(change.n)?.verdict ?? {
      backward: expected(change.backwardErrors),
      forward: expected(change.forwardErrors),
    };
    expect({ backward: listIncompatibilities(next, old), forward: listIncompatibilities(old, next) }).toEqual({
      backward,
      forward,
    });
  },
);
