// The addresses of all screens, and the search for text that does not fit on them.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { screenDefinitions } from '../../../renderer/state/screen-list.ts';

export const addresses = [
  ...screenDefinitions.flatMap(({ name, parts = [] }) => [
    name,
    ...parts.map(({ path = [], query }) => `${[name, ...path].join('/')}?${new URLSearchParams(query)}`),
  ]),
  'cluster?view=stage',
  'cluster?view=table',
  'cluster?network=shown',
  'topics/orders?tab=partitions',
  'topics/orders?tab=clients',
  'topics/balances?tab=configs',
  'topics/balances/0',
  'topics/balances/0?tab=forecast',
  'topics/orders/0?tab=replicas',
  'groups/billing',
  'groups/shipping?tab=rebalances',
  'brokers/1',
  'learn/drill/leader-crash',
];
/**
 * A page script that waits until the number of elements has not grown for 20 frames. It waits for at most 60 frames,
 * because screens with live data keep growing.
 */
export const untilSettled = `(async () => {
  for (let frame = 0, quiet = 0, most = 0; frame < 60 && quiet < 20; frame++) {
    await new Promise(requestAnimationFrame);
    const count = document.querySelectorAll('*').length;
    quiet = count > most ? 0 : quiet + 1;
    most = Math.max(most, count);
  }
})()`;
const script = readFileSync(new URL('clipped-text.js', import.meta.url), 'utf8');

/** Text that contains `longName` may end in an ellipsis. */
export function findLayoutProblems(page: Page, longName = '\0'): Promise<string[]> {
  return page.evaluate<string[]>(`${script}\nfindLayoutProblems(${JSON.stringify(longName)})`);
}
