import { screen, waitFor } from '@testing-library/svelte';
import { expect, test, vi } from 'vitest';
import type { DrillRunSummary } from '../../../../main/contract/drill-views.ts';
import type { FailureRunSummary } from '../../../../main/contract/failure-runs.ts';
import { buildTestWorkspaceList } from '../../../state/fixtures.test-data.ts';
import { saveWhatIf } from '../../../state/saved-what-ifs.ts';
import { refuse } from '../../../testing/fake-engine.ts';
import { renderOnPage } from '../../../testing/render-on-page.ts';
import RunList from './RunList.svelte';

const failure: FailureRunSummary = {
  runId: 'failure.3000',
  title: 'Broker 1 was killed',
  startedWallMs: 3000,
  summary: 'web-tracker lost 376 acknowledged records.',
  tone: 'lost',
  bar: [{ from: 0.1, to: 0.9, kind: 'loss' }],
};
const drill: DrillRunSummary = {
  runId: 'rolling-1',
  drill: 'rolling',
  title: 'A rolling restart',
  seed: 1,
  state: 'failed',
  startedWallMs: 2000,
  elapsedMs: 1,
  summary: '',
  headline: 'checkout paused for 9 s.',
  ledgers: [],
  place: 'temporary',
};
const session = { title: 'What if checkout used acks=1?', source: '', seed: 1, changes: [] };

const deleteFailure = vi.fn(() => null);

/** The open cluster has a drill, and the stopped cluster `shop` a failure. The list requests them in that order. */
function renderList(listShopFailures: () => readonly FailureRunSummary[]) {
  const [drills, failures] = [
    [[drill], []],
    [() => [], listShopFailures],
  ];
  return renderOnPage(
    RunList,
    {},
    {
      handlers: {
        'drill.runs': () => ({ current: null, runs: drills.shift() ?? [] }),
        'serviceDrill.list': () => [],
        'probe.list': () => ({ current: null, probes: [] }),
        'failure.delete': deleteFailure,
        'failure.list': () => failures.shift()?.() ?? [],
      },
      prepare: ({ workspaces, appPreferences }) => {
        workspaces.list = buildTestWorkspaceList({ home: 'running', shop: 'stopped' });
        const summary = 'Simulated. checkout lost 174 records.';
        saveWhatIf(appPreferences, {
          session,
          state: 'passed',
          status: 'What-if',
          summary,
          startedWallMs: 1000,
          elapsedMs: 1,
        });
      },
    },
  );
}

test('lists every kind of run from all clusters, newest first, and shows where each one ran', async () => {
  renderList(() => [failure]);
  await screen.findByText(failure.title);
  expect(screen.getAllByRole('row').map(({ textContent }) => textContent)).toEqual([
    expect.stringMatching(/What happened.*Result.*Where.*When/s),
    expect.stringMatching(/Broker 1 was killed.*lost 376.*shop/s),
    expect.stringMatching(/A rolling restart.*Failed.*paused for 9 s.*temporary cluster/s),
    expect.stringMatching(/What if checkout(?!.*Simulated).*lost 174.*simulated/s),
  ]);
});

test('a row opens its run under the cluster that keeps it', async () => {
  const { user } = renderList(() => [failure]);
  await user.click(await screen.findByText(drill.title));
  expect(location.hash).toBe('#/drills/runs/rolling-1');
  await user.click(screen.getByText(failure.title));
  expect(location.hash).toBe('#/@shop/drills/runs/failure.3000');
});

test('a cluster whose runs cannot be read is named, and the other runs are still listed', async () => {
  renderList(() => refuse('DIRECTORY_DAMAGED', 'the directory is damaged'));
  await screen.findByText(drill.title);
  expect(screen.getByRole('alert').textContent).toMatch(/runs of shop could not be read/);
});

test('a run is deleted after a confirmation that names its copy of lost records', async () => {
  const { user } = renderList(() => [failure]);
  await screen.findByText(failure.title);
  await user.click(screen.getAllByRole('button', { name: 'Delete this run…' })[0] ?? document.body);
  expect((await screen.findByRole('dialog')).textContent).toMatch(/Broker 1 was killed.*copy of its lost records/s);
  expect(deleteFailure).not.toHaveBeenCalled();
  await user.click(screen.getByRole('button', { name: 'Delete' }));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(deleteFailure.mock.calls).toMatchObject([{ 0: { runId: failure.runId } }]);
  expect(screen.queryByText(failure.title)).toBeNull();
});

test('the confirmation names the repetitions that lose their comparison', async () => {
  const title = 'Broker 2 was killed, repeated';
  const repetition = { ...failure, runId: 'failure.4000', title, startedWallMs: 4000, repeatedRunId: failure.runId };
  const { user } = renderList(() => [repetition, failure]);
  await screen.findByText(failure.title);
  await user.click(screen.getAllByRole('button', { name: 'Delete this run…' })[1] ?? document.body);
  expect((await screen.findByRole('dialog')).textContent).toMatch(
    /loses its\s+comparison.*Broker 2 was killed, repeated/s,
  );
});
