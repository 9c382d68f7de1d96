import { expect, test } from 'vitest';
import { runAndCaptureOutput } from './console.test-kit.ts';
import { confirmChange, type CommandConsole } from './console.ts';

test.each([
  [false, 'y', 0],
  [true, 'y', 2],
  [true, 'prod eu', 0],
])(
  'with isProduction=%s, answering "%s" at the confirmation prompt gives exit code %i',
  async (isProduction, answer, code) => {
    const preview = { text: 'This deletes orders.', json: {}, question: 'Delete 1 topic?' };
    const run = async (_args: string[], io: CommandConsole): Promise<number> =>
      (await confirmChange(io, { values: {}, positionals: [] }, { name: 'prod eu', isProduction }, preview)) ? 0 : 1;
    expect(await runAndCaptureOutput(run, [], { ask: () => Promise.resolve(answer) })).toMatchObject({ code });
  },
);
