// The reason why a broker cannot start, with advice on how to fix it.

export class StartupError extends Error {
  override readonly name = 'StartupError';
  readonly advice: string;
  constructor(message: string, advice: string, cause?: unknown) {
    super(message, { cause });
    this.advice = advice;
  }
}
