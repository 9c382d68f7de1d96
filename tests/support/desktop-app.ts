// Helpers for the tests of the desktop app.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { assertDefined } from '../../main/core/assert.ts';

/** Sends a request from the page to the main process, through the bridge that the preload script exposes. */
export function requestThroughBridge(page: Page, endpoint: string, input: object = {}): Promise<unknown> {
  return page.evaluate(
    ([name, given]) => {
      type Scope = { highwater: { request(name: string, input: object): Promise<unknown> } };
      return (globalThis as unknown as Scope).highwater.request(name, given);
    },
    [endpoint, input] as const,
  );
}

/** Returns the broker pids of the cluster that is running in a data directory. */
export function readBrokerPids(dataDir: string): number[] {
  const running = JSON.parse(readFileSync(join(dataDir, 'highwater/running.json'), 'utf8')) as {
    brokers: { pid: number }[];
  };
  return running.brokers.map(({ pid }) => pid);
}

export function readFirstBrokerPid(dataDir: string): number {
  return assertDefined(readBrokerPids(dataDir)[0], 'the pid of the first broker');
}
