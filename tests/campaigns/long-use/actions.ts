// The actions of the long-use campaign. Each starts and ends on the Cluster screen of a healthy cluster.

import { setTimeout as sleep } from 'node:timers/promises';
import type { JournalEvent } from '../../../main/contract/views.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import type { Random } from '../../../main/runtime/runtime.ts';
import { listProcessTree } from '../benchmarks/processes.ts';
import { openScreen, switchToCluster } from '../../e2e/pages/navigation.ts';
import { agrees, until, type AppSession } from './app-session.ts';
import { fetchMetadata } from './clients.ts';

/** The items of a broker's menu that cause a failure. */
export const failureKinds = ['Kill', 'Cut off', 'Cut clients off', 'Freeze', 'Stop', 'Power off'] as const;
export type FailureKind = (typeof failureKinds)[number];

const drillNames = ['leader-crash', 'controller-crash', 'acks-one-loses'];
const scratchTopics = ['invoices', 'returns', 'shipments'];
const screens = ['Topics', 'Groups', 'Drills'];
const otherCluster = 'Second';

const isSuspension = ({ entry }: JournalEvent): boolean => entry.kind === 'cluster.suspended';

export class Actions {
  readonly #session: AppSession;
  readonly #random: Random;
  readonly #note: (text: string) => void;
  readonly #partitionCounts = new Map<string, number>();
  #otherClusterId: string | null = null;

  constructor(session: AppSession, random: Random, note: (text: string) => void) {
    this.#session = session;
    this.#random = random;
    this.#note = note;
  }

