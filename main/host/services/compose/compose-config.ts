// The parts of the output of `docker compose config` that Highwater reads. Its texts keep Compose's escape, `$$`.

import * as v from 'valibot';

const texts = v.nullish(v.array(v.string()), []);
const mapOf = <Schema extends v.GenericSchema>(schema: Schema) => v.nullish(v.record(v.string(), schema), {});
const sourcesSchema = v.nullish(v.array(v.looseObject({ source: v.string() })), []);

const variablesSchema = mapOf(v.nullable(v.string()));

const portSchema = v.looseObject({
  published: v.optional(v.union([v.string(), v.number()])),
  host_ip: v.optional(v.string()),
  protocol: v.optional(v.string()),
});
const mountSchema = v.looseObject({
  type: v.string(),
  source: v.optional(v.string()),
  target: v.optional(v.string()),
  read_only: v.optional(v.boolean()),
});
const stopHookSchema = v.looseObject({
  command: texts,
  user: v.optional(v.string()),
  privileged: v.optional(v.boolean()),
  working_dir: v.optional(v.string()),
  environment: variablesSchema,
});

const serviceSchema = v.looseObject({
  image: v.optional(v.string()),
  build: v.optional(v.unknown()),
  container_name: v.optional(v.string()),
  hostname: v.optional(v.string()),
  network_mode: v.optional(v.string()),
  networks: mapOf(v.nullable(v.looseObject({ aliases: v.optional(v.array(v.string())) }))),
  depends_on: mapOf(v.looseObject({ condition: v.string(), required: v.optional(v.boolean()) })),
  links: texts,
  external_links: texts,
  volumes_from: texts,
  extra_hosts: texts,
  profiles: texts,
  environment: variablesSchema,
  ports: v.nullish(v.array(portSchema), []),
  volumes: v.nullish(v.array(mountSchema), []),
  configs: sourcesSchema,
  secrets: sourcesSchema,
  pre_start: v.nullish(v.array(v.unknown()), []),
  post_start: v.nullish(v.array(v.unknown()), []),
  pre_stop: v.nullish(v.array(stopHookSchema), []),
});

const resourceSchema = v.looseObject({
  name: v.string(),
  external: v.optional(v.unknown()),
  internal: v.optional(v.boolean()),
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
export type PortConfig = v.InferOutput<typeof portSchema>;
export type MountConfig = v.InferOutput<typeof mountSchema>;

/** A local volume with the option `bind` is a folder of this machine. */
export const findBoundFolder = ({ driver_opts: options }: ComposeConfig['volumes'][string]): string | null =>
  /\br?bind\b/.test(String(options['o'])) ? String(options['device']) : null;

/** Returns the folder or file of this machine that a container can change through a mount, or null. */
export function findWritableFolder(
  config: ComposeConfig,
  { type, source = '', read_only }: MountConfig,
): string | null {
  if (read_only === true || source.endsWith('.sock')) return null;
  const volume = type === 'volume' ? config.volumes[source] : undefined;
  const folder = type === 'bind' ? source : volume && findBoundFolder(volume);
  return folder?.replaceAll('$$', '$') ?? null;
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
