// Runs the opening moves of the long-use campaign, with event lists so small that they overflow.

import { expect, test } from '@playwright/test';
import { runLongUseCampaign } from '../../campaigns/long-use/campaign.ts';

test.setTimeout(400_000);

test('the headline and the results stay true while events drop out of the capped lists', async ({ page }, info) => {
  const { violations, counts, hasDroppedEvents } = await runLongUseCampaign({
    page,
    seed: 1,
    durationMs: 0,
    failuresMin: 0,
    suspensionMs: 8000,
    eventsMax: 100,
    directory: info.outputDir,
    log: () => undefined,
  });
  expect(violations).toEqual([]);
  expect(hasDroppedEvents).toBe(true);
  expect(counts.results).toBeGreaterThanOrEqual(2);
  expect(counts.lossesCompared).toBeGreaterThan(0);
});
