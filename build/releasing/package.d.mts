export function buildElectronBuilderOptions(
  env: NodeJS.ProcessEnv,
  platform: NodeJS.Platform,
  about: { readonly homepage?: string },
): string[];
export function dropEmptySigningVariables(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv;
export function addNativePackages(folder: string, system: string, cpu: string): void;
