export function nodeProblem(version?: string): string | null;
export function isInstalled(root: string): boolean;
export function installIfNeeded(root: string, options?: { readonly isQuiet?: boolean }): void;
