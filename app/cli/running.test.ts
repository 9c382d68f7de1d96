import { expect, onTestFinished, test, vi } from 'vitest';
import { completeOperation } from './running.ts';

test('after Ctrl-C, the result of an operation is reported before the command dies of the signal', async () => {
  const lines: string[] = [];
  vi.spyOn(console, 'error').mockImplementation((line: string) => lines.push(line));
  vi.spyOn(process, 'kill').mockImplementation((_, signal) => (lines.push(String(signal)), true));
  onTestFinished(() => void vi.restoreAllMocks());
  let finish = (_: string): void => undefined;
  void completeOperation('clean', new Promise<string>((resolve) => (finish = resolve)), (result) => lines.push(result));
  process.listeners('SIGINT').at(-1)?.('SIGINT');
  finish('the result');
  await vi.waitFor(() =>
    expect(lines).toEqual([expect.stringContaining('waits for its result'), 'the result', 'SIGINT']),
  );
});
