// `npm run campaign -- faults --minutes 10 --seed 1` injects random process, network, disk and clock faults into a real
// cluster under load, and prints the verdict. Run `npm run build` first.

import { parseArgs } from 'node:util';
import { chooseNewSeeds, requireInteger, requirePositiveNumber } from '../../support/campaign-options.ts';
import { runFaultCampaign } from './campaign.ts';

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '2' },
    seed: { type: 'string' },
    brokers: { type: 'string', default: '3' },
    quiet: { type: 'boolean', default: false },
  },
});

const { counts, faultCounts, refusedSequences, violations, directory } = await runFaultCampaign({
  seed: requireInteger('--seed', values.seed ?? chooseNewSeeds(1)),
  durationMs: requirePositiveNumber('--minutes', values.minutes) * 60_000,
  brokers: requireInteger('--brokers', values.brokers),
  note: (text) => (values.quiet ? undefined : console.log(text)),
  keepDirectory: true,
});

console.log(`\nfaults: ${[...faultCounts].map(([kind, count]) => `${count} ${kind}`).join(', ')}`);
console.log(`sent ${counts.sent}, acknowledged ${counts.acknowledged}, given up ${counts.failed}, read ${counts.read}`);
console.log(
  `lost ${counts.lost.all}, duplicated ${counts.duplicated}, reordered ${counts.reordered}; sequences refused ${refusedSequences}`,
);
for (const violation of violations) console.log(`VIOLATION ${violation}`);
if (violations.length > 0) console.log(`files are kept in ${directory}`);
console.log(violations.length === 0 ? 'no violation' : `${violations.length} violations`);
process.exit(violations.length === 0 ? 0 : 1);
