// Performs the actions in a drill's steps, such as killing a broker or changing a producer's rate. Also creates the
// drill's topics and starts its clients.

import { controllerIdsOf, listNodes, nodeNamerOf } from '../../core/nodes.ts';
import { upgradeFeatures } from '../../cluster/quorum/upgrade-features.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { makeFault, defaultPeerForFault } from '../../core/faults/fault-kinds.ts';
import { describeFaultTarget } from '../../core/faults/fault-text.ts';
import { alternateRacks, listBrokerIdsInRack, spreadFault } from '../../core/faults/racks.ts';
import type { BrokerView, ClusterView } from '../../contract/views.ts';
import type { Fault, FaultPeer } from '../../core/faults/faults.ts';
import { addExtraReplicas, createTopic, electLeader, setTopicConfigs } from '../running/drill-admin.ts';
import type { DrillClients } from '../running/drill-clients.ts';
import type {
  DrillAction,
  BrokerActionKind,
  DrillPlan,
  NetworkFaultPeer,
  OperatorAction,
} from '../planning/drill-plan.ts';
import { removeLeftoverDrillTopic } from '../user-cluster/earlier-run.ts';
import type { DrillEnvironmentWithChangeTracker } from '../user-cluster/run-changes.ts';
import { listNodesInState, listRoles, namesSeveral, roleText, type BrokerRole } from '../planning/roles.ts';
import { injectFaultWhenProgramSends, noteOffsetBlock } from './disturb-step.ts';
import {
  reportClientChange,
  reportMetadataChange,
  reportNoEffect,
  reportWait,
  type DrillActionResult,
} from './action-result.ts';
import { plural } from '../../core/text/format.ts';

/** The actions that `performDrillAction` handles. */
export type ClusterOrClientAction = Exclude<
  DrillAction,
  OperatorAction | { kind: 'wait' | 'pause' | 'rollingRestart' | 'restartMembers' | 'measure' }
>;

export type DrillActionContext = {
  readonly world: DrillEnvironmentWithChangeTracker;
  readonly client: ClusterClient;
  readonly clients: DrillClients;
  /** The racks of the dedicated controllers, in the order of their ids. Kafka itself knows no rack of a controller. */
  readonly controllerRacks?: readonly string[];
  /** Maps a topic name in the drill file to the topic's name in the cluster. */
  readonly topicName: (name: string) => string;
  /**
   * Returns the id of the broker that currently has a role, such as a partition's leader. Throws ClusterError if there
   * is none. If several brokers have the role, those in `taken` are not chosen.
   */
  resolve(role: BrokerRole, taken?: readonly number[]): number;
};

export async function performDrillAction(
  action: ClusterOrClientAction,
  context: DrillActionContext,
): Promise<DrillActionResult> {
  const { world, resolve } = context;
  switch (action.kind) {
    case 'broker': {
      // Resolve every role before the first broker is affected, because a failure changes who has which role.
      const ids: number[] = [];
      for (const role of action.targets) {
        const found = namesSeveral(role)
          ? selectAmong(role, action.verb, context)
          : [resolveTarget(role, action.verb, ids, context)];
        if (role.kind === 'frozen' || role.kind === 'stopped')
          while (listNodesInState(role.kind, world.view()).some((id) => !found.includes(id)))
            found.push(resolve(role, found));
        ids.push(...found.filter((id) => !ids.includes(id)));
      }
      if (action.verb === 'wipe') await world.control.wipe(ids);
      // A start completes only when a majority of the voters is up, so the brokers must not wait for each other.
      await Promise.all(ids.map((id) => actOnBroker(action.verb, id, world)));
      const brokerId = ids.length === 1 ? (ids[0] ?? null) : null;
      return { effect: { kind: 'nodesChanged', nodeIds: ids }, detail: listActedOn(ids, world.view()), brokerId };
    }
    case 'fault': {
      const { ids, faults } = resolveFaults(action, context);
      // The links of a rack must fail together, or its brokers would still replicate over the remaining ones.
      const added = await Promise.all(faults.map((fault) => world.control.addFault(fault)));
      const effect = { kind: 'faultsAdded', faultIds: added.map(({ id }) => id) } as const;
      if (ids.length > 1) return { effect, detail: listActedOn(ids, world.view()), brokerId: null };
      return {
        effect,
        detail: faults.map((fault) => describeFaultTarget(fault, nodeNamerOf(world.view()))).join(', '),
        brokerId: ids[0] ?? null,
      };
    }
    case 'addBroker': {
      const { brokerId, serving } = await world.control.addBroker(action.rack);
      await serving;
      return { effect: { kind: 'brokerAdded', brokerId }, detail: `broker ${brokerId}`, brokerId };
    }
    case 'upgrade': {
      const brokerId = resolve(action.target);
      const isRunning = listNodes(world.view()).some(({ id, pid }) => id === brokerId && pid !== null);
      if (isRunning) await world.control.stop(brokerId);
      await world.control.start(brokerId, action.to);
      return {
        effect: { kind: 'nodesChanged', nodeIds: [brokerId] },
        detail: listActedOn([brokerId], world.view()),
        brokerId,
      };
    }
    case 'upgradeFeatures': {
      const changes = (await upgradeFeatures(context.client, world.runtime.clock)).map(
        ({ feature, from, to }) => `${feature} ${from} to ${to}`,
      );
      if (changes.length === 0) return reportNoEffect('all features were at their highest level');
      return reportMetadataChange(changes.join(', '));
    }
    case 'dropMessages': {
      const holdingFaults = world.control.listFaults().filter((each) => each.held !== undefined);
      for (const { id } of holdingFaults) await world.control.dropMessage(id);
      const count = holdingFaults.length;
      if (count === 0) return reportNoEffect('no message was being held');
      return { effect: { kind: 'faultsEnded', count }, detail: `${count} dropped`, brokerId: null };
    }
    case 'heal':
      if (action.only !== undefined) return endFaults(resolveFaults(action.only, context).faults, world);
      return heal(action.target === null ? null : resolveAll(action.target, context), world);
    default:
      return actOnLoad(action, context);
  }
}

