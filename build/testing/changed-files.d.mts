export function listChangedFiles(root: string, since?: string): string[];
export function selectTestsForChangedFiles(root: string, changed: readonly string[]): string[];
