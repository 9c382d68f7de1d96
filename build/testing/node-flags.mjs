// The V8 flags for the processes that run the checks and the tests.

/**
 * A larger young generation reduces garbage collection.
 * @type {readonly string[]}
 */
export const testNodeFlags = ['--max-semi-space-size=64'];
