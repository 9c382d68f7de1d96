// The rules that select the fields to mask, and the syntax of their paths. See docs/guides/records.md. The module
// does no I/O.

export type MaskRules = {
  /**
   * `only` masks the fields that the paths select. `allExcept` masks all fields of keys, values and headers except
   * those.
   */
  readonly mode: 'only' | 'allExcept';
  /** Paths such as `value.customer.email`, `key`, `headers.token`, `**.phone` or `orders:value.card`. */
  readonly paths: readonly string[];
  /** The paths of fields that are not searched for copies of masked values. */
  readonly exempt?: readonly string[] | undefined;
  /** The paths of maps whose keys are masked, even if they look like field names. */
  readonly maps?: readonly string[] | undefined;
};

/**
 * The masking rules, and the secret from which the masked values are derived. The secret must never be written to a
 * file or a log.
 */
export type MaskingSettings = {
  readonly rules: MaskRules;
  readonly secret: string;
  /** The names that the preview of an allow-list showed. If absent, a clone takes them from its own sample. */
  readonly shown?: ShownNames | undefined;
};

export type ShownNames = {
  readonly names: readonly string[];
  /** The members of kept objects, as paths with a topic. A wildcard represents the keys of a kept map. */
  readonly keptPaths: readonly string[];
};

export const maskingSecretLengthMin = 12;

/**
 * One segment of a masking path. The kind `one` is the wildcard `*`, which matches one name. The kind `any` is `**`,
 * which matches any number of names.
 */
export type PathSegment = { readonly kind: 'name'; readonly name: string } | { readonly kind: 'one' | 'any' };

export type MaskPath = {
  readonly text: string;
  /** Matches the topics that this path applies to, such as `orders` for `orders:value.card`. Null means all topics. */
  readonly topics: RegExp | null;
  /** The first segment is always `key`, `value` or `headers`. */
  readonly segments: readonly PathSegment[];
};

const topicPrefix = /^([\w.*-]+):(?=(?:key|value|headers?)(?:$|[.[]))/;
const segmentPattern = /\[\*?\]|\.?\[("(?:[^"\\]|\\.)*")\]|(?:^|\.)([^.[\]]+)/y;
const roots: ReadonlyMap<string, string> = new Map([
  ['key', 'key'],
  ['value', 'value'],
  ['$', 'value'],
  ['header', 'headers'],
  ['headers', 'headers'],
]);

/**
 * Returns the parsed path, or the reason why it is invalid. A path that does not start with a name in `roots` is
 * relative to `value`.
 */
function parseMaskPath(text: string): MaskPath | string {
  const [prefix = '', topic] = topicPrefix.exec(text) ?? [];
  const path = text.slice(prefix.length);
  const segments: PathSegment[] = [];
  for (let at = 0; at < path.length; at = segmentPattern.lastIndex) {
    segmentPattern.lastIndex = at;
    const match = segmentPattern.exec(path);
    const segment = match === null ? undefined : segmentOf(match);
    if (segment === undefined) {
      const advice = /^\[\d/.test(path.slice(at))
        ? 'A path selects every item of an array, as in value.items[].price'
        : 'Write it like value.customer.email, key or headers["trace id"]';
      return `the mask path ${text} is invalid at character ${prefix.length + at + 1}. ${advice}`;
    }
    if (segment !== null) segments.push(segment);
  }
  const [first] = segments;
  if (first === undefined) return 'a mask path is empty. Write it like value.customer.email, key or headers.token';
  const root = first.kind === 'name' ? roots.get(first.name) : undefined;
  return {
    text,
    topics: topic === undefined ? null : new RegExp(`^${topic.replaceAll('.', '\\.').replace(/\*+/g, '.*')}$`),
    segments: [{ kind: 'name', name: root ?? 'value' }, ...segments.slice(root === undefined ? 0 : 1)],
  };
}

/**
 * Converts one match of `segmentPattern` to a path segment. Returns null for `[]`, which adds no segment because a path
 * always applies to every item of an array. Returns undefined for a malformed quoted name.
 */
function segmentOf([, quoted, name]: RegExpExecArray): PathSegment | null | undefined {
  if (name === '*') return { kind: 'one' };
  if (name === '**') return { kind: 'any' };
  if (name !== undefined) return { kind: 'name', name };
  if (quoted === undefined) return null;
  try {
    return { kind: 'name', name: String(JSON.parse(quoted)) };
  } catch {
    return undefined;
  }
}

/** Whether a path is limited to some topics. Otherwise a colon in it is part of a field's name. */
export const hasTopicPrefix = (path: string): boolean => topicPrefix.test(path);

const isInHeaderList = (path: MaskPath | string): boolean =>
  typeof path !== 'string' && path.segments.length === 1 && selectsField(path, ['headers']);

/** Returns the reason why the rules are invalid, or null. */
export function findMaskRulesProblem(rules: MaskRules): string | null {
  const { mode, paths, exempt = [], maps = [] } = rules;
  if (mode === 'only' && paths.length === 0) return 'specify at least one field to mask';
  if (mode !== 'only' && exempt.length > 0) return 'fields can be exempted only if the fields to mask are listed';
  if (maps.map(parseMaskPath).some(isInHeaderList)) return 'header names cannot be masked';
  return (
    listAllMaskPaths(rules)
      .map(parseMaskPath)
      .find((path) => typeof path === 'string') ?? null
  );
}

export function listAllMaskPaths({ paths, exempt = [], maps = [] }: MaskRules): readonly string[] {
  return [...paths, ...exempt, ...maps];
}

/** Returns the mask paths in the rules that apply to `topic`, skipping any that fail to parse. */
export function findMaskPathsForTopic({ paths }: Pick<MaskRules, 'paths'>, topic: string): readonly MaskPath[] {
  return paths
    .map(parseMaskPath)
    .flatMap((path) => (typeof path === 'string' || path.topics?.test(topic) === false ? [] : [path]));
}

/** Whether a path selects exactly the field with these nested names. Null, a name that is data, needs a wildcard. */
export function selectsField({ segments }: MaskPath, names: readonly (string | null)[]): boolean {
  let positions = [0];
  for (const segment of segments) {
    const [first] = positions;
    if (first === undefined) return false;
    positions =
      segment.kind === 'any'
        ? Array.from({ length: names.length - first + 1 }, (_, skipped) => first + skipped)
        : positions
            .filter((at) => at < names.length && (segment.kind !== 'name' || segment.name === names[at]))
            .map((at) => at + 1);
  }
  return positions.includes(names.length);
}

/** Formats nested field names as a masking path, such as `value.customer.email`. Null becomes the wildcard `*`. */
export function formatMaskPath(names: readonly (string | null)[]): string {
  const format = (name: string): string =>
    /^[\p{L}\p{N}_$@-]+$/u.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`;
  return names
    .map((name) => (name === null ? '.*' : format(name)))
    .join('')
    .slice(1);
}
