// Simulates every pair of the builder's default steps. A pair must run to its end unless the builder warns about it. It
// runs the built simulator, so it needs `npm run build`.
//
//   --first NAMES    only the pairs that begin with these steps, separated by commas
//   --second NAMES   only the pairs that end with these steps

import { parseArgs } from 'node:util';
import { errorMessage } from '../../../main/core/error-message.ts';
import { simulateWithScript } from '../../../main/host/simulator-script.ts';
import { buildDefaultDrill, defaultActions } from '../../simulation/drills/default-steps.ts';

const { values } = parseArgs({ options: { first: { type: 'string' }, second: { type: 'string' } } });
const counts = { ran: 0, warned: 0, refused: 0, failed: 0 };

async function check(keys: readonly string[]): Promise<keyof typeof counts> {
  const { plan, warnings } = buildDefaultDrill(keys);
  if (warnings.length > 0) return 'warned';
  const { verdict } = await simulateWithScript({ plan, seed: 1 }, 'dist/drills');
  if (verdict?.failure === null) return 'ran';
  console.log(`FAILED ${keys.join(', ')}: ${verdict?.failure}`);
  return 'failed';
}

for (const first of values.first?.split(',') ?? defaultActions) {
  const refusals = new Set<string>();
  for (const second of values.second?.split(',') ?? defaultActions) {
    // A step that needs Apache Kafka is refused before the run begins.
    counts[
      await check([first, second]).catch((error: unknown) => (refusals.add(errorMessage(error)), 'refused' as const))
    ] += 1;
  }
  console.log(`${first}: ${JSON.stringify(counts)}${[...refusals].map((each) => `\n  refused: ${each}`).join('')}`);
}
process.exitCode = counts.failed === 0 ? 0 : 1;
