// Tokenizes a .proto file, skipping whitespace and comments. The module does no I/O.

import { InvalidSchema } from '../invalid-schema.ts';

type Token = { readonly text: string; readonly line: number };

const tokenPattern =
  /\s+|\/\/[^\n]*|\/\*[\s\S]*?\*\/|("(?:[^"\\\n]|\\[\s\S])*"|'(?:[^'\\\n]|\\[\s\S])*'|[-+]?\.?[\w][\w.+-]*|[-+{}[\]()<>=;,:./])/y;

export class ProtoTokens {
  readonly #tokens: readonly Token[];
  #position = 0;

  constructor(text: string) {
    this.#tokens = tokensOf(text);
  }

  get isAtEnd(): boolean {
    return this.#position >= this.#tokens.length;
  }

  peek(): string {
    return this.#tokens[this.#position]?.text ?? '';
  }

  next(): string {
    const token = this.#tokens[this.#position++];
    return token === undefined ? this.fail('the text ends too early') : token.text;
  }

  tryConsume(text: string): boolean {
    if (this.peek() !== text) return false;
    this.#position++;
    return true;
  }

  expect(text: string): void {
    if (!this.tryConsume(text)) this.fail(`"${text}" is expected${this.isAtEnd ? '' : ` instead of "${this.peek()}"`}`);
  }

  /** Reads an identifier, which may be qualified with dots. */
  name(label: string): string {
    if (!/^(?:\.|\.?[A-Za-z_][\w.]*)$/.test(this.peek())) this.fail(`${label} is expected instead of "${this.peek()}"`);
    return this.restOfName(this.next());
  }

  /**
   * Reads the rest of a dotted name that starts with the token `first`. The name can span several tokens, because
   * whitespace and comments may surround the dots.
   */
  restOfName(first: string): string {
    let name = first;
    while (name.endsWith('.') ? /^[A-Za-z_]/.test(this.peek()) : /^\.(?:$|[A-Za-z_])/.test(this.peek())) {
      name += this.next();
    }
    return name;
  }

  integer(label: string): number {
    const text = this.peek();
    if (!/^[-+]?(0x[\da-f]+|\d+)$/i.test(text)) this.fail(`${label} is expected instead of "${text}"`);
    this.#position++;
    const size = text.replace(/^[-+]/, '');
    const value = /^0\d/.test(size) ? parseInt(size, 8) : Number(size);
    return text.startsWith('-') ? -value : value;
  }

  /** Reads a string literal, concatenating adjacent literals. */
  text(): string {
    if (!isQuoted(this.peek())) this.fail(`a quoted string is expected instead of "${this.peek()}"`);
    let text = '';
    while (isQuoted(this.peek())) text += unquoted(this.next());
    return text;
  }

  fail(message: string): never {
    const line = (this.#tokens[this.#position] ?? this.#tokens.at(-1))?.line ?? 1;
    throw new InvalidSchema(`line ${line}: ${message}`);
  }
}

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let line = 1;
  tokenPattern.lastIndex = 0;
  while (tokenPattern.lastIndex < text.length) {
    const from = tokenPattern.lastIndex;
    const match = tokenPattern.exec(text);
    if (match === null) throw new InvalidSchema(`line ${line}: "${text[from]}" is not expected here`);
    if (match[1] !== undefined) tokens.push({ text: match[1], line });
    for (const character of match[0]) if (character === '\n') line++;
  }
  return tokens;
}

export function isQuoted(token: string): boolean {
  return token.startsWith('"') || token.startsWith("'");
}

const escapes: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

function unquoted(token: string): string {
  return token.slice(1, -1).replace(/\\(?:x([\da-fA-F]{1,2})|([0-7]{1,3})|([\s\S]))/g, (_all, hex, octal, other) => {
    if (typeof hex === 'string') return String.fromCharCode(parseInt(hex, 16));
    if (typeof octal === 'string') return String.fromCharCode(parseInt(octal, 8));
    return escapes[String(other)] ?? String(other);
  });
}
