// A role identifies a broker by its function, such as "leader of orders-0", so that a drill fits any cluster. Roles are
// resolved against the cluster's state when a step runs.

import { transactionsTopic } from '../../core/partitions/internal-topics.ts';
import { coordinatorPartition } from '../../core/partitions/partitioning.ts';
import { listNodes, controllerIdsOf } from '../../core/nodes.ts';
import { findClosestName } from '../../core/text/closest-name.ts';
import { listBrokerIdsInRack } from '../../core/faults/racks.ts';
import type { Random } from '../../runtime/runtime.ts';
import type { ClusterView, PartitionView } from '../../contract/views.ts';

type PartitionRef = { readonly topic: string; readonly partition: number };

export type BrokerRole =
  | ({ readonly kind: 'leader' | 'follower' | 'otherFollower' | 'isrFollower' | 'plainFollower' } & PartitionRef)
  | { readonly kind: 'controller' }
  | { readonly kind: 'otherVoter' }
  /** A node whose process is frozen, or has ended for any reason. */
  | { readonly kind: 'frozen' | 'stopped' }
  | { readonly kind: 'coordinator'; readonly group: string }
  | { readonly kind: 'transactionCoordinator'; readonly program: string }
  | { readonly kind: 'id' | 'controllerId'; readonly id: number }
  | { readonly kind: 'named'; readonly name: string }
  /** All brokers of a rack. Only `resolveRoleToBrokerIds` returns more than the first one. */
  | { readonly kind: 'rack'; readonly name: string }
  /** Every broker, without the dedicated controllers. */
  | { readonly kind: 'all' }
  /** The list of targets in a fault step. */
  | { readonly kind: 'list'; readonly roles: readonly BrokerRole[] };

/** Whether a role can name several brokers at once. */
export const namesSeveral = ({ kind }: BrokerRole): boolean => kind === 'rack' || kind === 'all' || kind === 'list';

/** Returns the roles of a list, or else the role itself. */
export const listRoles = (role: BrokerRole): readonly BrokerRole[] => (role.kind === 'list' ? role.roles : [role]);

/** Created on first use, because loading the locale data slows the start of every command. */
let listFormat: Intl.ListFormat | undefined;

export const formatRoleList = (items: readonly string[]): string =>
  (listFormat ??= new Intl.ListFormat('en-GB')).format(items);

const partitionRole =
  /^(?:the |a |an )?(leader|follower|other follower|plain follower|follower in ISR|in-sync follower) of (.+)-(\d+)$/;
const kinds = {
  leader: 'leader',
  follower: 'follower',
  'other follower': 'otherFollower',
  'plain follower': 'plainFollower',
  'follower in ISR': 'isrFollower',
  'in-sync follower': 'isrFollower',
} as const;

/**
 * Parses a broker reference such as "leader of orders-0", or returns an error message. A single lowercase word other
 * than `controller` is treated as an alias for a broker.
 */
export function parseBrokerRole(text: string): BrokerRole | string {
  const words = text.trim();
  const ofPartition = partitionRole.exec(words);
  if (ofPartition !== null) {
    const [, roleName = '', topic = '', partition = ''] = ofPartition;
    return { kind: kinds[roleName as keyof typeof kinds], topic, partition: Number(partition) };
  }
  if (/^(the )?(active )?controller$/.test(words)) return { kind: 'controller' };
  if (/^(an? |the )?(other voter|standby controller)$/.test(words)) return { kind: 'otherVoter' };
  if (/^(all brokers|every broker)$/.test(words)) return { kind: 'all' };
  const state = /^(?:the |a )?(frozen|stopped) broker$/.exec(words)?.[1];
  if (state === 'frozen' || state === 'stopped') return { kind: state };
  const coordinator = /^(?:the )?(?:group )?coordinator of (\S+)$/.exec(words);
  if (coordinator !== null) return { kind: 'coordinator', group: coordinator[1] ?? '' };
  const program = /^(?:the )?transaction coordinator of (\S+)$/.exec(words)?.[1];
  if (program !== undefined) return { kind: 'transactionCoordinator', program };
  const byId = /^(broker|controller) (\d+)$/.exec(words);
  if (byId !== null) return { kind: byId[1] === 'broker' ? 'id' : 'controllerId', id: Number(byId[2]) };
  const rack = /^(?:rack|zone) +(.+)$/.exec(words)?.[1];
  if (rack !== undefined) return { kind: 'rack', name: rack };
  if (/^[a-z0-9][a-z0-9-]*$/.test(words)) return { kind: 'named', name: words };
  const near = findClosestRole(words);
  if (near !== null) return `"${text}" is not a role; did you mean "${near}"?`;
  return (
    `"${text}" is not a role; use leader of TOPIC-N, follower of TOPIC-N, other follower of TOPIC-N, ` +
    'plain follower of TOPIC-N, follower in ISR of TOPIC-N, active controller, other voter, frozen broker, stopped broker, coordinator of GROUP, COPIER or PROGRAM, transaction coordinator of COPIER or PROGRAM, broker N, controller N, rack NAME, all brokers, or a name given with `as`'
  );
}

