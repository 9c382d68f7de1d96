// Attaches the words and initial values of the builder's forms to the schemas of a drill file. They have no effect on
// validation. drill-grammar.ts collects them.

import type { DownState, DrillReference } from '../../contract/drill-grammar.ts';

/** The groups of actions and conditions, in the order in which they are offered. */
export const formGroups = [
  'Time',
  'Broker',
  'Faults',
  'Network',
  'Disk and clock',
  'Partitions',
  'Producers',
  'Consumers',
  'Any client',
  'Your program',
  'Copiers',
  'Cluster',
] as const;
export type FormGroup = (typeof formGroups)[number];

export type FormWords = {
  readonly label?: string;
  /** The unit, or a short explanation. */
  readonly hint?: string;
  /** Marks one of several alternatives, such as an action or a condition. */
  readonly group?: FormGroup;
  /** The label of an alternative's value, or of a list's items. */
  readonly valueLabel?: string;
  /** The value with which a form starts. An optional field that has one is filled in too. */
  readonly initial?: unknown;
  /** A default that is applied after validation, and that the schema therefore does not state. */
  readonly fallback?: string;
  readonly isAdvanced?: boolean;
  readonly isOneOf?: boolean;
  /** Overrides the kind of control that follows from the schema's type. */
  readonly kind?: 'duration' | 'role' | 'text';
  readonly refersTo?: readonly DrillReference[];
  readonly startsWithLast?: boolean;
  /** Common values of a text, or common keys of a map. */
  readonly suggestions?: readonly string[];
  /** The labels of a choice's options, or of a text's suggestions. */
  readonly optionLabels?: Readonly<Record<string, string>>;
  readonly takesRacks?: boolean;
  /** Words that a role accepts in addition to roles, such as `all`. */
  readonly words?: readonly string[];
  readonly downState?: DownState;
};

/** Returns a copy of the schema with more words. A valibot pipe inherits the words of its first schema. */
export function withWords<Schema extends object>(schema: Schema, words: FormWords): Schema {
  return { ...schema, form: { ...(schema as { form?: FormWords }).form, ...words } };
}

export const field = <Schema extends object>(label: string, schema: Schema, words: FormWords = {}): Schema =>
  withWords(schema, { label, ...words });

/** A field that the form shows only on request, or if it has a value. */
export const advanced = <Schema extends object>(label: string, schema: Schema, words: FormWords = {}): Schema =>
  field(label, schema, { isAdvanced: true, ...words });

/** An action of a step, or a condition of a wait. */
export const choice = <Schema extends object>(
  group: FormGroup,
  label: string,
  schema: Schema,
  words: FormWords = {},
): Schema => field(label, schema, { group, ...words });

export const commonRequests = ['Produce', 'Fetch', 'Metadata', 'OffsetCommit', 'JoinGroup', 'Heartbeat', 'EndTxn'];
export const commonErrors = ['NOT_ENOUGH_REPLICAS', 'NOT_LEADER_OR_FOLLOWER', 'REQUEST_TIMED_OUT', 'NOT_COORDINATOR'];
