// Masks JSON so that it stays valid for its JSON Schema. An enum value is replaced with one of the enum's values. Other
// scalars get the normal masking, which is retried if the schema rejects the result. As a last resort, a value is
// generated from the schema's range, pattern or format.

import { validate, type Schema, type SchemaObject, type Validator } from '@cfworker/json-schema';
import { generateMatchingText } from '../generator/pattern-text.ts';
import { isJson } from '../json/exact-json.ts';
import { formatDecimal, parseDecimal } from '../schemas/decimals.ts';
import { loadJsonSchema } from '../schemas/json/json-checker.ts';
import type { MaskingRuleCursor } from './field-cursor.ts';
import { maskJson, maskJsonScalar, type JsonConstraints } from './json-masker.ts';
import { UnmaskableRecordError } from './unmaskable.ts';
import type { ScalarMasker } from './value-masks.ts';

const attemptsMax = 40;
/**
 * If a schema has no minimum or no maximum, `numberInRange` chooses the missing bound so that the range spans at least
 * this many steps. For example, with `multipleOf: 5` and no bounds, the range is 0 to 5000.
 */
const openRangeSteps = 1000;

export class JsonSchemaMasker {
  readonly #masks: ScalarMasker;
  readonly #root: Schema;
  readonly #validator: Validator;
  /** The schemas that `#maskName` creates. They are not part of the document, so its validator rejects them. */
  readonly #namePatterns = new WeakSet<SchemaObject>();
  /** Caches whether a schema accepts a symbol, because checking every symbol against a `oneOf` takes quadratic time. */
  readonly #acceptedSymbols = new Map<Schema, Map<string, boolean>>();

  /** Throws InvalidSchema if `schemaText` cannot be parsed as a JSON Schema. */
  constructor(masks: ScalarMasker, schemaText: string) {
    this.#masks = masks;
    const { root, validator } = loadJsonSchema(schemaText, { shortCircuit: true });
    this.#root = root;
    this.#validator = validator;
  }

  mask(text: string, cursor: MaskingRuleCursor): string {
    if (!isJson(text)) throw new UnmaskableRecordError('is not valid JSON');
    const original: unknown = JSON.parse(text);
    const masked = maskJson(this.#masks, text, cursor, this.#constraints([this.#root], original));
    // Scalars are masked individually, so the result can violate a rule that spans several of them, such as
    // `uniqueItems`. Reject the record in that case, unless the original was already invalid.
    if (!this.#accepts(this.#root, JSON.parse(masked)) && this.#accepts(this.#root, original)) {
      throw new UnmaskableRecordError('would not match its JSON Schema after masking');
    }
    return masked;
  }

  #accepts(schema: Schema, value: unknown): boolean {
    const isNamePattern = typeof schema === 'object' && this.#namePatterns.has(schema);
    return (isNamePattern ? validate(value, schema) : this.#validator.validateAt(value, schema)).valid;
  }

  #resolveReference(schema: SchemaObject): Schema | undefined {
    return typeof schema.$ref === 'string' ? this.#validator.resolve(schema.$ref, schema) : undefined;
  }

