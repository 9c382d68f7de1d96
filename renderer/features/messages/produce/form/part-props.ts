// What each part of a form is given. Parts hold parts: whoever shows the whole says how one is shown, so that they need not know each other.

import type { Snippet } from 'svelte';
import type { Json } from '../../../../../main/serde/json/json-tree.ts';
import type { FormType } from '../../../../../main/serde/schemas/forms/form-type.ts';
import type { ValuePath } from '../../../../../main/serde/schemas/value-problem.ts';

export type PartProps = {
  readonly type: FormType;
  /** undefined: it is left out. */
  readonly value: Json | undefined;
  /** For those who can't see where it stands. */
  readonly label: string;
  /** What it means to leave it out; null: it is needed. */
  readonly absent: string | null;
  /** Where something does not fit, seen from here; null: not inside. */
  readonly problem: ValuePath | null;
  readonly onchange: (next: Json | undefined) => void;
};

/** Shows a part of a part. */
export type InnerPart = Snippet<[PartProps]>;
