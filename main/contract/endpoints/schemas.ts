// Endpoints of the Schemas screen, also used to decode messages by schema id.

import * as v from 'valibot';

export const compatibilityLevels = [
  'BACKWARD',
  'BACKWARD_TRANSITIVE',
  'FORWARD',
  'FORWARD_TRANSITIVE',
  'FULL',
  'FULL_TRANSITIVE',
  'NONE',
] as const;
export type CompatibilityLevel = (typeof compatibilityLevels)[number];
export const schemaKinds = ['AVRO', 'PROTOBUF', 'JSON'] as const;
export type SchemaKind = (typeof schemaKinds)[number];

/** Not trimmed: surrounding spaces are part of a subject name, so trimming could select a different subject. */
const subject = v.pipe(v.string(), v.minLength(1, 'a subject needs a name'), v.maxLength(1000));
/** A GUID is a hash in the form of a UUID, so it lacks the version and variant bits that `v.uuid` requires. */
const guid = v.pipe(v.string(), v.regex(/^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i, 'Invalid schema GUID'));
const version = v.pipe(v.number(), v.integer(), v.minValue(1));
const reference = v.object({ name: v.string(), subject, version });
const sentSchema = v.object({
  subject,
  kind: v.picklist(schemaKinds),
  text: v.pipe(v.string(), v.maxLength(1_000_000, 'a schema can have at most 1,000,000 characters')),
  references: v.array(reference),
});

export const schemaEndpointInputs = {
  'schemas.list': v.object({}),
  /**
   * Fetches the subject details that `schemas.list` omits. The page requests them only for visible rows, because some
   * registries need one request per subject.
   */
  'schemas.rows': v.object({ subjects: v.pipe(v.array(subject), v.maxLength(200)) }),
  /**
   * Returns a subject's versions. For an external registry, older versions are not all loaded, so pass `version` to
   * include a particular one.
   */
  'schemas.subject': v.object({ subject, version: v.optional(version) }),
  /** Checks validity and compatibility without registering the schema. */
  'schemas.check': sentSchema,
  'schemas.register': sentSchema,
  /**
   * Sets a compatibility level. A null `subject` sets the global level. A null `level` removes the subject's own level,
   * so that the global level applies. However, if the subject's config still has other settings, the registry's
   * built-in default applies instead (see `SubjectView.builtInLevel`).
   */
  'schemas.setLevel': v.object({ subject: v.nullable(subject), level: v.nullable(v.picklist(compatibilityLevels)) }),
  /** Soft-deletes a subject. Its schema ids still resolve, so existing messages remain readable. */
  'schemas.delete': v.object({ subject }),
  /** Looks up schemas by id in the registry's default context. */
  'schemas.byIds': v.object({ ids: v.pipe(v.array(v.number()), v.maxLength(200)) }),
  /** Looks up schemas by GUID, which a producer can send in a header instead of the id. */
  'schemas.byGuids': v.object({ guids: v.pipe(v.array(guid), v.maxLength(200)) }),
  /**
   * Looks up the schema of one message by id or GUID. Ids are unique only within a registry context, so `subject` (such
   * as `orders-value`) selects the context.
   */
  'schemas.resolve': v.object({
    subject,
    reference: v.union([v.number(), guid]),
    /** Requests the schema again. While the registry is down, returns the schema that it last reported for the id. */
    bypassesCache: v.optional(v.boolean()),
  }),
  /** Returns a version of a subject, by default the latest, for encoding messages. */
  'schemas.forWriting': v.object({ subject, version: v.optional(version) }),
  /**
   * Returns every version of every subject, including soft-deleted ones, for cloning and comparing. A subject in
   * `except` is omitted unless another subject references it.
   */
  'schemas.export': v.object({ except: v.array(v.string()) }),
} as const;

export type SchemaReferenceView = v.InferOutput<typeof reference>;

export type SubjectView = {
  readonly subject: string;
  /** The latest version. It can be null in a `schemas.list` response, in which case `schemas.rows` fetches it. */
  readonly latest: LatestSchemaVersionView | null;
  /**
   * The subject's own compatibility level, or null if it has none. Absent if unknown or not yet fetched with
   * `schemas.rows`.
   */
  readonly level?: string | null;
  /**
   * Set only if the subject has its own config, but that config has no compatibility level. The registry then ignores
   * the global level and enforces its built-in default, which this field holds.
   */
  readonly builtInLevel?: string;
};

