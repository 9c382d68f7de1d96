export function packageOptions(
  env: NodeJS.ProcessEnv,
  platform: NodeJS.Platform,
  about: { readonly homepage?: string },
): string[];
export function withoutEmptyKeys(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv;
export function addNativePackages(folder: string, system: string, cpu: string): void;
