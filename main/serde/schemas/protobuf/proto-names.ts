// Resolves type names in a .proto file against the file itself, its references and the well-known types. The module
// does no I/O.

import { InvalidSchema } from '../invalid-schema.ts';
import {
  parseMapType,
  convertProto2GroupsToMessageTypes,
  optionText,
  scalarTypes,
  type MapType,
  type ProtoFile,
  type ProtoType,
} from './proto-file.ts';
import { wellKnownEnums, wellKnownMessages } from './well-known-types.ts';

/** A resolved type and its qualified names. */
export type ResolvedProtoType = {
  readonly fullName: string;
  /** The name without the package. */
  readonly localName: string;
  readonly kind: 'message' | 'enum';
  /** The type's declaration. Null for a well-known type that is known only by name. */
  readonly type: ProtoType | null;
  /** Whether the type is defined in another file. */
  readonly isForeign: boolean;
};

const wellKnownTypes = new Map<string, ResolvedProtoType>([
  ...wellKnownMessages.map((name) => wellKnownEntry(name, 'message')),
  ...wellKnownEnums.map((name) => wellKnownEntry(name, 'enum')),
]);

function wellKnownEntry(fullName: string, kind: ResolvedProtoType['kind']): [string, ResolvedProtoType] {
  const localName = fullName.replace(/^[a-z.]+\./, '');
  return [fullName, { fullName, localName, kind, type: null, isForeign: true }];
}

export const isBuiltInImport = (path: string): boolean => /^(?:google\/(?:protobuf|type)|confluent)\//.test(path);

export class ProtoNameResolver {
  readonly #types = new Map<string, ResolvedProtoType>();
  readonly packageName: string;
  /** The imports that are not built in, and must therefore be given as references. */
  readonly #imports: readonly string[];

  constructor(file: ProtoFile, references: readonly ProtoFile[]) {
    this.packageName = file.packageName ?? '';
    this.#imports = [...file.imports, ...file.publicImports].filter((path) => !isBuiltInImport(path));
    for (const reference of references) this.#add(reference.types, reference.packageName ?? '', '', true);
    this.#add(file.types, this.packageName, '', false);
  }

  /**
   * Resolves a type name, first in `scope` (such as `package.Message`) and then in each enclosing scope. A name with a
   * leading dot is absolute. Returns null if the name is not found.
   */
  find(name: string, scope: string): ResolvedProtoType | null {
    if (name.startsWith('.')) return this.#get(name.slice(1));
    for (
      let enclosingScope = scope;
      ;
      enclosingScope = enclosingScope.slice(0, Math.max(0, enclosingScope.lastIndexOf('.')))
    ) {
      const found = this.#get(enclosingScope === '' ? name : `${enclosingScope}.${name}`);
      if (found !== null || enclosingScope === '') return found;
    }
  }

  /** Like `find`, but throws InvalidSchema if the name is not found. */
  require(name: string, scope: string): ResolvedProtoType {
    const found = this.find(name, scope);
    if (found !== null) return found;
    const hint = this.#imports.length === 0 ? '' : `; each import needs a reference: ${this.#imports.join(', ')}`;
    throw new InvalidSchema(`there is no type "${name}" in this schema or its references${hint}`);
  }

  /**
   * Returns the key and value types of a map field, or null if `type` is not a map. A map is either `map<K, V>` or, in
   * a compiled descriptor, a generated entry message.
   */
  mapType(type: string, scope: string): MapType | null {
    if (scalarTypes.has(type)) return null;
    const found = parseMapType(type) ?? this.find(type, scope)?.type ?? null;
    if (found === null || 'value' in found) return found;
    if (!isMapEntry(found) || found.kind !== 'message') return null;
    const typeOf = (number: number) => found.fields.find((field) => field.number === number)?.type ?? '';
    return { key: typeOf(1), value: typeOf(2) };
  }

  #get(fullName: string): ResolvedProtoType | null {
    return this.#types.get(fullName) ?? wellKnownTypes.get(fullName) ?? null;
  }

  #add(types: readonly ProtoType[], packageName: string, enclosingScope: string, isForeign: boolean): void {
    for (const type of types) {
      const localName = `${enclosingScope}${type.name}`;
      const fullName = packageName === '' ? localName : `${packageName}.${localName}`;
      this.#types.set(fullName, { fullName, localName, kind: type.kind, type, isForeign });
      if (type.kind !== 'message') continue;
      this.#add([...type.types, ...convertProto2GroupsToMessageTypes(type)], packageName, `${localName}.`, isForeign);
    }
  }
}

export function isMapEntry(type: ProtoType): boolean {
  return type.kind === 'message' && optionText(type.options, 'map_entry') === 'true';
}

export function qualifyName(scope: string, name: string): string {
  return scope === '' ? name : `${scope}.${name}`;
}
