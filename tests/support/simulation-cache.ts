// Lets the pages of one Playwright worker prepare each search and simulate each sequence only once. A simulation is deterministic, so
// a stored response equals the one that the simulator would give. Every new request goes to the page's own simulator.

import type { Page } from '@playwright/test';
import { parse, stringify } from 'yaml';
import type { Outcome } from '../../main/drills/common/explore/outcome.ts';
import type { SearchRequest, SearchResponse } from '../../main/drills/common/explore/remote-simulator.ts';

const responses = new Map<string, SearchResponse>();

/** The script is a string because the tests are compiled without DOM types. */
const pageScript = `
  // A search takes every core, but the other cores belong to the tests that run beside this one.
  Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 });
  globalThis.Worker = class extends Worker {
    async postMessage(request, transfer) {
      if (!['prepareSearch', 'trySchedule'].includes(request.call)) return super.postMessage(request, transfer);
      const data = await readSimulation(request);
      if (data !== undefined) return this.dispatchEvent(new MessageEvent('message', { data }));
      this.addEventListener('message', (event) => storeSimulation(request, event.data), { once: true });
      super.postMessage(request);
    }
  };`;

/** A fix and the topic that it was applied to have the same drill, apart from its name and the order of its keys. */
const keyOf = ({ call, source }: SearchRequest): string =>
  call === 'prepareSearch'
    ? `${call} ${source}`
    : stringify({ ...parse(source), name: undefined }, { sortMapEntries: true });

const harmlessOutcome: Outcome = { harms: [], measures: {}, problem: null };

/**
 * Call this before the page's first navigation. Only the sequences whose titles pass `isSampled` are simulated, and
 * all others count as harmless. A search of a sample tests the page, but its verdict proves nothing about the design.
 */
export async function cacheSimulations(page: Page, isSampled: (title: string) => boolean = () => true): Promise<void> {
  await page.exposeFunction('readSimulation', (request: SearchRequest): SearchResponse | undefined => {
    if (request.call === 'trySchedule' && !isSampled(parse(request.source).title)) return { result: harmlessOutcome };
    return responses.get(keyOf(request));
  });
  await page.exposeFunction('storeSimulation', (request: SearchRequest, response: SearchResponse) => {
    responses.set(keyOf(request), response);
  });
  await page.addInitScript(pageScript);
}
