import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { renderOnPage } from '../../../testing/render-on-page.ts';
import QuotaDialog from './QuotaDialog.svelte';

test('adding a quota for a client that has one shows the limits that it replaces and keeps', async () => {
  const quotas = [{ entity: { clientId: 'shop' }, values: { producer_byte_rate: 1000, request_percentage: 20 } }];
  const { user } = renderOnPage(QuotaDialog, { open: true, quota: null, quotas, onsaved: () => Promise.resolve() });
  await user.type(await screen.findByLabelText(/^Client id/), 'shop');
  await user.type(screen.getByLabelText(/^Produce/), '5000');
  expect(screen.getByRole('note').textContent).toMatch(
    /Produce:\s+5\S* KB\/s replaces 1\S* KB\/s.*Requests:\s+20 % stays/s,
  );
  expect(screen.getByRole('button', { name: 'Replace' })).toBeDefined();
});
