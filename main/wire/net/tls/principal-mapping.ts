// `ssl.principal.mapping.rules` (KIP-371) maps the distinguished name in a client's certificate to a user name. It is a
// comma-separated list of `RULE:pattern/replacement/[L|U]` and `DEFAULT`. The first rule whose pattern matches the
// whole name applies.

/** A mapping rule has invalid syntax. */
export class MappingRuleError extends Error {
  override readonly name = 'MappingRuleError';
}

/** No rule matches the distinguished name, so the client cannot be served. */
export class NoMatchingRuleError extends Error {
  override readonly name = 'NoMatchingRuleError';
}

type Rule = (name: string) => string | null;

const ruleParts = /^RULE:((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?)/;
/** Matches one rule and its trailing comma. Commas inside the pattern or the replacement belong to the rule. */
const nextRule = /\s*(DEFAULT|RULE:(?:\\.|[^\\/])*\/(?:\\.|[^\\/])*\/[^,]*?|[^,]*?)\s*(?:,|$)/y;

/**
 * Compiles the mapping rules, or throws MappingRuleError. The returned function throws NoMatchingRuleError if no rule
 * matches.
 */
export function compilePrincipalMappingRules(text: string): (distinguishedName: string) => string {
  const rules = splitRules(text).map(parseRule);
  return (name) => {
    for (const rule of rules) {
      const mapped = rule(name);
      if (mapped !== null) return mapped;
    }
    throw new NoMatchingRuleError(`No rules apply to ${name}, rules ${text}`);
  };
}

function splitRules(text: string): string[] {
  const trimmed = text.trim();
  const rules: string[] = [];
  nextRule.lastIndex = 0;
  while (nextRule.lastIndex < trimmed.length) {
    const rule = nextRule.exec(trimmed)?.[1];
    if (rule === undefined) throw new MappingRuleError(`Invalid rule: ${trimmed}`);
    // Skip empty rules, as Kafka does.
    if (rule !== '') rules.push(rule);
  }
  return rules;
}

function parseRule(rule: string): Rule {
  if (rule === 'DEFAULT') return (name) => name;
  const match = ruleParts.exec(rule);
  const rest = match === null ? rule : rule.slice(match[0].length);
  if (match === null || rest !== '') {
    throw new MappingRuleError(`Invalid rule: \`${rule}\`, unmatched substring: \`${rest}\``);
  }
  const [, pattern = '', replacement = '', letters = ''] = match;
  const { whole, anywhere } = compileRulePatterns(pattern, rule);
  return (name) => {
    const groups = whole.exec(name);
    if (groups === null) return null;
    const mapped = name.replaceAll(anywhere, (...found: unknown[]) =>
      expandReplacement(replacement, found.slice(0, groups.length) as (string | undefined)[]),
    );
    return letters === 'L' ? mapped.toLowerCase() : letters === 'U' ? mapped.toUpperCase() : mapped;
  };
}

function compileRulePatterns(given: string, rule: string): { whole: RegExp; anywhere: RegExp } {
  const pattern = withoutNeedlessEscapes(given.replace(ignoresCase, ''));
  const flags = ignoresCase.test(given) ? 'iu' : 'u';
  try {
    return { whole: new RegExp(`^(?:${pattern})$`, `s${flags}`), anywhere: new RegExp(pattern, `g${flags}`) };
  } catch (error) {
    throw new MappingRuleError(`Invalid rule: \`${rule}\`: ${error instanceof Error ? error.message : ''}`);
  }
}

const ignoresCase = /^\(\?i\)/;

/**
 * Adapts the escapes in a Java pattern to JavaScript. Java allows a backslash before any punctuation, as in `CN\=`.
 * JavaScript's Unicode mode rejects that unless the character has a special meaning.
 */
function withoutNeedlessEscapes(pattern: string): string {
  return pattern.replaceAll(/\\([^A-Za-z\d])/gsu, (escaped, sign: string) =>
    sign === '-' ? String.raw`\x2d` : String.raw`^$\.*+?()[]{}|/`.includes(sign) ? escaped : sign,
  );
}

/**
 * Expands the group references in a replacement string. `$12` means group 12 if it exists, and otherwise group 1
 * followed by "2". A reference to a missing group stays literal. A backslash escapes the next character.
 */
function expandReplacement(replacement: string, groups: readonly (string | undefined)[]): string {
  return replacement.replaceAll(/\\(.)|\$(\d+)/gs, (all, quoted: string | undefined, digits: string | undefined) => {
    if (digits === undefined) return quoted ?? '';
    for (let length = digits.length; length > 0; length--) {
      const index = Number(digits.slice(0, length));
      if (index < groups.length) return (groups[index] ?? '') + digits.slice(length);
    }
    return all;
  });
}
