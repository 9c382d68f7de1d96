// `npm run campaign -- long-use --minutes 30 --seed 1` uses one app in Chromium with kafkajs clients attached: failures
// and repairs, drills, topic changes, a second cluster, reloads and a suspension. After each action, the headline must
// agree with kafkajs's metadata, final results must be unchanged, and the page must have thrown no error. Losses must
// equal the clients' counts, and memory must level off, which is judged from 15 minutes. Run `npm run build` first.
//
//   --minutes N    the least duration (30). The campaign continues until it has caused two failures per minute.
//   --seed N       chooses the actions (a new seed)
//   --events N     shrinks the capped event lists from 2,000 events
//
// The suspension and the memory check need Linux. Several campaigns can run side by side.

import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { chooseNewSeeds, requireInteger, requirePositiveNumber } from '../../support/campaign-options.ts';
import { chromiumLaunchOptions } from '../../support/chromium.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import { runLongUseCampaign } from './campaign.ts';

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '30' },
    seed: { type: 'string' },
    events: { type: 'string' },
  },
});
const minutes = requirePositiveNumber('--minutes', values.minutes);
const seed = requireInteger('--seed', values.seed ?? chooseNewSeeds(1));
const eventsMax = values.events === undefined ? undefined : requirePositiveNumber('--events', values.events);

const directory = createTemporaryDirectory();
const browser = await chromium.launch(chromiumLaunchOptions());
const { violations, counts, hasDroppedEvents, memory } = await runLongUseCampaign({
  page: await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' }),
  seed,
  durationMs: minutes * 60_000,
  failuresMin: 2 * minutes,
  suspensionMs: minutes < 10 ? 15_000 : 60_000,
  eventsMax,
  directory: directory.path,
  log: console.log,
}).finally(() => browser.close());

console.log(`\nSeed ${seed}: ${counts.failures} failures and repairs left ${counts.results} final results.`);
console.log(`Events were ${hasDroppedEvents ? '' : 'not '}dropped from the capped list.`);
console.log(
  `${counts.lossesCompared} loss figures were compared with the clients’ counts (${counts.recordsLost} lost records), and the app showed ${counts.lossesUnknown} as unknown.`,
);
for (const line of [...memory, ...violations]) console.log(line);
if (violations.length === 0) directory.remove();
console.log(violations.length === 0 ? 'no violation' : `${violations.length} violations; see ${directory.path}`);
process.exit(violations.length === 0 ? 0 : 1);
