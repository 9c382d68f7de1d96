// Executes the steps of a drill: resolves broker references such as "leader of orders-0", performs actions and waits
// for conditions.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { DrillStepKind } from '../../contract/drill-views.ts';
import type { Random } from '../../runtime/runtime.ts';
import { nodeNamerOf } from '../../core/nodes.ts';
import { clientDisruptionActions, type DrillStepRecord } from '../../contract/drill-steps.ts';
import { reportWait, type DrillActionResult } from './action-result.ts';
import { performDrillAction, listActedOn } from './actions.ts';
import { ClientProgress } from './client-progress.ts';
import type { ClusterRecording } from '../running/cluster-recording.ts';
import {
  captureClientCounters,
  checkWaitCondition,
  emptyClientCounters,
  takePreFaultSnapshot,
  type DrillObservations,
  type PreFaultSnapshot,
} from './conditions.ts';
import type { DrillClients } from '../running/drill-clients.ts';
import type { DrillAction, PlannedStep, WaitConditionWithTimeout } from '../planning/drill-plan.ts';
import type { DrillEnvironmentWithChangeTracker } from '../user-cluster/run-changes.ts';
import {
  NamedFollowers,
  resolveRoleToBrokerId,
  roleText,
  type BrokerRole,
  type BrokerRoleResolutionContext,
} from '../planning/roles.ts';
import type { OperatorActions } from './operator-actions.ts';
import type { DrillClock } from '../running/drill-clock.ts';
import { restartMembers } from './restart-members.ts';
import { StepHistory } from './step-history.ts';
import { noteUnknownOutcome } from './unanswered-change.ts';

export type StepRunnerOptions = {
  readonly world: DrillEnvironmentWithChangeTracker;
  readonly client: ClusterClient;
  readonly clients: DrillClients;
  readonly clock: DrillClock;
  readonly random: Random;
  readonly recording: ClusterRecording;
  readonly operator: OperatorActions;
  readonly controllerRacks: readonly string[];
  /** Maps a topic name in the drill file to the topic's name in the cluster. */
  readonly topicName: (name: string) => string;
};

const adminActions: ReadonlySet<DrillAction['kind']> = new Set(['elect', 'config', 'quota', 'addPartitions']);

export class StepRunner {
  readonly #options: StepRunnerOptions;
  /** Maps each alias that a drill step defined with its `as` key to the id of the broker. */
  readonly #brokerAliases = new Map<string, number>();
  readonly #namedFollowers = new NamedFollowers();
  readonly #history = new StepHistory();
  #lastFault: PreFaultSnapshot;
  #hasActed = false;

  constructor(options: StepRunnerOptions) {
    this.#options = options;
    this.#lastFault = takePreFaultSnapshot(options.world.view(), options.clock.originMs);
  }

