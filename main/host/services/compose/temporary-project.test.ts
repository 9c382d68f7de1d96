import { describe, expect, test } from 'vitest';
import { removeHighwaterFolder } from '../../../cluster/supervisor/own-files.ts';
import { assertDefined } from '../../../core/assert.ts';
import { client, setUp } from './container-site.test-kit.ts';
import { serviceOf } from './docker.ts';

const orders = 'orders: { compose: orders }';
const bind = (source: string, target: string) => ({ type: 'bind', source: `/shop/${source}`, target });
const database = { image: 'postgres', networks: { default: null } };

async function startTemporary(
  declared: string,
  changed: object,
  { allowsExternal = false, isBesideUser = false } = {},
) {
  const setup = setUp(declared, { isTemporary: true, allowsExternal, changed });
  for (const folder of ['pgdata', 'scripts', 'state', 'src']) {
    setup.disk.makeDirectory(`/shop/${folder}`);
    setup.write(`/shop/${folder}/file`, 'content');
  }
  if (isBesideUser) {
    const own = Object.assign(setup.engine.add('shop', 'db', true), { Name: 'postgres' });
    own.Mounts.push({ Type: 'bind', Source: '/shop/pgdata', RW: true });
    own.NetworkSettings.Ports['5432/tcp'] = [{ HostIp: '', HostPort: '5432' }];
  }
  await setup.start(['orders']);
  const settingsOf = (name: string) =>
    assertDefined(
      setup.engine.containers.findLast((each) => serviceOf(each) === name),
      name,
    ).settings;
  return { ...setup, settingsOf, problem: setup.runner('orders').view.problem };
}

describe('folders', () => {
  test.each([
    ['pgdata', '/var/lib/postgresql/data', 'volume'],
    ['pgdata', '/data', 'volume'],
    ['state', '/srv/state', 'read-only'],
    ['state', '/pg', 'volume'],
    ['missing', '/srv/state', 'volume'],
    ['scripts', '/docker-entrypoint-initdb.d', 'read-only'],
    ['scripts', '/var/lib/grafana/dashboards', 'read-only'],
    ['scripts/file', '/var/lib/postgresql/server.key', 'read-only'],
  ])('a dependency that mounts %s at %s gets a mount of the kind %s', async (source, target, kind) => {
    const db = { ...database, environment: { PGDATA: '/pg/18' }, volumes: [bind(source, target)] };
    const { settingsOf } = await startTemporary(orders, { db });
    const emptied = { type: 'volume', source: expect.stringMatching(/^folder-/), target };
    expect(settingsOf('db').volumes).toEqual([
      kind === 'volume' ? emptied : { ...bind(source, target), read_only: true },
    ]);
  });

  test('a folder that one dependency reads as its configuration is not emptied for the sake of another', async () => {
    const { settingsOf } = await startTemporary(orders, {
      db: { ...database, volumes: [bind('scripts', '/etc/flags')] },
      editor: { image: 'editor', volumes: [bind('scripts', '/app/data')] },
    });
    expect(settingsOf('db').volumes).toEqual([{ ...bind('scripts', '/etc/flags'), read_only: true }]);
  });

  test('a declared service keeps its mounts, which its start names and a dependency can only read', async () => {
    const { settingsOf, output } = await startTemporary(orders, {
      orders: { ...client({ db: 'started' }), volumes: [bind('src', '/data')] },
      db: { ...database, volumes_from: ['orders'] },
    });
    expect(settingsOf('orders').volumes).toBeUndefined();
    expect(settingsOf('db')).toMatchObject({ volumes_from: ['orders:ro'] });
    expect(output()).toContain('orders can write to your own /shop/src.');
  });

  test('the start names a socket that a dependency keeps', async () => {
    const { output } = await startTemporary(orders, { db: { ...database, volumes: [bind('engine.sock', '/a.sock')] } });
    expect(output().join()).toContain('db can use your own /shop/engine.sock');
  });

  test('the option restores the mounts, unless the user’s running container writes to them', async () => {
    const db = { ...database, volumes: [bind('pgdata', '/data')] };
    const allowed = await startTemporary(orders, { db }, { allowsExternal: true });
    expect(allowed.settingsOf('db').volumes).toBeUndefined();
    expect(allowed.output()).toContain('db can write to your own /shop/pgdata.');
    const { problem } = await startTemporary(orders, { db }, { allowsExternal: true, isBesideUser: true });
    expect(problem).toMatch(/^db would write to \/shop\/pgdata, .* Mount it read-only/);
  });
});

