import { screen, waitFor } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { serviceOutputLinesMax } from '../../../../main/contract/declared-services.ts';
import { refuse, type FakeHandlers } from '../../../testing/fake-engine.ts';
import { renderOnPage } from '../../../testing/render-on-page.ts';
import { buildOutputLine } from './declared-service.test-data.ts';
import ServiceOutput from './ServiceOutput.svelte';

const renderOutput = (respond: NonNullable<FakeHandlers['services.output']>) =>
  renderOnPage(
    ServiceOutput,
    { name: 'payments', showsInstances: false },
    { handlers: { 'services.output': respond } },
  );
const readRows = () =>
  [...screen.getByRole('region').querySelectorAll('time')].map((each) => each.nextSibling?.textContent);

test('shows the output as text, and filters and copies it', async () => {
  const lines = ['<b>paid</b> 1', 'Traceback', 'PAID 2'].map((text, index) => buildOutputLine(index, text));
  const { user } = renderOutput(() => ({ lines, cursor: 3, hasGap: false }));
  await screen.findByText('<b>paid</b> 1');
  await user.type(screen.getByRole('textbox'), 'paid');
  expect(readRows()).toEqual(['<b>paid</b> 1', 'PAID 2']);
  await user.click(screen.getByRole('button', { name: 'Copy the output' }));
  expect(await navigator.clipboard.readText()).toBe('<b>paid</b> 1\nPAID 2');
  await user.type(screen.getByRole('textbox'), 'x');
  screen.getByText('No line contains “paidx”.');
});

test('a flood causes one further request, renders few rows, and keeps only the newest lines', async () => {
  const { engine, user } = renderOutput(({ after = 0 }) => ({
    lines: Array.from({ length: serviceOutputLinesMax }, (_, index) => buildOutputLine(after + index + 1)),
    cursor: after + serviceOutputLinesMax,
    hasGap: false,
  }));
  for (let count = 0; count < 1000; count++) engine.push('services.printed', { names: ['payments'] });
  await screen.findByText(`line ${2 * serviceOutputLinesMax}`);
  expect(engine.inputsOf('services.output').map(({ after }) => after)).toEqual([undefined, serviceOutputLinesMax]);
  expect(readRows().length).toBeLessThan(50);
  await user.click(screen.getByRole('button', { name: 'Copy the output' }));
  expect((await navigator.clipboard.readText()).split('\n')).toHaveLength(serviceOutputLinesMax);
});

test('marks the place at which lines were dropped', async () => {
  const { engine } = renderOutput(({ after }) => ({
    lines: [buildOutputLine(after ? 9 : 1)],
    cursor: 1,
    hasGap: true,
  }));
  engine.push('services.printed', { names: ['payments'] });
  await waitFor(() => expect(readRows()).toEqual(['line 1', 'Some lines were dropped here.', 'line 9']));
});

test('returns to the last exit after newer lines have pushed it out of view', async () => {
  const all = Array.from({ length: 100 }, (_, index) => buildOutputLine(index));
  const lines = all.with(20, { ...buildOutputLine(20, 'Exited with code 1.'), kind: 'problem' });
  const { user } = renderOutput(() => ({ lines, cursor: 99, hasGap: false }));
  const button = await screen.findByRole('button', { name: 'Show the last exit' });
  expect(readRows()).not.toContain('Exited with code 1.');
  await user.click(button);
  expect(readRows()).toEqual(expect.arrayContaining(['line 19', 'Exited with code 1.']));
});

test('a failed request does not look like an empty output', async () => {
  renderOutput(() => refuse('REQUEST_FAILED', 'the output could not be read'));
  await screen.findByText(/output could not be read/);
  expect(screen.queryByText(/appears here/)).toBeNull();
});
