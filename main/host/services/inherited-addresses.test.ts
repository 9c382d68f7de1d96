import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeForeignBrokers, findInheritedAddresses, type Surroundings } from './inherited-addresses.ts';

const surroundings: Surroundings = {
  isOwnBroker: ({ port }, isLocal) => isLocal && port === 19_092,
  localHosts: new Set(['db']),
};
const classify = (line: string) => {
  const [name = '', value] = line.split(/=(.*)/s);
  return findInheritedAddresses({ [name]: value }, surroundings)[0]?.kind;
};

test.each([
  'KAFKA_BROKERS=127.0.0.1:9092',
  'KAFKA_BROKERS=localhost:19092,b.example:19092',
  'KAFKA_BROKERS=["a.example:9093", "b.example:9093"]',
  'KAFKA_HOST=broker',
  'KAFKA_URL=kafka+ssl://a.example:9096,kafka+ssl://b.example:9096',
  'KAFKA_CONNECT_BOOTSTRAP_SERVERS=a.example:9093',
  'Kafka__BootstrapServers=[::1]:9093',
  'BOOTSTRAP_SERVERS=SASL_SSL://a.example:9093',
  'BROKERS=a.example:9094',
  'EVENTS=a.example:9092',
  'KAFKA=a.example:9093',
  'KAFKA_CONNECTION=a.example:9094',
  'BOOTSTRAP=a.example:9093',
  'JAVA_TOOL_OPTIONS=-Xmx1g -Dspring.kafka.bootstrap-servers=a.example:9093',
  'SPRING_APPLICATION_JSON={"spring":{"kafka":{"bootstrap-servers":["a.example:9093"]}}}',
])('%s names the brokers of another cluster', (line) => expect(classify(line)).toBe('brokers'));

test.each([
  'DATABASE_URL=postgres://shop:secret@db.example:5432/shop',
  'DATABASE_URL=postgresql+psycopg://shop:se/cr?et@db.example/shop',
  'DATABASE_URL=postgres://localhost:pass@db.example/shop?application_name=a@localhost',
  'STORE=mongodb://localhost:27017,b.example:27017/shop',
  'SPRING_DATASOURCE_URL=jdbc:sqlserver://db.example:1433;databaseName=shop',
  'ORDERS=jdbc:oracle:thin:@//db.example:1521/shop',
  'DSN=shop:secret@tcp(db.example:3306)/shop',
  'ConnectionStrings__Shop=Server=tcp:db.example,1433;Database=shop',
  'CONNECTION=host=10.0.0.5 dbname=shop',
  'PGHOST=staging',
  'DATABASE_URL=ecto://shop:secret@db.example/shop',
  'DATABASE_URL=postgresql:///shop?host=db.example',
  'DSN=mysql:host=db.example;dbname=shop',
  'RDS_HOSTNAME=db.example',
  'SQL_HOST=db.example',
  'DB_HOST_WRITE=db.example',
  'SUPABASE_URL=https://shop.example',
  'ES_URL=https://search.example',
  'ConnectionStrings__Redis=cache.example:6380,password=secret,ssl=True',
  'BROKER_URL=pyamqp://guest@queue.example//',
  'BUS=Endpoint=sb://bus.example/;SharedAccessKeyName=a;SharedAccessKey=b',
  'SCHEMA_REGISTRY_URL=https://registry.example',
  'REDIS_ADDR=cache.example:6379',
  'CELERY_BROKER_URL=amqps://queue.example',
  'MQTT_BROKERS=queue.example:1883',
  'ORDERS_QUEUE_URL=https://sqs.example/1/orders',
])('%s names a database or a queue on another machine', (line) => expect(classify(line)).toBe('database'));

