// Lists the value and the keys of every drill step, from the grammar that the builder's forms use.

import type { DrillField, DrillShape } from '../../main/contract/drill-grammar.ts';
import { actionNames } from '../../main/drills/file-format/drill-file.ts';
import { buildDrillGrammar } from '../../main/drills/file-format/drill-grammar.ts';

export const stepKeyColumns = ['step', 'single value', 'required keys', 'optional keys, with defaults in bold'];

const fieldsOf = (shape: DrillShape | undefined): readonly DrillField[] =>
  shape?.kind === 'fields' ? shape.fields : shape?.kind === 'list' ? fieldsOf(shape.item) : [];

/** The alternatives of a wait are its conditions, which have a table of their own. */
const isCondition = (shape: DrillShape): boolean => fieldsOf(shape).some(({ group }) => group !== undefined);

function describeValue(shape: DrillShape): string {
  switch (shape.kind) {
    case 'role':
      return [shape.isList ? 'one or more roles' : 'role', ...shape.words.map((word) => `\`${word}\``)].join(' or ');
    case 'text':
      return (shape.refersTo ?? []).map((section) => section.slice(0, -1)).join(' or ') || 'text';
    case 'choice':
      return shape.options.join('/');
    case 'list':
      return `list of ${describeValue(shape.item).replace(/^role$/, 'roles')}`;
    case 'fields':
      if (isCondition(shape)) return '[condition](#conditions)';
      return `${shape.short ? `${describeValue(shape.short)} or ` : ''}\`{ ${shape.fields.map(({ key }) => key).join(', ')} }\``;
    case 'scalar':
      return 'value';
    default:
      return shape.kind;
  }
}

function describeKey({ key, shape, fallback }: DrillField): string {
  if (shape.kind === 'choice')
    return `\`${key}\` ${shape.options.map((each) => (String(each) === fallback ? `**${each}**` : each)).join('/')}`;
  const unit = shape.kind === 'duration' && Number(fallback) > 0 ? 'ms' : '';
  return `\`${key}\` (${describeValue(shape)}${fallback ? `, **${fallback}${unit}**` : ''})`;
}

function describeColumns({ shape }: DrillField): readonly string[] {
  if (shape.kind !== 'fields') return [describeValue(shape), '', ''];
  const single = shape.short ? describeValue(shape.short) : '';
  if (isCondition(shape)) return [single, describeValue(shape), ''];
  const listKeys = (isListed: (field: DrillField) => unknown) => shape.fields.filter(isListed).map(describeKey);
  const required = [...listKeys(({ isRequired }) => isRequired), listKeys(({ isOneOf }) => isOneOf).join(' or ')];
  const optional = listKeys(({ isRequired, isOneOf }) => !isRequired && !isOneOf);
  return [single, required.filter((each) => each !== '').join(', '), optional.join(', ')];
}

/** Steps with the same keys share a row. */
export function listStepKeyRows(): string[][] {
  const steps = fieldsOf(fieldsOf(buildDrillGrammar().file).find(({ key }) => key === 'steps')?.shape);
  const actions = steps.filter(({ key }) => actionNames.includes(key));
  return [...Map.groupBy(actions, (step) => describeColumns(step).join()).values()].map((alike) => [
    alike.map(({ key }) => `\`${key}\``).join(' '),
    ...alike.slice(0, 1).flatMap(describeColumns),
  ]);
}
