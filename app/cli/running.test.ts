import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

// The command gets its own process, because the test files of a worker share its `process.kill` and its signals.
const command = `
  import { completeOperation } from '${new URL('./running.ts', import.meta.url).href}';
  const { promise, resolve } = Promise.withResolvers();
  void completeOperation('clean', promise, console.error);
  process.emit('SIGINT', 'SIGINT');
  setImmediate(resolve, 'the result');
`;

test('after Ctrl-C, the result of an operation is reported before the command dies of the signal', () => {
  const { stderr, signal, status } = spawnSync(process.execPath, ['--input-type=module', '--eval', command], {
    encoding: 'utf8',
  });
  expect(stderr.trimEnd().split('\n')).toEqual([expect.stringContaining('waits for its result'), 'the result']);
  // Windows has no signals, and Node.js ends the process with the exit code 1.
  expect([signal, status]).toEqual(process.platform === 'win32' ? [null, 1] : ['SIGINT', null]);
});
