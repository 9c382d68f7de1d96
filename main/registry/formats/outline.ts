// Describes the changes between two schemas. Also warns about changes that pass every compatibility check but alter the
// meaning of values, such as a decimal's scale or a time unit. Pure.

/** One field or type in a flattened schema. */
export type OutlinePart = {
  /** Identifies the part across versions. For a Protobuf field it uses the number, which survives a rename. */
  readonly key: string;
  readonly name: string;
  /** Describes the type and its constraints. */
  readonly text: string;
  /** The unit or scale of a number, if it has a logical type. */
  readonly unit: string | null;
};

/** Lists a schema's fields for display in the produce form. */
export function fieldsOf(schema: {
  outline(): readonly OutlinePart[];
}): readonly { readonly name: string; readonly text: string }[] {
  return schema.outline().map(({ name, text }) => ({ name, text }));
}

export type SchemaChange = {
  readonly kind: 'added' | 'removed' | 'changed';
  readonly text: string;
  /** Set if the change is compatible but makes readers interpret values differently. */
  readonly warning: string | null;
};

export function changesBetween(old: readonly OutlinePart[], next: readonly OutlinePart[]): readonly SchemaChange[] {
  const was = new Map(old.map((part) => [part.key, part]));
  const is = new Set(next.map(({ key }) => key));
  return [
    ...next.flatMap((part) => {
      const before = was.get(part.key);
      return before === undefined ? [change('added', `${part.name}: ${part.text}`)] : changed(before, part);
    }),
    ...old.filter(({ key }) => !is.has(key)).map((part) => change('removed', `${part.name}: ${part.text}`)),
  ];
}

function changed(was: OutlinePart, is: OutlinePart): readonly SchemaChange[] {
  const renamed = was.name === is.name ? [] : [change('changed', `${was.name} is called ${is.name} now`)];
  if (was.text === is.text) return renamed;
  const isOtherUnit = was.unit !== is.unit && was.unit !== null && is.unit !== null;
  const warning = isOtherUnit
    ? `Compatible, but old and new data are read differently: ${was.unit} became ${is.unit}`
    : null;
  return [...renamed, { kind: 'changed', text: `${is.name}: ${was.text} → ${is.text}`, warning }];
}

function change(kind: SchemaChange['kind'], text: string): SchemaChange {
  return { kind, text, warning: null };
}
