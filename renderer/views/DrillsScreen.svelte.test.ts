import { screen, waitFor, within } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import type { ServiceDrill, ServiceDrillPlan } from '../../main/contract/service-drill.ts';
import { buildDeclaredService } from '../features/cluster/services/declared-service.test-data.ts';
import { failedDrill, plannedDrill, runningDrill } from '../features/drills/services/service-drill.test-data.ts';
import { buildTestTopicView, buildTestWorkspaceList } from '../state/fixtures.test-data.ts';
import { refuse, type FakeHandlers } from '../testing/fake-engine.ts';
import { renderOnPage } from '../testing/render-on-page.ts';
import DrillsScreen from './DrillsScreen.svelte';

type Options = { handlers?: FakeHandlers; hash?: string; state?: 'running' | 'stopped' };

/** `drills` are the cluster's drills, newest first. The test may change the array. */
function renderDrills(
  drills: ServiceDrill[],
  { handlers, hash = '#/drills/services', state = 'running' }: Options = {},
) {
  return renderOnPage(
    DrillsScreen,
    {},
    {
      hash,
      cluster: { topics: [buildTestTopicView('orders', 1), buildTestTopicView('_schemas', 1, true)] },
      prepare: ({ workspaces }) => (workspaces.list = buildTestWorkspaceList({ home: state })),
      handlers: {
        'drill.list': () => [],
        'drill.runs': () => ({ current: null, runs: [] }),
        'userDrills.list': () => ({ drills: [], problems: [], directory: null }),
        'serviceDrill.list': () => drills,
        'probe.list': () => ({ current: null, probes: [] }),
        'serviceDrill.get': ({ drillId }) => ({
          drill: drills.find((each) => each.drillId === drillId) ?? refuse('UNKNOWN_RUN', 'there is no such drill'),
          previous: null,
        }),
        'serviceDrill.plan': () => ({ drill: plannedDrill, obstacles: [] }),
        ...handlers,
      },
    },
  );
}

const findButton = (name: string | RegExp) => screen.findByRole<HTMLButtonElement>('button', { name });
const readVerdict = (): string => screen.getByRole('region', { name: 'Verdict' }).textContent;
async function readCells(service: string): Promise<string[]> {
  const row = await screen.findByRole('row', { name: new RegExp(`^${service}`) });
  return within(row)
    .getAllByRole('cell')
    .slice(1)
    .map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());
}

test('before the first drill the cells are empty, and the start confirms the services that can lose records', async () => {
  const drills: ServiceDrill[] = [];
  const start = () => ({ drill: drills[drills.unshift(plannedDrill) - 1] ?? plannedDrill, previous: null });
  const { user, engine } = renderDrills(drills, { handlers: { 'serviceDrill.start': start } });
  expect(await readCells('OrderService')).toEqual(['', '', '', '']);
  await user.click(await findButton('Drill my services…'));
  await screen.findByText('OrderService can lose records that it writes to orders.');
  expect(engine.inputsOf('serviceDrill.start')).toEqual([]);
  await user.click(await findButton('Start the drill'));
  await findButton('Stop and repair');
  expect(engine.inputsOf('serviceDrill.start')).toEqual([{ confirmed: ['OrderService'] }]);
  expect(location.hash).toBe('#/drills/services');
});

test('an unfit cluster is named, and the drill cannot start', async () => {
  const plan = () => ({ drill: plannedDrill, obstacles: ['The cluster has only one broker.'] });
  renderDrills([], { hash: '#/drills/services?start=yes', handlers: { 'serviceDrill.plan': plan } });
  await within(await screen.findByRole('dialog')).findByText('The cluster has only one broker.');
  expect((await findButton('Start the drill')).disabled).toBe(true);
});

test('progress fills the cells, compares them with the previous drill, and can be stopped', async () => {
  const drills = [failedDrill];
  const stop = () => (drills.unshift({ ...runningDrill, phase: 'over', problem: 'The drill was stopped.' }), null);
  const { user, engine } = renderDrills(drills, { handlers: { 'serviceDrill.stop': stop } });
  await findButton('Drill again…');
  engine.push('serviceDrill.progress', { drill: runningDrill, previous: failedDrill });
  await screen.findByRole('region', { name: 'Brokers and partitions' });
  expect(readVerdict()).toMatch(/failure \d+ of about \d+\..*The total can change/s);
  expect((await readCells('OrderService')).slice(2)).toEqual(['Nothing lost, was 99 paused 16 s', 'Running…']);
  await user.click(await findButton('Stop and repair'));
  await waitFor(() => expect(readVerdict()).toContain('The drill was stopped.'));
});

