// Reads the facts on a screen, and compares those of an open screen with those of a fresh one.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';

export type ScreenFacts = { readonly text: string; readonly saysOutdated: boolean };

const factElements = 'main :is([role=rowgroup] [role=row], h2, pre, nav[aria-label=Versions], [aria-label=State])';
/** Ages and rates change by themselves between two readings. */
const changingFigures = /(?:[\d.]+\s(?:ms|s|m|min|h|d)\b\s?)+|[\d.]+\/s/g;
/**
 * A group becomes "Stopped" once it has been seen without members for ten seconds, which is between the two readings.
 * Until then its status is a dash, like an age that is still unknown. A dash in place of a number remains a difference.
 */
const changingGroupFigures = /Stopped|—/g;
const outdatedNotice =
  /may be out of date|Refresh \([\d,]+ new\)|interrupted, retrying|not read: no leader|last seen \d|last update/;
const freshTimeoutMs = 8000;
const readIntervalMs = 300;

export async function readFacts(page: Page): Promise<ScreenFacts> {
  const { texts, body } = await page.evaluate<{ texts: string[]; body: string }>(`({
    texts: [...document.querySelectorAll('${factElements}')].map(({ innerText }) => innerText),
    body: document.body.innerText,
  })`);
  const isGroupScreen = page.url().includes('/groups');
  const stableTexts = isGroupScreen ? texts.map((text) => text.replaceAll(changingGroupFigures, '')) : texts;
  const lines = stableTexts.map((text) => text.replaceAll(changingFigures, '').replaceAll(/\s+/g, ' ').trim());
  return { text: lines.sort().join(' | '), saysOutdated: outdatedNotice.test(body) };
}

/** Returns the facts of a loading page once it has shown `expected` twice in a row, or else after a timeout. */
export async function readFreshFacts(page: Page, expected: string): Promise<string> {
  const deadlineMs = performance.now() + freshTimeoutMs;
  for (let previous = ''; ; await sleep(readIntervalMs)) {
    const { text } = await readFacts(page);
    const hasSettled = text !== '' && text === expected && previous === expected;
    if (hasSettled || performance.now() > deadlineMs) return text;
    previous = text;
  }
}

export const listRecordValues = (text: string): readonly string[] => (text.match(/record-\d+/g) ?? []).toSorted();
