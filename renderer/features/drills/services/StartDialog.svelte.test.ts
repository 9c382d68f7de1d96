import { screen, waitFor } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { renderOnPage } from '../../../testing/render-on-page.ts';
import { plannedDrill } from './service-drill.test-data.ts';
import StartDialog from './StartDialog.svelte';

test('the confirmation names an inherited database, and the start then accepts it', async () => {
  const external = [{ service: 'billing', variable: 'DATABASE_URL' }];
  const { user, engine } = renderOnPage(
    StartDialog,
    { repeats: undefined, onstarted: () => undefined, onclose: () => undefined },
    {
      handlers: {
        'serviceDrill.plan': () => ({ drill: plannedDrill, obstacles: [], external }),
        'serviceDrill.start': () => ({ drill: plannedDrill, previous: null }),
      },
    },
  );
  await screen.findByText(/on another machine, whose address reaches billing through DATABASE_URL/);
  await user.click(screen.getByRole('button', { name: 'Start the drill' }));
  await waitFor(() => expect(engine.inputsOf('serviceDrill.start')).toMatchObject([{ allowsExternal: true }]));
});