/** Lists the nodes of a step for its record. Several brokers keep the order in which the step took them. */
export function listActedOn(ids: readonly number[], view: ClusterView): string {
  const hasController = controllerIdsOf(view).some((id) => ids.includes(id));
  return ids.length === 1 || hasController ? nodeNamerOf(view)(ids) : `brokers ${ids.join(', ')}`;
}

function resolveFaults(
  action: Extract<DrillAction, { kind: 'fault' }>,
  context: DrillActionContext,
): { ids: number[]; faults: Fault[] } {
  const { fault: kind, direction, declaredTopic } = action;
  const amounts = {
    ...action.amounts,
    ...(declaredTopic !== undefined && { topic: context.topicName(declaredTopic) }),
  };
  // Only a rack fails as a whole. The other brokers each get the fault that a step of their own would give them.
  const targets: number[][] = [];
  for (const role of listRoles(action.of)) {
    const taken = targets.flat();
    const ids = resolveAll(role, context, taken).filter((id) => !taken.includes(id));
    targets.push(...(role.kind === 'rack' ? [ids] : ids.map((id) => [id])));
  }
  const nodeIds = listNodes(context.world.view()).map(({ id }) => id);
  const faults = targets.flatMap((ids) => {
    const peers =
      action.from.length === 0
        ? [defaultPeerForFault(kind)]
        : action.from.flatMap((peer) => peersOf(peer, ids, context));
    return peers
      .filter((peer) => targets.length === 1 || peer !== ids[0])
      .flatMap((peer) => spreadFault(makeFault(kind, { brokerId: 0, peer, direction }, amounts), ids, nodeIds));
  });
  return { ids: targets.flat(), faults };
}

/** Ends one active fault for each description. A filter that the description leaves empty matches any. */
async function endFaults(
  wanted: readonly Fault[],
  { control }: DrillEnvironmentWithChangeTracker,
): Promise<DrillActionResult> {
  const matches = (active: Readonly<Record<string, unknown>>, fault: Fault): boolean =>
    Object.entries(fault).every(
      ([key, value]) =>
        value === null || active[key] === 'everyone' || JSON.stringify(active[key]) === JSON.stringify(value),
    );
  const ids = new Set(
    wanted.flatMap((each) => control.listFaults().find(({ fault }) => matches(fault, each))?.id ?? []),
  );
  if (ids.size === 0) throw new ClusterError('NO_SUCH_FAULT', 'this fault is not active');
  await Promise.all([...ids].map((id) => control.clearFault(id)));
  return {
    effect: { kind: 'faultsEnded', count: ids.size },
    detail: `${plural(ids.size, 'fault')} ended`,
    brokerId: null,
  };
}

/** Returns the broker that has a role, all nodes of a rack, or all brokers. Throws ClusterError if there is none. */
function resolveAll(role: BrokerRole, context: DrillActionContext, taken: readonly number[] = []): number[] {
  const { world, resolve, controllerRacks = [] } = context;
  if (role.kind === 'all') return world.view().brokers.map(({ id }) => id);
  if (role.kind !== 'rack') return [resolve(role, taken)];
  const controllerIds = controllerIdsOf(world.view()).filter((_, index) => controllerRacks[index] === role.name);
  const ids = [...listBrokerIdsInRack(world.view().brokers, role.name), ...controllerIds];
  return ids.length > 0 ? ids : [resolve(role)];
}

