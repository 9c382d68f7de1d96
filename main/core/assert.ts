// Assertions that stay enabled in releases, so that a broken invariant aborts the operation before it can corrupt data.

export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure';
}

/** Throws {@link AssertionFailure} unless `condition` holds. For bugs only, never for bad input. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionFailure(message);
}

/** Asserts that a value is neither null nor undefined, where the types cannot prove it. */
export function assertDefined<T>(value: T | null | undefined, description: string): T {
  if (value === null || value === undefined) throw new AssertionFailure(`${description} is missing`);
  return value;
}

/**
 * Call this in the default case of an exhaustive switch. An unhandled member of the union then causes a compile error.
 */
export function unreachable(value: never): never {
  throw new AssertionFailure(`unreachable: ${JSON.stringify(value)}`);
}
