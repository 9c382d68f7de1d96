// Performs an operator's actions in a drill, with the same operations that the app's screens use.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { GroupAdmin } from '../../cluster/groups/group-admin.ts';
import { ReassignmentHandlers } from '../../cluster/topics/reassignment.ts';
import { formatCount, plural } from '../../core/text/format.ts';
import { reportClientChange, reportMetadataChange, reportNoEffect, type DrillActionResult } from './action-result.ts';
import type { DrillEnvironment } from '../running/drill-environment.ts';
import { readFinalLogs } from '../clients/read-topic.ts';
import { listCompactedTopics } from '../planning/compacted-topics.ts';
import { increasePartitions, removeTopicById } from '../running/drill-admin.ts';
import type { DrillClients } from '../running/drill-clients.ts';
import type { DrillClock } from '../running/drill-clock.ts';
import type { DrillPlan, OperatorAction } from '../planning/drill-plan.ts';
import type { BrokerRole } from '../planning/roles.ts';
import { telemetryDelayMs } from '../running/settling.ts';
import type { Recreation } from '../verdict/evidence.ts';

export type OperatorActionOptions = {
  readonly plan: DrillPlan;
  readonly world: DrillEnvironment;
  readonly client: ClusterClient;
  readonly clients: DrillClients;
  readonly clock: DrillClock;
  /** Creates one of the drill's topics, and waits for its leaders. */
  createTopic(name: string): Promise<void>;
};

type Action<Kind> = Extract<OperatorAction, { kind: Kind }>;

const settleTimeoutMs = 30_000;
const readTimeoutMs = 10_000;

export class OperatorActions {
  /** In chronological order. */
  readonly recreations: Recreation[] = [];
  readonly #options: OperatorActionOptions;
  #reassignments: ReassignmentHandlers | null = null;

  constructor(options: OperatorActionOptions) {
    this.#options = options;
  }

  close(): void {
    this.#reassignments?.close();
  }

  /** Throws ClusterError. */
  perform(
    action: OperatorAction,
    resolve: (role: BrokerRole, taken: readonly number[]) => number,
  ): Promise<DrillActionResult> {
    if (action.kind === 'resetOffsets') return this.#resetOffsets(action);
    if (action.kind === 'recreateTopic') return this.#recreateTopic(action);
    if (action.kind === 'addPartitions') return this.#addPartitions(action);
    const brokerIds: number[] = [];
    for (const role of action.to) brokerIds.push(resolve(role, brokerIds));
    return this.#reassign(action, brokerIds);
  }

