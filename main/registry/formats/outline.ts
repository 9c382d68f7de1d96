// What changed between two schemas, in words. Also names changes that pass every compatibility check and still give values
// another meaning: the scale of a decimal, the unit of a time. Pure.

/** One place of a schema that holds values. */
export type OutlinePart = {
  /** By which it is found in another version; a Protobuf field keeps its number when it is renamed. */
  readonly key: string;
  readonly name: string;
  /** Its type and what else matters. */
  readonly text: string;
  /** How numbers are to be read, where the type does not say it. */
  readonly unit: string | null;
};

/** For who writes a value of the schema. */
export function fieldsOf(schema: {
  outline(): readonly OutlinePart[];
}): readonly { readonly name: string; readonly text: string }[] {
  return schema.outline().map(({ name, text }) => ({ name, text }));
}

export type SchemaChange = {
  readonly kind: 'added' | 'removed' | 'changed';
  readonly text: string;
  /** Readers are not stopped, and read other values. */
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