const downStates: Partial<Record<BrokerActionKind, string>> = { start: 'stopped', resume: 'frozen' };
const runningRoles: readonly BrokerRole['kind'][] = [
  'follower',
  'otherFollower',
  'isrFollower',
  'plainFollower',
  'otherVoter',
];

/** Some roles name only a running broker, which there is no point in starting or resuming. */
function resolveTarget(
  role: BrokerRole,
  verb: BrokerActionKind,
  taken: readonly number[],
  { resolve }: DrillActionContext,
): number {
  const state = downStates[verb];
  if (state === undefined || !runningRoles.includes(role.kind)) return resolve(role, taken);
  const advice = `write “${state} broker” instead, or name the broker with “as” in the step that left it ${state}`;
  throw new ClusterError('NO_SUCH_ROLE', `this role names only a running broker, so ${advice}`);
}

/**
 * Returns the brokers of a rack or of the cluster to which an action applies, so that killing a rack skips a broker that is already down.
 * If it applies to none, all are returned, and the action reports why it fails.
 */
function selectAmong(role: BrokerRole, verb: BrokerActionKind, context: DrillActionContext): number[] {
  const applies = ({ pid, process }: BrokerView): boolean => {
    if (verb === 'wipe') return true;
    if (verb === 'start') return pid === null;
    if (verb === 'resume') return process === 'paused';
    return pid !== null && (verb !== 'pause' || process !== 'paused');
  };
  const ids = resolveAll(role, context);
  const selected = listNodes(context.world.view()).filter((broker) => ids.includes(broker.id) && applies(broker));
  return selected.length === 0 ? ids : selected.map(({ id }) => id);
}

function peersOf(peer: NetworkFaultPeer, targetIds: readonly number[], context: DrillActionContext): FaultPeer[] {
  if (typeof peer === 'string') return [peer];
  // A broker has no link to itself, so a cut from its own rack affects only the other members.
  return resolveAll(peer, context).filter((id) => !namesSeveral(peer) || !targetIds.includes(id));
}

async function actOnBroker(
  verb: BrokerActionKind,
  brokerId: number,
  { control }: DrillEnvironmentWithChangeTracker,
): Promise<void> {
  switch (verb) {
    case 'powerLoss':
      return control.powerLoss(brokerId);
    case 'wipe':
      return control.start(brokerId);
    case 'restart':
      await control.stop(brokerId);
      return control.start(brokerId);
    case 'kill':
    case 'stop':
    case 'start':
    case 'pause':
    case 'resume':
      return control[verb](brokerId);
  }
}

/** Ends the faults and freezes of the given brokers, or of all brokers if `ids` is null. */
async function heal(
  ids: readonly number[] | null,
  world: DrillEnvironmentWithChangeTracker,
): Promise<DrillActionResult> {
  const { control, changeTracker } = world;
  const faults = control.listFaults().filter(({ fault }) => ids?.includes(fault.brokerId) ?? true);
  await Promise.all(faults.map(({ id }) => control.clearFault(id)));
  const frozen = changeTracker.frozen.filter((id) => ids?.includes(id) ?? true);
  for (const id of frozen) await control.resume(id);
  const count = faults.length + frozen.length;
  const brokerId = ids?.length === 1 ? (ids[0] ?? null) : null;
  if (count > 0) return { effect: { kind: 'faultsEnded', count }, detail: `${plural(count, 'fault')} ended`, brokerId };
  const reason = ids === null ? 'no fault was active' : `${listActedOn(ids, world.view())} had no fault`;
  return { ...reportNoEffect(reason), brokerId };
}

type LoadAction = Exclude<
  ClusterOrClientAction,
  { kind: 'broker' | 'addBroker' | 'upgrade' | 'upgradeFeatures' | 'fault' | 'dropMessages' | 'heal' }
>;

