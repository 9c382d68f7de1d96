// Drills the deploys and crashes of simulated services, and holds each result to their stored ids.

import { expect, test } from 'vitest';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import type { ServiceDrill } from '../../../main/contract/service-drill.ts';
import { BatchingProducer } from '../../../main/drills/clients/client-producer.ts';
import { resolveConsumerSettings } from '../../../main/drills/clients/consumer-settings.ts';
import { kafkaDefaults } from '../../../main/drills/clients/producer-presets.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { pause } from '../../../main/runtime/pause.ts';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { listDrillChanges, nameServices } from '../../../main/service-drill/common/changes.ts';
import { describePlan } from '../../../main/service-drill/common/headline.ts';
import { summarizeDrill } from '../../../main/service-drill/common/reports.ts';
import { buildDrillTable } from '../../../main/service-drill/common/result-table.ts';
import { ServiceDrillRun } from '../../../main/service-drill/service-drill-run.ts';
import { startDeclaredServices, type SimulatedProcess, type SimulatedProgram } from './declared-services.ts';
import { hostSimulatedFailures } from './hosted-failures.ts';
import { Reader } from '../statements/readers.ts';

const topics = ['orders', 'labels', 'bookings'].map((name) => ({ name, partitions: 1, replicationFactor: 3 }));

function openProducer({ runtime, bootstrap }: SimulatedProcess, topic: string) {
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'producer' });
  const producer = new BatchingProducer({ runtime, client, settings: kafkaDefaults });
  const started = producer.start([topic]);
  started.catch((error: unknown) => expect(error).toBeInstanceOf(NodeStoppedError));
  return (onAcknowledged = (): void => undefined, id?: number): void => {
    const key = id === undefined ? null : Buffer.from(String(id));
    const record = { topic, partition: 0, timestamp: runtime.clock.wallMs(), key, value: null };
    const send = () => producer.send(record, ({ type }) => type === 'acknowledged' && onAcknowledged());
    started.then(send, () => undefined);
  };
}

function read(
  { runtime, bootstrap }: SimulatedProcess,
  groupId: string,
  handle: (offset: number) => void,
  offsetReset: 'earliest' | 'latest' = 'earliest',
) {
  const reader = new Reader(
    { groupId, protocol: 'classic', clientId: 'consumer', offsetReset },
    runtime,
    bootstrap,
    handle,
  );
  return () => reader.end();
}

