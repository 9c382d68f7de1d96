// Explains a refusal with the settings that it carries and the cluster's current state. The module does no I/O.

import type { GroupView, PartitionView } from '../../contract/views.ts';
import type { RefusalSignal } from '../../core/clients/consumer-signals.ts';
import { formatList, plural } from '../../core/text/format.ts';
import { partitionName } from '../../core/ids.ts';
import { offsetsTopic, transactionsTopic } from '../../core/partitions/internal-topics.ts';
import { findLibrarySettings, nameSetting, type LibrarySettings } from '../common/client-settings.ts';
import { describeUncreatableTopic, findUncreatableTopics } from '../common/coordinator-topics.ts';
import { errorMeaning } from '../common/error-advice.ts';
import { describeClient } from '../common/group-services.ts';
import { explainAssignors } from './assignor-advice.ts';

type Partition = Pick<PartitionView, 'topic' | 'partition' | 'leader' | 'inSyncReplicas' | 'inSyncMin'> & {
  readonly replicas: readonly { readonly brokerId: number }[];
};

export type RefusingCluster = {
  /** The brokers that have registered, and those that belong to the cluster but never have. */
  readonly brokerIds: readonly number[];
  readonly missingIds: readonly number[];
  readonly hasController: boolean;
  /** Returns no partitions for a topic that does not exist. */
  partitionsOf(topic: string): readonly Partition[];
  /** Returns the existing topic that `topic` is probably a misspelling of. */
  likelyTopic(topic: string): string | null;
  /** Returns undefined if the group has no members. */
  findActiveGroup(groupId: string): Pick<GroupView, 'protocolType' | 'assignor'> | undefined;
  /** Returns false if the group has members or its state is unknown. */
  isEmptyGroup(groupId: string): boolean;
  /** Returns the service on the signal's connection, unless it is unknown or named after the client id. */
  readonly findService?: (signal: RefusalSignal) => string | undefined;
};

/** States which request of which client was refused. */
export function describeRefusal(
  { clientId, api, error, subject: { kind, name } }: RefusalSignal,
  service?: string,
): string {
  const actions: Readonly<Record<string, string>> = {
    Metadata: `use ${error === 'LEADER_NOT_AVAILABLE' ? 'all of ' : ''}topic ${name}`,
    FindCoordinator: `find the coordinator of ${kind === 'group' ? 'group' : 'transactional id'} ${name}`,
    Heartbeat: `stay in group ${name}`,
    OffsetCommit: `commit for group ${name}`,
    Fetch: `read topic ${name}`,
    InitProducerId: `get a producer id${kind === 'cluster' ? '' : ` for transactional id ${name}`}`,
    EndTxn: `end the transaction of ${name}`,
    Produce: `write to topic ${name}`,
  };
  const client = describeClient({ clientId, service });
  return `${client} could not ${actions[api] ?? `join group ${name}`} (${error}).`;
}

export function describeDisconnect(signal: {
  kind: 'authenticationFailed' | 'unsupportedVersion';
  message: string;
}): string {
  const isLogin = signal.kind === 'authenticationFailed';
  return `${isLogin ? 'A client could not authenticate' : 'A broker closed a client’s connection'}: ${signal.message}.`;
}

