import { screen, waitFor, within } from '@testing-library/svelte';
import { expect, onTestFinished, test } from 'vitest';
import type { DeclaredService } from '../../main/contract/declared-services.ts';
import type { DeclaredServiceView } from '../../main/contract/service-views.ts';
import type { GroupView, JournalEvent } from '../../main/contract/views.ts';
import { buildDeclaredService, buildOutputLine } from '../features/cluster/services/declared-service.test-data.ts';
import { failedDrill, runningDrill } from '../features/drills/services/service-drill.test-data.ts';
import { type FakeHandlers, refuse } from '../testing/fake-engine.ts';
import { renderOnPage } from '../testing/render-on-page.ts';
import ServicesScreen from './ServicesScreen.svelte';

test('the selected service shows its verdict in the latest finished drill, and offers the YAML that would declare it', async () => {
  const service = {
    name: 'payment_service',
    program: 'payment_service.py',
    processIds: [100],
    exitedMs: null,
    clients: [{ clientId: 'orders', software: null }],
    groupIds: ['payments'],
    writtenTopics: [],
    readTopics: ['orders'],
  };
  const group = {
    groupId: 'payments',
    protocolType: 'consumer',
    state: 'Stable',
    generation: 1,
    coordinator: 1,
    members: [{ memberId: 'm', clientId: 'orders', host: '', partitionCount: 1, service: service.name }],
    partitions: [{ topic: 'orders', partition: 0, committedOffset: 1, logEndOffset: 1, lag: 0, memberId: 'm' }],
    totalLag: 0,
  };
  const { user } = renderOnPage(
    ServicesScreen,
    {},
    {
      hash: '#/services?service=payment_service',
      cluster: { services: [service], groups: [group] },
      handlers: { 'serviceDrill.list': () => [runningDrill, failedDrill] },
    },
  );
  await screen.findByText(/^payment_service .*11 inputs/);
  const link = screen.getByText('Last drill').nextElementSibling?.querySelector('a');
  expect(link?.getAttribute('href')).toBe(`#/drills/services/${failedDrill.drillId}`);
  expect(screen.queryByRole('button', { name: /^(Start|Stop|Restart)/ })).toBeNull();
  await user.click(screen.getByRole('button', { name: 'Run with Highwater…' }));
  expect((await screen.findByRole('dialog')).textContent).toContain('services:\n  payment_service:\n    command: #');
});

function renderDeclared(
  changes: Partial<DeclaredService>,
  view: Partial<DeclaredServiceView> = {},
  handlers: FakeHandlers = {},
  groups: readonly GroupView[] = [],
  events: readonly JournalEvent[] = [],
) {
  const service = buildDeclaredService(changes);
  const work = { groupIds: [], writtenTopics: [], readTopics: [] };
  const { name, processIds } = service;
  const declared = { name, processIds, bootstrap: '127.0.0.1:21000', hasConnected: false, ...work, ...view };
  return renderOnPage(
    ServicesScreen,
    {},
    {
      hash: '#/services',
      cluster: { declaredServices: [declared], groups, events, wallMs: 60_000 },
      handlers: {
        'services.list': () => ({ services: [service] }),
        'services.output': () => ({ lines: [buildOutputLine(1, 'Traceback')], cursor: 1, hasGap: false }),
        'serviceDrill.list': () => [],
        ...handlers,
      },
      prepare: ({ services }) => onTestFinished(services.follow()),
    },
  );
}

const findCard = (name: RegExp) =>
  within(screen.getByRole('region', { name: 'Map of services' })).findByRole('button', { name });
const running = { state: 'running', processIds: [7], startedWallMs: 0 } as const;
const lastExit = { code: 3, signal: null, wallMs: 59_000 };

test.each<[string, Partial<DeclaredService>, Partial<DeclaredServiceView>]>([
  ['Stopped python3 payments.py', {}, {}],
  ['Runs during a drill', { isTraffic: true }, {}],
  ['Finished', { state: 'finished' }, {}],
  ['Pulling an image', { state: 'starting', container: { progress: 'Pulling an image', lacksAddress: false } }, {}],
  ['Has not connected 127.0.0.1:21000', running, {}],
  ['Connected 2 instances', { ...running, instances: 2, crashes: 1, lastExit }, { hasConnected: true }],
  ['Exited 2 times', { ...running, startedWallMs: 59_500, crashes: 2, lastExit }, {}],
])('the card of a declared service says “%s”', async (text, changes, view) => {
  renderDeclared(changes, view);
  await screen.findByRole('region', { name: 'Map of services' });
  await findCard(new RegExp(`^payments ${text}`));
});

