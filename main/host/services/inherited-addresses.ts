// Finds the inherited variables through which a service could change data outside its cluster. This module does no I/O.
//
// A developer's shell is full of addresses, such as those of proxies and package registries. So a variable counts only
// if its name or its scheme identifies Kafka, a database or a queue. A value can hold a password, and is never returned.

import { formatList } from '../../core/text/format.ts';
import { parseAddresses, type HostAddress, type ParsedAddresses } from './parse-addresses.ts';

export type InheritedAddress = {
  readonly variable: string;
  /** `brokers` are those of another cluster, even on this machine. A `database` or a queue is on another machine. */
  readonly kind: 'brokers' | 'database';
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

const kafkaName = anyWord('KAFKA REDPANDA RPK MSK CONFLUENT');
const brokersName = anyWord('BOOTSTRAP_?SERVERS? BROKERS BROKER_LIST');
/** These name a broker's own settings, or the other servers of a Kafka installation. */
const besideBrokersName = anyWord(
  'LISTENERS? ADVERTISED CONTROLLER QUORUM ZOOKEEPER ZK REGISTRY JMX METRICS EXPORTER UI REST',
);
const kafkaScheme = /^(?:kafka(?:\+\w+)?|plaintext|sasl_plaintext|sasl_ssl)$/;

const databaseScheme =
  /^(?:jdbc|r2dbc|postgres(?:ql)?|postgis|cockroachdb|mysql2?|mariadb|mssql|sqlserver|oracle|mongodb|rediss?|valkeys?|memcached|cassandra|clickhouse|couchbases?|neo4j|bolt|libsql|amqps?|nats|mqtts?|stomp|pulsar)(?:[+:]|$)/;
const httpDatabaseName = anyWord(
  'DATABASE ELASTIC ELASTICSEARCH OPENSEARCH CLICKHOUSE COUCHDB DYNAMODB INFLUX INFLUXDB QUEUE SQS',
);
const databaseName = anyWord(
  'DB DATASOURCE PG POSTGRES POSTGRESQL MYSQL MARIADB MSSQL SQLSERVER ORACLE MONGO MONGODB REDIS VALKEY MEMCACHED CASSANDRA NEO4J RABBIT RABBITMQ AMQP ACTIVEMQ NATS MQTT PULSAR',
);

/** Turns `Kafka__BootstrapServers`, `kafka.brokers` and `PGHOST` into words in upper case between underscores. */
const toWords = (name: string): string =>
  name
    .replace(/(?<=[a-z])(?=[A-Z])|[\W_]+/g, '_')
    .toUpperCase()
    .replace(/^(PG|DB|MYSQL|REDIS)(?=HOST)/, '$1_');

function namesBrokers(name: string, { scheme, addresses }: ParsedAddresses): boolean {
  if (besideBrokersName.test(name)) return false;
  if (scheme !== null) return kafkaScheme.test(scheme) || (/^(?:ssl|tcp)$/.test(scheme) && kafkaName.test(name));
  // Without a port or a dot, a value such as "3" or "true" is a setting, unless the name ends in HOST.
  const isAddress = ({ host, port }: HostAddress): boolean =>
    port !== null || /\.\w+\.|[a-z]\.[a-z]|^localhost$/.test(host) || /HOST(?:S|NAME)?$/.test(name);
  if (kafkaName.test(name) && addressName.test(name)) return addresses.every(isAddress);
  if (databaseName.test(name)) return false;
  return addresses.every(({ port }) => port === defaultBrokerPort || (port !== null && brokersName.test(name)));
}

function namesDatabase(name: string, { scheme, addresses }: ParsedAddresses): boolean {
  if (scheme !== null && databaseScheme.test(scheme)) return !/:(?:sqlite|h2:(?:mem|file))/.test(scheme);
  if (!addressName.test(name) || addresses.some(({ host }) => /^(?:\d+|true|false|none)$/.test(host))) return false;
  if (scheme === 'http' || scheme === 'https') return httpDatabaseName.test(name);
  return (scheme === null || scheme === 'tcp') && (databaseName.test(name) || httpDatabaseName.test(name));
}

/** `variables` must lack those that the project file writes out and those that Highwater sets. */
export function findInheritedAddresses(variables: Variables, surroundings: Surroundings): InheritedAddress[] {
  const isLocal = ({ host }: HostAddress): boolean => thisMachine.test(host) || surroundings.localHosts.has(host);
  return Object.entries(variables).flatMap(([variable, value = '']): InheritedAddress[] => {
    const name = toWords(variable);
    const parsed = ignoredName.test(name) || downloadName.test(name) ? null : parseAddresses(value);
    if (parsed === null) return [];
    if (!namesBrokers(name, parsed))
      return namesDatabase(name, parsed) && !parsed.addresses.every(isLocal) ? [{ variable, kind: 'database' }] : [];
    const separatePort = Number(variables[variable.replace(/HOST(?:S|NAME)?$/, 'PORT')]) || defaultBrokerPort;
    const isOwn = (address: HostAddress): boolean =>
      surroundings.isOwnBroker({ host: address.host, port: address.port ?? separatePort }, isLocal(address));
    return parsed.addresses.every(isOwn) ? [] : [{ variable, kind: 'brokers' }];
  });
}

/** Returns complete sentences that name the variables, and the line of the project file that overrides them. */
export function describeForeignBrokers(service: string, variables: readonly string[]): string {
  const line = `env: { ${variables.map((name) => `${name}: '{bootstrap}'`).join(', ')} }`;
  return `${service} would inherit the address of another cluster in ${formatList(variables)}. Give it this line in the project file: ${line}`;
}
