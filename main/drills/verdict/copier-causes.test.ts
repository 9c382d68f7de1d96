// Checks the cause of a pause that outlasts a copier's downtime. Only a busy machine makes a replacement that slow.

import { expect, test } from 'vitest';
import type { CopierDowntime, CopierWorkload } from '../clients/copier-load.ts';
import { explainRecovery } from './copier-causes.ts';
import type { Findings } from './findings.ts';

const explain = (downtime: CopierDowntime) =>
  explainRecovery({ downtimes: [downtime] } as CopierWorkload, { fromMs: 5000, toMs: 7000 }, {
    originMs: 1000,
  } as Findings);

test.each([
  [6060, 6160, '1.8 s'],
  [6600, 6700, '1.3 s'],
])('a pause names a freeze from %i to %i ms, although a replacement started at once', (fromMs, toMs, rest) => {
  expect(explain({ state: 'frozen', fromMs, toMs })).toEqual({
    text: `During that time, its process was frozen. Once a process was running again, it took ${rest} to continue the work.`,
    names: 'step',
  });
});

test.each([
  ['ended before the pause', 5600, 5700],
  ['came near the end of the pause', 7700, 7800],
])('a freeze that %s does not explain it', (_when, fromMs, toMs) => {
  expect(explain({ state: 'frozen', fromMs, toMs })).toBe(false);
});
