// Builds one card for each producer and group that is active, was harmed, is refused or has stopped with lag.

import { type Concern, findWorstConcern, foldsIdleGroups } from '../../../../main/contract/ranking.ts';
import type { ClientHistory, HistoryPeriod } from '../../../../main/contract/client-history.ts';
import { type ClientKey, findStateAt, selectHistory } from '../../../../main/results/history/client-history.ts';
import type { ClientResult, StoredResult } from '../../../../main/contract/episode-views.ts';
import { isCommandOver, type ServiceView } from '../../../../main/contract/service-views.ts';
import { isOwnToolClientId } from '../../../../main/core/clients/own-clients.ts';
import { findExit } from '../../../../main/results/history/observe-services.ts';
import { nameService } from '../../../../main/results/history/service-trouble.ts';
import { isUnknown } from '../../../../main/core/interval.ts';
import { plural } from '../../../text/format.ts';
import { compareNames } from '../../../text/name-order.ts';
import { describeGroup, describeProducer } from './card-text.ts';
import { toGroupKey, toProducerKey } from './client-waits.ts';
import { observeColumns, observeDrillLosses, observeStaleLeaders } from './observe-stage.ts';
import { findWorstColumn, hasLeader } from '../model/replica-marks.ts';
import { compareLosses } from '../model/stage-ranking.ts';
import type {
  StageCard,
  StageColumn,
  StageConsumerGroup,
  StageInput,
  StageProducer,
  StageState,
  StageTopic,
  TopicClients,
} from '../model/stage-state.ts';

type Facts = Pick<StageInput, 'histories' | 'hasResult' | 'nowMs'> & {
  readonly result?: Pick<StoredResult, 'clients'> | undefined;
  readonly services?: readonly ServiceView[] | undefined;
};
type OnTopic<Entry> = Entry & { readonly topic: string };
type ColumnsByTopic = ReadonlyMap<string, readonly StageColumn[]>;

/** The producers come first, and each kind is sorted by name. */
export function buildStageCards(
  clients: readonly TopicClients[],
  topics: readonly StageTopic[],
  facts: Facts,
): Pick<StageState, 'cards' | 'idleCards'> {
  const columns = new Map(topics.map((each) => [each.topic, each.columns]));
  const byName = (one: StageCard, other: StageCard): number =>
    Number(other.isDemo) - Number(one.isDemo) || compareNames(one.title, other.title);
  const { cards, idleCards } = buildGroupCards(clients, columns, facts);
  return {
    cards: [...buildProducerCards(clients, columns, facts).sort(byName), ...cards.sort(byName)],
    idleCards: idleCards.sort(byName),
  };
}

const nameProducer = (clientId: string | null): string => clientId || 'No client id';

/** `observed` are the stage's own observations, which join the client's history. */
function findMoment({ histories, nowMs }: Facts, client: ClientKey, observed: readonly HistoryPeriod[]) {
  const history = selectHistory(histories, client);
  return findStateAt({ ...history, periods: [...observed, ...history.periods] }, nowMs);
}

/** Returns the clients that need a card although they have no entry, such as one that was refused. */
function listTroubled({ histories }: Facts, role: ClientHistory['role']): string[] {
  return histories.flatMap(({ name, periods, isSelfMeasured, ...each }) => {
    // A one-off command can have a row in a result, of which nothing is known.
    const isMeasured = each.waitedMs !== undefined && !isUnknown(each.waitedMs);
    const isNotable = isMeasured || periods.some(({ state }) => ['refused', 'affected', 'lost'].includes(state));
    return each.role === role && isNotable && !isSelfMeasured ? name : [];
  });
}

