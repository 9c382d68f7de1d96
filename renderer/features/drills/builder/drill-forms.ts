// The options and initial values of the builder's forms. Their words come from the grammar.

import type { DrillField, DrillShape } from '../../../../main/contract/drill-grammar.ts';
import { formatMeasureLabel, formatMeasureValue } from '../../../../main/results/words/measure-words.ts';
import { asYamlMap, formatYamlValue, isYamlMap, type YamlMap } from '../../../../main/serde/yaml/edit-yaml.ts';
import { listAliases, listValues, memberShape, type DrillScope } from './drill-names.ts';
import { isDurationKey, parseMeasureKey } from '../../../../main/contract/measures.ts';
import { containsEveryWord } from '../../../text/word-search.ts';

export type FormOption = {
  readonly value: string;
  readonly label: string;
  readonly group?: string | undefined;
  readonly isDisabled?: boolean;
};

const findMeasure = ({ grammar }: DrillScope, name: string) =>
  grammar.measures.find((each) => each.name === parseMeasureKey(name).name);

export function describeOption(scope: DrillScope, shape: DrillShape, value: string): FormOption {
  if (shape.kind === 'text' && shape.refersTo?.includes('measures'))
    return { value, label: formatMeasureLabel(value), group: findMeasure(scope, value)?.group };
  return { value, label: ('optionLabels' in shape ? shape.optionLabels?.[value] : undefined) ?? value };
}

/** Returns the kind of client that a value must name and that the drill lacks, such as "group". */
function findMissing(scope: DrillScope, shape: DrillShape): string | undefined {
  if (shape.kind === 'fields')
    return shape.fields.flatMap((field) => (field.isRequired && findMissing(scope, field.shape)) || [])[0];
  return shape.kind === 'text' && listValues(scope, shape).length === 0 ? shape.refersTo?.[0]?.slice(0, -1) : undefined;
}

export function describeAlternative(scope: DrillScope, { key, label, group, shape }: DrillField): FormOption {
  const missing = findMissing(scope, shape);
  return { value: key, label: missing ? `${label} (needs a ${missing})` : label, group, isDisabled: Boolean(missing) };
}

const commonSteps = ['wait', 'kill', 'start', 'restart', 'cutOff', 'heal'];

/** Other words under which people look for a step. */
const synonyms: Readonly<Record<string, string>> = {
  kill: 'crash',
  crashProducer: 'kill flush buffer',
  restartMembers: 'rolling deployment',
  addBroker: 'scale',
  freeze: 'pause hang',
  delay: 'latency slow',
  failRequests: 'error reject produce fetch commit',
  hold: 'stall replication',
  cutOff: 'isolate network partition replication',
};

/** Returns the steps whose label, key or group matches, with the best match first. An empty filter gives the common steps. */
export function filterSteps(steps: readonly FormOption[], filter: string): FormOption[] {
  const text = filter.trim().toLowerCase();
  if (text === '') return commonSteps.flatMap((key) => steps.filter(({ value }) => value === key));
  const exact = steps.filter(({ label, value }) => label.toLowerCase() === text || value.toLowerCase() === text);
  const byLabel = steps.filter(({ label }) => containsEveryWord(label, text));
  const related = steps.filter(({ label, value, group = '' }) =>
    containsEveryWord(`${label} ${value} ${group} ${synonyms[value] ?? ''}`, text),
  );
  return [...new Set([...exact, ...byLabel, ...related])];
}

/**
 * Summarizes the settings of a topic, a client or the cluster in the words of its form. Like the form, it leaves out the
 * advanced settings that have the value with which a new drill starts.
 */
export function describeSettings(shape: DrillShape | undefined, value: unknown): string {
  const format = (each: unknown): string =>
    typeof each === 'object' ? formatYamlValue(each).replaceAll(/^[{[] ?| ?[}\]]$/g, '') : String(each);
  return (shape?.kind === 'fields' ? shape.fields : [])
    .flatMap(({ key, label, hint, isAdvanced, shape: member }) => {
      const given = asYamlMap(value)[key];
      if (given === undefined || (isAdvanced && given === member.initial)) return [];
      const text = (member.kind === 'choice' && member.optionLabels?.[format(given)]) || format(given);
      return `${label}: ${text}${member.kind === 'number' && hint ? ` ${hint}` : ''}`;
    })
    .join(' · ');
}

/** Returns the form of an expectation's limit, whose unit and initial value depend on the measure. */
export function limitShape(scope: DrillScope, name: string): DrillShape {
  const shape = memberShape(memberShape(scope.grammar.file, 'expect'), name);
  const measure = findMeasure(scope, name);
  if (shape?.kind !== 'fields') return { kind: 'scalar' };
  const short: DrillShape = { kind: measure?.isDuration ? 'duration' : 'scalar' };
  const shapeOf = (key: string): DrillShape => (key === 'atMost' ? { ...short, initial: measure?.initial } : short);
  return {
    ...shape,
    short,
    fields: shape.fields.map((field) => ({ ...field, shape: shapeOf(field.key) })),
    initial: measure?.initial,
  };
}

/** Describes an expectation's limit as written in the file, such as `{ atMost: 15000 }`, as "at most 15 s". */
export function describeLimit(measure: string, limit: unknown): string {
  if (isYamlMap(limit)) {
    const bounds = Object.entries(limit).map(
      ([key, value]) =>
        `${key.replace(/[A-Z]/, (letter) => ` ${letter.toLowerCase()}`)} ${describeLimit(measure, value)}`,
    );
    return bounds.join(', ');
  }
  if (typeof limit !== 'number') return formatYamlValue(limit).replace(/(?<=^[\d.]+)(ms|s|m|h)$/, ' $1');
  return isDurationKey(measure) && limit >= 1000 ? `${limit / 1000} s` : formatMeasureValue(measure, limit);
}

