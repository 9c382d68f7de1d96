// The warning that Node.js prints when kafkajs sets a timer with a negative delay. It is silenced because it
// clutters the output and the user cannot act on it.

const silencedWarningName = 'TimeoutNegativeWarning';

export function silenceLibraryWarnings(): void {
  const emitWarning = process.emitWarning.bind(process) as (warning: string | Error, ...rest: unknown[]) => void;
  process.emitWarning = (warning: string | Error, ...rest: unknown[]): void => {
    if (rest[0] !== silencedWarningName) emitWarning(warning, ...rest);
  };
}
