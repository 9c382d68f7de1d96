import { screen, waitFor } from '@testing-library/svelte';
import { expect, onTestFinished, test } from 'vitest';
import type { OffsetChangeView } from '../../../main/contract/group-views.ts';
import { renderOnPage } from '../../testing/render-on-page.ts';
import { buildDeclaredService } from '../cluster/services/declared-service.test-data.ts';
import GroupReset from './GroupReset.svelte';

test('after a reset, the page offers to start the service of the group', async () => {
  const services = [buildDeclaredService({ state: 'crash-loop' })];
  const work = { groupIds: ['billing'], writtenTopics: [], readTopics: [] };
  const declared = { name: 'payments', processIds: [], bootstrap: '', hasConnected: true, ...work };
  const { user, engine } = renderOnPage(
    GroupReset,
    { groupId: 'billing', version: '' },
    {
      cluster: { declaredServices: [declared] },
      handlers: {
        'groups.lastOffsetChange': () => ({ kind: 'reset', wallMs: 1000 }) as OffsetChangeView,
        'services.list': () => ({ services }),
        'services.start': () => ({ question: null, services }),
      },
      prepare: (page) => onTestFinished(page.services.follow()),
    },
  );
  await user.click(await screen.findByRole('button', { name: 'Start payments' }));
  await waitFor(() => expect(engine.inputsOf('services.start')).toEqual([{ names: ['payments'] }]));
  expect(location.hash).toBe('#/services?service=payments');
});
