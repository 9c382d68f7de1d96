import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { renderOnPage } from '../../testing/render-on-page.ts';
import StatusBar from './StatusBar.svelte';

test.each([
  ['a recent poll', { lookedWallMs: 99_000 }, '0 records/s'],
  ['a slow cluster’s poll of 40 s ago', { lookedWallMs: 60_000 }, '— records/s'],
  ['a failed poll', { lookedWallMs: 99_000, isOld: true }, '— records/s'],
])('the write rate after %s', (_, poll, text) => {
  const external = { environment: 'test', isReadOnly: true, everyMs: 60_000, gaps: [], ...poll } as const;
  renderOnPage(
    StatusBar,
    {},
    { cluster: { external, wallMs: 100_000 }, prepare: ({ cluster }) => (cluster.nowMs = 0) },
  );
  expect(screen.getByText(/records\/s/).textContent.trim()).toBe(text);
});