async function actOnLoad(
  action: LoadAction,
  { world, client, clients, topicName }: DrillActionContext,
): Promise<DrillActionResult> {
  switch (action.kind) {
    case 'startProducer':
      if (clients.producers.get(action.producer)?.isRunning === true)
        return reportNoEffect(`${action.producer} was already sending`);
      await clients.startProducer(action.producer);
      return reportClientChange(action.producer, 'sending');
    case 'stopProducer': {
      const producer = clients.producers.get(action.producer);
      if (producer?.isRunning !== true) return reportNoEffect(`${action.producer} was not sending`);
      producer.stop();
      return reportClientChange(action.producer, 'no new records');
    }
    case 'crashProducer': {
      const producer = clients.producers.get(action.producer);
      if (producer === undefined || producer.isDown) return reportNoEffect(`${action.producer} was not running`);
      return reportClientChange(action.producer, plural(producer.crash(), 'unacknowledged record'));
    }
    case 'rate':
    case 'keys':
      return changeProducerLoad(action, clients);
    case 'addMember':
      return reportClientChange(
        action.group,
        clients.groups.get(action.group)?.addMember(undefined, action.overrides) ?? '',
      );
    case 'stopMember':
    case 'crashMember': {
      const member = clients.groups.get(action.group)?.removeOldestMember() ?? null;
      if (member === null) throw new ClusterError('NO_MEMBER', `group ${action.group} has no members left`);
      if (action.kind === 'crashMember') member.crash();
      else await member.stop();
      return reportClientChange(action.group, member.name);
    }
    case 'hangMember': {
      const name = clients.groups.get(action.group)?.hangFirst() ?? null;
      if (name === null) throw new ClusterError('NO_MEMBER', `group ${action.group} has no members left`);
      return reportClientChange(action.group, name);
    }
    case 'poison': {
      const group = clients.groups.get(action.group);
      group?.poison();
      const effect = { kind: 'awaitsRecord', client: action.group, records: group?.consumed ?? 0 } as const;
      return { effect, detail: 'the next record', brokerId: null };
    }
    case 'sendDeadLetters':
      clients.groups.get(action.group)?.sendDeadLetters();
      return reportClientChange(action.group, 'instead of crashing');
    case 'work':
      clients.groups.get(action.group)?.setProcessingTime(action.perRecordMs);
      return reportClientChange(action.group, `${action.perRecordMs} ms per record`);
    case 'restartClient':
      if (clients.groups.get(action.client)?.memberNames.length === 0)
        return reportNoEffect(`group ${action.client} had no members`);
      if (!hasStarted(action.client, clients)) return reportNoEffect(`${action.client} had not started`);
      await clients.restart(action.client);
      return reportClientChange(action.client, 'new processes');
    case 'rollBackClient': {
      const client = clients.producers.get(action.client) ?? clients.groups.get(action.client);
      if (client?.hasInitialSettings !== false) return reportNoEffect(`${action.client} had its initial settings`);
      clients.rollBack(action.client);
      return reportClientChange(action.client, 'initial settings restored');
    }
    case 'quota':
      await world.changeTracker.setQuota(client, action.producer, action.bytesPerSecond);
      return reportMetadataChange(action.bytesPerSecond === null ? 'no limit' : `${action.bytesPerSecond} bytes/s`);
    case 'startCopier':
      return reportClientChange(action.copier, clients.startCopier(action.copier));
    case 'crashCopier':
    case 'freezeCopier':
    case 'thawCopier':
      return reportClientChange(action.copier, await actOnCopier(action.kind, action.copier, clients));
    case 'disturb':
    case 'killProgram':
      return reportClientChange(action.program, await actOnProgram(action, clients));
    case 'programWorks':
      return reportWait(await actOnProgram(action, clients));
    case 'config':
      await setTopicConfigs(client, world.prefix + action.topic, action.set);
      return reportMetadataChange(world.prefix + action.topic);
    case 'elect': {
      const isElected = await electLeader(client, topicName(action.of.topic), action.of.partition, action.isUnclean);
      if (isElected) return reportMetadataChange('election requested');
      return reportNoEffect('the controller saw no need for an election');
    }
  }
}

function hasStarted(name: string, { producers, groups, copiers, programs }: DrillClients): boolean {
  return [producers, groups, copiers, programs].some((started) => started.has(name));
}

function changeProducerLoad(
  action: Extract<LoadAction, { kind: 'rate' | 'keys' }>,
  clients: DrillClients,
): DrillActionResult {
  const producer = clients.producers.get(action.producer);
  if (producer === undefined) return reportNoEffect(`${action.producer} had not started`);
  if (action.kind === 'rate') producer.setRate(action.perSecond);
  else producer.setKeys(action.keys);
  const detail = action.kind === 'rate' ? `${action.perSecond} records/s` : 'new keys';
  if (producer.isRunning) return reportClientChange(action.producer, detail);
  // A later step may start the producer again, and the change applies then.
  const effect = { kind: 'awaitsRecord', client: action.producer, records: producer.sentRecords.length } as const;
  return { effect, detail, brokerId: null };
}

