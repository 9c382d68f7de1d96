import { expect, test } from 'vitest';
import { silenceLibraryWarnings } from './library-warnings.ts';

test('silences TimeoutNegativeWarning and no other warning', async () => {
  const { emitWarning } = process;
  const warningNames: string[] = [];
  const note = (warning: Error): void => void warningNames.push(warning.name);
  process.on('warning', note);
  try {
    silenceLibraryWarnings();
    process.emitWarning('-1 is a negative number.', 'TimeoutNegativeWarning');
    process.emitWarning('something of ours', 'TestWarning');
    await new Promise((resolve) => setImmediate(resolve));
    expect(warningNames).toEqual(['TestWarning']);
  } finally {
    process.emitWarning = emitWarning;
    process.off('warning', note);
  }
});
