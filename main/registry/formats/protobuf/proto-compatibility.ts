// Checks whether data written with one .proto file can be read with another. Fields are matched by number and messages
// by name. The module does no I/O.

import type { Incompatibility } from '../parsed-schema.ts';
import {
  scalarTypes,
  type FieldDeclaration,
  type MessageDeclaration,
  type ProtoFile,
  type ProtoType,
} from '../../../serde/schemas/protobuf/proto-file.ts';
import {
  qualifyName,
  isMapEntry,
  type ResolvedProtoType,
  type ProtoNameResolver,
} from '../../../serde/schemas/protobuf/proto-names.ts';

export type ProtoFileWithNames = { readonly file: ProtoFile; readonly names: ProtoNameResolver };
type SchemaLocation = { readonly path: string; readonly reader: string; readonly writer: string };

/** Groups of wire-compatible types. */
const wireGroups: readonly (readonly string[])[] = [
  ['int32', 'int64', 'uint32', 'uint64', 'bool', 'enum'],
  ['sint32', 'sint64'],
  ['fixed32', 'sfixed32'],
  ['fixed64', 'sfixed64'],
  ['string', 'bytes'],
  ['float'],
  ['double'],
];

export function findProtoIncompatibilities(
  reader: ProtoFileWithNames,
  writer: ProtoFileWithNames,
): readonly Incompatibility[] {
  const [was, is] = [writer.names.packageName, reader.names.packageName];
  const moved = was === is ? [] : [problem('PACKAGE_CHANGED', null, `the package changed from "${was}" to "${is}"`)];
  const comparison = new Comparison(reader.names, writer.names);
  return [
    ...moved,
    ...comparison.compareTypes(reader.file.types, writer.file.types, { path: '#', reader: is, writer: was }),
  ];
}

class Comparison {
  readonly #reader: ProtoNameResolver;
  readonly #writer: ProtoNameResolver;
  /** The pairs of imported messages that were already compared. This ends the recursion for recursive types. */
  readonly #seen = new Set<string>();

  constructor(reader: ProtoNameResolver, writer: ProtoNameResolver) {
    this.#reader = reader;
    this.#writer = writer;
  }

  compareTypes(
    reader: readonly ProtoType[],
    writer: readonly ProtoType[],
    outerLocation: SchemaLocation,
  ): readonly Incompatibility[] {
    return writer.flatMap((was) => {
      if (was.kind === 'enum' || isMapEntry(was)) return [];
      const location = within(outerLocation, was.name);
      const is = reader.find((type) => type.kind === 'message' && type.name === was.name);
      if (is?.kind === 'message') return this.#compareMessage(is, was, location);
      return [problem('MESSAGE_REMOVED', location.path, `message ${was.name} was removed`)];
    });
  }

