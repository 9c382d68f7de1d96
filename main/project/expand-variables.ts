// Expands `${NAME}` and its forms with a default in a value of a service's `env`, by Compose's rules. This module does no I/O.
//
// All other text stays as it is, because it can be a password with a "$", or Spring's `${random.uuid}`. `$${` gives `${`.

export type LookUpVariable = (name: string) => string | undefined;

export type Expansion = {
  readonly text: string;
  /** Whether the value refers to a variable, even to one that is not set. */
  readonly isInherited: boolean;
  /** The variables without a value and without a default. `isRequired` is set for `${NAME?}` and `${NAME:?}`. */
  readonly missing: readonly { readonly name: string; readonly isRequired: boolean }[];
};

/** Deeper defaults are left as they are, which bounds the recursion. */
const depthMax = 8;

/** Returns the position of the brace that closes the one before `start`, or -1. */
function findClosingBrace(text: string, start: number): number {
  for (let index = start, open = 1; index < text.length; index++) {
    if (text[index] === '{') open += 1;
    else if (text[index] === '}' && --open === 0) return index;
  }
  return -1;
}

export function expandVariables(written: string, lookUp: LookUpVariable): Expansion {
  const missing: Expansion['missing'][number][] = [];
  let isInherited = false;
  const resolve = (name: string, operator: string, expandOperand: () => string): string => {
    isInherited = true;
    const value = lookUp(name);
    const isSet = value !== undefined && !(value === '' && operator.startsWith(':'));
    if (operator.endsWith('+')) return isSet ? expandOperand() : '';
    if (isSet) return value;
    if (operator.endsWith('-')) return expandOperand();
    missing.push({ name, isRequired: operator !== '' });
    return '';
  };
  const expand = (text: string, depth: number): string => {
    if (depth > depthMax) return text;
    const reference = /\$\$\{|\$\{([A-Za-z_]\w*)(:?[-+?]|(?=\}))/g;
    let [result, position] = ['', 0];
    for (let found = reference.exec(text); found !== null; found = reference.exec(text)) {
      const [, name, operator = ''] = found;
      const start = reference.lastIndex;
      const end = name === undefined ? start - 1 : findClosingBrace(text, start);
      if (end === -1) break;
      result += text.slice(position, found.index);
      result += name === undefined ? '${' : resolve(name, operator, () => expand(text.slice(start, end), depth + 1));
      position = reference.lastIndex = end + 1;
    }
    return result + text.slice(position);
  };
  const text = expand(written, 0);
  return { text, isInherited, missing };
}
