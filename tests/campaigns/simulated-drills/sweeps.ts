// Runs the `*.sweep.ts` files: the what-ifs of every bundled drill, _Find what breaks it_ with every sequence of failures,
// the long comparisons with Java clients, the control runs of a verdict's causes, the recorded probes on real programs,
// and the seeds that are known to fail. The suite has at most a sample or a recording of each, so every release runs this
// campaign. The guide's searches and the probes need `npm run build`.
//
// The arguments go to Vitest: `what-ifs`, `full-searches`, `guides`, `real-clients`, `causes`, `recorded-probes` or
// `known-failures` selects one sweep, and `-t TEXT` selects tests by title.

import { fileURLToPath } from 'node:url';
import { parseCLI, startVitest } from 'vitest/node';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { filter, options } = parseCLI(['vitest', ...process.argv.slice(2)]);
// Vitest sets the exit code.
await startVitest('test', filter, { ...options, root, run: true, project: 'sweeps' });
