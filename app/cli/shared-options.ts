// The options that several commands accept.

import { flagOption, repeatableOption, valueOption, type OptionValues, type ParsedArguments } from './parse-options.ts';

export const dataDirOption = valueOption(
  'DIR',
  'data directory of the cluster (default: $HIGHWATER_DATA, or "default" in $HIGHWATER_HOME or ~/.highwater)',
);
export const jsonOption = flagOption('prints the result as JSON');
export const partitionerOption = valueOption(
  'murmur2|crc32|fnv1a',
  "hashes keys as Java, librdkafka or Sarama does (default: the one that the topic's keys fit, or murmur2)",
);
export const registryOption = valueOption('URL', 'address of the schema registry (default: that of the cluster)');

/**
 * The security options for `--bootstrap`: protocol, login and certificates. `highwater connector` reuses some of them
 * for `--connect`.
 */
export const loginOptions = {
  protocol: valueOption(
    'NAME',
    'PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL (default: inferred from the other options)',
  ),
  mechanism: valueOption('NAME', 'PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512 (the default)'),
  user: valueOption('NAME', 'user to log in as'),
  'password-file': valueOption('FILE', 'file with the password (default: the value of $HIGHWATER_PASSWORD)'),
  ca: valueOption('FILE', 'certificate authorities to trust'),
  cert: valueOption('FILE', 'client certificate'),
  key: valueOption('FILE', 'private key of the client certificate'),
};

/** The options that lead to a cluster which cannot be reached directly. `parseRouteOptions` reads them. */
export const routeOptions = {
  ssh: valueOption('[USER@]HOST[:PORT]', 'connects through this SSH host'),
  socks: valueOption('HOST:PORT', 'connects through this SOCKS5 proxy'),
  map: repeatableOption('ADVERTISED=ACTUAL', 'replaces an address, such as kafka-0:9092=localhost:29092'),
};

/** The options that select a cluster. `selectTarget` reads them. */
export const clusterSelectionOptions = {
  cluster: valueOption('NAME', 'a cluster or connection saved in the app (default: $HIGHWATER_CLUSTER)'),
  data: dataDirOption,
  bootstrap: valueOption('HOST:PORT[,…]', 'address of a Kafka cluster'),
  'config-file': valueOption('FILE', 'a client configuration with the address and login, such as client.properties'),
  profile: valueOption('NAME', 'the profile to read from --config-file, if it has several'),
  ...loginOptions,
  ...routeOptions,
};

/** The options that select a local cluster. `selectLocalDataDir` reads them. */
export const localClusterOptions = {
  cluster: valueOption('NAME', 'a local cluster saved in the app (default: $HIGHWATER_CLUSTER)'),
  data: dataDirOption,
};

/** The option for the client certificate's private key. `produce` uses `--cert-key`, because its `--key` is the record key. */
export type PrivateKeyOption = 'key' | 'cert-key';

/** A parsed command line that may select a cluster. */
export type ClusterSelectionArguments = ParsedArguments<
  OptionValues<typeof clusterSelectionOptions> & {
    readonly registry?: string;
    readonly 'cert-key'?: string;
    readonly yes?: true;
  }
>;

/** The options of a command that may ask for confirmation. `confirmChange` reads them. */
export const confirmationOptions = {
  yes: flagOption('does not ask for confirmation; required without a terminal'),
  'dry-run': flagOption('prints the preview and changes nothing'),
};
