import { describe, expect, test } from 'vitest';
import { client, setUp } from './container-site.test-kit.ts';

const orders = 'orders: { compose: orders }';
const started = { condition: 'service_started' };

describe('profiles', () => {
  const reset = { image: 'reset', profiles: ['reset'] };
  const optional = { ...client(), depends_on: { reset: { ...started, required: false } } };

  test.each<[string, Record<string, string>, string[] | undefined, string[]]>([
    ['is not in use', {}, undefined, ['shop-orders-1']],
    ['is active', { COMPOSE_PROFILES: 'reset' }, undefined, ['shop-orders-1', 'shop-reset-1']],
    ['is that of the declared service', {}, ['reset'], ['shop-orders-1', 'shop-reset-1']],
  ])('an optional dependency runs only if its profile is enabled: it %s', async (_, variables, profiles, expected) => {
    const { engine, start } = setUp(orders, { changed: { reset, orders: { ...optional, profiles } } });
    engine.variables = variables;
    await start();
    expect(engine.containers.map(({ Name }) => Name).sort()).toEqual(expected);
    expect(engine.commands.filter((each) => each.includes(' up ') && each.includes('--profile=*'))).toEqual([]);
  });

  test('a required dependency in a profile that is not in use is refused with that profile', async () => {
    const { engine, start, runner } = setUp(orders, { changed: { reset, orders: client({ reset: 'started' }) } });
    await start();
    expect(runner('orders').view.problem).toContain('Add reset to COMPOSE_PROFILES');
    expect(engine.containers).toEqual([]);
  });

  test('a broker in an unused profile is replaced, even beside a profile that cannot be read', async () => {
    const kafka = { image: 'apache/kafka', profiles: ['infra'] };
    const { engine, start } = setUp(orders, { changed: { reset, kafka } });
    engine.readErrors.set('reset', 'env file .env.prod not found');
    await start();
    expect(engine.find('shop-orders-1').settings.environment).toEqual({ BROKERS: 'orders.1:1' });
  });

  test('a profile that cannot be read is not enabled for a service that also has an active one', async () => {
    const { engine, start } = setUp(orders, {
      changed: { reset, orders: { ...client(), profiles: ['dev', 'reset'] } },
    });
    engine.variables = { COMPOSE_PROFILES: 'dev' };
    engine.readErrors.set('reset', 'env file .env.prod not found');
    await start();
    expect(engine.commands.findLast((each) => each.includes(' up '))?.match(/--profile=\w+/g)).toEqual([
      '--profile=dev',
    ]);
  });

  test('a declared service whose profile cannot be read fails with that reason', async () => {
    const { engine, start, runner } = setUp('reset: { compose: reset }', { changed: { reset } });
    engine.readErrors.set('reset', 'env file .env.prod not found');
    await start();
    expect(runner('reset').view.problem).toBe('env file .env.prod not found');
  });
});

describe('hooks', () => {
  const hook = [{ command: ['flush', '$$HOME'], user: 'app' }];

  test('a pre_start hook makes Compose start the container, which it does only from unchanged files', async () => {
    const { world, engine, start, write, runner, untilRunning } = setUp(orders, {
      changed: { orders: { ...client(), pre_start: hook } },
    });
    await start();
    expect(engine.commands.at(-1)).toMatch(/^compose .* up /);
    await untilRunning('shop-orders-1');
    engine.exit(engine.find('shop-orders-1'), 3);
    await world.runUntil(() => runner('orders').view.state === 'restarting');
    expect(runner('orders').view.lastExit?.code).toBe(3);
    write('/shop/compose.yaml', 'changed: true');
    await world.runUntil(() => runner('orders').view.state === 'failed');
    expect(runner('orders').view.problem).toContain('The Compose files have changed');
  });

  test('a pre_stop hook runs before the stop of a service and of a dependency', async () => {
    const changed = {
      db: { image: 'postgres', pre_stop: hook },
      orders: { ...client({ db: 'started' }), pre_stop: hook },
    };
    const { engine, start, close, untilRunning } = setUp(orders, { changed });
    await start();
    await untilRunning('shop-orders-1');
    await close();
    expect(engine.commands.filter((each) => /^(?:exec|stop)/.test(each))).toEqual([
      'exec --user=app id2 flush $HOME',
      'stop -t 35 id2',
      'exec --user=app id1 flush $HOME',
      'stop -t 10 id1',
    ]);
  });

  test.each([
    ['orders: { compose: orders, instances: 2 }', 'pre_start'],
    [orders, 'post_stop'],
  ])('a hook that cannot run is refused with its name: %s, %s', async (declared, name) => {
    const { start, runner } = setUp(declared, { changed: { orders: { ...client(), [name]: hook } } });
    await start();
    expect(runner('orders').view.problem).toContain(`a ${name} hook`);
  });
});

