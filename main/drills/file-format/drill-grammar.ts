// Derives the grammar of drill files from their schema. The structure comes from the schema's types, and the meaning of
// each value from the words that form-words.ts attaches to it.

import type { DrillField, DrillGrammar, DrillMeasureForm, DrillShape } from '../../contract/drill-grammar.ts';
import { drillMeasures, type MeasureName, type MeasureUnit } from '../../contract/measures.ts';
import { drillFileSchema } from './drill-file.ts';
import { formGroups, type FormWords } from './form-words.ts';

/** The properties of valibot's schemas that the grammar is derived from. */
type Schema = {
  readonly type: string;
  readonly form?: FormWords;
  readonly entries?: Readonly<Record<string, Schema>>;
  readonly options?: readonly unknown[];
  readonly wrapped?: Schema;
  readonly item?: Schema;
  readonly key?: Schema;
  readonly value?: Schema;
  readonly default?: unknown;
  readonly literal?: string | boolean;
};

const commonMeasures: readonly string[] = [
  'lost',
  'duplicated',
  'failed',
  'writesUnavailableMs',
  'skipped',
  'maxLag',
  'readsUnavailableMs',
  'recordsLost',
  'recordsTwice',
] satisfies MeasureName[];
/** The measures that count progress, for which a limit of 0 would fail every run. */
const progressMeasures: readonly string[] = [
  'sent',
  'acknowledged',
  'consumed',
  'copies',
  'handled',
  'registered',
] satisfies MeasureName[];
const measureGroups = {
  producer: 'Producers',
  group: 'Consumers',
  copier: 'Copiers',
  program: 'Your program',
  registrar: 'Schemas',
  run: 'Cluster',
  watch: 'Cluster',
  bandwidth: 'With a bandwidth limit',
  incident: 'On call',
};

export function buildDrillGrammar(): DrillGrammar {
  const common = commonMeasures.flatMap((name) => drillMeasures.filter((each) => each.name === name));
  return {
    file: shapeOf(drillFileSchema as Schema),
    groups: formGroups,
    measures: [...new Set([...common, ...drillMeasures])].map(
      ({ name, scope, clientKind, unit }): DrillMeasureForm => ({
        name,
        section: clientKind ? `${clientKind}s` : null,
        requires: scope === 'incident' ? 'incident' : scope === 'bandwidth' ? 'groups' : null,
        group: commonMeasures.includes(name) ? 'Common' : measureGroups[scope],
        isDuration: unit === 'milliseconds',
        initial: initialLimit(name, unit),
      }),
    ),
  };
}

function initialLimit(measure: string, unit: MeasureUnit): unknown {
  if (unit === 'milliseconds') return { atMost: '10s' };
  if (unit === 'share') return { atMost: 0.5 };
  if (measure === 'maxLag') return { atMost: 1000 };
  return progressMeasures.includes(measure) ? { atLeast: 1 } : 0;
}

const wordsOf = (schema: Schema): FormWords => ({ ...(schema.wrapped && wordsOf(schema.wrapped)), ...schema.form });

function shapeOf(schema: Schema, words = wordsOf(schema)): DrillShape {
  return { ...structureOf(schema, words), initial: words.initial };
}

function structureOf(schema: Schema, words: FormWords): DrillShape {
  const { kind, takesRacks = false, downState, optionLabels } = words;
  if (kind === 'duration') return { kind };
  if (kind === 'role') return { kind, isList: false, takesRacks, words: words.words ?? [], downState };
  if (kind === 'text') return textShape(words);
  if (schema.wrapped !== undefined) {
    const shape = structureOf(schema.wrapped, words);
    return shape.kind === 'number' && schema.type === 'nullable' ? { ...shape, isNullable: true } : shape;
  }
  if (schema.entries !== undefined) return { kind: 'fields', fields: Object.entries(schema.entries).map(fieldOf) };
  if (schema.item !== undefined)
    return { kind: 'list', item: shapeOf(schema.item), itemLabel: words.valueLabel ?? 'Item' };
  if (schema.value !== undefined) {
    const key = textShape({ ...schema.key?.form, suggestions: words.suggestions ?? [] });
    return { kind: 'map', key, value: shapeOf(schema.value) };
  }
  if (schema.literal !== undefined) return { kind: 'choice', options: [schema.literal] };
  switch (schema.type) {
    case 'union':
      return mergeVariants(schema.options as readonly Schema[], words);
    case 'picklist':
      return { kind: 'choice', options: schema.options as readonly string[], optionLabels };
    case 'boolean':
      return { kind: 'choice', options: [true, false], optionLabels: { true: 'Yes', false: 'No' } };
    case 'number':
      return { kind: 'number' };
    default:
      return textShape(words);
  }
}

function textShape({ refersTo = [], suggestions = [], optionLabels, startsWithLast }: FormWords): DrillShape {
  return { kind: 'text', refersTo, suggestions, optionLabels, startsWithLast };
}

function fieldOf([key, schema]: readonly [string, Schema]): DrillField {
  const { label = key, hint, group, valueLabel, fallback, isAdvanced, isOneOf } = wordsOf(schema);
  return {
    key,
    label,
    hint,
    group,
    valueLabel,
    shape: shapeOf(schema),
    isRequired: schema.type !== 'optional',
    fallback: /string|number|boolean/.test(typeof schema.default) ? String(schema.default) : fallback,
    isAdvanced,
    isOneOf,
  };
}

/** Merges the variants of a union into one shape. */
function mergeVariants(variants: readonly Schema[], words: FormWords): DrillShape {
  const [first = { kind: 'scalar' }, ...others] = variants.map((each) => shapeOf(each));
  const last = others.at(-1) ?? first;
  if (last.kind === 'fields') {
    const [shortLabel, fieldsLabel] = variants.map((each) => each.form?.label);
    return { ...last, short: first, shortLabel, fieldsLabel };
  }
  if (last.kind !== 'list') return { kind: 'scalar' };
  if (first.kind === 'role') return { ...first, isList: true, downState: words.downState };
  return { ...last, itemLabel: words.valueLabel ?? last.itemLabel };
}
