// Generates a string that matches a regular expression. Supports literals, classes, groups, alternatives and
// quantifiers. The module does no I/O.

import type { RandomSource } from './field-values.ts';

/** The maximum number of repetitions for `*` and `+`. For `{n,}`, the maximum is n plus this number. */
const repeatsMax = 5;
/**
 * Beyond this many repetitions in one generated string, quantifiers use their minimum count. Generation fails at twice
 * this number. The limit is needed because nested counts like `(a{1000}){1000}` multiply.
 */
const totalRepeatsMax = 100_000;

/**
 * Generates a string that matches a regular expression. Returns null if the pattern uses unsupported syntax, such as a
 * lookahead, or if the generated string does not match.
 */
export function generateMatchingText(pattern: string, random: RandomSource): string | null {
  try {
    const text = new PatternReader(pattern, random).text();
    return matchesPattern(pattern, text) ? text : null;
  } catch {
    return null;
  }
}

/**
 * Whether the text matches the regular expression. Returns false for an invalid pattern, which the JSON Schema
 * validator reports later.
 */
export function matchesPattern(pattern: string, text: string): boolean {
  try {
    return new RegExp(pattern, 'u').test(text);
  } catch {
    return false;
  }
}

const digits = '0123456789';
const letters = 'abcdefghijklmnopqrstuvwxyz';
const classes: Readonly<Record<string, string>> = {
  d: digits,
  w: `${letters}${letters.toUpperCase()}${digits}_`,
  s: ' ',
  D: letters,
  W: '-',
  S: letters,
};

type TextGenerator = () => string;

class PatternReader {
  readonly #pattern: string;
  readonly #random: RandomSource;
  #position = 0;
  #repeats = 0;

  constructor(pattern: string, random: RandomSource) {
    this.#pattern = pattern;
    this.#random = random;
  }

  text(): string {
    const make = this.#alternatives();
    if (this.#position < this.#pattern.length) this.#fail();
    return make();
  }

  #fail(): never {
    throw new Error(`"${this.#pattern.slice(this.#position)}" is not supported`);
  }

  #tryConsume(token: string): boolean {
    if (!this.#pattern.startsWith(token, this.#position)) return false;
    this.#position += token.length;
    return true;
  }

  #next(): string {
    const token = this.#pattern[this.#position++];
    return token ?? this.#fail();
  }

  #alternatives(): TextGenerator {
    const choices = [this.#sequence()];
    while (this.#tryConsume('|')) choices.push(this.#sequence());
    return () => choices[this.#random.below(choices.length)]?.() ?? '';
  }

  #sequence(): TextGenerator {
    const parts: TextGenerator[] = [];
    while (this.#position < this.#pattern.length && !'|)'.includes(this.#pattern[this.#position] ?? '')) {
      if (this.#tryConsume('^') || this.#tryConsume('$')) continue;
      parts.push(this.#repeated(this.#atom()));
    }
    return () => parts.map((part) => part()).join('');
  }

  #repeated(make: TextGenerator): TextGenerator {
    const counted = /^\{(\d+)(?:(,)(\d*))?\}/.exec(this.#pattern.slice(this.#position));
    let range: readonly [min: number, max: number] = [1, 1];
    if (this.#tryConsume('?')) range = [0, 1];
    else if (this.#tryConsume('*')) range = [0, repeatsMax];
    else if (this.#tryConsume('+')) range = [1, repeatsMax];
    else if (counted !== null) {
      this.#position += counted[0].length;
      const min = Number(counted[1]);
      range = [min, counted[2] === undefined ? min : counted[3] ? Number(counted[3]) : min + repeatsMax];
    } else return make;
    // Skip the lazy modifier, which does not change the set of matching strings.
    this.#tryConsume('?');
    const [min, max] = range;
    return () => {
      const drawn = min + this.#random.below(max - min + 1);
      const length = this.#repeats + drawn > totalRepeatsMax ? min : drawn;
      this.#repeats += length;
      if (this.#repeats > 2 * totalRepeatsMax) this.#fail();
      return Array.from({ length }, make).join('');
    };
  }

  #atom(): TextGenerator {
    if (this.#tryConsume('(')) {
      if (this.#tryConsume('?') && !this.#tryConsume(':')) this.#fail();
      const make = this.#alternatives();
      if (!this.#tryConsume(')')) this.#fail();
      return make;
    }
    const characters = this.#tryConsume('[') ? this.#class() : this.#tryConsume('.') ? letters : this.#character();
    return () => characters[this.#random.below(characters.length)] ?? '';
  }

  /**
   * Reads one literal character or escape sequence of the regular expression, and returns characters that match it,
   * such as all digits for `\d`.
   */
  #character(): string {
    const token = this.#next();
    if (token !== '\\') return token;
    const escaped = this.#next();
    if (/[pPbBkux\d]/.test(escaped)) this.#fail();
    return classes[escaped] ?? { n: '\n', t: '\t', r: '\r' }[escaped] ?? escaped;
  }

  #class(): string {
    const isNegated = this.#tryConsume('^');
    let characters = '';
    while (!this.#tryConsume(']')) {
      const first = this.#character();
      const isRange =
        first.length === 1 && this.#pattern[this.#position] === '-' && this.#pattern[this.#position + 1] !== ']';
      if (!isRange) {
        characters += first;
        continue;
      }
      this.#position += 1;
      const last = this.#character();
      for (let code = first.charCodeAt(0); code <= last.charCodeAt(0); code++) characters += String.fromCharCode(code);
    }
    if (!isNegated) return characters;
    return [...`${letters}${digits}-`].filter((each) => !characters.includes(each)).join('');
  }
}