describe('the route to the cluster', () => {
  test('an old name whose port is taken does not resolve, and a service without another address fails', async () => {
    const { engine, machine, start, runner } = setUp(`${orders}, legacy: { compose: legacy }`);
    machine.takenPort = 9092;
    await start();
    expect(engine.find('shop-orders-1').settings.extra_hosts).toEqual(['host.docker.internal:172.18.0.1']);
    expect(runner('legacy').view.problem).toMatch(/^The address kafka:9092 cannot lead to the cluster/);
    expect(engine.containers.map(({ Name }) => Name)).not.toContain('shop-legacy-1');
  });

  test('a stopped dependency is not started while its old name leads to a taken port', async () => {
    const { engine, machine, start, runner } = setUp(orders, { changed: { db: client() } });
    machine.takenPort = 9092;
    engine.add('shop', 'db', false);
    await start();
    expect(runner('orders').view.problem).toContain('the dependency db has no other address');
    expect(engine.running).toEqual([]);
  });

  test.each([
    [{ kind: 'absent' }, 'the gateway 172.18.0.1 is no address of this machine'],
    [{ kind: 'taken', port: 9092 }, 'another program has taken port 9092'],
  ] as const)('a container is stopped with the reason if its gateway is %j', async (gateway, reason) => {
    const { world, engine, machine, start, runner } = setUp(orders);
    machine.gateway = gateway;
    await start();
    await world.runUntil(() => runner('orders').view.state === 'failed');
    expect(runner('orders').view.problem).toContain(reason);
    expect(engine.running).toEqual(['shop-db-1']);
  });
});

describe('the user’s files', () => {
  test('a changed env_file needs consent again', async () => {
    const { start, ask, write } = setUp(orders);
    write('/shop/more.yaml', 'services: { orders: { env_file: [{ path: "${FILE:-orders.env}" }] } }');
    await start();
    expect(await ask()).toBeNull();
    write('/shop/orders.env', 'NODE_OPTIONS=--require=/tmp/other.js');
    expect(await ask()).not.toBeNull();
  });

  test('an override file that the project file leaves out is named before the next start', async () => {
    const { start, ask, write, manager, settle, output } = setUp(orders);
    await start();
    await settle(manager.stop());
    write('/shop/compose.override.yaml', 'services: {}');
    expect((await ask())?.risks.join()).toMatch(/also merges \S+compose\.override\.yaml/);
    await start();
    expect(output().join()).toContain('which the project file leaves out');
  });

  test.each([
    ['', 'line 2: unterminated quoted value "hunter2 and more', 'line 2: unterminated quoted value'],
    ['', 'invalid hostPort: from-the-file', 'invalid hostPort: ${PORT}'],
    ['', 'invalid spec: from-the-shell::', 'invalid spec: ${FOLDER}::'],
    ['db', 'the login s3cret was refused', 'Docker Compose failed for db: the login ${URL} was refused'],
  ])('an error of Compose has no value of a variable: %s %s', async (service, error, expected) => {
    const { engine, start, write, runner, output } = setUp(orders);
    write('/shop/more.yaml', 'services: { db: { volumes: ["${FOLDER}:/data"] } }');
    write('/shop/.env', 'PORT=from-the-file\nURL=postgres://app:s3cret@db');
    engine.variables = { FOLDER: 'from-the-shell', UNUSED: 'invalid' };
    (service === '' ? engine.readErrors : engine.pulls).set(service, error);
    await start();
    expect(runner('orders').view.problem).toBe(expected);
    expect(output().join()).not.toMatch(/hunter2|from-the|s3cret/);
  });
});
