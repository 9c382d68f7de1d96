import type { PlatformPath } from 'node:path';

export function findPackageDirectory(root: string, module: string, path?: PlatformPath): string | null;