type ProgramAction = Extract<LoadAction, { readonly program: string }>;

async function actOnProgram(action: ProgramAction, clients: DrillClients): Promise<string> {
  const program = clients.programs.get(action.program);
  if (program === undefined) throw new ClusterError('NO_PROCESS', `${action.program} is not running`);
  switch (action.kind) {
    case 'killProgram':
      await program.restart();
      return 'restarted';
    case 'programWorks':
      if (!(await program.recover())) {
        program.standstills += 1;
        throw new ClusterError('STANDS_STILL', `${action.program} is not processing records`);
      }
      program.feed.startProducing();
      return `processing records${noteOffsetBlock(program, program.requestLog.takeOffsetBlockMs(program.instances.killedMs))}`;
    case 'disturb':
      return injectFaultWhenProgramSends(program, action);
  }
}

async function actOnCopier(
  kind: 'crashCopier' | 'freezeCopier' | 'thawCopier',
  name: string,
  clients: DrillClients,
): Promise<string> {
  const load = clients.copiers.get(name);
  const process = kind === 'thawCopier' ? load?.frozen : load?.activeProcess;
  if (!process)
    throw new ClusterError('NO_PROCESS', `${name} has no ${kind === 'thawCopier' ? 'frozen' : 'running'} process`);
  if (kind === 'thawCopier') process.thaw();
  else if (!(await (kind === 'crashCopier' ? process.crash() : process.freeze())))
    throw new ClusterError('NO_PROCESS', `${process.name} ended before the fault was injected`);
  return process.name;
}

/**
 * Creates the drill's topics, except those with `exists: true`. A leftover topic of the same name is deleted first.
 * Returns the topic ids, keyed by the names in the drill file. `onCreated` is called after each creation, so that the
 * caller can clean up if a later one fails.
 */
export async function createDrillTopics(
  plan: Pick<DrillPlan, 'topics' | 'racks'>,
  { world, client, resolve }: Pick<DrillActionContext, 'world' | 'client' | 'resolve'>,
): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>();
  // "other voter" is chosen at random, but it names the same broker for all topics.
  let otherVoter: number | null = null;
  for (const topic of plan.topics.filter(({ exists }) => exists !== true)) {
    const chosen = topic.leadBy === null ? null : resolveFirstLeader(topic.leadBy, { world, resolve });
    const first: number | null = topic.leadBy?.kind === 'otherVoter' ? (otherVoter ??= chosen) : chosen;
    const excludedBroker = topic.without === null ? null : resolve(topic.without);
    const isPlaced = first !== null || excludedBroker !== null || topic.rotateLeaders === true;
    const rest = world.changeTracker.brokerIds.filter((id) => id !== first && id !== excludedBroker);
    const candidates = [...(first === null ? [] : [first]), ...rest];
    const ordered = plan.racks === undefined ? candidates : alternateRacks(candidates, world.view().brokers);
    const replicas = ordered.slice(0, topic.replicationFactor);
    const name = world.prefix + topic.name;
    await removeLeftoverDrillTopic(client, world.runtime.clock, name);
    const topicId = await createTopic(client, name, topic, isPlaced ? replicas : null);
    if (world.prefix !== '') world.ownership.addTopic('drill', name, topicId, topic.name);
    await addExtraReplicas(client, name, topic);
    ids.set(topic.name, topicId);
  }
  return ids;
}

export async function startDrillClients(plan: DrillPlan, clients: DrillClients, onPoll: () => void): Promise<void> {
  await clients.prepareGroups();
  for (const { name, atStart } of plan.producers) if (atStart) await clients.startProducer(name);
  for (const { name } of plan.groups) clients.startGroup(name);
  for (const { name, atStart } of plan.copiers) if (atStart) clients.startCopier(name);
  for (const { name } of plan.programs) await clients.startProgram(name, onPoll);
  for (const { name } of plan.registrars) clients.startRegistrar(name);
}

/**
 * Resolves a topic's `leadBy`. With dedicated controllers, "other voter" is met by any broker, because it asks for a
 * leader that is not the active controller. Throws ClusterError for any other role that names a dedicated controller.
 */
function resolveFirstLeader(
  role: BrokerRole,
  { world, resolve }: Pick<DrillActionContext, 'world' | 'resolve'>,
): number | null {
  const id = resolve(role);
  if (!controllerIdsOf(world.view()).includes(id)) return id;
  if (role.kind === 'otherVoter') return null;
  throw new ClusterError(
    'NO_SUCH_ROLE',
    `${roleText(role)} cannot lead a partition, because it is a dedicated controller`,
    'run this drill without dedicated controllers',
  );
}