/** Returns the role that is spelled most like the text and has the same last word as its subject, or null. */
export function findClosestRole(text: string): string | null {
  const subject = text.split(' ').at(-1) ?? '';
  const partition = /-\d+$/.test(subject) ? subject : `${subject}-0`;
  const id = /\d+$/.exec(text)?.[0];
  const roles = [
    ...Object.keys(kinds).map((kind) => `${kind} of ${partition}`),
    ...(id === undefined ? [] : [`broker ${id}`, `controller ${id}`]),
    ...(subject === text
      ? []
      : ['coordinator of', 'transaction coordinator of', 'rack'].map((each) => `${each} ${subject}`)),
    'active controller',
    'standby controller',
    'other voter',
    'frozen broker',
    'stopped broker',
    'all brokers',
    'controller',
  ];
  return findClosestName(text, roles);
}

export function roleText(role: BrokerRole): string {
  switch (role.kind) {
    case 'leader':
      return `the leader of ${role.topic}-${role.partition}`;
    case 'follower':
      return `a follower of ${role.topic}-${role.partition}`;
    case 'otherFollower':
      return `the other follower of ${role.topic}-${role.partition}`;
    case 'plainFollower':
      return `a follower of ${role.topic}-${role.partition} that is not the controller`;
    case 'isrFollower':
      return `a follower in the ISR of ${role.topic}-${role.partition}`;
    case 'controller':
      return 'the active controller';
    case 'otherVoter':
      return 'a voter that is not the controller';
    case 'frozen':
    case 'stopped':
      return `the ${role.kind} broker`;
    case 'coordinator':
      return `the group coordinator of ${role.group}`;
    case 'transactionCoordinator':
      return `the transaction coordinator of ${role.program}`;
    case 'id':
      return `broker ${role.id}`;
    case 'controllerId':
      return `controller ${role.id}`;
    case 'named':
      return `“${role.name}”`;
    case 'rack':
      return `rack ${role.name}`;
    case 'all':
      return 'all brokers';
    case 'list':
      return formatRoleList(role.roles.map(roleText));
  }
}

/** The brokers that `follower` and `other follower` last named for each partition. The two must differ. */
export class NamedFollowers {
  readonly #followers = new Map<string, number>();
  readonly #others = new Map<string, number>();

  add(role: BrokerRole, brokerId: number): void {
    if (!('partition' in role) || role.kind === 'leader') return;
    const named = role.kind === 'otherFollower' ? this.#others : this.#followers;
    named.set(`${role.topic}-${role.partition}`, brokerId);
  }

  /** Returns the broker that `other follower` last named if the role is any other follower role, and vice versa. */
  findCounterpart(role: Extract<BrokerRole, PartitionRef>): number | undefined {
    const named = role.kind === 'otherFollower' ? this.#followers : this.#others;
    return named.get(`${role.topic}-${role.partition}`);
  }
}

export type BrokerRoleResolutionContext = {
  readonly view: ClusterView;
  /** Maps each broker alias defined earlier in the drill to its broker id. */
  readonly remembered: ReadonlyMap<string, number>;
  readonly namedFollowers?: NamedFollowers;
  readonly random: Random;
  /** The brokers that the same step has already chosen. A role that fits several brokers picks another one. */
  readonly taken?: readonly number[];
  /** Maps a topic name used in the drill file to the topic's actual name in the cluster. */
  topicName(name: string): string;
  /** Maps the name of a group or a program to its group id, or to null if the program has not joined a group. */
  groupName(name: string): string | null;
  /** Returns the transactional id that the program used last, or null if it has used none. */
  transactionalId(program: string): string | null;
};

