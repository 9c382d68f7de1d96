import { expect, test } from 'vitest';
import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { OutputOf } from '../../contract/contract.ts';
import { serviceOutputLinesMax } from '../../contract/declared-services.ts';
import { PushDispatcher } from '../../contract/pushes.ts';
import { assertDefined } from '../../core/assert.ts';
import { loadProject } from '../../project/load-project.ts';
import type { ProgramCommand, ProgramExit } from '../../runtime/programs.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { buildDrill } from '../../service-drill/common/drills.test-kit.ts';
import { describePlan } from '../../service-drill/common/headline.ts';
import { planWithServices, runDrillWithServices, type DrillHandlers } from './drill-with-services.ts';
import type { InheritedAddress } from './inherited-addresses.ts';
import { ServiceConsent } from './service-consent.ts';
import { ServiceManager } from './service-manager.ts';

type FakeProcess = { readonly name: string; print(line: string): void; exit(code: number | null): void };

const parse = (services: string) =>
  loadProject({ where: 'highwater.yaml', text: `services: { ${services} }`, read: () => new Uint8Array() }).services;

/** A program's name is its command and its instance. One whose command is `stubborn` ignores SIGTERM, and `throws` fails at it. */
function setUp() {
  const world = new SimulatedWorld({ seed: 1 });
  const { clock, disk } = world.runtimeFor(1);
  const running = new Set<FakeProcess>();
  const starts: string[] = [];
  const start = ({ command: [word], env }: ProgramCommand) => {
    let print = (_: string): void => undefined;
    let exited = (_: ProgramExit): void => undefined;
    const exit = (code: number | null) => running.delete(fake) && exited({ code, signal: null, problem: null });
    const fake: FakeProcess = { name: `${word}#${env['HIGHWATER_INSTANCE']}`, print: (line) => print(line), exit };
    running.add(fake);
    return {
      pid: starts.push(fake.name),
      onLine: (receive: typeof print) => void (print = receive),
      onExit: (receive: typeof exited) => void (exited = receive),
      signal: () => exit(null) !== false,
      shutDown: () => void (word !== 'stubborn' && clock.soon(() => exit(word === 'throws' ? 1 : 0))),
    };
  };
  const pushes = new PushDispatcher();
  const inherited = new Map<string, InheritedAddress[]>();
  const manager = new ServiceManager({
    site: {
      clock,
      programs: { canFreeze: true, start },
      prepare: ({ command }) => Promise.resolve([command].flat()),
      findInherited: ({ name }) => Promise.resolve(inherited.get(name) ?? []),
      valuesOf: (_, instance) => ({ bootstrap: 'broker:1', instance: String(instance) }),
      markStarted: () => undefined,
      markExited: () => undefined,
    },
    consent: new ServiceConsent(new ClusterDirectory('/cluster', disk), disk),
    pushes,
    declare: () => Promise.resolve(),
  });
  const settle = async <Result>(work: Promise<Result>): Promise<Result> => {
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    await world.runUntil(() => isSettled);
    return work;
  };
  return {
    world,
    clock,
    inherited,
    manager,
    pushes,
    starts,
    settle,
    listRunning: () => [...running].map(({ name }) => name),
    find: (name: string) =>
      assertDefined(
        running.values().find((each) => each.name === name),
        name,
      ),
    listStates: () => Object.fromEntries(manager.list().map(({ name, state }) => [name, state])),
    readText: () => manager.readOutput({}).lines.map(({ text }) => text),
    async acceptAndStart(services: string) {
      const { question } = await manager.start('start', parse(services), {});
      await settle(manager.start('start', parse(services), { token: question?.token }));
    },
  };
}

test.each([
  ['command', 'a: { command: marker }'],
  ['directory', 'a: { command: a, directory: marker }'],
  ['check', 'a: { command: a, check: marker }'],
  ['variable', 'a: { command: a, env: { NODE_OPTIONS: marker } }'],
])('a changed %s is shown, and runs only with the token of that question', async (_, changed) => {
  const { manager, starts, settle, acceptAndStart } = setUp();
  const { question: first } = await manager.start('start', parse('a: { command: a }'), {});
  expect(starts).toEqual([]);
  await acceptAndStart('a: { command: a }');
  const { question } = await manager.start('restart', parse(changed), { token: first?.token });
  expect(question?.risks).toEqual([expect.stringContaining('marker')]);
  expect(starts).toEqual(['a#1']);
  await settle(manager.start('restart', parse(changed), { token: question?.token }));
  expect(starts).toHaveLength(2);
});

test('a question shows line breaks and invisible characters', async () => {
  const { question } = await setUp().manager.start('start', parse('a: { command: "ls\\n\\u202erm" }'), {});
  expect(question?.risks).toEqual(['a runs “ls\\n\\u202erm” in .']);
});

