// Resolves the Protobuf features that determine how a field is encoded, such as field presence. The defaults depend on
// the file's syntax (proto2, proto3 or an edition), and options can override them. The module does no I/O.

import { optionText, type ProtoFile, type ProtoOption } from './proto-file.ts';

export type ProtoEditionFeatures = {
  readonly presence: string;
  readonly repeatedEncoding: string;
  readonly messageEncoding: string;
};

export function resolveFileFeatures({ syntax, options }: ProtoFile): ProtoEditionFeatures {
  const defaults: ProtoEditionFeatures = {
    presence: syntax === 'proto3' ? 'IMPLICIT' : 'EXPLICIT',
    repeatedEncoding: syntax === null || syntax === 'proto2' ? 'EXPANDED' : 'PACKED',
    messageEncoding: 'LENGTH_PREFIXED',
  };
  return applyFeatureOptions(defaults, options);
}

/**
 * Overrides the inherited features with the feature options of a file or field. This also applies to files that declare
 * no edition, because a registry can return such files with feature options.
 */
export function applyFeatureOptions(
  inherited: ProtoEditionFeatures,
  options: readonly ProtoOption[],
): ProtoEditionFeatures {
  return {
    presence: findFeatureOption(options, 'field_presence') ?? inherited.presence,
    repeatedEncoding: findFeatureOption(options, 'repeated_field_encoding') ?? inherited.repeatedEncoding,
    messageEncoding: findFeatureOption(options, 'message_encoding') ?? inherited.messageEncoding,
  };
}

/**
 * Returns the value of an edition feature, or null if it is not set. Accepts both `features.name = VALUE` and `features
 * = { name: VALUE }`.
 */
export function findFeatureOption(options: readonly ProtoOption[], name: string): string | null {
  const grouped = options.flatMap(({ name: option, value: group }) =>
    option === 'features' && group.kind === 'fields' ? group.fields.map(([key, value]) => ({ name: key, value })) : [],
  );
  return optionText(options, `features.${name}`) ?? optionText(grouped, name);
}
