// Finds where JSON values and strings end, in a text that may hold several values or only the beginning of one. It does
// not validate them.

/**
 * Where a JSON value ends. `open` means that the text ends inside the value, and `broken` that a closing bracket does
 * not match the opening one.
 */
export type JsonValueEnd = { readonly end: number } | 'open' | 'broken';

const delimiter = /["{}[\]]/g;
const scalarEnd = /[\s,\]}]/g;

/**
 * Finds the end of the JSON value that starts at `from`. `isLast` means that no more text will follow. Even a stray
 * closing bracket counts as a value, so a caller that loops over values always advances.
 */
export function findJsonValueEnd(text: string, from: number, isLast: boolean): JsonValueEnd {
  const first = text[from];
  if (first !== '{' && first !== '[' && first !== '"') {
    scalarEnd.lastIndex = from + 1;
    if (scalarEnd.test(text)) return { end: scalarEnd.lastIndex - 1 };
    return isLast ? { end: text.length } : 'open';
  }
  const open: string[] = [];
  for (delimiter.lastIndex = from; delimiter.test(text);) {
    const at = delimiter.lastIndex - 1;
    const found = text[at];
    if (found === '"') {
      const end = endOfString(text, at);
      if (end === null) break;
      delimiter.lastIndex = end;
    } else if (found === '{' || found === '[') open.push(found);
    else if (open.pop() !== (found === '}' ? '{' : '[')) return 'broken';
    if (open.length === 0) return { end: delimiter.lastIndex };
  }
  return 'open';
}

/** The position after the closing quote of the string that starts at `from`, or null if the string is not closed. */
export function endOfString(text: string, from: number): number | null {
  for (let at = text.indexOf('"', from + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let slashes = 0;
    while (text[at - 1 - slashes] === '\\') slashes += 1;
    if (slashes % 2 === 0) return at + 1;
  }
  return null;
}