/** Returns null if the cluster's state shows that the obstacle has been removed. */
export function explainRefusal(refusal: RefusalSignal, cluster: RefusingCluster): string | null {
  const { reason, settings, error, message } = refusal;
  const setting = (name: string): string => `${name}=${settings[name] ?? ''}`;
  const library = findLibrarySettings({ ...refusal, assignors: listOfferedAssignors(refusal) });
  const instanceId = settings['group.instance.id'];
  const instance = `${nameSetting(library, 'instanceId')}${instanceId ? ` (${instanceId})` : ''}`;
  if (isCausedByMembers(refusal) && cluster.isEmptyGroup(refusal.subject.name))
    return 'The members that caused this refusal have since left the group. Start the client again.';
  switch (reason) {
    case 'denied':
      return explainDenial(refusal, library);
    case 'assignors':
      return explainProtocols(refusal, library, cluster);
    case 'server-assignor':
      return `Its ${nameSetting(library, 'serverAssignor')} is ${settings['group.remote.assignor']}, but the brokers have ${setting('group.consumer.assignors')}.`;
    case 'group-type':
      return `Its ${nameSetting(library, 'groupId')} belongs to a group that this client’s protocol cannot join. ${message ?? ''}`;
    case 'group-full':
      return `The group is full${describeGroupLimit(refusal)}. Stop a member, or raise the limit on the brokers.`;
    case 'session-timeout':
      return `Its ${nameSetting(library, 'sessionTimeout')} is ${settings['session.timeout.ms']} ms, outside the brokers’ ${setting('group.min.session.timeout.ms')} and ${setting('group.max.session.timeout.ms')}.`;
    case 'instance-fenced':
      return `Another consumer with the same ${instance} has replaced it. Give each consumer its own.`;
    case 'instance-taken':
      return `A member with the same ${instance} is still in the group. Give each consumer its own, or wait until that member’s session has ended.`;
    case 'transaction-timeout':
      return `Its ${nameSetting(library, 'transactionTimeout')} is ${settings['transaction.timeout.ms']} ms, but it must be positive and at most the brokers’ ${setting('transaction.max.timeout.ms')}.`;
    case 'producer-fenced':
      return errorMeaning(error, library);
    case 'too-large':
      return `A batch is larger than the topic’s ${error === 'MESSAGE_TOO_LARGE' ? 'max.message.bytes' : 'segment.bytes'}. Raise it, or send less at once.`;
    case 'invalid':
      return message || errorMeaning(error, library);
    case 'no-coordinator':
      return explainCoordinator(refusal, cluster);
    case 'missing-topic':
      return explainMissingTopic(refusal, cluster);
    case 'no-leader':
      return explainOffline(refusal.subject.name, cluster);
    case 'too-few-replicas':
      return explainReplicas(refusal, cluster);
    case 'storage':
      return refusal.closedMs === null ? errorMeaning(error, library) : null;
    case 'out-of-range':
      return `It keeps fetching an offset that is not in the log. Set its ${nameSetting(library, 'offsetReset')}, or seek to an existing offset.`;
  }
}

/** Even an empty group refuses a client that offers no assignor. */
function isCausedByMembers(refusal: RefusalSignal): boolean {
  const { reason } = refusal;
  return reason === 'assignors'
    ? listOfferedAssignors(refusal).length > 0
    : reason === 'group-full' || reason === 'instance-taken';
}

function listOfferedAssignors({ settings }: RefusalSignal): readonly string[] {
  const names = settings['partition.assignment.strategy'];
  return names ? names.split(',') : [];
}

function explainDenial({ api, error, principal }: RefusalSignal, library: LibrarySettings): string {
  const topicAccess: Readonly<Record<string, string>> = {
    Metadata: 'read or write the topic',
    Produce: 'write to the topic',
    Fetch: 'read the topic',
  };
  const access: Readonly<Record<string, string>> = {
    GROUP_AUTHORIZATION_FAILED: 'read the group',
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED: `write with its ${nameSetting(library, 'transactionalId')}`,
    CLUSTER_AUTHORIZATION_FAILED: 'write to any topic, which an idempotent producer needs',
  };
  return `The ACLs do not allow ${principal} to ${access[error] ?? topicAccess[api] ?? 'read one of its topics'}.`;
}

function explainProtocols(refusal: RefusalSignal, library: LibrarySettings, cluster: RefusingCluster): string {
  const { subject, settings, message } = refusal;
  const own = settings['protocol.type'];
  const group = cluster.findActiveGroup(subject.name);
  if (own === undefined) return message || 'Its protocol or assignor differs from that of the group.';
  if (group !== undefined && group.protocolType !== own)
    return `It is a ${own} client, but this is a ${group.protocolType} group. Change its ${nameSetting(library, 'groupId')}.`;
  return explainAssignors(library, listOfferedAssignors(refusal), group?.assignor ?? null);
}