/** Each service stores the offsets of its inputs, which its check prints. */
async function launch(
  names: readonly string[],
  settings: Readonly<Record<string, object>> = {},
  kinds: ServiceDrill['kinds'] = ['deploy', 'kill'],
) {
  const cluster = new SimulatedCluster({ seed: 1, configs: { 'min.insync.replicas': '2' }, firstTopics: { topics } });
  await cluster.settle(cluster.start());
  const stored = Object.fromEntries(names.map((name) => [name, [] as number[]]));
  const store = (name: string) => (offset: number) => void stored[name]?.push(offset);
  const acknowledged = { outbox: new Set<number>(), hasty: new Set<number>() };
  const state = { isFixed: false, fragileStarts: 0, starts: 0, acknowledged, mustExit: false };
  function writeOutbox(process: SimulatedProcess, name: 'outbox' | 'hasty', topic: string): void {
    const [send, { clock }, rows = []] = [openProducer(process, topic), process.runtime, stored[name]];
    const sendRow = (id: number): void => send(() => void acknowledged[name].add(id), id);
    if (name === 'outbox') for (const id of rows) if (!acknowledged[name].has(id)) sendRow(id);
    const repeat = (): void => void (sendRow(rows.push(rows.length) - 1), clock.at(clock.monotonicMs() + 250, repeat));
    repeat();
  }
  const programs: Record<string, SimulatedProgram> = {
    outbox: (process) => writeOutbox(process, 'outbox', 'labels'),
    hasty: (process) => writeOutbox(process, 'hasty', 'bookings'),
    intake(process) {
      const [send, { clock }] = [openProducer(process, 'orders'), process.runtime];
      const repeat = (): void => void (send(), clock.at(clock.monotonicMs() + 250, repeat));
      repeat();
    },
    ledger: (process) => read(process, 'ledger', store('ledger')),
    careless: (process) => void read(process, 'careless', store('careless')),
    wallet: (process) =>
      read(process, 'wallet', (offset) => stored['wallet']?.includes(offset) || store('wallet')(offset)),
    cache: (process) => read(process, `cache-${++state.starts}`, store('cache')),
    latest: (process) => read(process, `latest-${++state.starts}`, store('latest'), 'latest'),
    throwing(process) {
      const close = read(process, 'throwing', store('throwing'));
      return () => close().then(() => (process.exit(1), pause(process.runtime.clock, 1000)));
    },
    verified(process) {
      const send = openProducer(process, 'labels');
      return read(process, 'verified', (offset) => send(() => store('verified')(offset)));
    },
    'verify-verified'({ exit }) {
      const offsets = new Set(stored['verified']);
      exit(offsets.size === Math.max(...offsets) + 1 ? 0 : 1);
    },
    filter: (process) => read(process, 'filter', (offset) => offset % 7 > 0 && store('filter')(offset)),
    // Its offsets are committed automatically, and it waits for its sends only when it closes.
    labeler(process) {
      const send = openProducer(process, 'labels');
      const close = read(process, 'labeler', (offset) =>
        state.isFixed ? (store('labeler')(offset), send()) : send(() => store('labeler')(offset)),
      );
      return () => close().then(() => pause(process.runtime.clock, 1000));
    },
    fragile: (process) => (++state.fragileStarts > 1 ? process.exit(1) : read(process, 'fragile', store('fragile'))),
    // It exits once the test has asked for that.
    nervous: (process) =>
      read(process, 'nervous', (offset) => {
        store('nervous')(offset);
        if (state.mustExit) process.exit(1);
        state.mustExit = false;
      }),
    failing: ({ exit }) => exit(1),
  };
  for (const [name, offsets] of Object.entries(stored))
    programs[`check-${name}`] = ({ print, exit }) => (offsets.forEach((each) => print(String(each))), exit(0));
  const readers = names.map((name) => [
    name,
    { command: name, check: `check-${name}`, match: 'offset', expect: 'at-least-once', ...settings[name] },
  ]);
  const services = { intake: { command: 'intake', ...settings['intake'] }, ...Object.fromEntries(readers) };
  const manager = await startDeclaredServices(cluster, services, programs);
  const { handlers, runs, environment } = hostSimulatedFailures(cluster, manager);
  await cluster.world.runFor(3000);
  const plan = await cluster.settle(handlers['serviceDrill.plan']({}));
  // The failures of brokers have their own tests, and would take most of the time.
  const planned: ServiceDrill = { ...plan.drill, kinds };
  const drills = runs.serviceDrills.store;
  drills.update(planned);
  const run = new ServiceDrillRun(environment, planned, (drill) => drills.update(drill));
  void run.run();
  async function runUntil(holds: (drill: ServiceDrill) => boolean) {
    const latest = () => handlers['serviceDrill.list']()[0] ?? expect.fail('no drill');
    for (let steps = 0; !holds(latest()); steps++) {
      expect(steps, 'the length of the drill').toBeLessThan(2000);
      await cluster.world.runFor(500);
    }
    return latest();
  }
  return {
    plan,
    run,
    cluster,
    manager,
    handlers,
    stored,
    state,
    runUntil,
    finish: () => runUntil(({ phase }) => phase === 'over'),
  };
}

function readCells(drill: ServiceDrill, name: string, previous: ServiceDrill | null = null) {
  const { columns, rows } = buildDrillTable({ drill, previous });
  const cells = rows.find(({ service }) => service.name === name)?.cells ?? [];
  return Object.fromEntries(columns.map(({ kind }, index) => [kind, cells[index]]));
}

const summarizeServices = (drill: ServiceDrill) =>
  Object.fromEntries(summarizeDrill(drill).services.map((each) => [each.name, each]));