  /**
   * Performs one step's action. A non-null `as` becomes an alias by which later steps can refer to the affected broker.
   * `onRole` receives each role that the action resolves, with its node.
   */
  async act(
    { action, as, afterMs, isSkipped }: PlannedStep,
    onRole: (role: string, node: string, leaderOf: string | null) => void,
  ): Promise<DrillActionResult> {
    // The drill's topics are created after this runner, and their first leaders are no new leaders.
    if (!this.#hasActed) this.#lastFault = takePreFaultSnapshot(this.#options.world.view(), this.#lastFault.atMs);
    this.#hasActed = true;
    // A wait compares the cluster with its state before the last fault, which a step in the background must not replace.
    if (isSkipped) return { effect: { kind: 'skipped' }, detail: 'skipped', brokerId: null };
    // The drill's own request must not wait for a broker that the drill has frozen.
    const { client, clock, world } = this.#options;
    const kind = stepKindOf(action);
    const viewBefore = kind === 'wait' ? null : world.view();
    const frozen = adminActions.has(action.kind) ? [...world.changeTracker.frozen] : [];
    for (const id of frozen) client.setUnresponsive(id, true);
    const done = await this.#execute(action, as, afterMs === undefined, (role, taken) => {
      const id = this.resolve(role, taken);
      const leaderOf = role.kind === 'leader' ? `${this.#options.topicName(role.topic)}-${role.partition}` : null;
      onRole(roleText(role), nodeNamerOf(world.view())(id), leaderOf);
      return id;
    })
      .catch((error: unknown) => {
        throw noteUnknownOutcome(action, error);
      })
      .finally(() => frozen.forEach((id) => client.setUnresponsive(id, false)));
    if (afterMs === undefined && action.kind === 'broker' && ['kill', 'pause', 'powerLoss'].includes(action.verb))
      this.#lastFault = { ...this.#lastFault, effectiveMs: clock.nowMs };
    this.#history.add(action, kind, afterMs === undefined ? viewBefore : null);
    if (as !== null && done.brokerId !== null) this.#brokerAliases.set(as, done.brokerId);
    return done;
  }

  async #execute(
    action: DrillAction,
    as: string | null,
    isInTurn: boolean,
    resolveRole: StepRunner['resolve'],
  ): Promise<DrillActionResult> {
    const { world, client, clients, clock, topicName, controllerRacks } = this.#options;
    switch (action.kind) {
      case 'wait':
        return this.#wait(action);
      case 'pause':
        await clock.pause(action.forMs);
        return reportWait('');
      case 'measure':
        return reportWait(await clock.pollWhile(action.run()));
      case 'rollingRestart':
        return this.#rollingRestart(action);
      case 'restartMembers': {
        const group = clients.groups.get(action.group);
        if (group === undefined) throw new ClusterError('NO_MEMBER', `group ${action.group} is not running`);
        return restartMembers(group, action.downtimeMs, clock);
      }
      case 'reassign':
      case 'addPartitions':
      case 'resetOffsets':
      case 'recreateTopic':
        if (isInTurn) this.#lastFault = takePreFaultSnapshot(world.view(), clock.nowMs);
        return this.#options.operator.perform(action, resolveRole);
      default: {
        const kind = stepKindOf(action);
        const resolve = (role: BrokerRole, taken?: readonly number[]): number => {
          const brokerId = resolveRole(role, taken);
          // Register the broker's alias (the step's `as` key) right away. The same step may also use the broker
          // selector `other follower of TOPIC-N`, which must pick a different broker. That selector skips brokers that
          // have an alias.
          if (as !== null && !this.#brokerAliases.has(as)) this.#brokerAliases.set(as, brokerId);
          return brokerId;
        };
        if (isInTurn && (kind === 'fault' || kind === 'repair'))
          this.#lastFault = takePreFaultSnapshot(world.view(), clock.nowMs);
        return clock.pollWhile(
          performDrillAction(action, { world, client, clients, topicName, resolve, controllerRacks }),
        );
      }
    }
  }

  async #rollingRestart({
    between,
    downtimeMs = 0,
    to: engine,
  }: Extract<DrillAction, { kind: 'rollingRestart' }>): Promise<DrillActionResult> {
    const { world, clock } = this.#options;
    const ids = world.changeTracker.nodeIds;
    for (const brokerId of ids) {
      this.#lastFault = takePreFaultSnapshot(world.view(), clock.nowMs);
      await clock.pollWhile(world.control.stop(brokerId));
      if (downtimeMs > 0) await clock.pause(downtimeMs);
      await clock.pollWhile(world.control.start(brokerId, engine));
      if (between !== null) await this.#wait(between);
    }
    return { effect: { kind: 'nodesChanged', nodeIds: ids }, detail: listActedOn(ids, world.view()), brokerId: null };
  }

  /** Resolves with a description of the observed state. Throws on timeout, unless the wait is optional. */
  async #wait({ wait, withinMs, isOptional }: WaitConditionWithTimeout): Promise<DrillActionResult> {
    const baseline = captureClientCounters(wait, this.#clientFacts);
    const { clients, world, clock } = this.#options;
    const progress = wait.kind === 'clientsWork' ? new ClientProgress(clients, world, clock.nowMs) : undefined;
    let seen = '';
    let checks = 0;
    const isMet = () => {
      checks += 1;
      const now = checkWaitCondition(wait, this.facts(baseline, progress));
      seen = now.seen;
      return now.isMet;
    };
    if (await clock.until(isMet, withinMs)) {
      const wasTrue = checks === 1 && this.#history.wasAlreadyTrue(wait, this.facts(baseline, progress));
      return { effect: { kind: wasTrue ? 'alreadyTrue' : 'waited' }, detail: seen, brokerId: null };
    }
    if (isOptional !== true) throw new Error(`timed out after ${withinMs / 1000} s; last seen: ${seen}`);
    const hasOnlyOfflinePartition = progress?.findIdleClient() === null;
    return {
      ...reportWait(`this did not happen; last seen: ${seen}`),
      miss: { kind: 'unmetWait', lastSeen: seen, ...(hasOnlyOfflinePartition && { hasOnlyOfflinePartition }) },
    };
  }

  /** Throws ClusterError if no broker currently has the role. */
  resolve(role: BrokerRole, taken: readonly number[] = []): number {
    const broker = resolveRoleToBrokerId(role, { ...this.roles(), taken });
    if (typeof broker === 'string') throw new ClusterError('NO_SUCH_ROLE', `${roleText(role)}: ${broker}`);
    this.#namedFollowers.add(role, broker);
    return broker;
  }

  roles(): BrokerRoleResolutionContext {
    const { world, clients, random, topicName } = this.#options;
    return {
      view: world.view(),
      remembered: this.#brokerAliases,
      namedFollowers: this.#namedFollowers,
      random,
      topicName,
      groupName: (name) => {
        const program = clients.programs.get(name);
        return program === undefined ? world.prefix + name : (program.groupIds[0] ?? null);
      },
      transactionalId: (name) => {
        if (clients.copiers.has(name)) return world.prefix + name;
        return clients.programs.get(name)?.requestLog.transactionalId ?? null;
      },
    };
  }

  readonly #clientFacts = {
    producer: (name: string) => this.#options.clients.producers.get(name) ?? null,
    group: (name: string) => this.#options.clients.groups.get(name) ?? null,
    copier: (name: string) => this.#options.clients.copiers.get(name) ?? null,
    registrar: (name: string) => this.#options.clients.registrars.get(name) ?? null,
  };

  /** Returns the current state of the cluster and the clients, for checking wait conditions. */
  facts(baseline: DrillObservations['baseline'] = emptyClientCounters, progress?: ClientProgress): DrillObservations {
    const { clock, recording, clients, world } = this.#options;
    const lastFault = this.#lastFault;
    const { producer, group, copier, registrar } = this.#clientFacts;
    let roles: BrokerRoleResolutionContext | undefined;
    // Most conditions read only a client's counters. Building the view for each poll took 7 % of a simulated run.
    const getRoles = (): BrokerRoleResolutionContext => (roles ??= this.roles());
    return {
      producer,
      group,
      copier,
      registrar,
      nowMs: clock.nowMs,
      lastFault,
      baseline,
      findIdleClient: () => (progress ?? new ClientProgress(clients, world, lastFault.atMs)).findObstacle(),
      get view() {
        return getRoles().view;
      },
      get roles() {
        return getRoles();
      },
      get events() {
        return recording.events.filter((event) => event.monotonicMs >= lastFault.atMs);
      },
    };
  }
}