test.each([
  'KAFKA_BROKERS=localhost:19092',
  'KAFKA_BROKERS=',
  'KAFKA_BROKERS=3',
  'KAFKA_HOME=/opt/kafka',
  'KAFKA_VERSION=4.3.1',
  'KAFKA_TOPIC=shop.orders',
  'KAFKA_BROKER_ID=1',
  'KAFKA_UI_URL=http://ui.example:8080',
  'KAFKA_CONNECT_URL=http://connect.example:8083',
  'KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092',
  'KAFKA_ZOOKEEPER_HOSTS=zookeeper:2181',
  'KAFKA_PORT_9092_TCP=tcp://10.0.0.1:9092',
  'HIGHWATER_BOOTSTRAP=127.0.0.1:9092',
  'DATABASE_URL=postgres://shop:secret@localhost/shop',
  'DATABASE_URL=postgres://localhost:5432/shop?user=a@b.example',
  'DATABASE_URL=postgres://db:5432/shop',
  'DATABASE_URL=postgres:///shop?host=/var/run/postgresql',
  'DATABASE_URL=sqlite://shop.db',
  'DATABASE_URL=file:./shop.db',
  'REDIS_URL=redis://:secret@[::1]:6379',
  'DB_HOST=host.docker.internal',
  'DB_NAME=shop.example',
  'DB_SERVER_TYPE=postgres',
  'DB_CONNECTION=mysql',
  'KAFKA_CONNECT=connect.example:8083',
  'MAVEN_OPTS=-Dhttps.proxyHost=proxy.example -Dmaven.repo.remote=https://repo.example',
  'PGHOST=/var/run/postgresql',
  'HTTPS_PROXY=http://proxy.example:9092',
  'no_proxy=kafka:9092',
  'npm_config_registry=https://registry.example',
  'PIP_INDEX_URL=https://user:secret@pypi.example/simple',
  'GOSUMDB=sum.example',
  'GRYPE_DB_UPDATE_URL=https://scanner.example/listing.json',
  'ELASTICSEARCH_DOWNLOAD_URL=https://artifacts.example/a.tgz',
  'SENTRY_DSN=https://key@sentry.example/1',
  'DOCKER_HOST=tcp://docker.example:2375',
  'DBUS_SESSION_BUS_ADDRESS=unix:path=/run/user/1000/bus',
  'SSH_CONNECTION=10.0.0.2 50000 10.0.0.1 22',
  'DISPLAY=localhost:10',
])('%s is left alone', (line) => expect(classify(line)).toBeUndefined());

test('a host takes its port from the variable beside it', () => {
  expect(findInheritedAddresses({ KAFKA_HOST: 'localhost', KAFKA_PORT: '19092' }, surroundings)).toEqual([]);
});

test('a refusal has the line that overrides the variables', () => {
  const found = findInheritedAddresses({ A: 'a.example:9092', B: 'a.example:9092' }, surroundings);
  expect(describeForeignBrokers('billing', found)).toContain("env: { A: '{bootstrap}', B: '{bootstrap}' }");
});

test('no value throws, and no password hides the host behind it', async () => {
  const signs = fc.string({ unit: fc.constantFrom(...'a1:/@,;=?[]. "'.split('')), maxLength: 40 });
  const password = fc.string({ unit: fc.constantFrom(...'a1:/@,;#!'.split('')) });
  const property = fc.property(signs, password, (value, secret) => {
    for (const prefix of ['', 'redis://', 'kafka://']) classify(`KAFKA_DB_URL=${prefix}${value}`);
    expect(classify(`STORE=mysql://localhost:x${secret}@db.example/shop`)).toBe('database');
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});

test.each([
  [{ KAFKA_HOST: 'a.example' }, 'holds only a host'],
  [{ JAVA_OPTS: '-Dbootstrap.servers=a.example:9092' }, 'Write out the settings'],
])('the advice for %j does not set the variable to the list of brokers', (variables, advice) => {
  const text = describeForeignBrokers('billing', findInheritedAddresses(variables, surroundings));
  expect([text.includes(advice), text.includes('env: {')]).toEqual([true, false]);
});