  #compareMessage(
    reader: MessageDeclaration,
    writer: MessageDeclaration,
    location: SchemaLocation,
  ): readonly Incompatibility[] {
    const [is, was] = [fieldsByNumber(reader), fieldsByNumber(writer)];
    const numbers = [...new Set([...was.keys(), ...is.keys()])].sort((a, b) => a - b);
    return [
      ...newlyExclusive(reader, was, location),
      ...numbers.flatMap((number) => this.#compareField(number, is, was, location)),
      ...this.compareTypes(reader.types, writer.types, location),
    ];
  }

  #compareField(
    number: number,
    reader: FieldsByNumber,
    writer: FieldsByNumber,
    location: SchemaLocation,
  ): readonly Incompatibility[] {
    const [is, was] = [reader.get(number), writer.get(number)];
    const at = (field: FieldWithOneof) => `${location.path}/${field.oneof === null ? '' : `${field.oneof}/`}${number}`;
    if (is !== undefined && was !== undefined)
      return this.#compareFieldTypes(is.field, was.field, { ...location, path: at(is) });
    if (is !== undefined) {
      if (is.field.label !== 'required') return [];
      return [problem('REQUIRED_FIELD_ADDED', at(is), `older data lacks the required field "${is.field.name}"`)];
    }
    if (was === undefined) return [];
    if (was.field.label === 'required') {
      return [problem('REQUIRED_FIELD_REMOVED', at(was), `the required field "${was.field.name}" was removed`)];
    }
    // A removed field is incompatible if it belonged to a oneof that still exists. Removing the whole oneof is
    // compatible.
    const isPartOf = [...writer.values()].some((each) => each.oneof === was.oneof && reader.has(each.field.number));
    const remains = was.oneof !== null && (isPartOf || [...reader.values()].some(({ oneof }) => oneof === was.oneof));
    if (!remains) return [];
    return [problem('ONEOF_FIELD_REMOVED', at(was), `"${was.field.name}" was removed from the oneof "${was.oneof}"`)];
  }

  #compareFieldTypes(
    reader: FieldDeclaration,
    writer: FieldDeclaration,
    location: SchemaLocation,
  ): readonly Incompatibility[] {
    const [isMap, wasMap] = [
      this.#reader.mapType(reader.type, location.reader),
      this.#writer.mapType(writer.type, location.writer),
    ];
    if (isMap !== null && wasMap !== null) {
      return [
        ...this.#compareValueTypes(isMap.key, wasMap.key, reader.name, location),
        ...this.#compareValueTypes(isMap.value, wasMap.value, reader.name, location),
      ];
    }
    if (isMap !== null || wasMap !== null) return [kindChanged(reader.name, location)];
    const found = this.#compareValueTypes(reader.type, writer.type, reader.name, location);
    if (found.length > 0 || reader.label === null || writer.label === null || reader.label === writer.label)
      return found;
    const group = groupOf(reader.type, this.#reader.find(reader.type, location.reader));
    if (group === null || group.includes('string')) return [];
    const message = `field "${reader.name}" changed from ${writer.label} to ${reader.label}`;
    return [problem('FIELD_NUMERIC_LABEL_CHANGED', location.path, message)];
  }

  #compareValueTypes(
    reader: string,
    writer: string,
    field: string,
    location: SchemaLocation,
  ): readonly Incompatibility[] {
    const is = scalarTypes.has(reader) ? null : this.#reader.find(reader, location.reader);
    const was = scalarTypes.has(writer) ? null : this.#writer.find(writer, location.writer);
    const [isGroup, wasGroup] = [groupOf(reader, is), groupOf(writer, was)];
    if ((isGroup === null) !== (wasGroup === null)) return [kindChanged(field, location)];
    if (isGroup !== null || is === null || was === null) {
      if (isGroup === wasGroup) return [];
      const message = `field "${field}" changed from ${writer} to ${reader}, which is not wire-compatible`;
      return [problem('FIELD_SCALAR_KIND_CHANGED', location.path, message)];
    }
    const changed = problem(
      'FIELD_NAMED_TYPE_CHANGED',
      location.path,
      `field "${field}" changed from ${writer} to ${reader}`,
    );
    if (is.localName !== was.localName) return [changed];
    const inside = this.#compareImported(is, was);
    return inside.length === 0 ? [] : [...inside, changed];
  }

  /**
   * Compares the message types of two fields if either is imported from another .proto file. Types that are not
   * imported are skipped, because the `types` method already compares them.
   */
  #compareImported(reader: ResolvedProtoType, writer: ResolvedProtoType): readonly Incompatibility[] {
    const pair = `${reader.fullName} ${writer.fullName}`;
    if (!(reader.isForeign || writer.isForeign) || this.#seen.has(pair)) return [];
    this.#seen.add(pair);
    if (reader.type?.kind !== 'message' || writer.type?.kind !== 'message') return [];
    const path = `#/${reader.localName.replaceAll('.', '/')}`;
    return this.#compareMessage(reader.type, writer.type, { path, reader: reader.fullName, writer: writer.fullName });
  }
}

type FieldWithOneof = { readonly field: FieldDeclaration; readonly oneof: string | null };
type FieldsByNumber = ReadonlyMap<number, FieldWithOneof>;

function fieldsByNumber({ fields, oneofs }: MessageDeclaration): FieldsByNumber {
  const placed: FieldWithOneof[] = [
    ...fields.map((field) => ({ field, oneof: null })),
    ...oneofs.flatMap(({ name, fields: own }) => own.map((field) => ({ field, oneof: name }))),
  ];
  return new Map(placed.map((each) => [each.field.number, each]));
}

/** Reports fields that the reader's schema puts in one oneof, although the writer could set them together. */
function newlyExclusive(
  reader: MessageDeclaration,
  writer: FieldsByNumber,
  { path }: SchemaLocation,
): readonly Incompatibility[] {
  return reader.oneofs.flatMap(({ name, fields }) => {
    const known = fields.flatMap(({ number }) => writer.get(number) ?? []);
    const free = known.filter(({ oneof }) => oneof === null);
    const oneofs = new Set(known.flatMap(({ oneof }) => oneof ?? []));
    if (free.length + oneofs.size < 2) return [];
    const type = free.length > 1 ? 'MULTIPLE_FIELDS_MOVED_TO_ONEOF' : 'FIELD_MOVED_TO_EXISTING_ONEOF';
    const names = known.map(({ field }) => field.name).join(', ');
    return [
      problem(type, `${path}/${name}`, `${names} can no longer be set together, since they are in the oneof "${name}"`),
    ];
  });
}

/**
 * Returns the list of types that are wire-compatible with `type`, or null if `type` is neither a scalar nor an enum.
 */
function groupOf(type: string, named: ResolvedProtoType | null): readonly string[] | null {
  const name = named?.kind === 'enum' ? 'enum' : type;
  return wireGroups.find((group) => group.includes(name)) ?? null;
}

function kindChanged(field: string, { path }: SchemaLocation): Incompatibility {
  return problem('FIELD_KIND_CHANGED', path, `field "${field}" changed between scalar, map and message`);
}

function within({ path, reader, writer }: SchemaLocation, name: string): SchemaLocation {
  return { path: `${path}/${name}`, reader: qualifyName(reader, name), writer: qualifyName(writer, name) };
}

function problem(type: string, path: string | null, message: string): Incompatibility {
  return { type, path, message };
}
