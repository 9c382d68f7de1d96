import { expect, test } from 'vitest';
import { client, setUp } from './container-site.test-kit.ts';

const orders = 'orders: { compose: orders }';
const withVariables = (environment: object) => ({ orders: { ...client({ db: 'started' }), environment } });

test.each(['staging.example:9092', 'host.docker.internal:9300', 'kafka:9092,staging.example:9092'])(
  'nothing starts if a container would get the brokers %s, until the project file overrides them',
  async (KAFKA_BROKERS) => {
    const changed = withVariables({ KAFKA_BROKERS });
    const { engine, start } = setUp(`${orders}, payments: { compose: payments }`, { changed });
    await expect(start()).rejects.toThrow(
      "in KAFKA_BROKERS. Give it this line in the project file: env: { KAFKA_BROKERS: '{bootstrap}' }",
    );
    expect(engine.containers).toEqual([]);
    const overridden = setUp("orders: { compose: orders, env: { KAFKA_BROKERS: '{bootstrap}' } }", { changed });
    await overridden.start();
    expect(overridden.runner('orders').view.problem).toBeNull();
  },
);

test.each<[object, string]>([
  [{ db: { image: 'migrate', environment: { KAFKA_BROKERS: 'secret.example:9092' } } }, 'db would get'],
  [{ orders: { ...client(), command: ['run', '--brokers', 'secret.example:9092'] } }, 'cluster in --brokers.'],
])('other brokers in a dependency or a command are refused without their address: %j', async (changed, reason) => {
  const { engine, start, runner } = setUp(orders, { changed });
  await start();
  expect(runner('orders').view.problem).toContain(reason);
  expect(runner('orders').view.problem).not.toContain('secret');
  expect(engine.containers).toEqual([]);
});

test.each<[string, object, string[]]>([
  [orders, withVariables({ DATABASE_URL: 'postgres://db.example/shop' }), ['DATABASE_URL']],
  [orders, withVariables({ DATABASE_URL: 'postgres://db/shop', KAFKA_BROKERS: 'localhost:9092' }), []],
  [orders, { db: { image: 'migrate', environment: { PGHOST: 'db.example' } } }, ['PGHOST of db']],
  [orders, { db: { image: 'postgres:18', environment: { PGHOST: 'db.example' } } }, []],
  ['orders: { compose: orders, env: { PGHOST: db.example } }', withVariables({ PGHOST: 'other.example' }), []],
])('a drill of %s with %j must ask about %j', async (declared, changed, variables) => {
  const { manager, services, settle } = setUp(declared, { changed });
  expect((await settle(manager.findInherited(services))).map(({ variable }) => variable)).toEqual(variables);
});

test('a running container keeps its database while the Compose files cannot be read', async () => {
  const { engine, manager, services, start, settle } = setUp(orders, {
    changed: withVariables({ PGHOST: 'db.example' }),
  });
  await start();
  engine.readErrors.set('', 'invalid');
  expect(await settle(manager.findInherited(services))).toMatchObject([{ variable: 'PGHOST', kind: 'database' }]);
});
