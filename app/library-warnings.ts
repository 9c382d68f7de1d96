// kafkajs sets timers with negative delays. Node 24 and later print a warning for this, which clutters the app's output
// and which the user cannot act on.

const silenced = 'TimeoutNegativeWarning';

export function silenceLibraryWarnings(): void {
  const emitWarning = process.emitWarning.bind(process) as (warning: string | Error, ...rest: unknown[]) => void;
  process.emitWarning = (warning: string | Error, ...rest: unknown[]): void => {
    if (rest[0] !== silenced) emitWarning(warning, ...rest);
  };
}
