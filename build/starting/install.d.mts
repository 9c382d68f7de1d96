export function checkNodeVersion(version?: string): string | null;
export function areDependenciesInstalled(root: string): boolean;
export function installDependenciesIfNeeded(root: string, options?: { readonly isQuiet?: boolean }): void;
