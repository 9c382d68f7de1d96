export function lintSvelteSource(source: string): { readonly line: number; readonly fault: string }[];