  /** Repeats a request that is harmless to repeat, because the controller may be failing over. */
  async #repeatOnTimeout<Result>(request: () => Promise<Result>): Promise<Result> {
    const { clock } = this.#options;
    const deadlineMs = clock.nowMs + settleTimeoutMs;
    for (;;) {
      try {
        return await clock.pollWhile(request());
      } catch (error) {
        const isTimeout = error instanceof ClusterError && error.code === 'REQUEST_TIMED_OUT';
        if (!isTimeout || clock.nowMs >= deadlineMs) throw error;
        await clock.pause(telemetryDelayMs);
      }
    }
  }

  async #reassign(
    { topic: name, partition: only, bytesPerSecond }: Action<'reassign'>,
    brokerIds: readonly number[],
  ): Promise<DrillActionResult> {
    const { world, client, clock } = this.#options;
    const topic = world.prefix + name;
    // A throttled drill runs on a temporary cluster, so the throttle need not be stored.
    this.#reassignments ??= new ReassignmentHandlers(client, world.runtime.clock, {
      read: () => ({ topics: {}, rates: {} }),
      write: () => undefined,
    });
    const listPartitions = () =>
      world.view().partitions.filter((each) => each.topic === topic && (only === null || each.partition === only));
    // The topic may be missing for a moment, because a step in the background is recreating it.
    if (!(await clock.until(() => listPartitions().length > 0, settleTimeoutMs)))
      throw new ClusterError('UNKNOWN_TOPIC_OR_PARTITION', `${topic} does not exist`);
    const moves = listPartitions().map(({ partition }) => ({ topic, partition, replicas: [...brokerIds] }));
    const target = `${brokerIds.length === 1 ? 'broker' : 'brokers'} ${brokerIds.join(', ')}`;
    const isInPlace = listPartitions().every(
      ({ replicas, move }) =>
        !move &&
        replicas.length === brokerIds.length &&
        replicas.every(({ brokerId }, index) => brokerId === brokerIds[index]),
    );
    const handlers = this.#reassignments.handlers();
    const { refused } = await this.#repeatOnTimeout(async () => handlers['partitions.move']({ moves, bytesPerSecond }));
    if (refused[0] !== undefined) throw new ClusterError(refused[0].code, refused[0].message ?? refused[0].code);
    // A later wait for the end of the move must not see the cluster from before its start.
    const hasBegun = () =>
      listPartitions().every(({ replicas }) => brokerIds.every((id, index) => replicas[index]?.brokerId === id));
    if (!(await clock.until(hasBegun, settleTimeoutMs)))
      throw new ClusterError('TIMED_OUT', `the reassignment of ${topic} did not begin`);
    if (isInPlace) return reportNoEffect(`the replicas were already on ${target}`);
    return reportMetadataChange(`${plural(moves.length, 'partition')} to ${target}`);
  }

  async #addPartitions({ topic: name, to }: Action<'addPartitions'>): Promise<DrillActionResult> {
    const { world, client, clock } = this.#options;
    const topic = world.prefix + name;
    const isDone = () => world.view().partitions.filter((each) => each.topic === topic).length === to;
    // A request that timed out may have succeeded, and its repetition would then be rejected.
    await this.#repeatOnTimeout(async () => isDone() || increasePartitions(client, topic, to));
    if (!(await clock.until(isDone, settleTimeoutMs)))
      throw new ClusterError('TIMED_OUT', `${topic} did not get its new partitions`);
    return reportMetadataChange(plural(to, 'partition'));
  }

  async #resetOffsets({ group: name, to }: Action<'resetOffsets'>): Promise<DrillActionResult> {
    const { world, client, clients, clock } = this.#options;
    const group = clients.groups.get(name);
    if (group === undefined) throw new ClusterError('NO_MEMBER', `group ${name} is not running`);
    const admin = new GroupAdmin(client, world.runtime.clock, { read: () => [], write: () => undefined });
    const target = typeof to === 'number' ? ({ to: 'shift', by: to } as const) : { to };
    const input = { groupId: world.prefix + name, target, topic: world.prefix + group.plan.topic, partitions: null };
    const isRunning = group.memberNames.length > 0;
    const fromMs = world.runtime.clock.monotonicMs();
    let detail = '';
    await clock.pollWhile(
      group.restart(async () => {
        // A member that has crashed stays in the group until its session expires.
        const deadlineMs = clock.nowMs + group.plan.settings.sessionTimeoutMs + settleTimeoutMs;
        while ((await admin.previewReset(input)).blocked !== null && clock.nowMs < deadlineMs)
          await clock.pause(telemetryDelayMs);
        const { rows } = await admin.reset(input);
        for (const { partition, after, error } of rows) {
          if (error !== null) continue;
          group.seek(partition, after);
          group.traces.of(partition).commit(after);
        }
        const error = rows.find((row) => row.error !== null)?.error ?? null;
        if (error !== null) throw new ClusterError(error, `the reset was rejected with ${error}`);
        const sum = (key: 'skipped' | 'readAgain') => formatCount(rows.reduce((total, row) => total + row[key], 0));
        detail = `${sum('readAgain')} to read again, ${sum('skipped')} skipped`;
      }),
    );
    if (isRunning) group.observations.stopsForReset.push({ fromMs, toMs: world.runtime.clock.monotonicMs() });
    return reportClientChange(name, isRunning ? `stopped the group first; ${detail}` : detail);
  }

  async #recreateTopic({ topic: name }: Action<'recreateTopic'>): Promise<DrillActionResult> {
    const { world, client, clients, clock } = this.#options;
    const topic = world.prefix + name;
    const readMs = clock.nowMs;
    const compacted = listCompactedTopics(this.#options.plan).map((each) => world.prefix + each);
    const logs = await clock.pollWhile(
      readFinalLogs(client, world.runtime.clock, [topic], readMs + readTimeoutMs, compacted).catch(() => []),
    );
    const topicId = world.view().topics.find((each) => each.topic === topic)?.topicId;
    if (topicId !== undefined) await this.#repeatOnTimeout(() => removeTopicById(client, topicId));
    if (!(await clock.until(() => world.view().partitions.every((each) => each.topic !== topic), settleTimeoutMs)))
      throw new ClusterError('TIMED_OUT', `${topic} still exists after its deletion`);
    // The last responses for the deleted topic must arrive before this time, which assigns each write to a topic.
    await clock.pause(telemetryDelayMs);
    this.recreations.push({ topic, atMs: clock.nowMs, readMs, logs });
    const groups = [...clients.groups.values()].filter(({ plan }) => plan.topic === name);
    for (const group of groups) for (const { partition } of group.partitionPositions()) group.seek(partition, 0);
    const copiers = [...clients.copiers.values()].filter(({ plan }) => plan.from === name);
    for (const { traces } of [...groups, ...copiers]) traces.clear();
    await this.#options.createTopic(name);
    return reportMetadataChange(`${topic} has a new topic id`);
  }
}
