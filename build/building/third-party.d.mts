import type { PlatformPath } from 'node:path';

export function packageFolder(root: string, module: string, path?: PlatformPath): string | null;
