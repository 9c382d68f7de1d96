export function lint(source: string): { readonly line: number; readonly fault: string }[];
