import { screen } from '@testing-library/svelte';
import { expect, test, vi } from 'vitest';
import type { DrillRunSummary } from '../../../../main/contract/drill-views.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import {
  deliveryDrillName,
  deliveryFaults,
  deliveryLabProducers,
} from '../../../../main/learn/common/models/delivery-lab.ts';
import { renderOnPage } from '../../../testing/render-on-page.ts';
import DeliveryLab from './DeliveryLab.svelte';
import { findLabResult, rememberLabResult } from './lab-results.ts';

const { client } = assertDefined(deliveryLabProducers[0], 'a producer');
const run: DrillRunSummary = {
  runId: 'lab-1',
  drill: deliveryDrillName(assertDefined(deliveryFaults[0], 'a fault').name),
  title: 'Lab',
  seed: 1,
  state: 'passed',
  startedWallMs: 1,
  elapsedMs: 1,
  summary: '',
  ledgers: [{ client, sent: 10, once: 3, twice: 0, lost: 7, lostAcknowledged: 7, unknown: 0 }],
};

test('a stopped run is marked as stopped, and its partial figures are not shown', async () => {
  const runs = [{ ...run, state: 'aborted' as const }];
  const { page } = renderOnPage(DeliveryLab, {}, { handlers: { 'drill.runs': () => ({ current: null, runs }) } });
  await screen.findAllByText('stopped');
  expect(screen.queryByText(/7 lost/)).toBeNull();
  await vi.waitFor(() => expect(findLabResult(page.clusterPreferences, [], run.drill)?.state).toBe('aborted'));
});

test('a result stays in the table after its run has been deleted', async () => {
  const { user } = renderOnPage(
    DeliveryLab,
    {},
    {
      handlers: { 'drill.runs': () => ({ current: null, runs: [] }) },
      prepare: (page) => rememberLabResult(page.clusterPreferences, [run], run.drill),
    },
  );
  await user.click(await screen.findByRole('button', { name: /7 lost/ }));
  await screen.findByText(/no longer kept/);
});
