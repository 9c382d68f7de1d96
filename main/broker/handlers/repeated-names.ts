// Limits repeated names in describe requests. Like Kafka, the broker returns one result per occurrence, but only up to
// a limit. Without it, a request that names a large group a million times would serialize that group a million times.

const repeatsMax = 100;

/**
 * Returns the names that get a result, in request order. If the request has more than `repeatsMax` repeated names in
 * total, each name is returned only once.
 */
export function limitRepeatedNames(names: readonly string[]): readonly string[] {
  const once = new Set(names);
  return names.length - once.size <= repeatsMax ? names : [...once];
}
