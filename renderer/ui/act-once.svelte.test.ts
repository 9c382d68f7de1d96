import { fireEvent, screen } from '@testing-library/svelte';
import { createRawSnippet } from 'svelte';
import { expect, test, vi } from 'vitest';
import { renderOnPage } from '../testing/render-on-page.ts';
import Button from './Button.svelte';
import IconButton from './IconButton.svelte';

const children = createRawSnippet(() => ({ render: () => '<span>Apply</span>' }));

test('a double click acts once, and a later click acts again', async () => {
  const onclick = vi.fn<() => void>();
  const { user } = renderOnPage(Button, { children, onclick });
  await user.dblClick(screen.getByRole('button'));
  expect(onclick).toHaveBeenCalledTimes(1);
  await user.click(screen.getByRole('button'));
  expect(onclick).toHaveBeenCalledTimes(2);
});

test('a double click on a submit button submits its form once', async () => {
  const form = document.body.appendChild(Object.assign(document.createElement('form'), { id: 'produce' }));
  const onsubmit = vi.fn<(event: Event) => void>((event) => event.preventDefault());
  form.addEventListener('submit', onsubmit);
  const { user } = renderOnPage(Button, { children, type: 'submit', form: form.id });
  await user.dblClick(screen.getByRole('button'));
  expect(onsubmit).toHaveBeenCalledTimes(1);
});

test('a press is ignored while the previous one is in progress', async () => {
  const onclick = vi.fn<() => Promise<void>>(() => new Promise(() => undefined));
  renderOnPage(Button, { children, onclick });
  await fireEvent.click(screen.getByRole('button'));
  await fireEvent.click(screen.getByRole('button'));
  expect(onclick).toHaveBeenCalledTimes(1);
});

test('a button that steps acts on every click', async () => {
  const onclick = vi.fn<() => void>();
  const { user } = renderOnPage(IconButton, { children, label: 'Next event', repeats: true, onclick });
  await user.dblClick(screen.getByRole('button'));
  expect(onclick).toHaveBeenCalledTimes(2);
});
