// Decides how the hooks of a Compose service are run. This module does no I/O.

import type { ComposeConfig, ServiceConfig } from './compose-config.ts';

const knownHooks = ['pre_start', 'post_start', 'pre_stop'];

/** A later Compose may add a hook, which must not be skipped silently. */
export const findUnknownHook = (service: ServiceConfig): string | undefined =>
  Object.keys(service).find((key) => /^(?:pre|post)_/.test(key) && !knownHooks.includes(key));

/** Returns the reason why a start involves more than the engine, or null. Only Compose can do these things. */
export function findNeedForCompose(config: ComposeConfig, service: ServiceConfig): string | null {
  if (service.pre_start.length > 0) return 'a pre_start hook';
  if (service.post_start.length > 0) return 'a post_start hook';
  if (service.configs.some(({ source }) => config.configs[source]?.file === undefined))
    return 'a config without a file';
  return service.secrets.some(({ source }) => config.secrets[source]?.file === undefined)
    ? 'a secret without a file'
    : null;
}

/** Returns the arguments of a `docker` command for each `pre_stop` hook, because the engine stops the containers. */
export const listStopHooks = ({ pre_stop: hooks }: ServiceConfig, id: string): string[][] =>
  hooks.map(({ command, user, privileged, working_dir: folder, environment }) =>
    [
      'exec',
      ...(user === undefined ? [] : [`--user=${user}`]),
      ...(privileged === true ? ['--privileged'] : []),
      ...(folder === undefined ? [] : [`--workdir=${folder}`]),
      ...Object.entries(environment).flatMap(([name, value]) => (value === null ? [] : `--env=${name}=${value}`)),
      id,
      ...command,
    ].map((word) => word.replaceAll('$$', '$')),
  );

/** The engine's message is left out, because it can have the hook's variables. */
export const failedStopHookSentence =
  'A pre_stop hook failed or took too long, and the container is stopped nevertheless.';
