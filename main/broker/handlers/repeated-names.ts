// Limits how often a describe request can repeat a name. Kafka returns one result per occurrence, so a request that
// names a large group a million times would serialize that group a million times.

const repeatsMax = 100;

/** Returns `names` unchanged, or without any duplicates if it contains more than `repeatsMax` of them. */
export function limitRepeatedNames(names: readonly string[]): readonly string[] {
  const once = new Set(names);
  return names.length - once.size <= repeatsMax ? names : [...once];
}
