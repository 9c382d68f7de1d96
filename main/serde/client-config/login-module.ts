// Parses the JAAS entry in `sasl.jaas.config`. The module does no I/O.

export type LoginModule = { readonly name: string; readonly options: ReadonlyMap<string, string> };

/**
 * Parses a JAAS entry such as `org…PlainLoginModule required username="…" password="…";`. Returns null for other text.
 */
export function readLoginModule(text: string): LoginModule | null {
  const parts =
    /^\s*(?:KafkaClient\s*\{\s*)?(?<name>[\w.$]+)\s+(?:required|requisite|sufficient|optional)\b(?<rest>[\s\S]*)/.exec(
      text,
    )?.groups;
  if (parts === undefined) return null;
  const options = new Map<string, string>();
  const each = /(?<name>[\w.]+)\s*=\s*(?:"(?<double>(?:\\.|[^"\\])*)"|'(?<single>(?:\\.|[^'\\])*)'|(?<bare>[^\s;]+))/g;
  for (const { groups = {} } of (parts['rest'] ?? '').matchAll(each)) {
    const value = groups['double'] ?? groups['single'] ?? groups['bare'] ?? '';
    options.set(groups['name'] ?? '', value.replaceAll(/\\(.)/g, '$1'));
  }
  return { name: parts['name'] ?? '', options };
}