function buildProducerCards(clients: readonly TopicClients[], columns: ColumnsByTopic, facts: Facts): StageCard[] {
  const all = clients.flatMap(({ topic, producers }) => producers.map((each) => ({ ...each, topic })));
  // The unidentified writers of an idle topic are only a placeholder for the links of the framed partition.
  const shown = all.filter((each) => !each.isAggregate || each.topic === clients[0]?.topic || each.perSecond);
  const entriesByName = Map.groupBy(shown, ({ name }) => name);
  const troubled = new Map(listTroubled(facts, 'producer').map((name) => [nameProducer(name), name]));
  const services = new Map(facts.services?.map((each) => [each.name, each]));
  return [...new Set([...entriesByName.keys(), ...troubled.keys()])].flatMap((name): StageCard | [] => {
    const entries = entriesByName.get(name) ?? [];
    const client: ClientKey = entries[0]
      ? toProducerKey(entries[0])
      : { role: 'producer', name: troubled.get(name) ?? name };
    const result = facts.result?.clients.find((each) => each.role === client.role && each.name === client.name);
    const used = entries.flatMap((entry) => listWrittenColumns(entry, columns));
    const { nowMs } = facts;
    const observed = facts.hasResult
      ? []
      : [
          ...observeDrillLosses(entries, nowMs),
          ...observeStaleLeaders(entries, used, nowMs),
          ...observeColumns(used, nowMs),
        ];
    const moment = findMoment(facts, client, observed);
    const settings = [...new Set(entries.map(({ detail }) => detail))];
    const topics = entries.length > 0 ? entries.map(({ topic }) => topic) : listTopicsOf(result);
    const state = describeProducer(moment, entries, used.some(hasLeader));
    const service = entries.every((each) => each.observed !== undefined) ? services.get(client.name) : undefined;
    const isUnnamedCommand = entries.length > 0 && entries.every((each) => each.observed?.isFinishedCommand);
    const isIncidental = isOwnToolClientId(client.name) || isUnnamedCommand || isCommandOver(service, nowMs);
    if (isIncidental && state.tone === 'plain' && !troubled.has(name)) return [];
    return {
      role: 'producer',
      name,
      title: name,
      hasExited: (service?.exitedMs ?? null) !== null,
      client,
      id: entries[0]?.observed?.clientId ?? result?.name ?? null,
      isDemo: entries.some(({ isDemo }) => isDemo),
      topics,
      detail: joinDetails('to', topics, settings.length > 1 ? 'mixed acks' : settings[0]),
      state,
      concern: toneConcerns[state.tone] ?? (moment?.state === 'stopped' ? 'idle' : 'active'),
      target: findTarget(used, topics),
    };
  });
}

function listWrittenColumns({ topic, observed }: OnTopic<StageProducer>, columns: ColumnsByTopic) {
  const all = columns.get(topic) ?? [];
  return observed === undefined ? all : observed.partitions.flatMap((partition) => all[partition] ?? []);
}

/** Returns the topics of a producer that no longer writes. */
function listTopicsOf({ lostByTopic = [], gap, silence }: Partial<ClientResult> = {}): string[] {
  return [...new Set([...lostByTopic, gap, silence].flatMap((each) => each?.topic ?? []))];
}

function buildGroupCards(clients: readonly TopicClients[], columns: ColumnsByTopic, facts: Facts) {
  const all = clients.flatMap(({ topic, groups }) => groups.map((each) => ({ ...each, topic })));
  const entriesByName = Map.groupBy(all, ({ name }) => name);
  const troubled = new Set(listTroubled(facts, 'group'));
  const idle = [...entriesByName].filter(
    ([name, [first]]) => first?.observed?.concern === 'idle' && !troubled.has(name),
  );
  const folded = new Map(foldsIdleGroups(idle.length) ? idle : idle.filter(([, entries]) => entries.every(isFinished)));
  const names = [...new Set([...entriesByName.keys(), ...listRefusedGroups(facts)])].filter(
    (name) => !folded.has(name),
  );
  const cards = names.map((name): StageCard => {
    const entries = entriesByName.get(name) ?? [];
    const topics = entries.map(({ topic }) => topic);
    const used = topics.flatMap((topic) => columns.get(topic) ?? []);
    const [first] = entries;
    const { nowMs } = facts;
    const isObserved = !facts.hasResult && entries.some(({ isIdle }) => isIdle !== true);
    const observed: HistoryPeriod[] = isObserved ? observeColumns(used, nowMs) : [];
    if (first?.isRebalancing)
      observed.push({
        state: 'obstructed',
        cause: 'rebalance',
        fromMs: nowMs,
        toMs: null,
        words: { text: 'Rebalancing' },
      });
    const exit = findExit([{ exitedMs: first?.observed?.exitedMs ?? null }], nowMs);
    if (exit !== null) observed.push(exit);
    const client: ClientKey = first ? toGroupKey(first) : { role: 'group', name };
    const title = first === undefined || first.observed ? nameGroup(name, facts) : name;
    // The cards of a service with several groups differ in their details.
    const hasSibling = title !== name && names.some((other) => other !== name && nameGroup(other, facts) === title);
    const setting = first?.observed ? describeMembers(first.observed) : first?.detail;
    const state = describeGroup(findMoment(facts, client, observed), entries);
    const concern = first?.observed?.concern ?? 'active';
    return {
      role: 'group',
      name,
      title,
      hasExited: exit !== null,
      client,
      id: first?.groupId ?? name,
      isDemo: false,
      topics,
      detail: joinDetails('reads', topics, hasSibling ? `group ${name}` : setting),
      state,
      concern: findWorstConcern([toneConcerns[state.tone] ?? 'idle', concern]),
      target: findTarget(used, topics),
    };
  });
  return { cards, idleCards: [...folded].map(([name, entries]) => buildIdleCard(name, entries, facts)) };
}