export type LatestSchemaVersionView = {
  readonly kind: SchemaKind;
  readonly id: number;
  readonly version: number;
  /** When this version was registered, or null if the registry does not report the time. */
  readonly registeredMs: number | null;
};

export type SchemaChangeView = {
  readonly kind: 'added' | 'removed' | 'changed';
  readonly text: string;
  /**
   * Set if a field's unit or scale changed between schema versions. Compatibility checks allow this, but readers then
   * misinterpret old values.
   */
  readonly warning: string | null;
};

export type SchemaVersionView = {
  readonly version: number;
  readonly id: number;
  readonly kind: SchemaKind;
  readonly text: string;
  readonly references: readonly SchemaReferenceView[];
  /** When this version was registered, or null if the registry does not report the time. */
  readonly registeredMs: number | null;
  /**
   * Differences from the previous version. Empty if the two cannot be compared, for example because their formats
   * differ.
   */
  readonly changes: readonly SchemaChangeView[];
  /** Schemas that reference this version, or null if the registry does not reveal them. */
  readonly usedBy: readonly string[] | null;
};

export type SchemaCheckResult = {
  /** Why the text is not a valid schema, or null if it is valid. */
  readonly problem: string | null;
  /** The existing version that is identical to this schema, if any. */
  readonly known: number | null;
  /** The version that the schema is incompatible with, and why. Null if it is compatible. */
  readonly conflict: { readonly version: number; readonly reasons: readonly string[] } | null;
  readonly changes: readonly SchemaChangeView[];
};

/** A self-contained schema: `text` includes all referenced schemas. */
export type SchemaForDecoding = {
  readonly id: number;
  readonly kind: SchemaKind;
  readonly text: string;
  readonly subject: string;
  readonly version: number;
  /** The schema's GUID. `schemas.byGuids` sets it, but `schemas.byIds` and `schemas.resolve` do not. */
  readonly guid?: string | null;
  /**
   * The schema as it was registered. `schemas.resolve` sets it for a Protobuf schema with references, whose `text` is a
   * concatenation of several .proto files and therefore cannot be registered.
   */
  readonly original?: { readonly text: string; readonly references: readonly SchemaReferenceView[] };
};

export type SchemaForEncoding = SchemaForDecoding & {
  /**
   * The schema's GUID, which a producer can send in a header instead of the id. Null if the registry does not report
   * it.
   */
  readonly guid: string | null;
  /** A human-readable description of the schema's fields. */
  readonly fields: readonly { readonly name: string; readonly text: string }[];
};

export type ExportedSchema = Pick<SchemaVersionView, 'version' | 'id' | 'kind' | 'text' | 'references'> & {
  /** The schema's metadata as JSON text, or null if it has none. `ruleSet` holds its rules in the same way. */
  readonly metadata: string | null;
  readonly ruleSet: string | null;
  readonly isDeleted: boolean;
};

export type ExportedSubject = Pick<SubjectView, 'subject' | 'level'> & {
  /** Sorted oldest first. */
  readonly versions: readonly ExportedSchema[];
};

export type SchemaEndpointOutputs = {
  /** `level` is the global compatibility level, or null if the registry does not report it. */
  'schemas.list': { readonly level: string | null; readonly subjects: readonly SubjectView[] };
  /** Subjects that no longer exist are omitted. */
  'schemas.rows': readonly SubjectView[];
  /**
   * A subject's compatibility level and versions:
   * - `level`: the effective compatibility level, or null if the registry does not report it.
   * - `numbers`: all version numbers of the subject.
   * - `versions`: the schemas themselves, newest first. Older ones may be omitted.
   */
  'schemas.subject': {
    readonly level: string | null;
    readonly numbers: readonly number[];
    readonly versions: readonly SchemaVersionView[];
  };
  'schemas.check': SchemaCheckResult;
  'schemas.register': { readonly id: number; readonly version: number };
  'schemas.setLevel': null;
  'schemas.delete': null;
  /** Unknown ids are omitted. */
  'schemas.byIds': readonly SchemaForDecoding[];
  'schemas.byGuids': readonly SchemaForDecoding[];
  /** Null if the registry has no such schema. The request fails if the schema exists but cannot be used. */
  'schemas.resolve': SchemaForDecoding | null;
  'schemas.forWriting': SchemaForEncoding;
  /**
   * `level` is the global compatibility level, or null if the registry does not report it. `unread` lists the subjects
   * that could not be read.
   */
  'schemas.export': {
    readonly level: string | null;
    readonly subjects: readonly ExportedSubject[];
    readonly unread: readonly { readonly subject: string; readonly reason: string }[];
  };
};