test('an instance that keeps exiting waits longer each time, and then stays down while the others run', async () => {
  const { world, manager, find, listStates, acceptAndStart, settle } = setUp();
  await acceptAndStart('a: { command: a }, b: { command: b }');
  for (const delayMs of [1000, 2000, 4000, 8000, 16_000]) {
    find('a#1').exit(1);
    await world.runFor(delayMs - 10);
    expect(listStates()).toEqual({ a: 'restarting', b: 'running' });
    await world.runFor(20);
  }
  find('a#1').exit(3);
  await world.runFor(100_000);
  expect(manager.list()[0]).toMatchObject({ state: 'crash-loop', crashes: 6, lastExit: { code: 3 } });
  await settle(manager.startAccepted(['a']));
  expect(manager.list()[0]).toMatchObject({ state: 'running', crashes: 0, problem: null });
});

test('each instance is restarted under its own number, unless it has finished or is stopped', async () => {
  const { world, manager, find, listRunning, listStates, acceptAndStart, settle } = setUp();
  await acceptAndStart('a: { command: a, instances: 2 }');
  find('a#1').exit(0);
  find('a#2').exit(1);
  await world.runFor(1500);
  expect(listRunning()).toEqual(['a#2']);
  find('a#2').exit(1);
  await settle(manager.stop());
  await world.runFor(100_000);
  expect([listRunning(), listStates()]).toEqual([[], { a: 'stopped' }]);
});

test('a service that ignores SIGTERM is killed after its stopTimeout, and a start waits for that', async () => {
  const { world, manager, starts, listStates, readText, acceptAndStart } = setUp();
  await acceptAndStart('a: { command: stubborn, stopTimeout: 5s }');
  void manager.stop();
  void manager.startAccepted(['a']);
  await world.runFor(4900);
  expect([listStates(), starts.length]).toEqual([{ a: 'stopping' }, 1]);
  await world.runFor(200);
  expect(readText()).toEqual([
    'Started.',
    'Stopping. It is killed unless it exits within 5.0 s.',
    'Killed, because it was still running 5.0 s after SIGTERM.',
    'Started.',
  ]);
});

test('nothing starts once the cluster stops, even if a restart is in progress', async () => {
  const { manager, listRunning, acceptAndStart, settle } = setUp();
  await acceptAndStart('a: { command: stubborn }');
  await settle(Promise.allSettled([manager.start('restart', manager.definitions, {}), manager.close()]));
  expect(listRunning()).toEqual([]);
});

test('applying a file touches only the changed services, and leaves a stopped one stopped', async () => {
  const { manager, starts, listRunning, acceptAndStart, settle } = setUp();
  await acceptAndStart('a: { command: a }, b: { command: b }, c: { command: c }, d: { command: d }');
  await settle(manager.stop(['c']));
  const changed = parse(
    'a: { command: a }, b: { command: b2 }, c: { command: c2 }, e: { command: e }, f: { command: f, traffic: true }',
  );
  const { actions, question } = manager.compare(changed);
  expect(actions).toEqual([
    'starts the service e',
    'adds the service f',
    'restarts the service b',
    'updates the service c',
    'stops and removes the service d',
  ]);
  await expect(manager.apply(changed, undefined)).rejects.toThrow('changed after the preview');
  await settle(manager.apply(changed, question?.token));
  expect(listRunning().toSorted()).toEqual(['a#1', 'b2#1', 'e#1']);
  expect(starts).toHaveLength(6);
  expect(manager.compare(changed).actions).toEqual([]);
  // The question did not list the command of the stopped service.
  expect(await settle(manager.startAccepted(['c']))).toEqual([]);
});

test('traffic runs from the first connection of a reader until the end of the drill', async () => {
  const { world, clock, manager, pushes, listRunning, acceptAndStart, settle } = setUp();
  await acceptAndStart('a: { command: a }, load: { command: load, traffic: true }');
  expect(listRunning()).toEqual(['a#1']);
  const reader = { name: 'a', hasConnected: false, groupIds: ['a'], readTopics: [], writtenTopics: [] };
  const setting = { manager, pushes, clock, listObserved: () => [reader] };
  const input = { names: [], isStrict: false };
  const plan = { drill: buildDrill([]), obstacles: [] };
  const withStart = (start: DrillHandlers['serviceDrill.start']) => ({
    'serviceDrill.plan': () => plan,
    'serviceDrill.start': start,
  });
  expect(describePlan(await planWithServices(manager, plan)).summary).toContain(
    'It starts load, and stops it afterwards.',
  );
  const refuse = () => Promise.reject(new Error('refused'));
  await expect(settle(runDrillWithServices(setting, input, withStart(refuse)))).rejects.toThrow('refused');
  expect(listRunning()).toEqual(['a#1']);
  const over = { drill: { phase: 'over' } } as OutputOf<'serviceDrill.start'>;
  await settle(
    runDrillWithServices(
      setting,
      input,
      withStart(() => over),
    ),
  );
  await world.runFor(120_000);
  expect(listRunning()).toEqual(['a#1']);
  reader.hasConnected = true;
  await world.runFor(1000);
  expect(listRunning()).toEqual(['a#1', 'load#1']);
  pushes.push('serviceDrill.progress', over);
  await world.runFor(10);
  expect(listRunning()).toEqual(['a#1']);
});

