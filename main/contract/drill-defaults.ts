// The defaults of a drill file that both its planner and the page's edits depend on. The module does no I/O.

export const defaultBrokerCount = 3;
export const defaultPresetName = 'durable';
const defaultReplicationFactor = 3;

type TopicKeys = {
  readonly partitions?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly replicas?: readonly (readonly number[])[] | undefined;
  readonly without?: unknown;
};

type TopicSize = { readonly partitions: number; readonly replicationFactor: number; readonly availableBrokers: number };

/** Returns the size that a topic's keys state or imply. */
export function resolveTopicSize(topic: TopicKeys, brokers = defaultBrokerCount): TopicSize {
  const { partitions = 1, replicationFactor, replicas, without } = topic;
  const availableBrokers = without === undefined ? brokers : brokers - 1;
  const shortest = replicas?.toSorted((one, other) => one.length - other.length)[0];
  const fittingFactor = Math.max(1, Math.min(defaultReplicationFactor, availableBrokers));
  return {
    partitions: partitions === 1 && replicas !== undefined ? replicas.length : partitions,
    replicationFactor: replicationFactor ?? shortest?.length ?? fittingFactor,
    availableBrokers,
  };
}

/** A drill's racks are assigned to its brokers in turn, starting with broker 1. */
export const rackOfBroker = (racks: readonly (string | number)[], brokerId: number): string =>
  String(racks[(brokerId - 1) % racks.length]);