const nameGroup = (groupId: string, { services }: Facts): string =>
  nameService({ role: 'group', name: groupId }, services);

/** A group that cannot join or has no topic does not appear among the clients of any topic. */
const listRefusedGroups = ({ histories }: Facts): string[] =>
  histories.flatMap(({ role, name, periods }) =>
    role === 'group' && periods.some(({ state }) => state === 'refused') ? name : [],
  );

const idleState = { tone: 'plain', word: 'idle', text: 'Idle' } as const;

function buildIdleCard(name: string, entries: readonly OnTopic<StageConsumerGroup>[], facts: Facts): StageCard {
  const topics = entries.map(({ topic }) => topic);
  const target = topics[0] === undefined ? null : { topic: topics[0], partition: null };
  return {
    role: 'group',
    name,
    title: nameGroup(name, facts),
    client: { role: 'group', name },
    id: name,
    isDemo: false,
    topics,
    detail: '',
    state: idleState,
    concern: 'idle',
    target,
  };
}

/** Whether an idle group has nothing left to read. */
const isFinished = ({ lag }: StageConsumerGroup): boolean => (lag ?? 0) === 0;

const describeMembers = (observed: NonNullable<StageConsumerGroup['observed']>): string =>
  observed.isCoordinatorOffline ? '' : observed.memberCount;

function joinDetails(verb: string, topics: readonly string[], setting = ''): string {
  const object = topics.length > 1 ? plural(topics.length, 'topic') : topics[0];
  return [object && `${verb} ${object}`, setting].filter(Boolean).join(' · ');
}

function findTarget(columns: readonly StageColumn[], topics: readonly string[]): StageCard['target'] {
  const column = findWorstColumn(columns) ?? columns[0];
  if (column !== undefined) return { topic: column.topic, partition: column.partition };
  return topics[0] === undefined ? null : { topic: topics[0], partition: null };
}

const toneRanks: Readonly<Partial<Record<StageCard['state']['tone'], number>>> = { lost: 2, degraded: 1 };

const toneConcerns: Readonly<Partial<Record<StageCard['state']['tone'], Concern>>> = {
  lost: 'failing',
  degraded: 'troubled',
};

/** Returns 0 for a card without a problem. */
const rateCard = ({ state }: StageCard): number => toneRanks[state.tone] ?? 0;

/** Describes cards that have no room: by the worst one if any has a problem, and otherwise by their counts. */
export function describeFoldedCards(cards: readonly StageCard[]): StageCard['state'] {
  const [worst] = cards.toSorted((one, other) => rateCard(other) - rateCard(one) || compareLosses(one, other));
  const counts = [...Map.groupBy(cards, ({ state }) => state.word)].map(([word, same]) => `${same.length} ${word}`);
  const tip = counts.join(', ');
  if (worst === undefined || rateCard(worst) === 0) return { tone: 'plain', word: '', text: tip };
  // Only losses have an order among equally serious problems.
  const rivals = cards.filter((card) => rateCard(card) === rateCard(worst) && card.state.text !== worst.state.text);
  const isWorst = rivals.length === 0 || worst.state.lostCount !== undefined;
  return { ...worst.state, text: `${isWorst ? 'Worst' : 'One of them'}: ${worst.state.text}`, tip };
}