test('the result names the profile, and each cell opens its run', async () => {
  renderDrills([failedDrill]);
  expect(await readCells('audit')).toEqual(Array(4).fill('Not tested no traffic'));
  expect(readVerdict()).toMatch(/2 of your 4 services lose records.*4 m 40 s.*short timeouts/s);
  const link = screen.getByRole('link', { name: 'Open the run: notifier, Crash' });
  expect(link.getAttribute('href')).toBe('#/drills/runs/failure.1');
});

test('a count of lost records lists those of all its runs', async () => {
  const page = { records: [], next: null, unavailable: null, awaitedBrokerIds: [], deletedTopics: [] };
  const { user, engine } = renderDrills([failedDrill], { handlers: { 'failure.records': () => page } });
  await user.click(await findButton(/^101 lost/));
  await screen.findByText('0 of 101 lost records');
  const requested = engine.inputsOf('failure.records').map(({ runId, client }) => `${runId} ${client}`);
  expect(new Set(requested)).toEqual(new Set(['failure.3 OrderService', 'failure.4 OrderService']));
});

test('a cell lists the inputs of its failures, and What to change lists all of them', async () => {
  const { user } = renderDrills([failedDrill]);
  const countRows = async () =>
    Number((await screen.findByRole('grid', { name: 'Inputs' })).getAttribute('aria-rowcount')) - 1;
  await user.click(await findButton('Show the 11 inputs'));
  expect(await countRows()).toBe(11);
  await user.click(await findButton(/^4 without a result/));
  await screen.findByText('4 inputs without a result');
  expect(await countRows()).toBe(4);
});

test('Show the fix reveals the lines for the library of a service', async () => {
  const session = { timeoutMs: 45_000, isOwnTimeout: true };
  const services = failedDrill.services.map((each) => ({ ...each, producers: [], software: ['kgo'] }));
  const failures = failedDrill.failures.slice(0, 1).map((each) => ({
    ...each,
    kind: 'deploy' as const,
    serviceNames: services.map(({ name }) => name),
    effects: each.effects.map((effect) => ({ ...effect, session })),
  }));
  const { user } = renderDrills([{ ...failedDrill, services, failures }]);
  const button = await findButton('Show the fix');
  expect(screen.queryByText(/client\.Close/)).toBeNull();
  await user.click(button);
  await screen.findByText(/client\.Close/);
});

test('Show the fix opens the producer, and the command for CI names the project file and the tested services', async () => {
  const { user, page } = renderDrills([failedDrill]);
  const list = buildTestWorkspaceList({ home: 'running' });
  const project = { file: '/shop/highwater.yaml', fileName: 'highwater.yaml', folder: '/shop' };
  page.workspaces.list = { ...list, workspaces: list.workspaces.map((each) => ({ ...each, project })) };
  await user.click(await findButton('Run it in CI'));
  await screen.findByText(
    /--file highwater.yaml --service OrderService --service payment_service --service notifier --junit/,
  );
  await user.keyboard('{Escape}');
  await user.click(await findButton('Show the fix'));
  expect(location.hash).toBe('#/producers?producer=OrderService&topic=orders&losses=3');
});

test('the command for CI needs no script if the project file declares the tested services', async () => {
  const { user, page } = renderDrills([failedDrill]);
  const list = buildTestWorkspaceList({ home: 'running' });
  const project = { file: '/shop/highwater.yaml', fileName: 'highwater.yaml', folder: '/shop' };
  page.workspaces.list = { ...list, workspaces: list.workspaces.map((each) => ({ ...each, project })) };
  page.services.list = ['OrderService', 'payment_service', 'notifier'].map((name) => buildDeclaredService({ name }));
  await user.click(await findButton('Run it in CI'));
  await screen.findByText('highwater drill services --file highwater.yaml --junit drill.xml');
  expect(screen.queryByText('./start.sh')).toBeNull();
});

test('a small cluster is grown with one button, after which the drill can start', async () => {
  let plan: ServiceDrillPlan = { drill: plannedDrill, obstacles: ['The cluster has 1 broker.'], canGrow: true };
  const grow = () => ((plan = { drill: plannedDrill, obstacles: [] }), null);
  const { user } = renderDrills([], { handlers: { 'serviceDrill.plan': () => plan, 'broker.grow': grow } });
  await user.click(await findButton('Drill my services…'));
  await user.click(await findButton('Grow to three brokers'));
  expect((await findButton('Start the drill')).disabled).toBe(false);
});

