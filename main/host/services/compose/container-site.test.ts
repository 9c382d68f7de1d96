import { describe, expect, test } from 'vitest';
import { assertDefined } from '../../../core/assert.ts';
import { setUp } from './container-site.test-kit.ts';
import type { FakeEngine } from './fake-engine.test-kit.ts';

const orders = 'orders: { compose: orders }';

describe('running', () => {
  test('a start waits until the watchdog of a killed run has stopped its containers', async () => {
    const { world, engine, manager, begin, untilRunning, output } = setUp(orders);
    engine.hasEarlierWatchdog = true;
    await begin();
    await world.runFor(20_000);
    expect(engine.running).toEqual([]);
    expect(manager.list()[0]?.container?.progress).toBe('Waiting for the containers of the last run to stop');
    expect(output()).not.toContain('Reading the Compose files…');
    engine.hasEarlierWatchdog = false;
    await untilRunning('shop-db-1', 'shop-orders-1');
  });

  test('each instance gets a container with its own address, and the broker is never started', async () => {
    const { engine, start, untilRunning, output, gateways } = setUp(
      `${orders}, payments: { compose: payments, instances: 2 }`,
    );
    await start();
    await untilRunning('shop-orders-1', 'shop-payments-1', 'shop-payments-2');
    expect(engine.containers.map(({ Name, settings }) => [Name, settings.environment?.['BROKERS']])).toEqual([
      ['shop-db-1', undefined],
      ['shop-orders-1', 'orders.1:1'],
      ['shop-payments-1', 'payments.1:1'],
      ['shop-payments-2', 'payments.2:1'],
    ]);
    expect(engine.find('shop-orders-1').settings.extra_hosts).toEqual([
      'kafka:172.18.0.1',
      'host.docker.internal:172.18.0.1',
    ]);
    expect(gateways).toEqual(['172.18.0.1']);
    expect(output()).toContain('connecting to payments.2:1');
    expect(engine.commands.filter((each) => each.includes('--detach'))).toHaveLength(1);
  });

  test('a crashed container is started again, and a drill can stop and kill one', async () => {
    const { world, engine, start, untilRunning, runner, settle } = setUp(orders);
    await start();
    await untilRunning('shop-orders-1');
    engine.exit(engine.find('shop-orders-1'), 3);
    await world.runUntil(() => runner('orders').view.state === 'restarting');
    const endings: [string, number][] = [];
    for (const how of ['stop', 'kill'] as const) {
      await untilRunning('shop-orders-1');
      const whileDown = async (ending: string) =>
        void endings.push([ending, engine.find('shop-orders-1').State.ExitCode]);
      await settle(runner('orders').replace(1, how, whileDown));
    }
    expect(endings).toEqual([
      ['stopped', 0],
      ['killed', 137],
    ]);
    expect(runner('orders')).toMatchObject({ canDeploy: true, view: { crashes: 1, lastExit: { code: 3 } } });
    expect(engine.commands).toContain(`stop -t 35 ${engine.find('shop-orders-1').Id}`);
  });

  test('a stop that reaches the engine before the start is repeated', async () => {
    const { engine, manager, start, settle, output } = setUp(orders);
    await start();
    engine.ignoresTerm.add('shop-orders-1');
    const stopped = manager.stop();
    await settle(engine.query(['ps']).then(() => engine.query(['ps'])));
    engine.ignoresTerm.clear();
    await settle(stopped);
    expect(engine.running).toEqual(['shop-db-1']);
    expect(output().at(-1)).toBe('Stopped with exit code 0.');
  });

  test('a container that ignores the stop is killed at its deadline', async () => {
    const { engine, manager, start, settle, output } = setUp('orders: { compose: orders, stopTimeout: 2s }');
    await start();
    engine.ignoresTerm.add('shop-orders-1');
    await settle(manager.stop());
    expect(engine.running).toEqual(['shop-db-1']);
    expect(output().at(-1)).toMatch(/^Killed, because/);
  });

  test.each([
    ['healthy', { state: 'running', problem: null }],
    ['unhealthy', { state: 'failed', problem: 'Its dependency db is unhealthy.' }],
  ])('a service waits for the health check of its dependency, which reports %s', async (Status, expected) => {
    const { world, engine, begin, settle, manager, runner } = setUp('reports: { compose: reports }');
    const { started } = await begin();
    await world.runUntil(() => manager.list()[0]?.container?.progress === 'Waiting until db is healthy');
    await world.runFor(5000);
    expect(engine.containers).toHaveLength(1);
    engine.find('shop-db-1').State.Health = { Status };
    await settle(started);
    expect(runner('reports').view).toMatchObject(expected);
  });

  test('a declared dependency is started as a service, and a job must finish first', async () => {
    const { world, engine, manager, start, begin, settle, untilRunning } = setUp(
      'api: { compose: api }, migrate: { compose: migrate }',
    );
    await start(['migrate']);
    await settle(manager.stop());
    const { started } = await begin(['api']);
    await untilRunning('shop-migrate-1');
    await world.runFor(5000);
    expect(manager.list().map(({ state }) => state)).toEqual(['starting', 'running']);
    engine.exit(engine.find('shop-migrate-1'), 0);
    await settle(started);
    expect(manager.list().map(({ state }) => state)).toEqual(['running', 'finished']);
  });

  test('a stop ends a pull, whose progress is shown until then', async () => {
    const { world, engine, manager, begin, settle } = setUp(orders);
    engine.pulls.set('db', null);
    await begin();
    await world.runUntil(() => manager.list()[0]?.container?.progress === 'Pulling an image');
    await settle(manager.stop());
    expect(manager.list()).toMatchObject([{ state: 'stopped', problem: null, container: { progress: null } }]);
  });

  test.each<[string, (engine: FakeEngine) => unknown, string]>([
    [
      'a stopped engine',
      (engine) => (engine.outage = 'Docker reports: Is it running?'),
      'Docker reports: Is it running?',
    ],
    ['a remote engine', (engine) => (engine.endpoint = 'ssh://deploy@build.example'), 'an engine on another machine'],
    ['an old Compose', (engine) => (engine.version = 'v2.9.0'), 'Docker Compose 2.9.0 is too old.'],
    [
      'a failed pull',
      (engine) => engine.pulls.set('db', 'access denied'),
      'Docker Compose failed for db: access denied',
    ],
    ['a refused start', (engine) => engine.startErrors.set('shop-orders-1', 'port is allocated'), 'port is allocated'],
  ])('%s fails the service with the reason', async (_, arrange, reason) => {
    const { world, engine, start, runner } = setUp(orders);
    arrange(engine);
    await start();
    await world.runUntil(() => runner('orders').view.state === 'failed');
    expect(runner('orders').view).toMatchObject({ problem: expect.stringContaining(reason), crashes: 0 });
  });
});

