// A .proto file as data: everything that its text says, but comments. Pure.

export type ProtoFile = {
  /** null: not said, which means proto2. An edition is its year. */
  readonly syntax: string | null;
  readonly packageName: string | null;
  readonly imports: readonly string[];
  readonly publicImports: readonly string[];
  readonly options: readonly ProtoOption[];
  readonly types: readonly ProtoType[];
  readonly extensions: readonly Extend[];
  readonly services: readonly Service[];
};

export type ProtoType = Message | ProtoEnum;

export type Message = {
  readonly kind: 'message';
  readonly name: string;
  readonly reserved: readonly Numbers[];
  readonly options: readonly ProtoOption[];
  readonly fields: readonly Field[];
  readonly oneofs: readonly Oneof[];
  readonly groups: readonly Group[];
  readonly extensionRanges: readonly ExtensionRange[];
  readonly extensions: readonly Extend[];
  readonly types: readonly ProtoType[];
};

export type ProtoEnum = {
  readonly kind: 'enum';
  readonly name: string;
  readonly reserved: readonly Numbers[];
  readonly options: readonly ProtoOption[];
  readonly values: readonly EnumValue[];
};

export type EnumValue = { readonly name: string; readonly number: number; readonly options: readonly ProtoOption[] };

export type Field = {
  readonly label: 'optional' | 'required' | 'repeated' | null;
  /** A scalar, the name of a type as it is written, or `map<key, value>`. */
  readonly type: string;
  readonly name: string;
  readonly number: number;
  readonly options: readonly ProtoOption[];
};

export type Oneof = {
  readonly name: string;
  readonly options: readonly ProtoOption[];
  readonly fields: readonly Field[];
  readonly groups: readonly Group[];
};

/** Of proto2: a field together with its message. */
export type Group = Pick<Field, 'label' | 'name' | 'number'> & Pick<Message, 'fields' | 'groups'>;
export type Extend = { readonly name: string; readonly fields: readonly Field[] };
export type ExtensionRange = { readonly numbers: Numbers; readonly options: readonly ProtoOption[] };

export type Service = {
  readonly name: string;
  readonly options: readonly ProtoOption[];
  readonly methods: readonly Method[];
};
export type Method = {
  readonly name: string;
  readonly input: string;
  readonly output: string;
  readonly isInputStream: boolean;
  readonly isOutputStream: boolean;
  readonly options: readonly ProtoOption[];
};

/** Of a `reserved` or `extensions` line: names, numbers, and ranges with both ends. */
export type Numbers = readonly (string | number | readonly [from: number, to: number])[];

/** `name` as it is written: `deprecated`, `(my.option).part`. */
export type ProtoOption = { readonly name: string; readonly value: OptionValue };

export type OptionValue =
  | { readonly kind: 'text'; readonly text: string }
  /** A number, true, false, or the name of an enum's value. */
  | { readonly kind: 'word'; readonly word: string }
  | { readonly kind: 'list'; readonly items: readonly OptionValue[] }
  | { readonly kind: 'fields'; readonly fields: readonly (readonly [key: string, value: OptionValue])[] };

export const scalarTypes: ReadonlySet<string> = new Set([
  'double',
  'float',
  'int32',
  'int64',
  'uint32',
  'uint64',
  'sint32',
  'sint64',
  'fixed32',
  'fixed64',
  'sfixed32',
  'sfixed64',
  'bool',
  'string',
  'bytes',
]);

export const fieldNumberMax = 536_870_911;

export type MapType = { readonly key: string; readonly value: string };

export function mapTypeOf(type: string): MapType | null {
  const match = /^map<(\w+), (.+)>$/.exec(type);
  return match === null ? null : { key: match[1] ?? '', value: match[2] ?? '' };
}

export function fieldOfGroup({ label, name, number }: Group): Field {
  return { label, type: name, name: name.toLowerCase(), number, options: [] };
}

/** The messages that its groups define, below it. */
export function messagesOfGroups({ groups, oneofs }: Message): readonly Message[] {
  return [...groups, ...oneofs.flatMap((oneof) => oneof.groups)].map(({ name, fields, groups: inside }) => ({
    kind: 'message',
    name,
    fields,
    groups: inside,
    reserved: [],
    options: [],
    oneofs: [],
    extensionRanges: [],
    extensions: [],
    types: [],
  }));
}

/** An option as text; null when it is not set. */
export function optionText(options: readonly ProtoOption[], name: string): string | null {
  const value = options.find((option) => option.name === name)?.value;
  return value?.kind === 'text' ? value.text : value?.kind === 'word' ? value.word : null;
}
