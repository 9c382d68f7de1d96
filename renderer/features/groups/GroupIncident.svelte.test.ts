import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { renderOnPage } from '../../testing/render-on-page.ts';
import GroupIncident from './GroupIncident.svelte';

test('shows when the incident ended, with the explanation that was given at the time', () => {
  const incident = { sentence: 'Member a is not committing.', endedWallMs: 1000 };
  renderOnPage(GroupIncident, { incident }, { cluster: { wallMs: 31_000 } });
  expect(screen.getByRole('note').textContent).toBe(
    'Last incident, ended 30 s ago. At the time: Member a is not committing.',
  );
});