/** Returns the broker id, or the reason why no broker currently has the role. */
export function resolveRoleToBrokerId(role: BrokerRole, context: BrokerRoleResolutionContext): number | string {
  const { view, remembered } = context;
  switch (role.kind) {
    case 'leader':
    case 'follower':
    case 'otherFollower':
    case 'isrFollower':
    case 'plainFollower':
      return resolveReplica(role, context);
    case 'controller':
      return view.quorum.leaderId ?? 'there is currently no active controller';
    case 'otherVoter': {
      const { voterIds = (view.controllers ?? view.brokers).map(({ id }) => id) } = view.quorum;
      const voters = runningBrokers({ brokers: listNodes(view) }).filter((id) => voterIds.includes(id));
      const others = voters.filter((id) => id !== view.quorum.leaderId);
      return chooseFrom(others, context) ?? 'no other voter is running';
    }
    case 'frozen':
    case 'stopped':
      return (
        listNodesInState(role.kind, view).find((id) => !context.taken?.includes(id)) ?? `no broker is ${role.kind}`
      );
    case 'coordinator': {
      const groupId = context.groupName(role.group);
      if (groupId === null) return `${role.group} has not joined a group yet`;
      const group = view.groups.find((each) => each.groupId === groupId);
      return group?.coordinator ?? `group ${role.group} has no coordinator yet`;
    }
    case 'transactionCoordinator': {
      const id = context.transactionalId(role.program);
      if (id === null) return `${role.program} has not used a transactional id yet`;
      const partitions = view.partitions.filter(({ topic }) => topic === transactionsTopic);
      const index = coordinatorPartition(id, partitions.length);
      const leader = partitions.find(({ partition }) => partition === index)?.leader ?? -1;
      return leader >= 0 ? leader : `the transactional id ${id} currently has no coordinator`;
    }
    case 'id':
      return view.brokers.some((each) => each.id === role.id) ? role.id : `there is no broker ${role.id}`;
    case 'controllerId':
      return controllerIdsOf(view).includes(role.id) ? role.id : `there is no dedicated controller ${role.id}`;
    case 'named':
      return remembered.get(role.name) ?? `no step named a broker "${role.name}" yet`;
    case 'rack':
      return listBrokerIdsInRack(view.brokers, role.name)[0] ?? `there is no broker in rack ${role.name}`;
    case 'all':
      return view.brokers[0]?.id ?? 'there is no broker';
    case 'list':
      return role.roles[0] === undefined ? 'the list is empty' : resolveRoleToBrokerId(role.roles[0], context);
  }
}

/** Like `resolveRoleToBrokerId`, but returns every broker of a rack or of the cluster. */
export function resolveRoleToBrokerIds(role: BrokerRole, context: BrokerRoleResolutionContext): number[] | string {
  const first = resolveRoleToBrokerId(role, context);
  if (typeof first === 'string') return first;
  if (role.kind === 'all') return context.view.brokers.map(({ id }) => id);
  return role.kind === 'rack' ? listBrokerIdsInRack(context.view.brokers, role.name) : [first];
}

export function listNodesInState(state: 'frozen' | 'stopped', view: ClusterView): number[] {
  const nodes = listNodes(view).filter(({ pid, process }) =>
    state === 'frozen' ? process === 'paused' : pid === null,
  );
  return nodes.map(({ id }) => id);
}

function resolveReplica(
  role: Extract<BrokerRole, PartitionRef>,
  context: BrokerRoleResolutionContext,
): number | string {
  const { view, remembered } = context;
  const topic = context.topicName(role.topic);
  const partition = view.partitions.find((each) => each.topic === topic && each.partition === role.partition);
  const name = `${role.topic}-${role.partition}`;
  if (partition === undefined) return `${name} is not known yet`;
  if (role.kind === 'leader') return partition.leader >= 0 ? partition.leader : `${name} currently has no leader`;
  const followers = followersOf(partition, view);
  if (role.kind === 'isrFollower') {
    const inSync = followers.filter((id) => partition.inSyncReplicas.includes(id));
    return chooseFrom(inSync, context) ?? `${name} has no follower in its ISR`;
  }
  if (role.kind === 'plainFollower') {
    const plain = followers.filter((id) => id !== view.quorum.leaderId);
    return chooseFrom(plain, context) ?? `${name} has no follower that is not the controller`;
  }
  const counterpart = context.namedFollowers?.findCounterpart(role);
  const others = followers.filter((id) => id !== counterpart);
  if (role.kind === 'follower') {
    const chosen = chooseFrom(others, context) ?? chooseFrom(followers, context);
    return chosen ?? `no ${followers.length > 0 ? 'other ' : ''}follower of ${name} is running`;
  }
  const rememberedIds = new Set([...remembered.values(), ...(context.taken ?? [])]);
  return others.find((id) => !rememberedIds.has(id)) ?? `${name} has no other running follower`;
}

function followersOf(partition: PartitionView, view: ClusterView): number[] {
  const running = runningBrokers(view);
  return partition.replicas
    .map((replica) => replica.brokerId)
    .filter((id) => id !== partition.leader && running.includes(id));
}

function runningBrokers(view: Pick<ClusterView, 'brokers'>): number[] {
  return view.brokers.filter((broker) => broker.process === 'running').map((broker) => broker.id);
}

/** Picks one of several candidates with the seeded random generator. */
function chooseFrom(ids: readonly number[], { random, taken = [] }: BrokerRoleResolutionContext): number | null {
  const free = ids.filter((id) => !taken.includes(id));
  return free.length === 0 ? null : (free[random.below(free.length)] ?? null);
}