function describeGroupLimit({ api, settings }: RefusalSignal): string {
  const name = api === 'JoinGroup' ? 'group.max.size' : 'group.consumer.max.size';
  // A classic member can also join a group of the consumer protocol, whose own limit then applies.
  const isSet = Number(settings[name]) < 2 ** 31 - 1 && (api === 'JoinGroup' || api === 'ConsumerGroupHeartbeat');
  return isSet ? ` (${name}=${settings[name]})` : '';
}

const isBelowMinimum = ({ leader, inSyncReplicas, inSyncMin = 1, replicas }: Partition): boolean =>
  leader >= 0 && inSyncReplicas.length < Math.min(inSyncMin, replicas.length);

function adviseOnBrokers(partitions: readonly Partition[]): string {
  const absent = partitions.flatMap(({ replicas, leader, inSyncReplicas }) =>
    replicas.map(({ brokerId }) => brokerId).filter((id) => leader < 0 || !inSyncReplicas.includes(id)),
  );
  const ids = [...new Set(absent)].sort((one, other) => one - other);
  return `Start or reconnect ${ids.length === 1 ? 'broker' : 'brokers'} ${formatList(ids)}.`;
}

function explainOffline(topic: string, cluster: RefusingCluster): string | null {
  const offline = cluster.partitionsOf(topic).filter(({ leader }) => leader < 0);
  if (offline.length === 0) return null;
  return `${topic} has ${plural(offline.length, 'partition')} without a leader. ${adviseOnBrokers(offline)}`;
}

function explainCoordinator({ api, subject, settings }: RefusalSignal, cluster: RefusingCluster): string | null {
  if (subject.kind === 'cluster')
    return cluster.hasController ? null : 'The brokers get producer ids from the controller, and none is active.';
  const topic = subject.kind === 'group' ? offsetsTopic : transactionsTopic;
  const partitions = cluster.partitionsOf(topic);
  if (partitions.length === 0) {
    const { brokerIds, missingIds } = cluster;
    const isAbsent = (name: string): boolean => name === topic;
    const [uncreatable] = findUncreatableTopics({ brokerIds, missingIds, settings: [settings], isAbsent });
    if (uncreatable !== undefined) return describeUncreatableTopic(uncreatable);
    return cluster.hasController ? null : `${topic} cannot be created, because no controller is active.`;
  }
  const outage = explainOffline(topic, cluster);
  if (outage !== null) return outage;
  // Finding a coordinator needs only a leader, whereas the other requests write to its partition.
  const weak = api === 'FindCoordinator' ? [] : partitions.filter(isBelowMinimum);
  if (weak.length === 0) return null;
  return `${topic} has ${plural(weak.length, 'partition')} with fewer in-sync replicas than min.insync.replicas, so the coordinator cannot write. ${adviseOnBrokers(weak)}`;
}

function explainMissingTopic({ api, subject, settings }: RefusalSignal, cluster: RefusingCluster): string | null {
  const count = cluster.partitionsOf(subject.name).length;
  if (count > 0)
    return (subject.partition ?? 0) < count
      ? null
      : `The topic has no partition ${subject.partition}, but only ${count}.`;
  const likely = cluster.likelyTopic(subject.name);
  const absence = `The topic does not exist${likely === null ? '.' : `; did you mean ${likely}?`}`;
  if (api !== 'Metadata' || settings['allow.auto.create.topics'] !== 'true') return absence;
  if (settings['auto.create.topics.enable'] === 'false')
    return `${absence} The brokers have auto.create.topics.enable=false.`;
  const factor = Number(settings['default.replication.factor']);
  if (!(factor > cluster.brokerIds.length)) return absence;
  return `${absence} The brokers cannot create it, because default.replication.factor is ${factor} and the cluster has ${plural(cluster.brokerIds.length, 'broker')}.`;
}

function explainReplicas({ subject }: RefusalSignal, cluster: RefusingCluster): string | null {
  const found = cluster.partitionsOf(subject.name).find(({ partition }) => partition === subject.partition);
  if (found === undefined || !isBelowMinimum(found)) return null;
  const inSync = plural(found.inSyncReplicas.length, 'in-sync replica');
  return `${partitionName(found.topic, found.partition)} has ${inSync}, but acks=all needs ${found.inSyncMin} (min.insync.replicas). ${adviseOnBrokers([found])}`;
}