test('a start that fails names a published port that another program uses', async () => {
  const { world, engine, start, settle, runner } = setUp('web: { compose: web }');
  await settle(world.runtimeFor(2).network.listen({ host: '127.0.0.1', port: 8080 }, () => undefined));
  engine.startErrors.set('shop-web-1', 'received 409');
  await start();
  await world.runUntil(() => runner('web').view.state === 'failed');
  expect(runner('web').view.problem).toMatch(/^It publishes port 8080, which another program uses\. .*received 409$/);
});

describe('an address inside the image', () => {
  const declared = `${orders}, legacy: { compose: legacy }, ancient: { compose: ancient }`;
  const identify = ({ forwarded, settle }: ReturnType<typeof setUp>, peer: string) =>
    settle(assertDefined(forwarded[0]?.identify, 'the lookup')(peer));

  test('on a bridge, the address of its container identifies a service', async () => {
    const setup = setUp(declared);
    await setup.start();
    await setup.untilRunning('shop-ancient-1', 'shop-legacy-1');
    expect(setup.forwarded).toMatchObject([{ host: '172.18.0.1', port: 9092, to: 'brokers' }]);
    const address = setup.engine.find('shop-ancient-1').NetworkSettings.Networks['default']?.IPAddress ?? '';
    expect(await identify(setup, address)).toEqual({ name: 'ancient', instance: 1 });
    expect(await identify(setup, '172.18.0.99')).toBeNull();
  });

  test('behind Docker Desktop, only a single such service is identified', async () => {
    const setup = setUp(declared);
    setup.engine.operatingSystem = 'Docker Desktop';
    await setup.start(['orders', 'legacy']);
    await setup.untilRunning('shop-orders-1', 'shop-legacy-1');
    expect(setup.engine.find('shop-legacy-1').settings.extra_hosts).toEqual(['kafka:host-gateway']);
    expect(await identify(setup, '127.0.0.1')).toEqual({ name: 'legacy', instance: 1 });
    await setup.start(['ancient']);
    await setup.untilRunning('shop-ancient-1');
    expect(await identify(setup, '127.0.0.1')).toBeNull();
    expect(setup.manager.list().map(({ container }) => container?.lacksAddress)).toEqual([false, true, true]);
  });

  test('a variable in the project file gives the service its own address', async () => {
    const { engine, manager, start } = setUp("legacy: { compose: legacy, env: { BROKERS: '{bootstrap}', PRICE: $5 } }");
    await start();
    expect(engine.find('shop-legacy-1').settings.environment).toEqual({ BROKERS: 'legacy.1:1', PRICE: '$$5' });
    expect(manager.list()[0]?.container?.lacksAddress).toBe(false);
  });
});