/** Returns the alternatives to offer, such as the actions of a step. */
export function listAlternatives({ grammar }: DrillScope, shape: DrillShape): DrillField[] {
  const fields = shape.kind === 'fields' ? shape.fields : [];
  return grammar.groups.flatMap((group) => fields.filter((field) => field.group === group));
}

/** Returns the field that a single value sets, as the role does in `cutOff: broker 1`. */
export function findShortField(shape: DrillShape): DrillField | undefined {
  return shape.kind === 'fields' && shape.short?.kind === 'role' ? findTargetField(shape) : undefined;
}

export const hasTarget = (shape: DrillShape): boolean =>
  shape.kind === 'role' ||
  (shape.kind === 'fields' && shape.fields.some((field) => field.isRequired && hasTarget(field.shape)));

/** Returns the value with which a form starts. It has the required fields, and those with an initial value. */
export function initialValue(scope: DrillScope, shape: DrillShape): unknown {
  if (shape.initial !== undefined) return shape.initial;
  switch (shape.kind) {
    case 'duration':
      return '1s';
    case 'number':
      return 1;
    case 'scalar':
      return 0;
    case 'choice':
      return shape.options[0];
    case 'text':
      return listValues(scope, shape).at(shape.startsWithLast ? -1 : 0) ?? '';
    case 'role':
      return initialRole(scope, shape);
    case 'list':
      return [initialValue(scope, shape.item)];
    case 'map':
      return {};
    case 'fields': {
      // A form with required fields starts with them, unless its single value names the target.
      const needsFields = !findShortField(shape) && shape.fields.some((field) => field.isRequired);
      if (shape.short !== undefined && !needsFields) return initialValue(scope, shape.short);
      return initialFields(scope, shape);
    }
  }
}

function initialRole(scope: DrillScope, shape: Extract<DrillShape, { kind: 'role' }>): string | undefined {
  if (shape.downState === 'any') return listAliases(scope).at(-1) ?? 'broker 1';
  if (shape.downState !== undefined) return `${shape.downState} broker`;
  const roles = listValues(scope, shape);
  // The leader may be the broker that is down. A follower is always chosen among the running brokers.
  const follower =
    scope.leavesBrokerDown && shape.words.length === 0 && roles.find((each) => /^follower of/.test(each));
  return follower || roles[0];
}

export function initialFields(scope: DrillScope, shape: DrillShape): YamlMap {
  if (isYamlMap(shape.initial)) return shape.initial;
  const all = shape.kind === 'fields' ? shape.fields : [];
  const filled = all.filter((field) => !field.group && (field.isRequired || field.shape.initial !== undefined));
  const fields = [...listAlternatives(scope, shape).slice(0, 1), ...filled];
  return Object.fromEntries(fields.map((field) => [field.key, initialValue(scope, field.shape)]));
}

/** Returns the failures that can be aimed at one node, in the order in which steps are offered. */
export function listNodeFaults(scope: DrillScope, stepShape: DrillShape): DrillField[] {
  const isRunningNode = (shape: DrillShape | undefined) =>
    shape?.kind === 'role' && shape.downState === undefined && shape.words.length === 0;
  return listAlternatives(scope, stepShape).filter(
    ({ shape, group }) => group !== 'Cluster' && isRunningNode(findTargetField(shape)?.shape ?? shape),
  );
}

const findTargetField = (shape: DrillShape): DrillField | undefined =>
  shape.kind === 'fields' ? shape.fields.find((field) => field.isRequired && field.shape.kind === 'role') : undefined;

/** Returns the step that aims a fault at a role. A fault that has required settings gets their initial values. */
export function aimFault(scope: DrillScope, { key, shape }: DrillField, role: string): YamlMap {
  const [initial, target] = [initialValue(scope, shape), findTargetField(shape)];
  return { [key]: isYamlMap(initial) && target ? { ...initial, [target.key]: role } : role };
}

/** Converts typed text to a number or a boolean if the shape takes one. Returns undefined for an empty field. */
export function parseTypedValue(shape: DrillShape, text: string): unknown {
  if (text === '') return shape.kind === 'number' && shape.isNullable === true ? null : undefined;
  if (shape.kind === 'text' || shape.kind === 'role') return text;
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d{1,15}(\.\d+)?$/.test(text) ? Number(text) : text;
}

export function splitDuration(value: unknown): { amount: string; unit: string | undefined } {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  const [, amount, unit = 'ms'] = /^([-+]?[\d.]+)(ms|s|m)?$/.exec(text) ?? [];
  return amount === undefined ? { amount: text, unit: undefined } : { amount, unit };
}

/** Appends the unit to a number. Other text is kept, because it has its own unit or is reported as invalid. */
export function joinDuration(amount: string, unit: string): string | undefined {
  const text = amount.replaceAll(' ', '');
  return text === '' ? undefined : /^[-+]?[\d.]+$/.test(text) ? text + unit : text;
}

/** Sets a section of the file. A new section is placed before the first one that follows it in the grammar. */
export function withSection({ grammar, file }: DrillScope, section: string, value: unknown): YamlMap {
  if (section in file) return { ...file, [section]: value };
  const order = grammar.file.kind === 'fields' ? grammar.file.fields.map(({ key }) => key) : [];
  const entries = Object.entries(file);
  const next = entries.findIndex(([key]) => order.indexOf(key) > order.indexOf(section));
  return Object.fromEntries(entries.toSpliced(next < 0 ? entries.length : next, 0, [section, value]));
}
