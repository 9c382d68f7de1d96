export function changedFiles(root: string, since?: string): string[];
export function testsOfFiles(root: string, changed: readonly string[]): string[];
