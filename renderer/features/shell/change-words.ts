// Describes what a request will change, for the dialog that confirms destructive actions on a production cluster.

type Change = {
  readonly transactionalId?: string;
  readonly user?: string;
  readonly topic?: string;
  readonly topics?: readonly string[];
  readonly groupId?: string;
  readonly subject?: string;
  readonly groupIds?: readonly string[];
  readonly name?: string;
  readonly brokerId?: number | null;
};

/** Returns a verb phrase such as "deletes records of orders", which the dialog appends to the word "This". */
export function describeRequestEffect(endpoint: string, input: unknown): string {
  const {
    topics = [],
    topic = '',
    groupId = '',
    groupIds = [],
    subject = '',
    name = '',
    brokerId = null,
    transactionalId = '',
    user = '',
  } = input as Change;
  const words: Readonly<Record<string, string>> = {
    'topics.delete': `deletes ${topics.length === 1 ? `topic ${topics[0]}` : `${topics.length} topics`} with all records`,
    'topic.deleteRecords': `deletes records of ${topic}`,
    'topic.alterConfigs': `changes configs of topic ${topic}`,
    'topic.addPartitions': `adds partitions to ${topic}, permanently: keys may map to other partitions`,
    'moves.start': 'moves replicas or changes topic configs, as the preview showed',
    'moves.setThrottle': 'changes the throttle of a move',
    'partitions.throttle': 'changes the throttle of a move',
    'partitions.move': 'moves replicas between brokers',
    'topic.electLeaders': `elects leaders of ${topic} from outside the ISR: records may be lost`,
    'broker.alterConfig': `changes ${name} ${brokerId === null ? 'of every broker' : `of broker ${brokerId}`}`,
    'groups.reset': `resets the offsets of group ${groupId}`,
    'groups.undoOffsetChange': `restores the previous offsets of group ${groupId}`,
    'groups.delete': `deletes group ${groupId} with its offsets`,
    'groups.deleteMany': `deletes ${groupIds.length === 1 ? `group ${groupIds[0]}` : `${groupIds.length} groups`} with all offsets`,
    'transactions.fence': `ends the transaction of ${transactionalId} and fences its producer`,
    'transactions.abortHanging': `ends a hanging transaction in ${topic}`,
    'access.createAcls': 'changes access control lists',
    'access.deleteAcl': 'changes access control lists',
    'access.setPassword': `changes the credentials of ${user}`,
    'access.deleteUser': `deletes the login of ${user}`,
    'access.setQuota': 'changes quotas',
    'schemas.delete': `deletes subject ${subject} from the schema registry`,
    'connect.update': `changes the config of connector ${name} and restarts it`,
    'connect.pause': `pauses connector ${name}`,
    'connect.stop': `stops connector ${name}`,
    'connect.delete': `deletes connector ${name}`,
    'connect.alterOffsets': `changes the offsets of connector ${name}`,
    'connect.resetOffsets': `removes all offsets of connector ${name}`,
    'project.apply': 'applies the project file, whose settings can delete records',
    'checkpoints.save': `saves checkpoint ${name}, which can replace one of the same name`,
    'checkpoints.restore': 'replaces the cluster’s data with a saved state',
    'cluster.clean': 'deletes the records of all topics',
    'checkpoints.delete': `deletes checkpoint ${name}`,
    'groups.deleteOffsets': `deletes offsets of group ${groupId} for ${topic}`,
  };
  return words[endpoint] ?? 'changes the cluster';
}