  #acceptsSymbol(schema: Schema, symbol: string): boolean {
    const known = this.#acceptedSymbols.get(schema) ?? new Map<string, boolean>();
    const isAccepted = known.get(symbol) ?? this.#accepts(schema, JSON.parse(symbol));
    this.#acceptedSymbols.set(schema, known.set(symbol, isAccepted));
    return isAccepted;
  }

  #constraints(declared: readonly Schema[], value: unknown): JsonConstraints {
    const schemas = new Set<SchemaObject>();
    for (const schema of declared) this.#collect(schema, value, schemas);
    return {
      child: (name) => {
        const inner = [...schemas].flatMap((schema) => childSchemas(schema, name));
        return this.#constraints(inner, typeof value === 'object' && value !== null ? Reflect.get(value, name) : null);
      },
      roleOf: (name) => roleOfName([...schemas], name),
      maskName: (name) => this.#maskName([...schemas], name),
      mask: (scalar, limit) =>
        [...schemas].some((schema) => listedValues(schema).length > 0)
          ? this.#maskListedValue(declared, schemas, scalar)
          : (this.#findValidMask([...schemas], [...schemas], scalar, limit) ??
            maskJsonScalar(this.#masks, scalar, limit)),
    };
  }

  /** Masks a member name so that it still matches `propertyNames` and the same `patternProperties`. */
  #maskName(schemas: readonly SchemaObject[], name: string): string {
    const required = new Set<SchemaObject>();
    for (const schema of schemas) {
      this.#collect(schema.propertyNames, name, required);
      for (const pattern of matchingPatterns(schema, name)) {
        const namePattern = { pattern };
        this.#namePatterns.add(namePattern);
        required.add(namePattern);
      }
    }
    const quoted = JSON.stringify(name);
    const masked = this.#findValidMask([...required], [...required], quoted) ?? maskJsonScalar(this.#masks, quoted);
    return String(JSON.parse(masked));
  }

  /**
   * Adds the schema to `schemas`, along with its `$ref` target, its `allOf` parts and the branches that apply to
   * `value`. For `anyOf` and `oneOf`, only the first branch that the unmasked value matches is added.
   */
  #collect(schema: Schema | undefined, value: unknown, schemas: Set<SchemaObject>): void {
    if (typeof schema !== 'object' || schemas.has(schema)) return;
    schemas.add(schema);
    const chosen = [schema.anyOf, schema.oneOf].map((all) => all?.find((each) => this.#accepts(each, value ?? null)));
    const branch = schema.if === undefined ? true : this.#accepts(schema.if, value ?? null) ? schema.then : schema.else;
    const referenced = this.#resolveReference(schema);
    for (const part of [referenced, ...(schema.allOf ?? []), ...chosen, branch]) this.#collect(part, value, schemas);
  }

  /** Like `#collect`, but adds every branch, whether or not the value matches it. */
  #collectAllBranches(schema: Schema | undefined, schemas: Set<SchemaObject>): void {
    if (typeof schema !== 'object' || schemas.has(schema)) return;
    schemas.add(schema);
    const { allOf = [], anyOf = [], oneOf = [] } = schema;
    const referenced = this.#resolveReference(schema);
    for (const part of [referenced, ...allOf, ...anyOf, ...oneOf, schema.then, schema.else])
      this.#collectAllBranches(part, schemas);
  }

  /**
   * Masks a scalar that is restricted by an `enum` or a `const`. The replacement may come from any branch of the
   * field's schemas, not only from the branches that match the value (`matched`). In a `oneOf` of constants, the
   * matching branch would allow only the original value.
   */
  #maskListedValue(declared: readonly Schema[], matched: ReadonlySet<SchemaObject>, scalar: string): string {
    const branches = new Set<SchemaObject>();
    for (const schema of declared) this.#collectAllBranches(schema, branches);
    const listed = new Set([...branches].flatMap(listedValues).map((value) => JSON.stringify(value)));
    const symbols = [...listed].filter(
      (symbol) => symbol !== 'null' && declared.every((schema) => this.#acceptsSymbol(schema, symbol)),
    );
    const original = JSON.stringify(JSON.parse(scalar));
    if (symbols.length > 1) return this.#masks.symbol(original, symbols);
    const hasAlternative = [...branches].some((schema) => !matched.has(schema) && schema.type !== 'null');
    const masked = hasAlternative ? this.#findValidMask(declared, [...branches], scalar) : null;
    // If the schema lists only one value and there is no valid replacement, keep that value. It may be the
    // discriminator that tells the objects of a `oneOf` apart.
    return masked ?? (symbols[0] === original ? scalar : (symbols[0] ?? maskJsonScalar(this.#masks, scalar)));
  }

  /**
   * Returns a masked value that is valid for all schemas in `required`, or null if none is found. Tries the default
   * masked value first. The other candidates include values derived from the ranges, patterns and formats of the
   * schemas in `sources`.
   */
  #findValidMask(
    required: readonly Schema[],
    sources: readonly SchemaObject[],
    scalar: string,
    limit?: number,
  ): string | null {
    const fits = (json: string): boolean => required.every((schema) => this.#accepts(schema, JSON.parse(json)));
    const usual = maskJsonScalar(this.#masks, scalar, limit);
    if (fits(usual)) return usual;
    const original: unknown = JSON.parse(scalar);
    for (const candidate of candidatesFor(this.#masks, sources, usual, limit)) {
      if (JSON.parse(candidate) !== original && fits(candidate)) return candidate;
    }
    return null;
  }
}

function listedValues(schema: SchemaObject): readonly unknown[] {
  return 'const' in schema ? [schema.const] : (schema.enum ?? []);
}

function matchingPatterns({ patternProperties = {} }: SchemaObject, name: string): readonly string[] {
  return Object.keys(patternProperties).filter((pattern) => new RegExp(pattern, 'u').test(name));
}

function roleOfName(schemas: readonly SchemaObject[], name: string): ReturnType<JsonConstraints['roleOf']> {
  const declares = ({ properties = {}, required = [] }: SchemaObject): boolean =>
    Object.hasOwn(properties, name) || required.includes(name);
  if (schemas.some(declares)) return 'field';
  const isMap = (schema: SchemaObject): boolean =>
    matchingPatterns(schema, name).length > 0 ||
    (typeof schema.additionalProperties === 'object' && Object.keys(schema.additionalProperties).length > 0);
  return schemas.some(isMap) ? 'map-key' : 'undeclared';
}

function childSchemas(schema: SchemaObject, name: string | number): readonly Schema[] {
  if (typeof name === 'number') {
    const { items, prefixItems, additionalItems } = schema;
    const [first, rest] = Array.isArray(items) ? [items, additionalItems] : [prefixItems, items];
    return [first?.[name] ?? rest ?? schema.unevaluatedItems ?? true];
  }
  const matchingSchemas = matchingPatterns(schema, name).map((pattern) => schema.patternProperties?.[pattern] ?? true);
  if (schema.properties && Object.hasOwn(schema.properties, name))
    matchingSchemas.push(schema.properties[name] ?? true);
  return matchingSchemas.length > 0 ? matchingSchemas : [schema.additionalProperties ?? true];
}

/** Yields other masked values to try, as JSON text, when the schemas reject the default masked value `usual`. */
function* candidatesFor(
  masks: ScalarMasker,
  schemas: readonly SchemaObject[],
  usual: string,
  limit?: number,
): Generator<string> {
  // First mask the masked value again and again, because one of the results may fit the schema (cycle walking). Try
  // random values last, because they are more likely to give two different inputs the same output.
  let repeated = usual;
  for (let attempt = 0; attempt < attemptsMax; attempt++) yield (repeated = maskJsonScalar(masks, repeated, limit));
  const random = masks.permutation.random(`schema ${usual}`);
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    if (!usual.startsWith('"')) yield numberInRange(schemas, random.next(), attempt >= attemptsMax / 2);
    for (const { pattern, format } of usual.startsWith('"') ? schemas : []) {
      const source = pattern ?? formatPatterns[format ?? ''];
      const text = source === undefined ? null : generateMatchingText(source, random);
      if (text !== null) yield JSON.stringify(text);
    }
  }
}

const clockPattern = '[01]\\d:[0-5]\\d:[0-5]\\dZ';
const datePattern = '20[0-2]\\d-0[1-9]-1\\d';
const urlPattern = '^https://example\\.com/[a-z]{12}$';
const formatPatterns: Readonly<Record<string, string>> = {
  duration: '^P[1-9]\\d{2}DT[1-9]\\d{3}S$',
  date: `^${datePattern}$`,
  time: `^${clockPattern}$`,
  'date-time': `^${datePattern}T${clockPattern}$`,
  email: '^[a-z]{12}@example\\.com$',
  ipv6: '^2001:db8:(:[0-9a-f]{4}){4}$',
  uuid: '^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-8[0-9a-f]{3}-[0-9a-f]{12}$',
  uri: urlPattern,
  url: urlPattern,
  'uri-reference': urlPattern,
};

/**
 * Picks a number between the schemas' minimum and maximum. `share` is a random number in [0, 1). If the range is wider
 * than 100, the result is normally a whole number. `isFine` turns that rounding off.
 */
function numberInRange(schemas: readonly SchemaObject[], share: number, isFine: boolean): string {
  const numbers = (...keywords: readonly string[]): number[] =>
    schemas.flatMap((schema) => keywords.map((keyword): unknown => schema[keyword])).filter(isNumber);
  let [min, max] = [
    Math.max(...numbers('minimum', 'exclusiveMinimum')),
    Math.min(...numbers('maximum', 'exclusiveMaximum')),
  ];
  const isInteger = schemas.some(({ type }) => [type].flat().includes('integer'));
  const fineStep = max - min < 1 ? 10 ** Math.floor(Math.log10(max - min) - 3) : 0.001;
  const [step = isInteger || (!isFine && max - min > 100) ? 1 : fineStep] = numbers('multipleOf');
  if (min === -Infinity) min = Math.min(0, max - openRangeSteps * step);
  if (max === Infinity) max = min + openRangeSteps * step;
  const [first, last] = [Math.ceil(min / step), Math.floor(max / step)];
  const steps = first + Math.floor(share * Math.min(last - first + 1, Number.MAX_SAFE_INTEGER));
  const unit = parseDecimal(String(step));
  if (unit === null || !Number.isFinite(steps)) return String(min);
  return formatDecimal({ unscaled: BigInt(steps) * unit.unscaled, scale: unit.scale });
}

const isNumber = (value: unknown): value is number => typeof value === 'number';
