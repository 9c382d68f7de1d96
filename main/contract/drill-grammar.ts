// Describes what a drill file may contain, for the builder's forms and the editor's completion. The engine derives it
// from the schema that validates drill files.

export const drillClientSections = ['producers', 'groups', 'copiers', 'programs', 'registrars'] as const;

/** The kind of name that a text must be: a key of one of the file's sections, or a name derived from those keys. */
export type DrillReference =
  | (typeof drillClientSections)[number]
  | 'clients'
  | 'topics'
  | 'presets'
  | 'partitions'
  | 'measures';

export type DrillField = {
  readonly key: string;
  readonly label: string;
  /** The unit, or a short explanation. */
  readonly hint?: string | undefined;
  readonly shape: DrillShape;
  readonly isRequired: boolean;
  /** The default value, as text. */
  readonly fallback?: string | undefined;
  /** Set for one of several alternatives of which a map has exactly one, such as the actions of a step. */
  readonly group?: string | undefined;
  /** The label of an alternative's value, such as "Target". */
  readonly valueLabel?: string | undefined;
  /** True for a field that is shown only on request, or if it has a value. */
  readonly isAdvanced?: boolean | undefined;
  /** True for the optional fields of which at least one must be set. */
  readonly isOneOf?: boolean | undefined;
};

type OptionLabels = Readonly<Record<string, string>> | undefined;

/** `initial` is the value with which a form starts. */
export type DrillShape = { readonly initial?: unknown } & (
  | {
      readonly kind: 'text';
      readonly refersTo?: readonly DrillReference[];
      readonly suggestions?: readonly string[];
      readonly optionLabels?: OptionLabels;
      /** Starts with the last known name, so that an output topic differs from the input topic. */
      readonly startsWithLast?: boolean | undefined;
    }
  | { readonly kind: 'duration' }
  | { readonly kind: 'number'; readonly isNullable?: boolean }
  /** A number, a boolean or a text, such as the value of a config. */
  | { readonly kind: 'scalar' }
  | { readonly kind: 'choice'; readonly options: readonly (string | boolean)[]; readonly optionLabels?: OptionLabels }
  | {
      readonly kind: 'role';
      readonly isList: boolean;
      readonly takesRacks: boolean;
      /** Words that are accepted in addition to roles, such as `all`. */
      readonly words: readonly string[];
      readonly downState?: DownState | undefined;
    }
  | { readonly kind: 'list'; readonly item: DrillShape; readonly itemLabel: string }
  | { readonly kind: 'map'; readonly key: DrillShape; readonly value: DrillShape }
  | {
      readonly kind: 'fields';
      readonly fields: readonly DrillField[];
      /** The shape of a single value that may be written instead of the fields. */
      readonly short?: DrillShape;
      /** The labels of the two forms. A single value without a label is not offered as a choice. */
      readonly shortLabel?: string | undefined;
      readonly fieldsLabel?: string | undefined;
    }
);

export type DrillMeasureForm = {
  readonly name: string;
  /** The section that lists the clients that have the measure. It is null for a measure of the whole run. */
  readonly section: string | null;
  /** Another section without which the measure is not offered. */
  readonly requires: string | null;
  readonly group: string;
  readonly isDuration: boolean;
  /** The limit with which a new expectation starts. */
  readonly initial: unknown;
};

export type DrillGrammar = {
  readonly file: DrillShape;
  /** The groups of alternatives, the most common ones first. */
  readonly groups: readonly string[];
  readonly measures: readonly DrillMeasureForm[];
};

/** The state of a broker that a step expects to be down. A role such as "leader" would name another broker. */
export type DownState = 'frozen' | 'stopped' | 'any';