test('sound services pass, a writer needs a check, and one that does not leave its group gets its derived pause', async () => {
  const app = await launch(['ledger', 'careless'], { ledger: { instances: 2 } });
  expect(describePlan(app.plan).summary).toContain('All of them will also be stopped and killed');
  const drill = await app.finish();
  expect(summarizeServices(drill)).toMatchObject({
    intake: { verdict: 'undecided', reason: expect.stringContaining('only writes') },
    ledger: { verdict: 'passed', derivedDeployPauseMs: null },
    careless: { verdict: 'passed', derivedDeployPauseMs: resolveConsumerSettings('laptop', {}).sessionTimeoutMs },
  });
  expect(readCells(drill, 'careless')).toMatchObject({ deploy: { tone: 'degraded' }, kill: { tone: 'unharmed' } });
  const repeats = (app.stored['careless']?.length ?? 0) - new Set(app.stored['careless']).size;
  expect(repeats).toBeGreaterThan(0);
  expect(summarizeServices(drill)['careless']?.duplicated).toEqual({ least: repeats, most: repeats });
});

test('a filter and a service whose check keeps failing are undecided', async () => {
  const app = await launch(['filter', 'ledger'], { ledger: { check: 'failing' }, intake: { traffic: true } });
  expect(summarizeServices(await app.finish())).toMatchObject({
    filter: { verdict: 'undecided', withoutResult: null },
    ledger: { verdict: 'undecided', reason: 'ledger has a check that kept failing.' },
  });
});

test('a repeated effect fails a service with a check, unless its write is idempotent', async () => {
  const strict = { expect: undefined };
  const app = await launch(['ledger', 'wallet'], { ledger: strict, wallet: strict, intake: { traffic: true } }, [
    'kill',
  ]);
  const drill = await app.finish();
  expect(summarizeServices(drill)).toMatchObject({ ledger: { verdict: 'failed' }, wallet: { verdict: 'passed' } });
  const repeated = app.stored['ledger']?.filter((offset, index, all) => all.indexOf(offset) < index);
  const listed = drill.failures.flatMap(({ effects }) => effects.flatMap((each) => each.repeatedEffects?.places ?? []));
  expect(new Set(listed.map(({ offset }) => offset))).toEqual(new Set(repeated));
  expect(listDrillChanges(drill)[0]?.code).toMatchObject([{ title: 'SQL' }]);
});

test('a service that takes a new group at each start passes if it reads from the beginning, and otherwise fails', async () => {
  const unchecked = { check: 'none' };
  const app = await launch(['cache', 'latest'], { cache: unchecked, latest: unchecked, intake: { traffic: true } }, [
    'deploy',
  ]);
  const summary = summarizeServices(await app.finish());
  const offsets = app.stored['latest'] ?? [];
  const skippedCount = Math.max(...offsets) - Math.min(...offsets) + 1 - new Set(offsets).size;
  expect(skippedCount).toBeGreaterThan(0);
  expect(summary).toMatchObject({
    cache: { verdict: 'passed' },
    latest: { verdict: 'failed', withoutResult: { least: skippedCount } },
  });
});

test('without ids, commits that run ahead in three holds leave a service undecided, and a verify command decides it', async () => {
  const settings = { check: 'none', match: undefined };
  const verified = { ...settings, verify: 'verify-verified' };
  const app = await launch(['labeler', 'verified'], { labeler: settings, verified, intake: { traffic: true } }, [
    'kill',
  ]);
  const drill = await app.finish();
  expect(summarizeServices(drill)).toMatchObject({
    labeler: { verdict: 'undecided', reason: expect.stringContaining('while all its writes were held') },
    verified: { verdict: 'failed', comparison: 'byVerify' },
  });
  expect(drill.failures.filter(({ effects }) => effects.some((each) => each.committedAhead))).toHaveLength(3);
});

test('an outbox that sends its unacknowledged records again passes, and a check fails one that marks them first', async () => {
  const settings = { outbox: { check: undefined }, hasty: { match: undefined }, intake: { traffic: true } };
  const app = await launch(['outbox', 'hasty'], settings, ['kill']);
  const summary = summarizeServices(await app.finish());
  const acknowledged = app.state.acknowledged.hasty;
  const unwritten = app.stored['hasty']?.filter((id) => id < Math.max(...acknowledged) && !acknowledged.has(id));
  expect(summary).toMatchObject({
    outbox: { verdict: 'passed', comparison: 'byResending' },
    hasty: { verdict: 'failed', comparison: 'byCheck', withoutResult: { least: unwritten?.length } },
  });
});

