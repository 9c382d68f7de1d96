// Reads the user's Compose files, and decides which of their profiles are enabled.
//
// A service in a profile that is not in use must never start, because it may be a job that empties a database. It is
// read nevertheless, because the broker often has a profile, and its old addresses must still lead to the cluster.

import { composeConfigSchema, type ComposeConfig, type ServiceConfig } from './compose-config.ts';
import { parseOutput, splitLines } from './docker.ts';

export type ProfileSelection = {
  /** Has the services of every profile that could be read. */
  readonly whole: ComposeConfig;
  /** Has the services of the user's active profiles, and of the profiles of the declared services. */
  readonly enabled: ComposeConfig;
  /** The profiles that enable exactly those services. The option `--profile` replaces COMPOSE_PROFILES. */
  readonly profiles: readonly string[];
  /** The names of the services that `whole` lacks, because their profiles could not be read. */
  readonly unread: readonly string[];
};

/** Runs `docker compose` on the user's files, with further arguments. */
type ComposeQuery = (words: readonly string[]) => Promise<string>;

export async function readProfiles(query: ComposeQuery, declared: readonly string[]): Promise<ProfileSelection> {
  // A dependency on a broker in a profile that is not in use is no error here. Each `up` checks the remaining services.
  const config = ['config', '--no-consistency'];
  const read = async (...options: string[]): Promise<ComposeConfig> =>
    parseOutput(composeConfigSchema, await query([...options, ...config, '--format', 'json']));
  const active = await read();
  const failures = new Map<string, unknown>();
  const whole = await read('--profile=*').catch(async () => {
    // A profile for another environment can name an env_file that is not checked in.
    let merged = active;
    for (const profile of splitLines(await query([...config, '--profiles'])))
      await read(`--profile=${profile}`).then(
        (more) => (merged = mergeConfigs(merged, more)),
        (error: unknown) => failures.set(profile, error),
      );
    return merged;
  });
  if (failures.size > 0 && declared.some((name) => !(name in whole.services))) throw failures.values().next().value;
  const selection = selectProfiles(whole, Object.keys(active.services), declared);
  // A profile that cannot be read has further services, even if all of its known ones are enabled.
  const profiles = selection.profiles.filter((each) => !failures.has(each));
  // Compose lists the names without reading any env_file.
  const names = failures.size === 0 ? [] : splitLines(await query(['--profile=*', ...config, '--services']));
  return { ...selection, profiles, unread: names.filter((name) => !(name in whole.services)) };
}

export const mergeConfigs = (first: ComposeConfig, second: ComposeConfig): ComposeConfig => ({
  ...first,
  services: { ...first.services, ...second.services },
  networks: { ...first.networks, ...second.networks },
  volumes: { ...first.volumes, ...second.volumes },
  configs: { ...first.configs, ...second.configs },
  secrets: { ...first.secrets, ...second.secrets },
});

function selectProfiles(
  whole: ComposeConfig,
  active: readonly string[],
  declared: readonly string[],
): Omit<ProfileSelection, 'unread'> {
  // Like Compose, a service that is already enabled does not enable its other profiles.
  const added = declared.flatMap((name) => (active.includes(name) ? [] : (whole.services[name]?.profiles ?? [])));
  const isEnabled = ([name, { profiles }]: [string, ServiceConfig]): boolean =>
    active.includes(name) || profiles.some((each) => added.includes(each));
  const all = Object.entries(whole.services);
  const enabled = all.filter(isEnabled);
  const unused = new Set(all.flatMap((entry) => (isEnabled(entry) ? [] : entry[1].profiles)));
  const profiles = new Set(enabled.flatMap(([, service]) => service.profiles)).difference(unused);
  return { whole, enabled: { ...whole, services: Object.fromEntries(enabled) }, profiles: [...profiles] };
}
