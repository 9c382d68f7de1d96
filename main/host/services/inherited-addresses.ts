// Finds the inherited variables through which a service could change data outside its cluster. This module does no I/O.
//
// A developer's shell is full of addresses, such as those of proxies and package registries. So a variable counts only
// if its name or its scheme identifies Kafka, a database or a queue. A value can hold a password, and is never returned.

import { formatList } from '../../core/text/format.ts';
import { parseAddresses, parseSettings, type HostAddress, type ParsedAddresses } from './parse-addresses.ts';

export type InheritedAddress = {
  readonly variable: string;
  /** `brokers` are those of another cluster, even on this machine. A `database` or a queue is on another machine. */
  readonly kind: 'brokers' | 'database';
  /** Set if the variable holds a `host` without a port, has the brokers among other `settings`, or is `sourced` by the command. */
  readonly form?: 'host' | 'settings' | 'sourced';
};

export type Surroundings = {
  /** Whether an address leads to this cluster. `isLocal` is set if its host is this machine or one of `localHosts`. */
  readonly isOwnBroker: (address: { readonly host: string; readonly port: number }, isLocal: boolean) => boolean;
  /** Further names that are no other machine, in lower case, such as those of a Compose project's services. */
  readonly localHosts: ReadonlySet<string>;
};

type Variables = Readonly<Record<string, string | undefined>>;

/** Matches a name that has one of the words between its underscores. */
const anyWord = (words: string): RegExp => new RegExp(`(?:^|_)(?:${words.replaceAll(' ', '|')})(?:_|$)`);

const defaultBrokerPort = 9092;
const thisMachine =
  /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|::1?|\.|(?:host|gateway)\.(?:docker|containers)\.internal)$/;
/** Highwater sets its own variables, and Kubernetes adds links for every service of a namespace, whether used or not. */
const ignoredName = /^HIGHWATER_|^NPM_|_PROXY$|_SERVICE_HOST$|_PORT(?:_\d+_TCP(?:_ADDR)?)?$/;
const downloadName = anyWord('DOWNLOAD MIRROR DOCS IMAGE VERSION');
const addressName =
  /(?:^|_)(?:HOST(?:S|NAME|ADDR)?|UR[LI]S?|ADDRS?|ADDRESS(?:ES)?|ENDPOINTS?|SERVERS?|NODES|SEEDS|DSN|BROKERS?|BOOTSTRAP|BROKER_LIST|CONTACT_POINTS)(?:_\d+)?$/;
const addressWord = anyWord('HOSTS? HOSTNAME UR[LI]S? ADDR ADDRESS ENDPOINT SERVERS? DSN CONNECTION');

const kafkaName = anyWord('KAFKA REDPANDA RPK MSK CONFLUENT');
const brokersName = anyWord('BOOTSTRAP_?SERVERS? BROKERS BROKER_LIST');
/** These name a broker's own settings, or the other servers of a Kafka installation. */
const besideBrokersName = anyWord(
  'LISTENERS? ADVERTISED CONTROLLER QUORUM ZOOKEEPER ZK REGISTRY JMX METRICS EXPORTER UI REST',
);
const kafkaScheme = /^(?:kafka(?:\+\w+)?|plaintext|sasl_plaintext|sasl_ssl)$/;

const databaseScheme =
  /^(?:jdbc|r2dbc|postgres(?:ql)?|postgis|cockroachdb|mysql2?|mariadb|mssql|sqlserver|oracle|mongodb|rediss?|valkeys?|memcached|cassandra|clickhouse|couchbases?|neo4j|bolt|libsql|(?:py)?amqps?|sb|nats|mqtts?|stomp|pulsar)(?:[+:]|$)/;
const fileScheme = /(?:^|:)(?:sqlite|file|unix|h2:mem)/;
const httpDatabaseName = anyWord(
  'DATABASE ELASTIC ELASTICSEARCH OPENSEARCH CLICKHOUSE COUCHDB DYNAMODB INFLUX INFLUXDB QUEUE SQS ES SUPABASE SCHEMA_REGISTRY',
);
const databaseName = anyWord(
  'DB SQL RDS CONNECTION_STRINGS? DATASOURCE PG POSTGRES POSTGRESQL MYSQL MARIADB MSSQL SQLSERVER ORACLE MONGO MONGODB REDIS VALKEY MEMCACHED CASSANDRA NEO4J RABBIT RABBITMQ AMQP ACTIVEMQ NATS MQTT PULSAR',
);

/** Turns `Kafka__BootstrapServers`, `kafka.brokers` and `PGHOST` into words in upper case between underscores. */
const toWords = (name: string): string =>
  name
    .replace(/(?<=[a-z])(?=[A-Z])|[\W_]+/g, '_')
    .toUpperCase()
    .replace(/^(PG|DB|MYSQL|REDIS)(?=HOST)/, '$1_');

const isQualified = ({ host, port }: HostAddress): boolean => port !== null || /\.\w+\.|[a-z]\.[a-z]/.test(host);