test('no service starts if one would inherit the brokers of another cluster', async () => {
  const { manager, inherited, starts, acceptAndStart } = setUp();
  const services = 'a: { command: a }, b: { command: b }';
  inherited.set('b', [{ variable: 'BROKERS', kind: 'brokers' }]);
  await expect(acceptAndStart(services)).rejects.toThrow("env: { BROKERS: '{bootstrap}' }");
  const { question } = manager.compare(parse(services));
  await expect(manager.apply(parse(services), question?.token)).rejects.toThrow('b would inherit');
  expect(starts).toEqual([]);
});

test('the refusal of a start of all services also names the traffic', async () => {
  const { inherited, acceptAndStart } = setUp();
  for (const name of ['a', 'b', 'load']) inherited.set(name, [{ variable: 'BROKERS', kind: 'brokers' }]);
  const services = 'a: { command: a }, b: { command: b }, load: { command: load, traffic: true }';
  await expect(acceptAndStart(services)).rejects.toThrow(/^a would.*\nb would.*\nload would/);
});

test('a drill needs consent to an inherited database, which does not admit other brokers', async () => {
  const { manager, pushes, clock, inherited, starts, acceptAndStart, settle } = setUp();
  inherited.set('a', [{ variable: 'DATABASE_URL', kind: 'database' }]);
  await acceptAndStart('a: { command: a }, load: { command: load, traffic: true }');
  const plan = { drill: buildDrill([]), obstacles: [] };
  const handlers = { 'serviceDrill.plan': () => plan, 'serviceDrill.start': () => Promise.reject(new Error('began')) };
  const drill = (allowsExternal: boolean) =>
    settle(runDrillWithServices({ manager, pushes, clock, listObserved: () => [] }, { allowsExternal }, handlers));
  expect((await planWithServices(manager, plan)).external).toEqual([{ service: 'a', variable: 'DATABASE_URL' }]);
  await expect(drill(false)).rejects.toThrow(/DATABASE_URL.*--allow-external/);
  await expect(drill(true)).rejects.toThrow('began');
  inherited.set('load', [{ variable: 'BROKERS', kind: 'brokers' }]);
  expect((await planWithServices(manager, plan)).obstacles).toEqual([
    expect.stringMatching(/^load would inherit.*Apply/),
  ]);
  await expect(drill(true)).rejects.toThrow('load would inherit');
  expect(starts).toEqual(['a#1']);
});

test('a check does not run without consent', async () => {
  const { manager, starts, readText, settle } = setUp();
  await settle(manager.load(parse('a: { command: a, check: list }')));
  const outcome = await settle(assertDefined(manager.findRunner('a'), 'a').check(1000, new AbortController().signal));
  expect([outcome.failure, ...readText()]).toEqual(Array(2).fill(expect.stringContaining('have not accepted')));
  expect(starts).toEqual([]);
});

test('a stop and a deploy report the exit code', async () => {
  const { manager, readText, acceptAndStart, settle } = setUp();
  await acceptAndStart('a: { command: throws }');
  const endings: unknown[] = [];
  const runner = assertDefined(manager.findRunner('a'), 'a');
  await settle(runner.replace(1, 'stop', async (ending, { code }) => void endings.push(ending, code)));
  expect(endings).toEqual(['stopped', 1]);
  await settle(manager.stop());
  expect(runner.view).toMatchObject({ state: 'stopped', lastStop: { code: 1 }, lastExit: null, crashes: 0 });
  expect(readText().at(-1)).toBe('Stopped with exit code 1. Its shutdown may not have finished.');
  await settle(manager.startAccepted(['a']));
  expect(runner.view.lastStop).toBeUndefined();
});

test('the confirmation of a drill names the services that it will not start without consent', async () => {
  const { manager, settle } = setUp();
  await settle(manager.load(parse('a: { command: a }')));
  const plan = await planWithServices(manager, { drill: buildDrill([]), obstacles: [] });
  expect(describePlan(plan).summary).toContain('It does not start a until you have accepted its command');
});

test('a flood keeps only its newest lines, reports the gap, and leaves the lines of other services', async () => {
  const { world, manager, pushes, find, acceptAndStart } = setUp();
  await acceptAndStart('a: { command: a }, b: { command: b }');
  const notified: unknown[] = [];
  pushes.subscribe('services.printed', ({ names }) => void notified.push(names));
  const { cursor } = manager.readOutput({});
  find('b#1').print('\u001b[31mquiet\u001b[0m');
  for (let line = 1; line <= 10_000; line++) find('a#1').print(String(line));
  await world.runFor(1000);
  expect(notified).toEqual([['a', 'b']]);
  const { lines, hasGap } = manager.readOutput({ names: ['a'], after: cursor });
  expect([lines.length, lines.at(-1)?.text, hasGap]).toEqual([serviceOutputLinesMax, '10000', true]);
  expect(manager.readOutput({ names: ['b'], after: cursor })).toMatchObject({
    lines: [{ text: 'quiet' }],
    hasGap: false,
  });
});