test.each<[string, string, Partial<DeclaredService>]>([
  ['payments exited with code 3.', 'Exited with code 3 at', { state: 'restarting', crashes: 1, lastExit }],
  ['payments is in a crash loop.', 'It gave up.', { state: 'crash-loop', problem: 'It gave up.', lastExit }],
  ['payments has failed.', 'Port 8080 is taken.', { state: 'failed', problem: 'Port 8080 is taken.', lastExit }],
  ['payments cannot start.', 'The folder is missing.', { state: 'failed', problem: 'The folder is missing.' }],
])('the headline says “%s”, and the service opens with its output', async (headline, fact, changes) => {
  renderDeclared(changes);
  await screen.findByText('Traceback');
  expect(screen.getByRole('region', { name: 'Headline' }).textContent).toContain(headline);
  expect(screen.getByRole('region', { name: 'Selected service' }).textContent).toContain(fact);
});

test('a container without its own address names the setting that gives it one', async () => {
  const { user } = renderDeclared({ ...running, container: { progress: null, lacksAddress: true } });
  await screen.findByRole('region', { name: 'Map of services' });
  await user.click(await findCard(/^payments Has not connected/));
  expect((await screen.findByRole('region', { name: 'Selected service' })).textContent).toContain('env: { KAFKA');
});

test('a crash is searched for its record before the group is judged to be stuck', async () => {
  const partitions = [{ topic: 'orders', partition: 0, committedOffset: 1, logEndOffset: 5, lag: 4, memberId: null }];
  const group = { groupId: 'billing', protocolType: 'consumer', state: 'Empty', generation: 1, coordinator: 1 };
  const { engine } = renderDeclared(
    { state: 'restarting', crashes: 2, lastExit },
    { groupIds: ['billing'] },
    { 'messages.read': () => Promise.reject(new Error('The test has no records')) },
    [{ ...group, members: [], partitions, totalLag: 4 }],
  );
  await waitFor(() => expect(engine.inputsOf('messages.read')[0]?.until).toEqual([{ partition: 0, offset: 5 }]));
  expect(screen.getByRole('region', { name: 'Headline' }).textContent).toContain('keeps exiting, and 4 records wait');
});

test('a service that has lost one of its instances is marked, and is in the headline and among the affected', async () => {
  const group = { groupId: 'billing', protocolType: 'consumer', state: 'Stable', generation: 1, coordinator: 1 };
  const service = { ...running, instances: 2, crashes: 2, lastExit, problem: 'Port 8080 is taken.' };
  renderDeclared(service, { groupIds: ['billing'] }, {}, [{ ...group, members: [], partitions: [], totalLag: 18 }]);
  await screen.findByText('Traceback');
  await findCard(/^payments Runs 1 of 2 instances/);
  expect(screen.getByRole('region', { name: 'Headline' }).textContent).toMatch(
    /payments runs only 1 of 2 instances\.\s*Port 8080 is taken/,
  );
  expect(screen.getByRole('group', { name: 'Map options' }).textContent).toMatch(/Affected\s*1/);
});

function renderCrashLoop(events: readonly JournalEvent[] = []) {
  const position = { topic: 'orders', committedOffset: 1, logEndOffset: 5, lag: 4, memberId: null };
  const partitions = [2, 5].map((count, partition) => ({
    ...position,
    partition,
    repeatedFetch: { offset: 1, count },
  }));
  const group = { groupId: 'billing', protocolType: 'consumer', state: 'Empty', generation: 1, coordinator: 1 };
  return renderDeclared(
    { state: 'crash-loop', problem: 'It gave up.', crashes: 6, lastExit },
    { groupIds: ['billing'] },
    {
      'messages.read': () => Promise.reject(new Error('The test has no records')),
      'services.start': () => ({ question: null, services: [buildDeclaredService(running)] }),
    },
    [{ ...group, members: [], partitions, totalLag: 8 }],
    events,
  );
}

test('a service that keeps exiting leads to the records that it fetches again, even if none is odd', async () => {
  renderCrashLoop();
  await screen.findByRole('button', { name: 'Open the record' });
  expect(screen.getByRole('region', { name: 'Headline' }).textContent).toContain(
    'orders-1 at offset 1 is the first of the records that were fetched 5 times. The service has not committed it.',
  );
  await screen.findByRole('link', { name: 'orders-1 at offset 1' });
});

test('after a record is skipped, the headline offers to start the service', async () => {
  const entry = { kind: 'group.offsetsReset', groupId: 'billing' };
  const { engine, user } = renderCrashLoop([
    { sequence: 1, source: 'supervisor', monotonicMs: 1, wallMs: 59_500, entry } as JournalEvent,
  ]);
  const headline = screen.getByRole('region', { name: 'Headline' });
  const start = await within(headline).findByRole('button', { name: 'Start payments' });
  expect(headline.textContent).toContain('Its offsets were reset after its last exit.');
  await user.click(start);
  expect(engine.inputsOf('services.start')).toEqual([{ names: ['payments'] }]);
});