export function stepKindOf(action: DrillAction): DrillStepKind {
  switch (action.kind) {
    case 'wait':
    case 'pause':
    case 'measure':
      return 'wait';
    case 'broker':
      return action.verb === 'start' || action.verb === 'resume' ? 'repair' : 'fault';
    case 'heal':
      return 'repair';
    case 'disturb':
      return action.moment.disturbance === 'rolling' ? 'fault' : 'load';
    case 'fault':
    case 'dropMessages':
    case 'rollingRestart':
    case 'upgrade':
    case 'upgradeFeatures':
    case 'elect':
    case 'addPartitions':
    case 'reassign':
    case 'resetOffsets':
    case 'recreateTopic':
      return 'fault';
    default:
      return 'load';
  }
}

const clientDisruptions: ReadonlySet<DrillAction['kind']> = new Set([
  'restartClient',
  'addBroker',
  'disturb',
  'killProgram',
  'crashCopier',
  'freezeCopier',
]);

/**
 * Whether an action counts as a disturbance, such as a cluster fault, a new group member or a client restart. A drill
 * counts rebalances from the first such action.
 */
export function isDisturbance(action: DrillAction): boolean {
  return stepKindOf(action) === 'fault' || 'group' in action || clientDisruptions.has(action.kind);
}

export function listStepFacts(action: DrillAction): Pick<DrillStepRecord, 'isFreeze' | 'disruptsClient' | 'client'> {
  const isFreeze = action.kind === 'broker' ? action.verb === 'pause' : action.kind === 'freezeCopier';
  const client = findClientOf(action);
  return {
    ...(isFreeze && { isFreeze }),
    ...(clientDisruptionActions.has(action.kind) && { disruptsClient: true }),
    ...(client !== null && { client }),
  };
}

function findClientOf(action: DrillAction): string | null {
  if (action.kind === 'fault')
    return typeof action.amounts['clientId'] === 'string' ? action.amounts['clientId'] : null;
  if ('producer' in action) return action.producer;
  if ('group' in action) return action.group;
  if ('copier' in action) return action.copier;
  if ('program' in action) return action.program;
  return 'client' in action ? action.client : null;
}
