/** Thrown when a schema is malformed or has an unresolved reference. */
export class InvalidSchema extends Error {
  override readonly name = 'InvalidSchema';
}

/**
 * Runs code that follows a schema's types recursively, and refuses a schema that exhausts the stack. A fixed depth
 * limit would have to be low enough for every such function on every runtime, and would refuse schemas that work.
 */
export function rejectOnStackOverflow<Result>(follow: () => Result): Result {
  try {
    return follow();
  } catch (error) {
    // V8 and JavaScriptCore report the call stack, and Firefox reports recursion.
    if (!(error instanceof Error) || !/^(?:Maximum call stack|too much recursion)/.test(error.message)) throw error;
    throw new InvalidSchema('its types refer to each other in a chain that is too long or endless', { cause: error });
  }
}