test('an error in the handler for SIGTERM is amber', async () => {
  const drill = await (await launch(['throwing'], { intake: { traffic: true } }, ['deploy'])).finish();
  expect(summarizeServices(drill)['throwing']).toMatchObject({ verdict: 'passed', deployExitCode: 1 });
  expect(readCells(drill, 'throwing')['deploy']).toMatchObject({ tone: 'degraded', text: 'Exit code 1' });
});

test('a service that does not start again fails', async () => {
  const app = await launch(['fragile'], { intake: { traffic: true } });
  expect(summarizeServices(await app.finish())).toMatchObject({
    fragile: { verdict: 'failed', reason: 'fragile did not start again after a deploy.' },
  });
});

test('an exit during the failure of a broker is reported, although the service was started again', async () => {
  const app = await launch(['nervous'], {}, ['crash']);
  await app.runUntil(({ phase }) => phase === 'failing');
  app.state.mustExit = true;
  const changes = listDrillChanges(await app.finish()).map(({ observation }) => observation);
  expect(changes).toContain('It exited once, and was started again.');
});

test('a service that commits before its result is safe fails in a crash, and a repetition proves its fix', async () => {
  const app = await launch(['labeler'], { intake: { traffic: true } });
  const drill = await app.finish();
  expect(summarizeServices(drill)['labeler']?.verdict).toBe('failed');
  const labeled = new Set(app.stored['labeler']);
  const missing = Array.from({ length: Math.max(...labeled) }, (_, offset) => offset).filter(
    (each) => !labeled.has(each),
  );
  const listed = drill.services
    .find(({ name }) => name === 'labeler')
    ?.inputs?.failures.flatMap(({ places }) => places);
  expect(listed?.map(({ offset }) => offset)).toEqual(missing);
  expect(readCells(drill, 'labeler')).toMatchObject({ deploy: { tone: 'unharmed' }, kill: { tone: 'lost' } });
  expect(listDrillChanges(drill).find((each) => nameServices(each) === 'labeler')?.observation).toContain(
    'committed before its result was safe',
  );

  app.state.isFixed = true;
  const plan = await app.cluster.settle(app.handlers['serviceDrill.plan']({ repeats: drill.drillId }));
  expect(describePlan(plan).summary).toMatch(/^labeler will be killed, as in a crash,/);
  await app.cluster.settle(app.handlers['serviceDrill.start']({ repeats: drill.drillId }));
  const repetition = await app.finish();
  expect(summarizeDrill(repetition).summary).toContain('labeler broke no promise this time.');
  expect(repetition.elapsedMs).toBeLessThan(120_000);
  expect(readCells(repetition, 'labeler', drill)['kill']?.text).toBe(`No result missing, was ${missing.length}`);
});

test.each([
  ['the drill is stopped', 'The drill was stopped.'],
  ['the user restarts a service', 'ledger was stopped or restarted during the drill.'],
])('no hold is left, and every service runs, if %s while writes are held', async (_, problem) => {
  const app = await launch(['ledger', 'labeler']);
  const isHolding = () => app.cluster.supervisor.listFaults().some(({ held }) => held !== undefined);
  await app.runUntil(isHolding);
  const storedBefore = app.stored['ledger']?.length ?? 0;
  await app.cluster.world.runFor(1000);
  expect(app.stored['ledger']?.length, 'the results of the other services').toBeGreaterThan(storedBefore);
  expect(isHolding()).toBe(true);
  if (problem.startsWith('The drill')) app.run.interrupt(problem);
  else await app.cluster.settle(app.manager.start('restart', app.manager.definitions, { names: ['ledger'] }));
  expect(summarizeDrill(await app.finish())).toMatchObject({ verdict: 'undecided', problem });
  expect(app.cluster.supervisor.listFaults()).toEqual([]);
  expect(app.manager.list().map(({ state }) => state)).toEqual(['running', 'running', 'running']);
});
