// The renderer's copy of the cluster state, as one immutable value. `applyDelta` returns a new model that reuses the
// unchanged objects, so only the changed parts are redrawn. A paused view simply keeps an older model.

import { listNodes } from '../../main/core/nodes.ts';
import { merge, reducePartitions, replacePartitions } from '../../main/contract/apply-delta.ts';
import { eventsMaxOf, retainEvents } from '../../main/contract/event-retention.ts';
import {
  type BrokerView,
  type ClusterDelta,
  type ClusterView,
  type GroupView,
  type JournalEvent,
  type PartitionView,
  type TopicView,
} from '../../main/contract/views.ts';
import { compareNames } from '../text/name-order.ts';
import { isExperimentGroup, isExperimentTopic, type Ownership } from '../../main/contract/ownership.ts';
import { eventTimeMs } from './bursts.ts';

export type ClusterWideState = Omit<ClusterView, 'brokers' | 'topics' | 'partitions' | 'groups' | 'events'>;

export type ClusterModel = {
  readonly facts: ClusterWideState;
  /** Sorted by id. */
  readonly brokers: readonly BrokerView[];
  /**
   * Sorted by name within three sections: ordinary topics, the topics of Highwater's drills, labs and benchmarks (such
   * as `drill-payments`), and internal topics.
   */
  readonly topics: readonly TopicView[];
  /** Each topic's partitions, sorted by partition number. */
  readonly partitions: ReadonlyMap<string, readonly PartitionView[]>;
  /**
   * Sorted by group id, except that consumer groups created by Highwater's drills and labs (such as `drill-billing`)
   * come last.
   */
  readonly groups: readonly GroupView[];
  /** Sorted by time, oldest first. */
  readonly events: readonly JournalEvent[];
};

export function buildClusterModel(view: ClusterView): ClusterModel {
  const { brokers, topics, partitions, groups, events, ...facts } = view;
  return {
    facts,
    brokers: brokers.toSorted(byId),
    topics: topics.toSorted(byTopic(facts)),
    partitions: replacePartitions(new Map(), partitions, []),
    groups: groups.toSorted(byGroup(facts)),
    events: mergeEvents([], events, eventsMaxOf(facts)),
  };
}

export function applyDelta(model: ClusterModel, delta: ClusterDelta): ClusterModel {
  const { owned: knownOwned } = model.facts;
  const owned = delta.cluster?.owned;
  const hasNewOwners = owned !== undefined && JSON.stringify(owned) !== JSON.stringify(knownOwned);
  // Every change of the facts repeats the list. Keeping the known one avoids filtering all topics and groups again.
  const kept = hasNewOwners || knownOwned === undefined ? {} : { owned: knownOwned };
  const facts = delta.cluster ? { ...model.facts, ...delta.cluster, ...kept } : model.facts;
  const topics = hasNewOwners ? model.topics.toSorted(byTopic(facts)) : model.topics;
  const groups = hasNewOwners ? model.groups.toSorted(byGroup(facts)) : model.groups;
  return {
    facts,
    brokers: merge(model.brokers, delta.brokers, delta.removedBrokers, (broker) => broker.id, byId),
    topics: merge(topics, delta.topics, delta.removedTopics, (topic) => topic.topic, byTopic(facts)),
    partitions: reducePartitions(model.partitions, delta),
    groups: merge(groups, delta.groups, delta.removedGroups, (group) => group.groupId, byGroup(facts)),
    events: delta.events?.length ? mergeEvents(model.events, delta.events, eventsMaxOf(model.facts)) : model.events,
  };
}

/**
 * Merges new events in time order and keeps up to `max` of them. Each process reports separately, so
 * a new event can be older than a known one.
 */
function mergeEvents(
  known: readonly JournalEvent[],
  added: readonly JournalEvent[],
  max: number,
): readonly JournalEvent[] {
  const earliest = Math.min(...added.map(eventTimeMs));
  let settled = known.length;
  for (let newest = known[settled - 1]; newest && eventTimeMs(newest) > earliest; newest = known[settled - 1])
    settled -= 1;
  const moving = [...known.slice(settled), ...added].sort((a, b) => eventTimeMs(a) - eventTimeMs(b));
  return retainEvents([...known.slice(0, settled), ...moving], max);
}

function byId(a: BrokerView, b: BrokerView): number {
  return a.id - b.id;
}

function byTopic(facts: Ownership): (a: TopicView, b: TopicView) => number {
  const keyOf = ({ topic }: TopicView) => nameSortKey(topic, isExperimentTopic(facts, topic));
  return (a, b) => Number(a.internal) - Number(b.internal) || compareNames(keyOf(a), keyOf(b));
}

function byGroup(facts: Ownership): (a: GroupView, b: GroupView) => number {
  const keyOf = ({ groupId }: GroupView) => nameSortKey(groupId, isExperimentGroup(facts, groupId));
  return (a, b) => compareNames(keyOf(a), keyOf(b));
}

/**
 * Returns a sort key for a topic or group name. Names created by Highwater's own experiments (drills, labs and
 * benchmarks) sort last, so that they do not push the user's topics and groups off the screen.
 */
export function nameSortKey(name: string, isOfExperiment: boolean): string {
  return `${isOfExperiment ? '\uffff' : ''}${name}`;
}

/** Returns the brokers, followed by the dedicated controllers of a local cluster. */
export function listClusterNodes({ brokers, facts }: Pick<ClusterModel, 'brokers' | 'facts'>): ClusterModel['brokers'] {
  return listNodes({ brokers, controllers: facts.controllers });
}
