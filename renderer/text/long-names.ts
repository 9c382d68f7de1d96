// Fits long names of topics, groups and clients into little room.

/** Whether the controls beside this name should shorten their labels to make room for it. */
export const isLongName = (name: string): boolean => name.length > 16;

/** Returns the width of a table column that shows the longest of the names whole, within limits. */
export function measureNameColumn(names: readonly string[], widthMin: number): number {
  const [characterWidth, cellPadding, widthMax] = [6.5, 20, 400];
  const length = names.reduce((longest, name) => Math.max(longest, name.length), 0);
  return Math.max(widthMin, Math.min(widthMax, Math.ceil(cellPadding + characterWidth * length)));
}

/**
 * Prepares a name for a place that shows only its last `lengthMax` characters. If another name would look the same
 * there, the result has the part in which they differ, followed by the end. Otherwise it is the whole name.
 */
export function distinguishName(name: string, names: readonly string[], lengthMax: number): string {
  if (name.length <= lengthMax) return name;
  const end = name.slice(1 - lengthMax);
  const twins = names.filter((other) => other !== name && other.endsWith(end));
  if (twins.length === 0) return name;
  const characters = Array.from(name);
  const sharedStart = characters.findIndex((_, index) => {
    const rest = characters.slice(index).join('');
    return twins.some((twin) => twin.endsWith(rest));
  });
  const partLength = Math.floor((lengthMax - 2) / 2);
  const start = Math.max(0, sharedStart - partLength);
  const part = characters.slice(start, start + partLength).join('');
  return `${start > 0 ? '…' : ''}${part}…${characters.slice(-partLength).join('')}`;
}