function namesBrokers(name: string, { scheme, addresses }: ParsedAddresses): boolean {
  if (besideBrokersName.test(name)) return false;
  if (scheme !== null) return kafkaScheme.test(scheme) || (/^(?:ssl|tcp)$/.test(scheme) && kafkaName.test(name));
  // Without a port or a dot, a value such as "3" or "true" is a setting, unless the name ends in HOST.
  const isAddress = (address: HostAddress): boolean =>
    isQualified(address) || address.host === 'localhost' || /HOST(?:S|NAME)?$/.test(name);
  if (kafkaName.test(name) && addressName.test(name)) return addresses.every(isAddress);
  if (databaseName.test(name)) return false;
  // Other servers use the ports next to 9092 too, so these count only with a hint in the name.
  const hasHint = kafkaName.test(name) || anyWord('BOOTSTRAP').test(name);
  const isBrokerPort = (port: number): boolean =>
    port === defaultBrokerPort || brokersName.test(name) || (hasHint && /909[2-8]$/.test(String(port)));
  return addresses.every(({ port }) => port !== null && isBrokerPort(port));
}

function namesDatabase(name: string, { scheme, addresses }: ParsedAddresses): boolean {
  if (scheme !== null && fileScheme.test(scheme)) return false;
  if (scheme !== null && databaseScheme.test(scheme)) return true;
  if (scheme === 'http' || scheme === 'https') return addressName.test(name) && httpDatabaseName.test(name);
  if (!databaseName.test(name) && !httpDatabaseName.test(name)) return false;
  if (addresses.some(({ host }) => /^(?:\d+|true|false|none)$/.test(host))) return false;
  if (addressName.test(name)) return true;
  // In a name such as DB_HOST_WRITE or DB_SERVER_TYPE, only the value shows whether it is an address.
  return addressWord.test(name) && (scheme !== null || addresses.every(isQualified));
}

function classify(variable: string, variables: Variables, surroundings: Surroundings): InheritedAddress | null {
  const isLocal = ({ host }: HostAddress): boolean => thisMachine.test(host) || surroundings.localHosts.has(host);
  const name = toWords(variable);
  const parsed = ignoredName.test(name) || downloadName.test(name) ? null : parseAddresses(variables[variable] ?? '');
  if (parsed === null) return null;
  if (!namesBrokers(name, parsed))
    return namesDatabase(name, parsed) && !parsed.addresses.every(isLocal) ? { variable, kind: 'database' } : null;
  const separatePort = Number(variables[variable.replace(/HOST(?:S|NAME)?$/, 'PORT')]) || defaultBrokerPort;
  const isOwn = (address: HostAddress): boolean =>
    surroundings.isOwnBroker({ host: address.host, port: address.port ?? separatePort }, isLocal(address));
  if (parsed.addresses.every(isOwn)) return null;
  const isHost = /HOST(?:S|NAME)?$/.test(name) && parsed.addresses.every(({ port }) => port === null);
  return { variable, kind: 'brokers', ...(isHost && { form: 'host' }) };
}

/** `variables` must lack those that the project file writes out and those that Highwater sets. */
export function findInheritedAddresses(variables: Variables, surroundings: Surroundings): InheritedAddress[] {
  return Object.entries(variables).flatMap(([variable, value = '']): InheritedAddress[] => {
    const settings = ignoredName.test(toWords(variable)) ? {} : parseSettings(value);
    const kinds = Object.keys(settings).flatMap((name) => classify(name, settings, surroundings)?.kind ?? []);
    if (kinds.includes('brokers')) return [{ variable, kind: 'brokers', form: 'settings' }];
    const found =
      kinds.length > 0 ? { variable, kind: 'database' as const } : classify(variable, variables, surroundings);
    return found === null ? [] : [found];
  });
}

/** Returns a sentence for each variable that cannot simply be set to `{bootstrap}`. */
export const listSpecialAdvice = (found: readonly InheritedAddress[]): string[] =>
  found.flatMap(({ variable, form }) => {
    if (form === undefined) return [];
    return {
      host: `${variable} holds only a host, and {bootstrap} is a list of host:port. Let the program read that list from a variable that you set to {bootstrap}, and set ${variable} to an empty text.`,
      settings: `Write out the settings of ${variable}, with {bootstrap} in the place of the brokers.`,
      sourced: `The command loads ${variable} from a .env file, which replaces Highwater’s value. Add “export ${variable}={bootstrap};” to the command, after it has loaded that file.`,
    }[form];
  });

/** Returns complete sentences that name the variables, and the line of the project file that overrides them. */
export function describeForeignBrokers(service: string, found: readonly InheritedAddress[]): string {
  const entries = found.flatMap(({ variable, form }) => (form === undefined ? `${variable}: '{bootstrap}'` : []));
  return [
    `${service} would inherit the address of another cluster in ${formatList(found.map(({ variable }) => variable))}.`,
    ...listSpecialAdvice(found),
    ...(entries.length === 0 ? [] : [`Give it this line in the project file: env: { ${entries.join(', ')} }`]),
  ].join(' ');
}