  pick<Item>(items: readonly Item[]): Item {
    return assertDefined(items[this.#random.below(items.length)], 'an item to pick');
  }

  /** Makes a broker fail through its menu, runs `meanwhile`, and repairs the broker. */
  async failAndRepair(kind: FailureKind, meanwhile: () => Promise<void>): Promise<void> {
    const { screen, parts } = this.#session;
    const { id } = this.pick(parts.app.ready.brokers);
    this.#note(`${kind}: broker ${id}`);
    await screen.brokerAction(id, kind);
    const expectFailure = () =>
      kind === 'Cut clients off' ? this.#session.expectUnreachableLeaders() : this.#session.expectHeadline([id]);
    await expectFailure();
    await meanwhile();
    await expectFailure();
    this.#note(`repair broker ${id}`);
    const repair = screen.page.getByRole('button', { name: new RegExp(`^(Start|Resume) broker ${id}$`) });
    await (kind.startsWith('Cut') ? parts.api.request('fault.clearAll', {}) : repair.click());
    await this.#session.expectHeadline();
  }

  /** Creates a topic, adds partitions to it, or deletes it. The names repeat, so topics are also recreated. */
  async changeTopic(topic = this.pick(scratchTopics)): Promise<void> {
    const { api } = this.#session.parts;
    const before = this.#partitionCounts.get(topic) ?? 0;
    const count = before > 6 ? 0 : before + (before === 0 ? 1 + this.#random.below(6) : 6);
    this.#note(`${before === 0 ? 'create' : count === 0 ? 'delete' : 'extend'} topic ${topic}`);
    if (count === 0) await api.request('topics.delete', { topics: [topic] });
    else if (before === 0) await api.request('topic.create', { topic, partitions: count, replicationFactor: 3 });
    else await api.request('topic.addPartitions', { topic, count, validateOnly: false });
    this.#partitionCounts.set(topic, count);
    await this.#session.expectHeadline([], ({ partitionCounts }) => (partitionCounts.get(topic) ?? 0) === count);
  }

  async runDrill(name = this.pick(drillNames)): Promise<void> {
    const { api, report } = this.#session.parts;
    this.#note(`drill ${name}`);
    const drill = (await api.request('drill.list', {})).find((each) => each.name === name);
    const { runId } = await api.request('drill.run', {
      source: assertDefined(drill, name).source,
      onTemporaryCluster: false,
    });
    await until(async () => {
      const { current, runs } = await api.request('drill.runs', {});
      const run = runs.find((each) => each.runId === runId);
      if (run === undefined || current?.isOver === false) return `the drill is not over: ${JSON.stringify(current)}`;
      if (run.state !== 'passed') report(`The drill did not pass: ${JSON.stringify(run)}`);
      return null;
    });
  }

  async reload(): Promise<void> {
    this.#note('reload');
    await this.#session.parts.page.reload();
  }

  async visitScreen(): Promise<void> {
    const name = this.pick(screens);
    this.#note(`visit ${name}`);
    await openScreen(this.#session.parts.page, name);
    await openScreen(this.#session.parts.page, 'Cluster');
  }

  /** Opens a second cluster, checks that it shows its own health and none of the first one's results, and returns. */
  async switchClusters(): Promise<void> {
    const { screen, parts } = this.#session;
    this.#note('switch clusters');
    this.#otherClusterId ??= await this.#startOtherCluster();
    const { view } = await parts.api.request('cluster.snapshot', {}, this.#otherClusterId);
    await this.#open(otherCluster);
    await until(async () => {
      const [seen, headline] = [await fetchMetadata(view.bootstrap), await this.#session.readHeadline()];
      const hasResults =
        (await screen
          .headline()
          .getByRole('button', { name: /Open run|Earlier results/ })
          .count()) > 0;
      const isTrue = headline.startsWith('The broker is') && seen.brokerIds.length === 1 && agrees(headline, [], seen);
      return isTrue && !hasResults ? null : `the second cluster shows "${await screen.headline().innerText()}".`;
    });
    await this.#open('Ephemeral cluster');
  }

  /** Stops all of the app's processes while the clients keep running, and checks that the page blames no client. */
  async suspend(durationMs: number): Promise<void> {
    this.#note(`suspend the app for ${durationMs / 1000} s`);
    let isReported = false;
    const unsubscribe = this.#session.parts.api.subscribe('cluster.delta', ({ events = [] }) => {
      isReported ||= events.some(isSuspension);
    });
    // The response shows that the subscription has arrived.
    await this.#session.view();
    const pids = listProcessTree(this.#session.parts.app.ready.supervisorPid);
    try {
      for (const pid of pids) process.kill(pid, 'SIGSTOP');
      await sleep(durationMs);
    } finally {
      for (const pid of pids) process.kill(pid, 'SIGCONT');
    }
    await until(() => Promise.resolve(isReported ? null : 'no event reports the suspension.')).finally(unsubscribe);
    await this.#session.expectHeadline();
    await this.#session.settle({ hasResult: false });
    const card = await this.#session.screen.headline().innerText();
    // The page explains an expired session from the event list, so the event must not have been dropped yet.
    const isListed = (await this.#session.view()).events.some(isSuspension);
    if (isListed && /crashed or stopped responding/.test(card))
      this.#session.parts.report(`The card blames a consumer: ${card}`);
  }

  /** Undoes whatever a failed action has left, so that the campaign can continue. */
  async restore(): Promise<void> {
    const { api, app, page } = this.#session.parts;
    await api.request('drill.abort', {}).catch(() => null);
    await api.request('fault.clearAll', {});
    for (const { id: brokerId, process: state } of (await this.#session.view()).brokers)
      if (state !== 'running') await api.request(state === 'paused' ? 'broker.resume' : 'broker.start', { brokerId });
    await page.goto('about:blank');
    await page.goto(`${app.uiUrl}#/cluster`);
  }

  async #startOtherCluster(): Promise<string> {
    const { api } = this.#session.parts;
    // Campaigns that run side by side would all choose the first default port.
    const port = 12_000 + 2 * (process.pid % 3000);
    const { id } = await api.request('workspaces.create', {
      name: otherCluster,
      settings: { kind: 'local', brokers: 1, racks: [], profile: 'laptop', port, configs: {} },
    });
    await api.request('workspaces.start', { id });
    return id;
  }

  async #open(name: string): Promise<void> {
    const { page } = this.#session.parts;
    await switchToCluster(page, name);
  }
}
