// Builds regular expressions for compact JSON, whose only whitespace is one space after a comma or colon. Each
// alternative starts with different characters, so invalid input is rejected in linear time. The module does no I/O.

/** Longer input must not be matched, because an expression keeps backtracking state for each token. */
export const patternInputLengthMax = 65_536;

/** The sources of the expressions for the tokens that depend on how the input is encoded. */
export type JsonTokenSources = {
  readonly string: string;
  /** A member's name with its quotes. It must have no escapes, so that each name has only one spelling. */
  readonly name: string;
};

export const escapeSource = String.raw`\\(?:["\\/bfnrt]|u[\da-fA-F]{4})`;
const literal = String.raw`-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null`;
const memberEnd = String.raw`(?:, ?(?=")|(?=\}))`;
const itemEnd = String.raw`(?:, ?(?!\])|(?=\]))`;

/** Matches an object or array with up to `depth` levels. Each level doubles the size of the expression. */
export function containerSource(tokens: JsonTokenSources, depth: number): string {
  const value = valueSource(tokens, depth - 1);
  return String.raw`\{(?:${tokens.name}: ?${value}${memberEnd})*\}|\[(?:${value}${itemEnd})*\]`;
}

function valueSource(tokens: JsonTokenSources, depth: number): string {
  return `(?:${tokens.string}|${literal}${depth === 0 ? '' : `|${containerSource(tokens, depth)}`})`;
}

/**
 * Returns the text of one member's value, or undefined if the object lacks the member. Returns null if the input is not
 * recognized as a compact JSON object, or if the member occurs twice.
 */
export type JsonMemberFinder = (input: string) => string | undefined | null;

/** `depth` is the number of levels that a member's value may have. */
export function createMemberFinder(tokens: JsonTokenSources, wanted: string, depth: number): JsonMemberFinder {
  const value = valueSource(tokens, depth);
  const name = JSON.stringify(wanted).replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const others = `(?:(?!${name})${tokens.name}: ?${value}${memberEnd})*`;
  const pattern = new RegExp(String.raw`^\{${others}(?:${name}: ?(${value})${memberEnd}${others})?\}$`);
  return (input) => {
    const match = input.length <= patternInputLengthMax ? pattern.exec(input) : null;
    return match && match[1];
  };
}