describe('beside the user’s project', () => {
  const db = {
    ...database,
    container_name: 'postgres',
    ports: [{ published: '5432' }],
    volumes: [bind('pgdata', '/data')],
  };
  const beside = (declared: string, changed = {}) =>
    startTemporary(declared, { db, ...changed }, { isBesideUser: true });

  test.each([
    orders,
    `${orders}, load: { command: node load.js, traffic: true }`,
    'orders: { compose: orders, check: docker compose exec -T db psql -p 5432 }',
  ])('the name becomes an alias, and the port is left out: %s', async (declared) => {
    const { problem, settingsOf } = await beside(declared);
    expect(problem).toBeNull();
    expect(settingsOf('db')).toMatchObject({ ports: [], networks: { default: { aliases: ['postgres'] } } });
    expect(settingsOf('db')).toHaveProperty('container_name');
  });

  test.each<[string, object]>([
    ['orders: { compose: orders, check: psql -h localhost }', {}],
    [`${orders}, billing: { command: node billing.js }`, {}],
    [`${orders}, load: { command: node load.js 5432, traffic: true }`, {}],
    [orders, { orders: { ...client({ db: 'started' }), environment: { DB: 'host.docker.internal:5432' } } }],
  ])('a port that would lead to the user’s container is refused: %s %j', async (declared, changed) => {
    const { problem, engine } = await beside(declared, changed);
    expect(problem).toContain('could reach that container instead');
    expect(engine.containers).toHaveLength(1);
  });

  test('a check that names the user’s container is refused', async () => {
    const { problem } = await beside('orders: { compose: orders, check: docker exec -i postgres psql }', {
      db: database,
    });
    expect(problem).toContain('Write “docker compose exec -T db”');
  });

  test('a check that chooses its own Compose project is refused', async () => {
    const { problem } = await beside('orders: { compose: orders, check: docker compose -p shop exec -T db psql }');
    expect(problem).toContain('with -p, which leaves the temporary project');
  });

  test('a dependency on the network of this machine is refused', async () => {
    const { problem } = await beside(orders, { db: { image: 'postgres', network_mode: 'host' } });
    expect(problem).toContain('could reach your container postgres');
  });
});

test('a command’s “docker compose” gets the temporary project with its isolation, and only there', async () => {
  const { containers, services, disk } = await startTemporary(orders, {});
  const { COMPOSE_PROJECT_NAME: name, COMPOSE_FILE: files = '' } = containers.listVariables(services);
  expect(name).toMatch(/^highwater-/);
  expect(files.split(':').map((path) => disk.exists(path))).toEqual([true, true]);
  expect(setUp(orders).containers.listVariables(services)).toEqual({});
});

test('a command that starts together with the containers waits until their project is isolated', async () => {
  const { world, manager, containers, disk, begin, settle } = setUp(orders, { isTemporary: true });
  const { started } = await begin();
  await world.runUntil(() => manager.findRunner('orders')?.view.state === 'starting');
  expect(disk.exists('/cluster/highwater/compose/isolation.yaml')).toBe(false);
  const isIsolated = containers.awaitIsolation().then(() => disk.exists('/cluster/highwater/compose/isolation.yaml'));
  expect(await settle(isIsolated)).toBe(true);
  await settle(started);
});

test('a dependency gets an address of the cluster, because the user’s broker may hold the old port', async () => {
  const { settingsOf } = await startTemporary(orders, { db: client() });
  expect(settingsOf('db').environment).toEqual({ BROKERS: 'shared:1' });
});

test('a service of an unused profile is isolated for “docker compose run”, or else removed', async () => {
  const wipe = { image: 'wipe', profiles: ['tools'], volumes: [bind('pgdata', '/work')] };
  const borrow = { image: 'wipe', profiles: ['tools'], volumes_from: ['container:postgres'] };
  const changed = { wipe, borrow, backup: { ...wipe, profiles: ['prod'] } };
  const { engine, disk, write, start, runner } = setUp(orders, { isTemporary: true, changed });
  disk.makeDirectory('/shop/pgdata');
  write('/shop/pgdata/file', 'content');
  engine.readErrors.set('prod', 'env file .env.prod not found');
  await start();
  expect(runner('orders').view.problem).toBeNull();
  const text = new TextDecoder().decode(disk.readFile('/cluster/highwater/compose/isolation.yaml'));
  expect(text).toMatch(/"wipe":\n +"volumes": !override .*"read_only":true/);
  expect(text).toContain('"backup": !reset null');
  expect(text).toContain('"borrow": !reset null');
});

test('the files of a temporary project and of its drill are deleted with the cluster', async () => {
  const { disk, write } = await startTemporary(orders, {});
  disk.makeDirectory('/cluster/highwater/failures');
  write('/cluster/highwater/failures/1.hwhistory.json.gz', '');
  removeHighwaterFolder(disk, '/cluster');
  expect(disk.exists('/cluster/highwater')).toBe(false);
});
