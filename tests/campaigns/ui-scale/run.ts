// `npm run campaign -- ui-scale` measures the app on a large cluster and prints a table. --write-docs saves it in
// tests/campaigns/figures.
//
// Options and their defaults: `--topics 200 --partitions 50 --replication 1 --records 10000000 --members 50 --rate
// 2000` (records per second).
//
// Requires Linux (CPU time comes from /proc), `npm run build`, Chromium, and an open file limit (`ulimit -n`) high
// enough for all segments.

import { parseArgs } from 'node:util';
import { chromium, type CDPSession, type Page } from '@playwright/test';
import { pause } from '../benchmarks/clusters/cluster.ts';
import { readCpuSeconds, measureMachineCpuPercent } from '../benchmarks/processes.ts';
import { chromiumLaunchOptions } from '../../support/chromium.ts';
import { TestCluster } from '../../support/cluster.ts';
import { navigateToHash } from '../../support/go-in-page.ts';
import { writeFiguresToReport } from '../../support/reports.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';
import {
  addQuotasUsersAndTransactions,
  createTopics,
  fillHighVolumeTopic,
  highVolumeTopicName,
  type ClusterSize,
  startMembers,
  startTraffic,
} from './large-cluster.ts';
import {
  countReceivedWebSocketTraffic,
  measureScrollFrameTimes,
  measureScreenOpenTimeMs,
  readPageCpuAndHeap,
  waitUntilScrollable,
} from './measure-page.ts';
import { scrollableLists, measuredScreens } from './places.ts';

const cpuSampleMs = 10_000;
const scrollMs = 3_000;
const openingRounds = 7;

const { values } = parseArgs({
  options: {
    topics: { type: 'string', default: '200' },
    partitions: { type: 'string', default: '50' },
    replication: { type: 'string', default: '1' },
    records: { type: 'string', default: '10000000' },
    members: { type: 'string', default: '50' },
    rate: { type: 'string', default: '2000' },
    'write-docs': { type: 'boolean' },
  },
});
const size: ClusterSize = {
  topics: Number(values.topics),
  partitions: Number(values.partitions),
  replication: Number(values.replication),
  records: Number(values.records),
  members: Number(values.members),
  rate: Number(values.rate),
};

type Scroll = { readonly perSecond: number; readonly worstMs: number; readonly workMs: number };

const rows = ['| what | measured |', '| --- | --- |'];

const backgroundCpuPercent = await measureMachineCpuPercent(3_000);
const app = await TestCluster.app('--no-demo');
const client = await WebSocketApiClient.connect(app.uiUrl);
const browser = await chromium.launch(chromiumLaunchOptions());
try {
  await timed(`${size.topics} topics of ${size.partitions} partitions, RF ${size.replication}`, () =>
    createTopics(client, size),
  );
  await timed(`${size.records} records in "${highVolumeTopicName}"`, () => fillHighVolumeTopic(client, size.records));
  const consumers = await timed(`${size.members} members`, () => startMembers(app.ready.bootstrap, size.members));
  const endClients = await timed('limits, users and open transactions', () =>
    addQuotasUsersAndTransactions(client, app.ready.bootstrap),
  );
  const endTraffic = await startTraffic(app.ready.bootstrap, size);
  const { view } = await client.request('cluster.snapshot', {});
  const brokers = view.brokers.flatMap(({ pid }) => (pid === null ? [] : [pid]));
  const supervisor = app.ready.supervisorPid;
  await pause(5_000);

  console.log(`Background CPU load before the start: ${backgroundCpuPercent.toFixed(0)} % of a core`);
  const closed = await measureCpu(brokers, supervisor);
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 800 } })).newPage();
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  // Measure CPU time, which is more reliable than wall-clock time on a busy machine.
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const pushes = countReceivedWebSocketTraffic(session);
  const first = performance.now();
  await page.goto(app.uiUrl);
  await page.getByRole('grid', { name: 'Partitions by broker' }).getByRole('rowheader').nth(1).waitFor();
  row('First page, from the address to the matrix', `${(performance.now() - first).toFixed(0)} ms`);

  await pause(2_000);
  const before = { ...(await readPageCpuAndHeap(session)), bytes: pushes.bytes(), messages: pushes.messages() };
  const open = await measureCpu(brokers, supervisor);
  const after = { ...(await readPageCpuAndHeap(session)), bytes: pushes.bytes(), messages: pushes.messages() };
  const seconds = cpuSampleMs / 1000;
  row('Brokers, UI closed → open', `${closed.brokers.toFixed(1)} → ${open.brokers.toFixed(1)} % of a core`);
  row('Supervisor, UI closed → open', `${closed.supervisor.toFixed(1)} → ${open.supervisor.toFixed(1)} % of a core`);
  row('Pushed to the page', `${((after.bytes - before.bytes) / 1024 / seconds).toFixed(0)} KB/s`);
  row('Pushes', `${((after.messages - before.messages) / seconds).toFixed(1)} per second`);
  row('Page, main thread', `${((100 * (after.taskSeconds - before.taskSeconds)) / seconds).toFixed(1)} % of a core`);
  row('Page, heap', `${(after.heapBytes / 1024 / 1024).toFixed(0)} MB`);

  const scrolls: Scroll[] = [];
  for (const { name, hash, scroller } of scrollableLists) {
    await navigateToHash(page, hash);
    await page.locator(`${scroller} .row`).nth(10).waitFor({ state: 'attached' });
    scrolls.push(await measureScrolling(page, session, `Scrolling ${name}`, scroller));
  }
  row(`Scrolling ${scrolls.length} lists`, summarizeScrolling(scrolls));
  await measureOpening(page, session);
  await endTraffic();
  await endClients();
  await Promise.all(consumers.map((consumer) => consumer.disconnect()));
} finally {
  await browser.close();
  client.close();
  await app.down();
}
if (values['write-docs'] === true)
  writeFiguresToReport('npm run campaign -- ui-scale', rows.join('\n'), 'large cluster');