describe('the user’s containers', () => {
  test.each(['/shop/compose.yaml', '/shop/more.yaml', '/shop/.env'])(
    'a change of %s needs consent again',
    async (path) => {
      const { start, ask, write } = setUp(orders);
      await start();
      expect(await ask()).toBeNull();
      write(path, 'changed: true');
      expect((await ask())?.risks.join()).toContain('can mount any folder');
    },
  );

  test('files that change during a start create no container', async () => {
    const { world, engine, manager, begin, settle, write } = setUp('reports: { compose: reports }');
    const { started } = await begin();
    await world.runUntil(() => manager.list()[0]?.container?.progress === 'Waiting until db is healthy');
    write('/shop/compose.yaml', 'changed: true');
    engine.find('shop-db-1').State.Health = { Status: 'healthy' };
    await settle(started);
    expect(manager.list()[0]?.problem).toMatch(/^The Compose files have changed/);
    expect(engine.containers).toHaveLength(1);
  });

  test('even a stopped container is replaced only after a question, and Highwater’s own without one', async () => {
    const { engine, manager, start, ask, settle } = setUp(orders);
    await start();
    await settle(manager.stop());
    expect(await ask()).toBeNull();
    await settle(manager.stop());
    engine.containers = [];
    const own = engine.add('shop', 'orders', false);
    await settle(manager.startAccepted(['orders']));
    expect(manager.list()[0]?.problem).toMatch(/^It would replace your container shop-orders-1/);
    expect((await ask())?.risks).toEqual([expect.stringMatching(/^Your stopped container shop-orders-1 is replaced/)]);
    expect(engine.containers).toEqual([own]);
    await start();
    expect(engine.containers).not.toContain(own);
  });

  test('a running broker prevents every start', async () => {
    const { engine, manager, start } = setUp(orders);
    engine.add('shop', 'kafka', true);
    await start();
    expect(manager.list()[0]?.problem).toContain('still runs in the container shop-kafka-1');
    expect(engine.containers).toHaveLength(1);
  });

  test.each([true, false])(
    'a dependency is kept, and stopped only if Highwater started it (running: %s)',
    async (isRunning) => {
      const { engine, start, close, untilRunning } = setUp(orders);
      const databases = [engine.add('shop', 'db', isRunning), engine.add('shop', 'db', isRunning)];
      await start();
      await untilRunning('shop-db-1', 'shop-db-2', 'shop-orders-1');
      expect(engine.guarded).toEqual([
        { command: ['stop', '-t', '30'], targets: [engine.find('shop-orders-1').Id] },
        ...(isRunning ? [] : [{ command: ['stop', '-t', '10'], targets: databases.map(({ Id }) => Id) }]),
      ]);
      await close();
      expect(engine.containers.slice(0, 2)).toEqual(databases);
      expect(engine.running).toEqual(isRunning ? ['shop-db-1', 'shop-db-2'] : []);
      expect(engine.commands.filter((each) => /\b(?:rm|down)\b/.test(each))).toEqual([]);
      expect(engine.guarded).toEqual([]);
    },
  );

  test('an engine that is gone at the shutdown causes one warning', async () => {
    const { engine, manager, start, settle, close } = setUp(orders, { isTemporary: true });
    await start();
    await settle(manager.stop());
    engine.outage = 'Docker reports: Is it running?';
    await close();
    expect(engine.warnings).toEqual([expect.stringContaining('Is it running?')]);
  });

  test('a temporary cluster removes its own project, and leaves the user’s running', async () => {
    const { world, engine, start, close } = setUp(orders, { isTemporary: true });
    const own = ['kafka', 'db', 'orders'].map((name) => engine.add('shop', name, true));
    engine.networks.add('shop_default');
    await start();
    await world.runUntil(() => engine.running.length === 5);
    expect(engine.commands.filter((each) => each.startsWith('network inspect'))).toEqual([
      expect.stringMatching(/ highwater-\w+_default$/),
    ]);
    await close();
    expect(engine.containers).toEqual(own);
    expect(engine.running).toHaveLength(3);
    expect([...engine.networks]).toEqual(['shop_default']);
  });
});
