import { screen, waitFor } from '@testing-library/svelte';
import { expect, onTestFinished, test } from 'vitest';
import type { FailurePlan } from '../../../main/contract/producer-losses.ts';
import { buildDeclaredService } from '../cluster/services/declared-service.test-data.ts';
import { renderOnPage } from '../../testing/render-on-page.ts';
import RepeatForm from './RepeatForm.svelte';

test('a repetition offers to start the traffic that is stopped', async () => {
  const load = buildDeclaredService({ name: 'load', isTraffic: true });
  const lists = { failures: [], producers: [], topics: [] };
  const plan: FailurePlan = { brokerId: 1, topic: 'orders', partition: 0, losesQuorum: false, ...lists };
  const { user } = renderOnPage(
    RepeatForm,
    { readPlan: () => Promise.resolve(plan), onrepeat: () => Promise.resolve(), onclose: () => undefined },
    {
      handlers: {
        'services.list': () => ({ services: [load] }),
        'services.start': () => ({ question: null, services: [{ ...load, state: 'running' }] }),
      },
      prepare: ({ services }) => onTestFinished(services.follow()),
    },
  );
  await user.click(await screen.findByRole('button', { name: 'Start load' }));
  await waitFor(() => expect(screen.queryByText(/load is not running/)).toBeNull());
});