async function measureScrolling(page: Page, session: CDPSession, name: string, selector: string): Promise<Scroll> {
  await waitUntilScrollable(page, selector);
  const before = await readPageCpuAndHeap(session);
  const [frames, busy] = await Promise.all([
    measureScrollFrameTimes(page, selector, 80, scrollMs),
    measureMachineCpuPercent(scrollMs),
  ]);
  const work = (1000 * ((await readPageCpuAndHeap(session)).taskSeconds - before.taskSeconds)) / frames.count;
  const perSecond = frames.count / (scrollMs / 1000);
  console.log(
    `${name}: ${perSecond.toFixed(0)} frames/s; median ${frames.p50.toFixed(1)}, p95 ${frames.p95.toFixed(1)}, worst ${frames.worst.toFixed(0)} ms; work ${work.toFixed(1)} ms per frame; all processes ${busy.toFixed(0)} % of a core`,
  );
  return { perSecond, worstMs: frames.worst, workMs: work };
}

function summarizeScrolling(scrolls: readonly Scroll[]): string {
  const formatRange = (key: keyof Scroll, digits: number): string => {
    const samples = scrolls.map((each) => each[key]);
    return `${Math.min(...samples).toFixed(digits)} to ${Math.max(...samples).toFixed(digits)}`;
  };
  const worstMs = Math.max(...scrolls.map((each) => each.worstMs));
  return `${formatRange('perSecond', 0)} frames/s; worst frame ${worstMs.toFixed(0)} ms; work ${formatRange('workMs', 1)} ms per frame`;
}

/**
 * Measures how long each screen takes to open. The first round may include loading the screen's code, so it is reported
 * separately from the median of the later rounds. The screens in `scrollableLists` are already loaded by then, because
 * the scrolling measurements opened them.
 */
async function measureOpening(page: Page, session: CDPSession): Promise<void> {
  const times = new Map(measuredScreens.map(({ name }) => [name, { took: [] as number[], work: [] as number[] }]));
  for (let round = 0; round <= openingRounds; round++) {
    for (const { name, hash, ready } of measuredScreens) {
      const before = await readPageCpuAndHeap(session);
      times.get(name)?.took.push(await measureScreenOpenTimeMs(page, hash, ready));
      times.get(name)?.work.push(1000 * ((await readPageCpuAndHeap(session)).taskSeconds - before.taskSeconds));
    }
  }
  const screens = [...times].map(([name, { took, work }]) => {
    const [firstMs = 0, ...rest] = took;
    const [openMs, workMs] = [median(rest), median(work.slice(1))];
    console.log(`${name}: ${openMs.toFixed(0)} ms, work ${workMs.toFixed(0)} ms (first round ${firstMs.toFixed(0)})`);
    return { openMs, firstMs };
  });
  const summarize = (values: readonly number[]): string =>
    `median ${median(values).toFixed(0)} ms, slowest screen ${Math.max(...values).toFixed(0)} ms`;
  row(`Opening each of ${screens.length} screens`, summarize(screens.map(({ openMs }) => openMs)));
  row('The same in the first round', summarize(screens.map(({ firstMs }) => firstMs)));
  row('Page, heap at the end', `${((await readPageCpuAndHeap(session)).heapBytes / 1024 / 1024).toFixed(0)} MB`);
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}

async function measureCpu(
  brokers: readonly number[],
  supervisor: number,
): Promise<{ brokers: number; supervisor: number }> {
  const before = { brokers: readCpuSeconds(brokers), supervisor: readCpuSeconds([supervisor]) };
  await pause(cpuSampleMs);
  const share = (now: number, earlier: number): number => (100 * (now - earlier)) / (cpuSampleMs / 1000);
  return {
    brokers: share(readCpuSeconds(brokers), before.brokers),
    supervisor: share(readCpuSeconds([supervisor]), before.supervisor),
  };
}

async function timed<Result>(label: string, act: () => Promise<Result>): Promise<Result> {
  const begin = performance.now();
  const result = await act();
  console.log(`${label}: ${((performance.now() - begin) / 1000).toFixed(1)} s`);
  return result;
}

function row(name: string, value: string): void {
  rows.push(`| ${name} | ${value} |`);
  console.log(rows.at(-1));
}
