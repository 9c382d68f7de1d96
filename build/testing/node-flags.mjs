// The V8 flags for the processes that run the checks and the tests.

/**
 * A larger young generation reduces garbage collection. Node 20 also spends a quarter of its CPU time on optimizing
 * code that a test runs only briefly, unless its threshold is raised. Later versions refuse that flag.
 * @type {readonly string[]}
 */
export const testNodeFlags = [
  '--max-semi-space-size=64',
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=540672'] : []),
];
