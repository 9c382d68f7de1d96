// Where JSON values end in a text that holds several, or only the beginning of one. Says nothing of whether they are
// valid. Pure.

/** `open`: the text ends within the value. `broken`: a bracket closes what another one opened. */
export type JsonExtent = { readonly end: number } | 'open' | 'broken';

const sign = /["{}[\]]/g;
const scalarEnd = /[\s,\]]/g;

/** Of the value that begins at `from`. `isLast`: there is no more text. */
export function jsonExtent(text: string, from: number, isLast: boolean): JsonExtent {
  const first = text[from];
  if (first !== '{' && first !== '[' && first !== '"') {
    scalarEnd.lastIndex = from;
    const found = scalarEnd.exec(text);
    return found === null ? (isLast ? { end: text.length } : 'open') : { end: found.index };
  }
  const open: string[] = [];
  for (sign.lastIndex = from; ;) {
    const found = sign.exec(text);
    if (found === null) return 'open';
    const [bracket] = found;
    if (bracket === '"') {
      const end = endOfString(text, found.index);
      if (end === null) return 'open';
      sign.lastIndex = end;
    } else if (bracket === '{' || bracket === '[') open.push(bracket);
    else if (open.pop() !== (bracket === '}' ? '{' : '[')) return 'broken';
    if (open.length === 0) return { end: sign.lastIndex };
  }
}

/** Behind the closing quote; null when it is not there. */
function endOfString(text: string, from: number): number | null {
  for (let at = text.indexOf('"', from + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let slashes = 0;
    while (text[at - 1 - slashes] === '\\') slashes += 1;
    if (slashes % 2 === 0) return at + 1;
  }
  return null;
}
