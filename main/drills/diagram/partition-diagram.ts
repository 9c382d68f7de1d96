// Draws a topic's partitions and their readers, for a drill about groups, keys or the topic itself.

import { assignRange } from '../clients/consumer/assignors.ts';
import {
  diagramCellsMax,
  type DiagramClient,
  type DiagramMark,
  type DiagramRow,
  type DrillDiagram,
} from '../../contract/drill-diagram.ts';
import { partitionOfKey } from '../../core/partitions/partitioning.ts';
import type { DrillAction, DrillPlan, TopicPlan } from '../planning/drill-plan.ts';
import { listReaders, listWriters } from './diagram-clients.ts';

/** `on` is the part that gets the mark: one member of a group, a whole client, or the topic's partitions. */
type Look = { readonly on: 'member' | 'client' | 'topic'; readonly mark: DiagramMark; readonly words: string };
type Change = Look & { readonly name: string };

const partitionsMax = 12;
const looks: Readonly<Partial<Record<DrillAction['kind'], Look>>> = {
  crashMember: { on: 'member', mark: 'killed', words: 'consumer killed' },
  stopMember: { on: 'member', mark: 'stopped', words: 'consumer stopped' },
  restartMembers: { on: 'client', mark: 'restarted', words: 'consumers restarted, one at a time' },
  crashProducer: { on: 'client', mark: 'killed', words: 'producer killed' },
  hangMember: { on: 'member', mark: 'frozen', words: 'consumer hung' },
  poison: { on: 'member', mark: 'poisoned', words: 'one malformed record' },
  work: { on: 'client', mark: 'slow', words: 'slow processing' },
  resetOffsets: { on: 'client', mark: 'reset', words: 'offsets reset' },
  restartClient: { on: 'client', mark: 'restarted', words: 'client restarted' },
  crashCopier: { on: 'client', mark: 'killed', words: 'copier killed in the middle of a batch' },
  freezeCopier: { on: 'client', mark: 'frozen', words: 'copier frozen in the middle of a batch' },
  killProgram: { on: 'client', mark: 'killed', words: 'program killed' },
  disturb: { on: 'client', mark: 'errors', words: 'fault in the program' },
  config: { on: 'topic', mark: 'configured', words: 'topic config changed' },
  recreateTopic: { on: 'topic', mark: 'wiped', words: 'topic recreated' },
  addPartitions: { on: 'topic', mark: 'added', words: 'partitions added' },
};

/** Returns the changes that the actions make to clients and topics. */
export function listChanges(plan: DrillPlan, actions: readonly DrillAction[]): readonly Change[] {
  return actions.flatMap((action) => {
    const look = looks[action.kind];
    const name = nameSubject(action);
    const usualWorkMs = plan.groups.find((group) => group.name === name)?.workPerRecordMs ?? 0;
    if (look === undefined || (action.kind === 'work' && action.perRecordMs <= usualWorkMs)) return [];
    return { ...look, name };
  });
}

function nameSubject(action: DrillAction): string {
  if ('group' in action) return action.group;
  if ('producer' in action) return action.producer;
  if ('copier' in action) return action.copier;
  if ('program' in action) return action.program;
  if ('client' in action) return action.client;
  return 'topic' in action ? action.topic : '';
}

/** Returns the partition of each hot key of a topic, as Kafka's default partitioner chooses it. */
export function locateHotKeys(plan: DrillPlan, topic: TopicPlan): readonly number[] {
  return plan.producers
    .flatMap(({ topic: name, keys }) =>
      name === topic.name && typeof keys === 'object' && !keys.suffixes ? (keys.hot ?? []) : [],
    )
    .map(({ key }) => partitionOfKey(new TextEncoder().encode(key), topic.partitions));
}

export function drawPartitions(plan: DrillPlan, changes: readonly Change[]): DrillDiagram | null {
  const topics = chooseTopics(plan, changes[0]?.name);
  const [first] = topics;
  if (first === undefined) return null;
  const partitions = topics.flatMap((topic) => {
    const hot = locateHotKeys(plan, topic);
    // The partitions of a large topic are sampled evenly, so that the picture reaches the ranges of many members.
    const length = Math.min(topic.partitions, partitionsMax);
    const sample = Array.from({ length }, (_, index) => Math.floor((index * topic.partitions) / length));
    const shown = [...new Set([...hot, ...sample])].slice(0, partitionsMax);
    return shown.toSorted((one, other) => one - other).map((partition) => ({ topic: topic.name, partition, hot }));
  });
  const rowsOf = (name: string) => partitions.flatMap(({ topic }, index) => (topic === name ? index : []));
  const consumers = listReaders(plan, rowsOf).flatMap((reader) =>
    drawMembers(
      plan,
      reader,
      changes,
      partitions.map(({ partition }) => partition),
    ),
  );
  const rows = partitions.map(({ topic, partition, hot }, index): DiagramRow => {
    const mark = hot.includes(partition)
      ? 'hot'
      : changes.find(({ on, name }) => on === 'topic' && name === topic)?.mark;
    const cells = hot.length > 0 && mark !== 'hot' ? 2 : diagramCellsMax;
    const isWaiting = consumers.some(
      (each) => each.mark !== undefined && each.mark !== 'reset' && each.rows.includes(index),
    );
    return {
      kind: 'partition',
      label: `P${partition}`,
      cells: mark === 'wiped' ? 0 : cells,
      tail: isWaiting ? 'unread' : undefined,
      mark,
    };
  });
  const crashed = changes.flatMap(({ name, mark }) => (mark === 'killed' ? name : []));
  const shownNote = first.partitions > partitionsMax ? [`${partitionsMax} of ${first.partitions} partitions`] : [];
  return {
    caption: [...listPhrases(plan, first, changes), ...shownNote].join(', '),
    producers: listWriters(plan, rowsOf, crashed),
    rows,
    consumers: consumers.map((each) =>
      each.rows.some((index) => rows[index]?.mark === 'hot') ? { ...each, mark: each.mark ?? 'hot' } : each,
    ),
  };
}