test('the notice about an invalid project file goes once a service has been started, even from a terminal', async () => {
  const { engine, page, user } = renderDeclared(
    {},
    {},
    { 'services.start': () => refuse('BAD_PROJECT_FILE', 'The file is not valid.') },
  );
  await user.click(await screen.findByRole('button', { name: 'Start all' }));
  await waitFor(() => expect(page.notices.list).toHaveLength(1));
  engine.push('services.changed', [buildDeclaredService({ ...running, crashes: 1, lastExit })]);
  expect(page.notices.list).toHaveLength(1);
  engine.push('services.changed', [buildDeclaredService({ ...running, startedWallMs: 60_000 })]);
  expect(page.notices.list).toEqual([]);
});

test('a stopped service keeps the topics that it used before the relaunch', async () => {
  const { user } = renderDeclared({}, { writtenTopics: ['orders', 'deleted'] });
  await user.click(await screen.findByRole('button', { name: /^payments Stopped/ }));
  const { textContent } = screen.getByRole('region', { name: 'Selected service' });
  expect([/Writes\s*orders/.test(textContent), textContent.includes('deleted')]).toEqual([true, false]);
});

test('Start sends the token only after the user has accepted the commands', async () => {
  const question = { risks: ['runs python3 payments.py in /code/shop'], token: 'accepted' };
  const { engine, user } = renderDeclared(
    {},
    {},
    {
      'services.start': ({ token }) =>
        token === undefined
          ? { question, services: [buildDeclaredService()] }
          : { question: null, services: [buildDeclaredService(running)] },
      'services.stop': () => ({ services: [buildDeclaredService()] }),
    },
  );
  await user.click(await screen.findByRole('button', { name: 'Start all' }));
  expect((await screen.findByRole('dialog')).textContent).toMatch(
    /runs python3 payments\.py.*code that they run later/s,
  );
  expect(engine.inputsOf('services.start')).toEqual([{}]);
  await user.click(screen.getByRole('button', { name: 'Allow and start' }));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(engine.inputsOf('services.start')).toEqual([{}, { token: 'accepted' }]);

  await user.click(await findCard(/^payments/));
  await user.click(screen.getByRole('button', { name: 'Stop payments' }));
  expect(engine.inputsOf('services.stop')).toEqual([{ names: ['payments'] }]);
  await findCard(/^payments Stopped/);
});

test.each([
  [null, 1],
  [runningDrill.drillId, 0],
])('with the running drill %s, the screen has %i buttons that start one', (drillId, count) => {
  renderOnPage(ServicesScreen, {}, { prepare: ({ serviceDrill }) => void (serviceDrill.drillId = drillId) });
  expect(screen.queryAllByRole('button', { name: 'Drill my services…' })).toHaveLength(count);
});

test('Probe… shows the sample and starts the planned probe, and the service shows its last verdict', async () => {
  const topics = { from: ['orders'], to: ['invoices'] };
  const limits = { promise: 'at-least-once', partitions: 2, forMs: 300_000 } as const;
  const request = {
    service: 'payments',
    command: ['payments'],
    key: '{id}',
    record: '{"sum":5}',
    ...topics,
    ...limits,
  };
  const { user, page, engine } = renderDeclared(
    running,
    { hasConnected: true },
    {
      'probe.planService': () => ({ request, obstacle: null }),
      'probe.start': () => ({ probeId: 'b' }),
    },
  );
  const times = { startedWallMs: 0, elapsedMs: 1 };
  const verdict = { outcome: 'broken', passed: false, title: 'It breaks at-least-once', summary: '' } as const;
  page.probes.kept = [{ ...request, ...times, ...verdict, probeId: 'a', from: 'orders', to: 'invoices' }];
  await screen.findByRole('region', { name: 'Map of services' });
  await user.click(await findCard(/^payments/));
  await screen.findByText('It breaks at-least-once');
  await user.click(screen.getByRole('button', { name: 'Probe…' }));
  await screen.findByText('{"sum":5}');
  await user.click(screen.getByRole('button', { name: 'Probe it' }));
  await waitFor(() => expect(location.hash).toBe('#/drills/probe'));
  expect(engine.inputsOf('probe.start')).toEqual([request]);
});

test.each([
  [{}, true],
  [{ isTraffic: true }, false],
  [running, false],
])('the headline says when all services of the project are stopped (%#)', async (changes, isStated) => {
  renderDeclared(changes);
  await screen.findByRole('region', { name: 'Map of services' });
  await findCard(/^payments (Stopped|Runs during|Has not connected)/);
  expect(screen.getByRole('region', { name: 'Headline' }).textContent.includes('services are stopped')).toBe(isStated);
});
