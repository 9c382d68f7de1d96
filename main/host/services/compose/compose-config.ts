// The parts of the output of `docker compose config` that Highwater reads. Its texts keep Compose's escape, `$$`.

import * as v from 'valibot';

const texts = v.nullish(v.array(v.string()), []);
const mapOf = <Schema extends v.GenericSchema>(schema: Schema) => v.nullish(v.record(v.string(), schema), {});
const sourcesSchema = v.nullish(v.array(v.looseObject({ source: v.string() })), []);

const serviceSchema = v.looseObject({
  image: v.optional(v.string()),
  build: v.optional(v.unknown()),
  container_name: v.optional(v.string()),
  network_mode: v.optional(v.string()),
  networks: mapOf(v.unknown()),
  depends_on: mapOf(v.looseObject({ condition: v.string(), required: v.optional(v.boolean()) })),
  links: texts,
  external_links: texts,
  volumes_from: texts,
  extra_hosts: texts,
  ports: v.nullish(
    v.array(
      v.looseObject({
        published: v.optional(v.union([v.string(), v.number()])),
        host_ip: v.optional(v.string()),
        protocol: v.optional(v.string()),
      }),
    ),
    [],
  ),
  volumes: v.nullish(
    v.array(v.looseObject({ type: v.string(), source: v.optional(v.string()), read_only: v.optional(v.boolean()) })),
    [],
  ),
  configs: sourcesSchema,
  secrets: sourcesSchema,
  post_start: v.nullish(v.array(v.unknown()), []),
});

const resourceSchema = v.looseObject({
  name: v.string(),
  external: v.optional(v.unknown()),
  driver: v.optional(v.string()),
  driver_opts: mapOf(v.unknown()),
});
const fileSchema = v.looseObject({ file: v.optional(v.string()) });

export const composeConfigSchema = v.looseObject({
  name: v.string(),
  services: mapOf(serviceSchema),
  networks: mapOf(resourceSchema),
  volumes: mapOf(resourceSchema),
  configs: mapOf(fileSchema),
  secrets: mapOf(fileSchema),
});

export type ComposeConfig = v.InferOutput<typeof composeConfigSchema>;
export type ServiceConfig = v.InferOutput<typeof serviceSchema>;

/** A project's name does not isolate a volume or a network that has a name of its own, so a temporary project renames them. */
export function isolateNames(config: ComposeConfig): ComposeConfig {
  const rename = (resources: ComposeConfig['volumes']): ComposeConfig['volumes'] =>
    Object.fromEntries(
      Object.entries(resources).map(([key, each]) => [
        key,
        each.external ? each : { ...each, name: `${config.name}_${key}` },
      ]),
    );
  return { ...config, volumes: rename(config.volumes), networks: rename(config.networks) };
}

/** Returns the services and everything that they depend on, except for the services that Highwater replaces. */
export function listNeeded(
  config: ComposeConfig,
  names: readonly string[],
  replaced: ReadonlyMap<string, unknown>,
): Map<string, ServiceConfig> {
  const needed = new Map<string, ServiceConfig>();
  const add = (name: string): void => {
    const service = config.services[name];
    if (service === undefined || needed.has(name) || replaced.has(name)) return;
    needed.set(name, service);
    Object.keys(service.depends_on).forEach(add);
  };
  names.forEach(add);
  return needed;
}

/** Returns the service whose network stack a service shares, or null if it has its own. */
export const findNetworkOwner = ({ network_mode: mode }: ServiceConfig): string | null =>
  mode?.startsWith('service:') === true ? mode.slice('service:'.length) : null;

/** Returns the engine's names of the networks that a service is connected to. */
export const listNetworkNames = (config: ComposeConfig, service: ServiceConfig): string[] =>
  service.network_mode === 'bridge'
    ? ['bridge']
    : Object.keys(service.networks).flatMap((key) => config.networks[key]?.name ?? []);

/** Whether a start involves more than the engine: Compose runs the hooks, and copies in the files that have no path. */
export const isStartedByCompose = (config: ComposeConfig, service: ServiceConfig): boolean =>
  service.post_start.length > 0 ||
  service.configs.some(({ source }) => config.configs[source]?.file === undefined) ||
  service.secrets.some(({ source }) => config.secrets[source]?.file === undefined);