test('the confirmation offers to start services whose commands have not been accepted, and then the drill', async () => {
  const stopped = plannedDrill.services.map((each) => ({ ...each, presence: 'absent', isStopped: true }) as const);
  const unaccepted = stopped.map(({ name }) => name);
  let plan: ServiceDrillPlan = {
    drill: { ...plannedDrill, services: stopped },
    obstacles: [],
    stopped: { accepted: [], unaccepted },
  };
  const start = ({ token }: { token?: string | undefined }) => {
    if (token === undefined) return { question: { risks: ['a runs “./a”'], token: 't' }, services: [] };
    plan = { drill: plannedDrill, obstacles: [] };
    return { question: null, services: [] };
  };
  const { user } = renderDrills([], { handlers: { 'serviceDrill.plan': () => plan, 'services.start': start } });
  await user.click(await findButton('Drill my services…'));
  await user.click(await findButton('Start all services…'));
  await user.click(await findButton('Allow and start'));
  await waitFor(async () => expect((await findButton('Start the drill')).disabled).toBe(false));
});

test('each row has its verdict, worst first, and one click leaves a service unchecked', async () => {
  const drills = [failedDrill];
  const leave = ({ names: unchecked }: { names: string[] }) => {
    drills[0] = { ...failedDrill, criteria: { ...failedDrill.criteria, unchecked } };
    return null;
  };
  const { user } = renderDrills(drills, { handlers: { 'serviceDrill.leaveUnchecked': leave } });
  const readVerdicts = () =>
    screen.getAllByRole('rowheader').map((header) => header.nextElementSibling?.textContent.trim());
  expect((await readCells('notifier'))[0]).toBe('Not checked paused 2 s');
  expect(readVerdicts()).toEqual(['Failed', 'Failed', 'Undecided', 'Not tested']);
  await user.click(await findButton('Leave unchecked'));
  await findButton('Require a check');
  expect(readVerdicts()).toEqual(['Failed', 'Failed', 'Passed', 'Not tested']);
  await user.click(await findButton('Run it in CI'));
  await screen.findByText(/--unchecked notifier/);
});

test('Repeat what failed starts a repetition of the shown drill', async () => {
  const start = () => ({ drill: plannedDrill, previous: failedDrill });
  const { user, engine } = renderDrills([failedDrill], { handlers: { 'serviceDrill.start': start } });
  await user.click(await findButton('Repeat what failed…'));
  await screen.findByText('OrderService can lose records that it writes to orders.');
  await user.click(await findButton('Start the drill'));
  await waitFor(() => expect(engine.inputsOf('serviceDrill.start')).toMatchObject([{ repeats: failedDrill.drillId }]));
});

test('a drill that cannot be read is an error, and not an empty table', async () => {
  renderDrills([failedDrill], { hash: '#/drills/services/services.1' });
  await screen.findByText(/there is no such drill/i);
  expect(screen.queryByRole('table')).toBeNull();
});

test('the last line opens the other tools', async () => {
  const { user } = renderDrills([failedDrill]);
  await user.click(await findButton('Predict the loss of a broker or rack'));
  expect(location.hash).toBe('#/check?tab=what-if');
});

test('a stopped cluster shows its last result, and starts nothing', async () => {
  renderDrills([failedDrill], { state: 'stopped', hash: '#/drills/services?start=yes' });
  expect((await readCells('OrderService'))[2]).toBe('99 lost');
  for (const name of ['Drill again…', /^Crash a program/, /^Find what breaks/, /^Predict/])
    expect((await findButton(name)).disabled).toBe(true);
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('Runs has one entry for a drill, which is deleted as a whole', async () => {
  const drills = [failedDrill];
  const handlers = { 'failure.list': () => [], 'serviceDrill.delete': () => (drills.pop(), null) };
  const { user, engine } = renderDrills(drills, { hash: '#/drills/runs', handlers });
  await screen.findByRole('row', { name: /^Drill of your services.*Failed.*2 of your 4 services lose records/ });
  await user.click(await findButton('Delete this run…'));
  await user.click(await findButton('Delete'));
  await screen.findByText('No runs yet');
  expect(engine.inputsOf('serviceDrill.delete')).toEqual([{ drillId: failedDrill.drillId }]);
});

test('the tabs lead from a result to Runs and back', async () => {
  const { user } = renderDrills([failedDrill], { handlers: { 'failure.list': () => [] } });
  await user.click(await findButton(/^4 without a result/));
  await user.click(screen.getByRole('tab', { name: 'Runs' }));
  await screen.findByRole('row', { name: /^Drill of your services/ });
  expect(screen.queryByRole('button', { name: 'Drill again…' })).toBeNull();
  await user.click(screen.getByRole('tab', { name: 'Your services' }));
  await findButton('Drill again…');
});
