// Compares names in natural order: alphabetical regardless of case, with 2 before 10.

const collator = new Intl.Collator('en', { numeric: true });

export function compareNames(a: string, b: string): number {
  return collator.compare(a, b);
}
