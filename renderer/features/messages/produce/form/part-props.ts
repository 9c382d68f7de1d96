// The props of every form part. The form passes in a snippet for nested parts, so that part components need not import
// each other.

import type { Snippet } from 'svelte';
import type { Json } from '../../../../../main/serde/json/json-tree.ts';
import type { FormType } from '../../../../../main/serde/schemas/forms/form-type.ts';
import type { ValuePath } from '../../../../../main/serde/schemas/value-problem.ts';

export type FormFieldProps = {
  readonly type: FormType;
  /** Undefined if the field is omitted. */
  readonly value: Json | undefined;
  /** The accessible name, which includes the field path. */
  readonly label: string;
  /** Describes the effect of omitting the field, or null if it is required. */
  readonly absent: string | null;
  /** The path of the validation error relative to this part, or null if the error is not inside it. */
  readonly problem: ValuePath | null;
  readonly onchange: (next: Json | undefined) => void;
};

/** Renders a nested part. */
export type NestedFieldSnippet = Snippet<[FormFieldProps]>;
