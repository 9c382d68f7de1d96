// `npm run campaign -- systems` smoke-tests Highwater on the current operating system. `npm run campaign -- windows`
// does the same with the Windows build of Node.js under Wine. Both require `npm run build`.
//
// They cover topic names that differ only in case, reserved Windows device names, paths longer than 260 characters, a
// frozen and a killed broker, a restart on the same data, compaction, topic deletion, a drill, `highwater run`,
// declared services and the UI.

import { parseArgs } from 'node:util';
import { chromium, expect } from '@playwright/test';
import { apiVersionsApi } from '../../../main/wire/protocol/messages/api-versions.ts';
import { chromiumLaunchOptions } from '../../support/chromium.ts';
import { ClusterPage } from '../../e2e/pages/cluster-page.ts';
import { eventually } from '../../support/cluster.ts';
import { RawClient } from '../../support/raw-client.ts';
import { SmokeTestCluster } from './cluster.ts';
import { checkRunCommand } from './run-command.ts';
import { checkServices } from './services.ts';
import { checkSocketOwners } from './socket-owners.ts';
import { removeDataDirectory, runHighwaterCommand, createHostSystem } from './system.ts';
import { defaultWineFolder, setUpWineSystem } from './wine.ts';

const { values } = parseArgs({ options: { wine: { type: 'boolean' }, folder: { type: 'string' } } });
const system = values.wine === true ? setUpWineSystem(values.folder ?? defaultWineFolder) : createHostSystem();
const drill = 'leader-crash';
const failures: string[] = [];
let passed = 0;

async function check(name: string, work: () => Promise<string | void>): Promise<void> {
  const startedMs = performance.now();
  const seconds = (): string => `${((performance.now() - startedMs) / 1000).toFixed(1)} s`;
  try {
    const found = await work();
    passed += 1;
    console.log(`✓ ${name}${found === undefined ? '' : `: ${found}`} (${seconds()})`);
  } catch (error) {
    failures.push(name);
    console.log(`✗ ${name} (${seconds()})\n${String(error)}`);
  }
}

/** Topic names that are problematic as file names. Each topic gets distinct records, so a collision is detected. */
const topics = ['Orders', 'orders', 'aux.events', 'con', `long-${'x'.repeat(244)}`];
const valueOf = (topic: string, round: number): string => `${round} of ${topic.slice(0, 20)}`;
const short = (topic: string): string => (topic.length > 20 ? `one of ${topic.length} characters` : topic);

async function expectRecords(cluster: SmokeTestCluster, rounds: number): Promise<void> {
  for (const topic of topics) {
    const wanted = Array.from({ length: rounds }, (_, index) => valueOf(topic, index + 1));
    expect(await cluster.read(topic), topic).toEqual(wanted);
  }
}

async function writeRound(cluster: SmokeTestCluster, round: number): Promise<void> {
  for (const topic of topics) await cluster.write(topic, [valueOf(topic, round)]);
}

/** Checks that a request waits while the broker is frozen and is answered after it resumes. */
async function freeze(cluster: SmokeTestCluster): Promise<void> {
  const [, { host, port, id } = { host: '', port: 0, id: 0 }] = cluster.ready.brokers;
  await cluster.broker('freeze', id);
  const client = await RawClient.connect(`${host}:${port}`);
  let hasResponded = false;
  const pending = client.request(apiVersionsApi, 0, {}).then(() => (hasResponded = true));
  const { brokers } = await cluster.status();
  expect(brokers.find((each) => each.id === id)?.process).toBe('paused');
  expect(hasResponded).toBe(false);
  await cluster.broker('resume', id);
  await pending;
  client.close();
}

async function compact(cluster: SmokeTestCluster): Promise<string> {
  const written = 60;
  await cluster.createTopic('table', {
    'cleanup.policy': 'compact',
    'segment.ms': '100',
    'min.cleanable.dirty.ratio': '0.01',
  });
  let left: string[] = [];
  for (let index = 1; index <= written; index++) await cluster.write('table', [String(index)], `key ${index % 3}`);
  await eventually('the log is compacted', async () => {
    left = await cluster.read('table');
    return left.length < written / 2;
  });
  expect(left.slice(-3)).toEqual([written - 2, written - 1, written].map(String));
  return `${left.length} of ${written} records are left`;
}

/**
 * Repeatedly deletes a topic right after writing to it, while a rolled segment may still be open for syncing. Windows
 * cannot rename a directory that contains an open file, and the brokers must survive this.
 */
async function deleteTopicRepeatedly(cluster: SmokeTestCluster): Promise<void> {
  const topic = 'short-lived';
  for (const round of [1, 2, 3]) {
    await cluster.createTopic(topic, { 'segment.ms': '1' });
    const values = Array.from({ length: 10 }, (_, index) => `${index} of round ${round}`);
    for (const value of values) await cluster.write(topic, [value]);
    expect(await cluster.read(topic)).toEqual(values);
    await cluster.write(topic, ['one more']);
    await cluster.deleteTopic(topic);
  }
  const { brokers } = await cluster.status();
  expect(brokers.map(({ process }) => process)).toEqual(['running', 'running', 'running']);
}

async function showPage(url: string): Promise<void> {
  const browser = await chromium.launch(chromiumLaunchOptions());
  try {
    const page = new ClusterPage(await browser.newPage());
    await page.open(url);
    await expect(page.header()).toContainText('Ready');
    for (const topic of ['Orders', 'orders']) await expect(page.partition(topic, 0)).toBeVisible();
  } finally {
    await browser.close();
  }
}

console.log(system.name);
let cluster: SmokeTestCluster | null = null;
const running = (): SmokeTestCluster => {
  if (cluster === null) throw new Error('the cluster did not start');
  return cluster;
};
try {
  await check('highwater up', async () => {
    cluster = await SmokeTestCluster.up(system, 'data');
    return `${cluster.ready.brokers.length} brokers in ${cluster.ready.readyMs} ms`;
  });
  await check(`topics ${topics.map(short).join(', ')}`, async () => {
    for (const topic of topics) await running().createTopic(topic);
    await writeRound(running(), 1);
    await expectRecords(running(), 1);
  });
  await check('a frozen broker responds only after it resumes', () => freeze(running()));
  await check('writes continue while a broker is killed, and it restarts', async () => {
    await running().broker('kill', 2);
    await writeRound(running(), 2);
    await running().broker('start', 2);
  });
  await check('compaction', () => compact(running()));
  await check('deleting and recreating a topic right after a write', () => deleteTopicRepeatedly(running()));
  await check('the page', () => showPage(running().ready.uiUrl ?? ''));
  await check('restart after all processes were killed', async () => {
    await running().kill();
    cluster = await SmokeTestCluster.up(system, 'data');
    await expectRecords(cluster, 2);
    await writeRound(cluster, 3);
    await expectRecords(cluster, 3);
  });
  await check(`the drill ${drill}`, async () => {
    await running().kill();
    cluster = null;
    const { verdict } = JSON.parse(await runHighwaterCommand(system, 'drill', 'run', drill, '--json')) as {
      verdict: { passed: boolean; summary: string };
    };
    expect(verdict.passed, verdict.summary).toBe(true);
    return verdict.summary;
  });
  await check('highwater run', () => checkRunCommand(system));
  await check('declared services', () => checkServices(system));
  await check('the process behind a connection', () => checkSocketOwners(system));
} finally {
  await (cluster as SmokeTestCluster | null)?.kill();
  removeDataDirectory(system);
}
console.log(`\n${passed} passed, ${failures.length} failed`);
process.exit(failures.length === 0 ? 0 : 1);
