// Splits text into spans for syntax colors and search highlights. The spans always concatenate to the input, and
// their number is bounded, so that a large value cannot flood the page with elements.

export type SpanKind = 'plain' | 'name' | 'string' | 'number' | 'literal' | 'comment' | 'match';
export type TextSpan = { readonly text: string; readonly kind: SpanKind };
export type SpanOptions = {
  readonly isJson: boolean;
  /** Colors the text as source code instead. */
  readonly isCode?: boolean;
  /** The text to highlight, ignoring case. */
  readonly search: string;
  /**
   * The maximum number of colored JSON tokens, and also the maximum number of highlighted matches. Text beyond these
   * limits is plain.
   */
  readonly countMax: number;
};

type Range = { readonly start: number; readonly end: number; readonly kind: SpanKind };

/** Matches a JSON token. The closing quote of a string is optional, because previews are truncated. */
const tokenPattern = /("[^"\\]*(?:\\.[^"\\]*)*"?)(\s*:)?|(-?\d[\d.eE+-]*)|true|false|null/g;

/** Matches a comment, a string, a number or a keyword in Java, JavaScript, Python, Go or a shell script. */
const codePattern =
  /((?<!\S)(?:\/\/|#).*)|("(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')|((?<![\w.:-])\d[\d_]*(?![\w.]))|(?<![\w.-])(?:async|await|catch|class|const|def|defer|else|finally|for|from|func|if|import|new|package|public|return|static|try|var|void|while|[Tt]rue|[Ff]alse|null|nil|None)(?![\w.-])/g;

function codeTokens(text: string, countMax: number): readonly Range[] {
  return [...text.matchAll(codePattern)]
    .slice(0, countMax)
    .map(({ 0: token, 1: comment, 2: quoted, 3: number, index }) => ({
      start: index,
      end: index + token.length,
      kind: comment ? 'comment' : quoted ? 'string' : number ? 'number' : 'literal',
    }));
}

/**
 * Guesses from the first characters whether the text is a JSON object or array. Unlike parsing, this also works for a
 * truncated value.
 */
export function startsLikeJson(text: string): boolean {
  return /^\s*(?:\{\s*["}]|\[\s*[[\]{"\d-])/.test(text);
}

export function splitIntoHighlightSpans(
  text: string,
  { isJson, isCode, search, countMax }: SpanOptions,
): readonly TextSpan[] {
  const tokens = isCode ? codeTokens(text, countMax) : isJson ? jsonTokens(text, countMax) : [];
  const spans: TextSpan[] = [];
  let position = 0;
  let tokenIndex = 0;
  const addUntil = (end: number, kind: SpanKind): void => {
    if (end <= position) return;
    spans.push({ text: text.slice(position, end), kind });
    position = end;
  };
  const colorUntil = (end: number): void => {
    for (let token = tokens[tokenIndex]; token !== undefined && token.start < end; token = tokens[++tokenIndex]) {
      addUntil(token.start, 'plain');
      addUntil(Math.min(token.end, end), token.kind);
      // The token continues past `end`, so keep it as the current token for the next call.
      if (token.end > end) return;
    }
    addUntil(end, 'plain');
  };
  for (const match of findMatches(text, search, countMax)) {
    colorUntil(match.start);
    addUntil(match.end, 'match');
  }
  colorUntil(text.length);
  return spans;
}

function jsonTokens(text: string, countMax: number): readonly Range[] {
  const tokens: Range[] = [];
  for (const { 0: token, 1: quoted, 2: colon, 3: number, index } of text.matchAll(tokenPattern)) {
    if (tokens.length === countMax) break;
    const unquotedKind = number === undefined ? 'literal' : 'number';
    const quotedKind = colon === undefined ? 'string' : 'name';
    tokens.push({ start: index, end: index + (quoted ?? token).length, kind: quoted ? quotedKind : unquotedKind });
  }
  return tokens;
}

/**
 * Finds the search matches with a case-insensitive regular expression. Lowercasing the text instead would shift the
 * offsets, because it changes the length of some characters.
 */
export function findMatches(text: string, search: string, countMax: number): readonly Range[] {
  if (search === '' || search.length > text.length) return [];
  const ranges: Range[] = [];
  for (const { 0: found, index } of text.matchAll(new RegExp(search.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'giu'))) {
    if (ranges.length === countMax) break;
    ranges.push({ start: index, end: index + found.length, kind: 'match' });
  }
  return ranges;
}