/** Chooses the topic of the first change. Other topics with a producer are added while they leave the rows large. */
function chooseTopics(plan: DrillPlan, subject: string | undefined): readonly TopicPlan[] {
  const readers = [
    ...plan.groups,
    ...[...plan.copiers, ...plan.programs].map(({ name, from }) => ({ name, topic: from })),
  ];
  const name =
    [...readers, ...plan.producers].find((each) => each.name === subject)?.topic ?? subject ?? readers[0]?.topic;
  const first = plan.topics.find((each) => each.name === name) ?? plan.topics[0];
  if (first === undefined) return [];
  const all = [
    first,
    ...plan.topics.filter((each) => each !== first && plan.producers.some(({ topic }) => topic === each.name)),
  ];
  return all.reduce((sum, { partitions }) => sum + partitions, 0) <= 4 ? all : [first];
}

/** Splits a group into its members. Every assignor balances one topic, so ranges are a valid picture of each of them. */
function drawMembers(
  plan: DrillPlan,
  reader: DiagramClient,
  changes: readonly Change[],
  partitionOfRow: readonly number[],
): readonly DiagramClient[] {
  const marksOn = (part: Look['on']) =>
    changes.filter(({ on, name }) => on === part && name === reader.label).map(({ mark }) => mark);
  const [mark] = marksOn('client');
  const group = plan.groups.find(({ name }) => name === reader.label);
  if (group === undefined) return [{ ...reader, mark }];
  const members = Array.from({ length: group.members }, (_, index) => ({ memberId: String(index), owned: [] }));
  const partitionCount = plan.topics.find(({ name }) => name === group.topic)?.partitions ?? 0;
  return [...assignRange(members, partitionCount).values()].map((owned, index) => ({
    label: plan.groups.length > 1 || group.members === 1 ? group.name : '',
    rows: reader.rows.filter((row) => owned.includes(partitionOfRow[row] ?? -1)),
    mark: marksOn('member')[index] ?? mark,
  }));
}

function listPhrases(plan: DrillPlan, topic: TopicPlan, changes: readonly Change[]): readonly string[] {
  const phrases = [...new Set(changes.map(({ words }) => words))];
  const groups = plan.groups.filter((group) => group.topic === topic.name);
  const [group] = groups;
  if (
    group &&
    changes.length === 1 &&
    changes[0]?.on === 'member' &&
    changes[0].mark === 'killed' &&
    groups.length === 1
  )
    phrases.push(group.protocol === 'consumer' ? 'KIP-848 protocol' : `${group.assignor} assignor`);
  if (groups.some(({ instanceIdPrefix }) => instanceIdPrefix !== undefined)) phrases.push('static members');
  const hotCount = locateHotKeys(plan, topic).length;
  if (hotCount > 0) phrases.unshift(`${hotCount} hot ${hotCount === 1 ? 'key' : 'keys'}`);
  const starts = new Set(groups.map(({ offsetReset }) => offsetReset));
  if (starts.delete('none')) phrases.push('no offset reset');
  if (phrases.length === 0 && starts.size > 1) phrases.push(`groups starting at ${[...starts].join(' and at ')}`);
  return phrases;
}

/** Draws the load on each leader of a topic whose leaders rotate, so that partition N has leader N modulo their number. */
export function drawLeaderLoad(plan: DrillPlan, topic: TopicPlan): DrillDiagram {
  const count = Math.min(topic.replicationFactor, topic.partitions);
  const hot = new Set(locateHotKeys(plan, topic).map((partition) => partition % count));
  const rows = Array.from({ length: count }, (_, index): DiagramRow =>
    hot.has(index) ? { kind: 'leader', cells: diagramCellsMax, mark: 'hot' } : { kind: 'leader', cells: 2 },
  );
  const rowsOf = (name: string) => (name === topic.name ? [...rows.keys()] : []);
  return {
    caption: `hot partitions led by ${hot.size} of ${count} brokers`,
    producers: listWriters(plan, rowsOf),
    rows,
    consumers: listReaders(plan, rowsOf),
  };
}
