// Checks the cause of a pause that outlasts a copier's downtime. Only a busy machine makes a replacement that slow.

import { expect, test } from 'vitest';
import type { CopierDowntime, CopierWorkload } from '../clients/copier-load.ts';
import { explainRecovery } from './copier-causes.ts';
import type { Findings } from './findings.ts';

const explain = (downtime: CopierDowntime) =>
  explainRecovery({ downtimes: [downtime] } as CopierWorkload, { fromMs: 5000, toMs: 7000 }, {
    originMs: 1000,
  } as Findings);

test('a pause that began with a freeze names it, although a replacement started at once', () => {
  expect(explain({ state: 'frozen', fromMs: 6060, toMs: 6160 })).toEqual({
    text: 'At the start of the pause, its process was frozen. A process was running again after 100 ms, and took the rest of that time to continue the work.',
    names: 'step',
  });
});

test.each([
  ['ended before the pause', 5600, 5700],
  ['began in the middle of the pause', 7000, 7100],
])('a freeze that %s does not explain it', (_when, fromMs, toMs) => {
  expect(explain({ state: 'frozen', fromMs, toMs })).toBe(false);
});
