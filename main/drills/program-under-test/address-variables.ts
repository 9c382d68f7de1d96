// The environment variables through which a user's program finds its cluster without any change to its code.

type Variables = Readonly<Record<string, string>>;

/** Quarkus reads the first one, and then starts no broker of its own. */
const bootstrapVariables = [
  'KAFKA_BOOTSTRAP_SERVERS',
  'SPRING_KAFKA_BOOTSTRAP_SERVERS',
  'SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS',
];
const registryVariables = [
  'SCHEMA_REGISTRY_URL',
  'SPRING_KAFKA_PROPERTIES_SCHEMA_REGISTRY_URL',
  'MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_SCHEMA_REGISTRY_URL',
];
/**
 * Variables for the narrower keys, which would win over the general ones if the user's file sets them. Each follows the
 * variable that it overrides, so that a value from `--env` reaches every client. A variable precedes its followers.
 */
const narrowerVariables: readonly (readonly [name: string, follows: string])[] = [
  ['MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_BOOTSTRAP_SERVERS', 'KAFKA_BOOTSTRAP_SERVERS'],
  ['SPRING_CLOUD_STREAM_KAFKA_STREAMS_BINDER_BROKERS', 'SPRING_KAFKA_BOOTSTRAP_SERVERS'],
  ['SPRING_KAFKA_PROPERTIES_BOOTSTRAP_SERVERS', 'SPRING_KAFKA_BOOTSTRAP_SERVERS'],
  ['SPRING_KAFKA_ADMIN_PROPERTIES_BOOTSTRAP_SERVERS', 'SPRING_KAFKA_PROPERTIES_BOOTSTRAP_SERVERS'],
  ...['SPRING_KAFKA_PRODUCER', 'SPRING_KAFKA_CONSUMER', 'SPRING_KAFKA_STREAMS'].flatMap(
    (client) =>
      [
        [`${client}_BOOTSTRAP_SERVERS`, 'SPRING_KAFKA_PROPERTIES_BOOTSTRAP_SERVERS'],
        [`${client}_PROPERTIES_BOOTSTRAP_SERVERS`, `${client}_BOOTSTRAP_SERVERS`],
        [`${client}_PROPERTIES_SCHEMA_REGISTRY_URL`, 'SPRING_KAFKA_PROPERTIES_SCHEMA_REGISTRY_URL'],
      ] as const,
  ),
];

/** Adds the addresses to the user's own variables, which take precedence. */
export function addAddressVariables(env: Variables, { bootstrap, registry }: Partial<Variables>): Variables {
  const assign = (names: readonly string[], value = '') =>
    value === '' ? [] : names.map((name) => [name, value] as const);
  const addresses = Object.fromEntries([
    ...assign(bootstrapVariables, bootstrap),
    ...assign(registryVariables, registry),
  ]);
  const chosen: Record<string, string> = { ...addresses, ...env };
  for (const [name, follows] of narrowerVariables) if (chosen[follows] !== undefined) chosen[name] ??= chosen[follows];
  return chosen;
}
